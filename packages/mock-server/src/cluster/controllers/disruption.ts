import { controllerOf, setCondition } from '@freshread/client'
import type { ClusterContext } from '../framework/component.ts'
import type { ApiObject, OwnerReference, Pod, PodDisruptionBudget as Budget } from '../framework/objects.ts'
import { scaledValue, sumOf } from './common/counts.ts'
import { isDeleting } from './common/metadata.ts'
import { isPodReady } from './common/pods.ts'
import { reconcileEach, watchInBatches, ROLLOUT_QUIET_TASKS } from './common/reconciler.ts'
import { SelectorIndex } from './common/selector-index.ts'
import { failureMessage, updateStatus } from './common/status.ts'

/** How long an evicted pod stays in `status.disruptedPods` if its deletion never happens. */
const DELETION_TIMEOUT_MS = 120_000
const SCALED_RESOURCES = ['replicasets', 'deployments', 'statefulsets', 'replicationcontrollers'] as const

/** Maintains the status of PodDisruptionBudgets, which the eviction subresource enforces. */
export function disruptionController(context: ClusterContext): void {
  const recorder = context.recorder({ component: 'controllermanager' })
  const budgets = context.informer('poddisruptionbudgets')
  const podInformer = context.informer('pods')
  const workloads = SCALED_RESOURCES.map((resource) => context.informer(resource))
  const selected = new SelectorIndex(budgets, ({ spec }) => spec.selector, podInformer)
  const controller = reconcileEach(context, 'disruption-controller', 'poddisruptionbudgets', sync)
  watchInBatches(context, controller, podInformer, (pod) => selected.sourceKeysOf(pod), ROLLOUT_QUIET_TASKS)

  async function sync(budget: Budget): Promise<number | void> {
    const pods = selected.targetsOf(budget)
    if (pods.length === 0) recorder.normal(budget, 'NoPods', 'No matching pods found')
    const expectedPods = await expectedCount(budget, pods).catch((error: unknown) =>
      failSafe(budget, failureMessage(error)),
    )
    if (expectedPods === undefined) return

    const { minAvailable, maxUnavailable } = budget.spec
    const live = pods.filter((pod) => !isDeleting(pod))
    const disrupted = pendingDisruptions(budget, live, context.clock.now())
    const currentHealthy = live.filter((pod) => isPodReady(pod) && !disrupted.has(pod.metadata.name)).length
    const desiredHealthy =
      maxUnavailable === undefined
        ? scaledValue(minAvailable, expectedPods)
        : Math.max(0, expectedPods - scaledValue(maxUnavailable, expectedPods))
    const disruptionsAllowed = expectedPods > 0 ? Math.max(0, currentHealthy - desiredHealthy) : 0
    await updateStatus(context, 'poddisruptionbudgets', budget, {
      observedGeneration: budget.metadata.generation,
      expectedPods,
      currentHealthy,
      desiredHealthy,
      disruptionsAllowed,
      disruptedPods: disrupted.size > 0 ? Object.fromEntries(disrupted) : undefined,
      conditions: conditionsFor(budget, disruptionsAllowed > 0 ? 'SufficientPods' : 'InsufficientPods'),
    })
    return Math.min(...Array.from(disrupted.values(), (time) => Date.parse(time) + DELETION_TIMEOUT_MS))
  }

  async function failSafe(budget: Budget, message: string): Promise<undefined> {
    recorder.warning(
      budget,
      'CalculateExpectedPodCountFailed',
      `Failed to calculate the number of expected pods: ${message}`,
    )
    await updateStatus(context, 'poddisruptionbudgets', budget, {
      disruptionsAllowed: 0,
      conditions: conditionsFor(budget, 'SyncFailed', message),
    })
  }

  function conditionsFor(budget: Budget, reason: string, message = ''): Budget['status']['conditions'] {
    const type = 'DisruptionAllowed'
    const status = reason === 'SufficientPods' ? 'True' : 'False'
    const observedGeneration =
      (reason === 'SyncFailed' ? budget.status.observedGeneration : budget.metadata.generation) ?? 0
    const draft = { status: { ...budget.status } }
    setCondition(draft, { type, status, reason, message, observedGeneration }, context.clock.now())
    return draft.status.conditions
  }

  /**
   * Computes `status.expectedPods`. With an integer `minAvailable`, this is the number of selected pods. With
   * `maxUnavailable` or a percentage, it is the sum of the desired replicas of the workloads that own these pods.
   */
  async function expectedCount(budget: Budget, pods: readonly Pod[]): Promise<number> {
    const { minAvailable, maxUnavailable } = budget.spec
    if (typeof minAvailable === 'number') return pods.length
    if (minAvailable === undefined && maxUnavailable === undefined) return 0
    if (!pods.every(controllerOf)) {
      recorder.warning(
        budget,
        'UnmanagedPods',
        'Some selected pods have no controller. Only an integer minAvailable accounts for them.',
      )
    }
    const scales = new Map<string, number>()
    for (const pod of pods) {
      const reference = workloadOf(pod)
      if (reference && !scales.has(reference.uid)) scales.set(reference.uid, await scaleOf(reference, pod))
    }
    return sumOf([...scales.values()], (scale) => scale)
  }

  function workloadOf(pod: Pod): OwnerReference | undefined {
    const reference = controllerOf(pod)
    const owner = reference && findWorkload(reference, pod)
    const parent = owner && controllerOf(owner)
    return parent?.kind === 'Deployment' ? parent : reference
  }

  function findWorkload(
    { name, uid }: OwnerReference,
    pod: Pod,
  ): (ApiObject & { spec: { replicas?: number } }) | undefined {
    return workloads
      .map(({ store }) => store.get(name, pod.metadata.namespace))
      .find((object) => object?.metadata.uid === uid)
  }

  async function scaleOf(reference: OwnerReference, pod: Pod): Promise<number> {
    const known = findWorkload(reference, pod)
    if (known) return known.spec.replicas ?? 0
    const resource = await context.client.kind(reference.apiVersion, reference.kind)
    const scale = await resource.in(pod.metadata.namespace!).scale.get(reference.name)
    return scale.spec?.replicas ?? 0
  }
}

/** Returns the eviction times of the pods whose deletion has not been observed yet. */
function pendingDisruptions({ status }: Budget, pods: readonly Pod[], now: number): Map<string, string> {
  const names = new Set(pods.map(({ metadata }) => metadata.name))
  return new Map(
    Object.entries(status.disruptedPods ?? {}).filter(
      ([name, time]) => names.has(name) && Date.parse(time) + DELETION_TIMEOUT_MS > now,
    ),
  )
}
