import type { ClusterContext } from '../../framework/component.ts'
import { isPodTerminal, keyOf, type DaemonSet, type Pod } from '../../framework/objects.ts'
import { Dependents } from '../common/dependents.ts'
import { isDeleting } from '../common/metadata.ts'
import { PodControl } from '../common/pod-control.ts'
import { Availability } from '../common/pods.ts'
import { reconcileEach, watchInBatches } from '../common/reconciler.ts'
import { RevisionHistory, revisionLabelOf } from '../common/revision-history.ts'
import { updateStatus } from '../common/status.ts'
import { newDaemonPod, placementsOf } from './placement.ts'
import { daemonSetStatus, planDaemonSet } from './plan.ts'

const INITIAL_BACKOFF_MS = 1000
const MAX_BACKOFF_MS = 900_000

export function daemonSetController(context: ClusterContext): void {
  const component = 'daemonset-controller'
  const recorder = context.recorder({ component })
  const controller = reconcileEach(context, component, 'daemonsets', sync)
  const podControl = new PodControl(context, controller, recorder)
  const history = new RevisionHistory(context, controller, 'daemonsets')
  const dependents = new Dependents(context, controller, {
    owners: 'daemonsets',
    dependents: 'pods',
    selectorOf: ({ spec }) => spec.selector,
  })
  const nodes = context.informer('nodes')
  /** The backoff for each DaemonSet generation and node, so that a failing pod is not replaced in a tight loop. */
  const backoffs = new Map<string, { delayMs: number; until: number }>()
  watchInBatches(context, controller, nodes, () => context.informer('daemonsets').store.list().map(keyOf))

  async function sync(set: DaemonSet): Promise<number | void> {
    if (isDeleting(set)) return
    const { latest, old } = await history.sync(set)
    const pods = await dependents.claim(set)
    const hash = revisionLabelOf(latest) ?? ''
    const availability = new Availability(context.clock.now(), set.spec.minReadySeconds)
    const state = { set, hash, availability, placements: placementsOf(set, nodes.store.list(), pods) }
    const { create, remove } = planDaemonSet(state)
    try {
      for (const pod of pods) if (isPodTerminal(pod) && !isDeleting(pod)) await deleteStopped(set, pod)
      for (const pod of remove) await podControl.delete(set, pod)
      for (const nodeName of create) await podControl.create(set, newDaemonPod(set, nodeName, hash))
    } finally {
      await updateStatus(context, 'daemonsets', set, daemonSetStatus(state))
    }
    const inUse = new Set(pods.map(revisionLabelOf))
    await history.truncate(
      set,
      old.filter((revision) => !inUse.has(revisionLabelOf(revision))),
    )
    return availability.nextChange(pods)
  }

  async function deleteStopped(set: DaemonSet, pod: Pod): Promise<void> {
    const now = context.clock.now()
    for (const [key, { until }] of backoffs) if (now > until + MAX_BACKOFF_MS) backoffs.delete(key)
    const key = `${set.metadata.uid}/${set.metadata.generation}/${pod.spec.nodeName}`
    const backoff = backoffs.get(key)
    if (backoff && backoff.until > now) return controller.enqueue(keyOf(set), backoff.until - now)
    const delayMs = backoff ? Math.min(MAX_BACKOFF_MS, backoff.delayMs * 2) : INITIAL_BACKOFF_MS
    backoffs.set(key, { delayMs, until: now + delayMs })
    const subject = `daemon pod ${keyOf(pod)} on node ${pod.spec.nodeName}`
    if (pod.status.phase === 'Failed')
      recorder.warning(set, 'FailedDaemonPod', `Found failed ${subject}, will try to kill it`)
    else recorder.normal(set, 'SucceededDaemonPod', `Found succeeded ${subject}, will try to delete it`)
    await podControl.delete(set, pod)
  }
}
