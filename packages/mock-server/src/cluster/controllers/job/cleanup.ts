import { controllerOf, removeFinalizer } from '@freshread/client'
import type { ClusterContext } from '../../framework/component.ts'
import { keyOf, type Job, type Pod } from '../../framework/objects.ts'
import { isDeleting } from '../common/metadata.ts'
import { reconcileEach } from '../common/reconciler.ts'
import { isJobFinished, isManagedExternally, isTracked, TRACKING_FINALIZER } from './job-state.ts'

/**
 * The minimum TTL of a finished Job in `chart` mode (for testing Helm charts), where Jobs finish immediately. With a
 * shorter TTL, a hook Job could be deleted before Helm starts to watch it. Helm would then wait forever.
 */
const CHART_MIN_TTL_SECONDS = 30

/** Removes the Job tracking finalizer from pods whose Job is gone or finished, so that these pods can be deleted. */
export function orphanedJobPodController(context: ClusterContext): void {
  const jobs = context.informer('jobs')
  const pods = context.informer('pods')
  const controller = reconcileEach(context, 'job-controller (orphaned pods)', 'pods', release, isTracked)

  async function release(pod: Pod): Promise<void> {
    if (!isTracked(pod)) return
    const reference = controllerOf(pod)
    if (reference && (reference.kind !== 'Job' || reference.apiVersion !== 'batch/v1')) return
    const job = reference && jobs.store.get(reference.name, pod.metadata.namespace)
    if (job && job.metadata.uid === reference.uid && (isManagedExternally(job) || !isJobFinished(job))) return
    await removeFinalizer(context.api('pods'), pod, TRACKING_FINALIZER)
  }

  const enqueuePods = ({ metadata }: Job): void => {
    for (const pod of pods.store.byIndex('owner', metadata.uid).filter(isTracked)) controller.enqueue(keyOf(pod))
  }
  jobs.on('delete', enqueuePods).on('update', (job) => isJobFinished(job) && enqueuePods(job))
}

/** Deletes finished Jobs after `ttlSecondsAfterFinished`. */
export function ttlAfterFinishedController(context: ClusterContext): void {
  const minTTL = context.options.mode === 'chart' ? CHART_MIN_TTL_SECONDS : 0
  reconcileEach(context, 'ttl-after-finished-controller', 'jobs', async (job) => {
    const ttl = job.spec.ttlSecondsAfterFinished
    const finished = job.status.conditions?.find(
      ({ type, status }) => status === 'True' && (type === 'Complete' || type === 'Failed'),
    )
    if (ttl === undefined || !finished?.lastTransitionTime || isDeleting(job)) return
    const expiresAt = Date.parse(finished.lastTransitionTime) + Math.max(ttl, minTTL) * 1000
    if (expiresAt > context.clock.now()) return expiresAt
    const { namespace, name, uid, resourceVersion } = job.metadata
    // The resourceVersion precondition prevents the deletion if a client has just extended the TTL.
    await context
      .api('jobs', namespace)
      .delete(name, { propagationPolicy: 'Foreground', preconditions: { uid, resourceVersion } })
  })
}
