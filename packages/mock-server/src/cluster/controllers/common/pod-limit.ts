import { KubeError, type Informer } from '@freshread/client'
import { onceForEach } from '../../../lib/memoize.ts'
import type { ClusterContext } from '../../framework/component.ts'
import { keyOf, type ApiObject, type Pod } from '../../framework/objects.ts'
import { Warnings } from '../../warnings.ts'

/**
 * If a workload requests more replicas than `maxPods`, its controller stops after creating this many pods. The workload
 * is not rejected outright, because a test may expect a quota or a failing pod to stop it first.
 */
const MAX_OVERSIZED_WORKLOAD_PODS = 500

/** The memory use of a typical pod, including its Events, its history and its copies in informers. */
const TYPICAL_POD_BYTES = 60_000
/**
 * The default `maxPods` is the heap limit divided by this number. The number is deliberately low (even a minimal
 * pending pod uses 18 kB), so that the default never rejects pods that would fit in the heap.
 */
const MIN_POD_BYTES = 10_000
/** V8's usual heap limit, for runtimes that do not report one. */
const DEFAULT_HEAP_BYTES = 4 * 2 ** 30

/**
 * Estimates how many pods fit in the heap. The default `maxPods` uses this estimate, because a fixed limit would reject
 * workloads that a larger heap can run.
 */
function podsThatFitInHeap(bytesPerPod: number): number {
  const heapBytes = globalThis.process?.getBuiltinModule?.('node:v8').getHeapStatistics().heap_size_limit
  // Use the default heap size under Bun, which reports a small heap limit but does not enforce it.
  return Math.floor((heapBytes && !('Bun' in globalThis) ? heapBytes : DEFAULT_HEAP_BYTES) / bytesPerPod)
}

type Workload = ApiObject & { spec?: { replicas?: number; parallelism?: number; completions?: number } }

/** Tracks the pods that controllers are creating or have created, but that are not in the informer's cache yet. */
const pendingCreates = onceForEach((pods: Informer<Pod>) => {
  const pending = { inFlight: 0, unseen: new Set<string>() }
  const markSeen = (pod: Pod): void => void pending.unseen.delete(keyOf(pod))
  pods.on('add', markSeen)
  return pending
})

/** Enforces the option `maxPods`. */
export class PodLimit {
  readonly #pods: Informer<Pod>
  readonly #max: number
  readonly #warnAt: number
  readonly #warnings = new Warnings()

  constructor(context: ClusterContext) {
    this.#pods = context.informer('pods')
    this.#max = context.options.maxPods ?? podsThatFitInHeap(MIN_POD_BYTES)
    this.#warnAt = context.options.maxPods ?? podsThatFitInHeap(TYPICAL_POD_BYTES)
  }

  /**
   * Calls `create` unless the pod limit is reached. At the limit it throws a 403, which controllers report like an
   * exceeded quota.
   */
  async admit(owner: Workload, create: () => Promise<Pod>): Promise<Pod> {
    this.#check(owner)
    const pending = pendingCreates(this.#pods)
    pending.inFlight++
    try {
      const pod = await create()
      if (!this.#pods.store.get(pod.metadata.name, pod.metadata.namespace)) pending.unseen.add(keyOf(pod))
      return pod
    } finally {
      pending.inFlight--
    }
  }

  #check(owner: Workload): void {
    const { store } = this.#pods
    const { inFlight, unseen } = pendingCreates(this.#pods)
    const { parallelism = 0, completions = Infinity, replicas = Math.min(parallelism, completions) } = owner.spec ?? {}
    const isOversized =
      replicas > this.#max && store.byIndex('owner', owner.metadata.uid).length >= MAX_OVERSIZED_WORKLOAD_PODS
    const count = store.size + inFlight + unseen.size
    if (!isOversized && count < this.#max) {
      if (count < this.#warnAt) return
      return this.#warnings.once(
        ['memory'],
        `The simulated cluster has ${count} pods and may run out of memory. Raise --max-old-space-size, or set cluster.maxPods or --max-pods`,
      )
    }
    const message =
      `${owner.kind} ${keyOf(owner)} would exceed the simulated cluster's limit of ${this.#max} pods. ` +
      'Scale it down, or raise cluster.maxPods or --max-pods'
    this.#warnings.once([owner.metadata.uid], message)
    throw new KubeError(403, { kind: 'Status', status: 'Failure', code: 403, reason: 'Forbidden', message })
  }
}
