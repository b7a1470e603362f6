import { controllerOf, findCondition, setCondition } from '@freshread/client'
import type { ClusterContext } from '../../framework/component.ts'
import { keyOf, type ControllerRevision, type Pod, type StatefulSet } from '../../framework/objects.ts'
import { Dependents } from '../common/dependents.ts'
import { isDeleting } from '../common/metadata.ts'
import { ObjectIndex } from '../common/object-index.ts'
import { PodControl, type PodEventMessage } from '../common/pod-control.ts'
import { Availability, isPodReady } from '../common/pods.ts'
import { reconcileEach, watchInBatches } from '../common/reconciler.ts'
import { RevisionHistory, revisionLabelOf } from '../common/revision-history.ts'
import { updateStatus } from '../common/status.ts'
import { StatefulClaims } from './claims.ts'
import { claimName, isCondemned, newStatefulPod, ordinalOf, podName } from './identity.ts'
import { isBelowPartition, planStatefulSet, podsToRecreate } from './plan.ts'

interface State {
  readonly set: StatefulSet
  readonly pods: readonly Pod[]
  /** The revision of the last complete rollout. */
  readonly current: ControllerRevision
  readonly latest: ControllerRevision
  readonly availability: Availability
}

const ORDINAL_SUFFIX = /-\d+$/

const eventMessage: PodEventMessage = (verb, set, pod, failure) =>
  `${verb} Pod ${pod} in StatefulSet ${set.metadata.name} ${failure ? `failed error: ${failure}` : 'successful'}`

export function statefulSetController(context: ClusterContext): void {
  const component = 'statefulset-controller'
  const recorder = context.recorder({ component })
  const controller = reconcileEach(context, component, 'statefulsets', sync)
  const podControl = new PodControl(context, controller, recorder, eventMessage)
  const history = new RevisionHistory(context, controller, 'statefulsets')
  const claims = new StatefulClaims(context, recorder)
  const dependents = new Dependents(context, controller, {
    owners: 'statefulsets',
    dependents: 'pods',
    selectorOf: ({ spec }) => spec.selector,
    belongsTo: (set, pod) => pod.metadata.name === podName(set, ordinalOf(pod)),
  })
  const byClaimPrefix = new ObjectIndex(context.informer('statefulsets'), ({ metadata, spec }) =>
    (spec.volumeClaimTemplates ?? []).map((template) => `${metadata.namespace}/${claimName(template, metadata.name)}`),
  )
  watchInBatches(context, controller, context.informer('persistentvolumeclaims'), (claim) =>
    byClaimPrefix.get(keyOf(claim).replace(ORDINAL_SUFFIX, '')).map(keyOf),
  )
  // After a StatefulSet is deleted and recreated, an old pod such as `web-0` may still exist and block its replacement.
  // Reconcile the new StatefulSet when the old pod is gone.
  context.informer('pods').on('delete', (pod) => {
    const set = context
      .informer('statefulsets')
      .store.get(pod.metadata.name.replace(ORDINAL_SUFFIX, ''), pod.metadata.namespace)
    if (set && controllerOf(pod)?.uid !== set.metadata.uid) controller.enqueue(keyOf(set))
  })

  async function sync(set: StatefulSet): Promise<number | void> {
    if (isDeleting(set)) return
    const { latest, old } = await history.sync(set)
    const pods = await dependents.claim(set)
    const current = old.find(({ metadata }) => metadata.name === set.status.currentRevision) ?? latest
    const state = {
      set,
      pods,
      current,
      latest,
      availability: new Availability(context.clock.now(), set.spec.minReadySeconds),
    }
    try {
      await managePods(state)
    } finally {
      await updateStatus(context, 'statefulsets', set, statusOf(state, context.clock.now()))
    }
    const inUse = new Set(pods.map(revisionLabelOf)).add(current.metadata.name)
    await history.truncate(
      set,
      old.filter(({ metadata }) => !inUse.has(metadata.name)),
    )
    return state.availability.nextChange(pods)
  }

  async function managePods({ set, pods, current, latest, availability }: State): Promise<void> {
    for (const pod of set.spec.volumeClaimTemplates ? pods : []) {
      if (pod.status.phase === 'Pending' && !isDeleting(pod) && !isCondemned(set, pod))
        await claims.ensure(set, pod.metadata.name)
      if (await claims.applyRetentionPolicy(set, pod)) {
        recorder.normal(set, 'SuccessfulUpdate', eventMessage('Update', set, pod.metadata.name))
      }
    }
    const { create, remove } = planStatefulSet(set, pods, latest.metadata.name, availability)
    for (const pod of remove) if (!isDeleting(pod)) await podControl.delete(set, pod)
    for (const ordinal of create) {
      if (!(await claims.ensure(set, podName(set, ordinal)))) continue
      const revision = isBelowPartition(set, ordinal) ? current : latest
      await podControl.create(set, newStatefulPod(set, ordinal, revision))
    }
  }
}

function statusOf(state: State, now: number): StatefulSet['status'] {
  const { set, pods, current, latest, availability } = state
  const countAt = ({ metadata }: ControllerRevision): number =>
    pods.filter((pod) => !isDeleting(pod) && revisionLabelOf(pod) === metadata.name).length
  const updatedReplicas = countAt(latest)
  const readyReplicas = pods.filter(isPodReady).length
  const isRolledOut = [pods.length, updatedReplicas, readyReplicas].every((count) => count === set.spec.replicas)
  const status = { conditions: set.status.conditions ?? [] }
  const progress = recreateProgress(state, isRolledOut)
  if (progress) setCondition({ status }, { type: 'Progressing', ...progress }, now)
  return {
    ...status,
    observedGeneration: set.metadata.generation ?? 0,
    replicas: pods.length,
    readyReplicas,
    availableReplicas: pods.filter(availability.isAvailable).length,
    currentReplicas: isRolledOut ? updatedReplicas : countAt(current),
    updatedReplicas,
    currentRevision: (isRolledOut ? latest : current).metadata.name,
    updateRevision: latest.metadata.name,
    collisionCount: set.status.collisionCount ?? 0,
  }
}

interface Progress {
  readonly status: 'True' | 'False'
  readonly reason: string
  readonly message: string
}

/** Returns the new Progressing condition, which only the `Recreate` strategy has, from its first update on. */
function recreateProgress({ set, pods, current, latest }: State, isRolledOut: boolean): Progress | undefined {
  if (set.spec.updateStrategy?.type !== 'Recreate') return undefined
  const inProgress = (message: string): Progress => ({ status: 'True', reason: 'RecreateInProgress', message })
  if (podsToRecreate(set, pods, latest.metadata.name).length > 0) return inProgress('Deleting old revision pods')
  const isUpdating = current.metadata.name !== latest.metadata.name
  if (!isRolledOut) return isUpdating ? inProgress('Waiting for new-revision pods to be created') : undefined
  if (!isUpdating && !findCondition(set, 'Progressing')) return undefined
  return { status: 'False', reason: 'RecreateCompleted', message: 'All pods recreated successfully' }
}
