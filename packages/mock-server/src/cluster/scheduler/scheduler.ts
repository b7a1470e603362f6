import type { Controller, EventRecorder } from '@freshread/client'
import { deepEqual } from '@freshread/core/apiserver'
import type { ClusterContext } from '../framework/component.ts'
import { isPodTerminal, keyOf, type Pod } from '../framework/objects.ts'
import { patchPodCondition } from '../framework/pod-conditions.ts'
import type { PodRestarts } from '../pod-restarts.ts'
import type { ClusterState } from './filter.ts'
import { Placements } from './placements.ts'
import { selectNode } from './select-node.ts'
import { VolumeBinder } from './volume-binder.ts'

export const SCHEDULER_NAME = 'default-scheduler'

/** Binds pending pods to nodes. A pod that does not fit is retried when the cluster changes, without a timer. */
export function scheduler(context: ClusterContext, restarts: PodRestarts): void {
  new Scheduler(context).watch(restarts)
}

class Scheduler {
  readonly #context: ClusterContext
  readonly #state: ClusterState
  readonly #placements = new Placements()
  readonly #volumes: VolumeBinder
  readonly #recorder: EventRecorder
  readonly #controller: Controller<Pod>
  /** Pods that could not be bound, by key. */
  readonly #waiting = new Map<string, Pod>()

  constructor(context: ClusterContext) {
    this.#context = context
    this.#state = {
      nodes: context.informer('nodes').store,
      namespaces: context.informer('namespaces').store,
      placements: this.#placements,
    }
    this.#volumes = new VolumeBinder(context)
    this.#recorder = context.recorder({ component: SCHEDULER_NAME })
    this.#controller = context.controller({
      name: 'scheduler',
      for: context.informer('pods'),
      filter: isSchedulable,
      reconcile: (pod) => this.#schedule(pod),
      reconcileMissing: async (key) => void this.#waiting.delete(key),
    })
  }

  watch(restarts: PodRestarts): void {
    restarts.onRestart((pod) => {
      if (pod.spec.nodeName) return
      this.#release(pod)
      this.#controller.enqueue(keyOf(pod))
    })
    this.#context
      .informer('pods')
      .on('add', (pod) => this.#observe(pod))
      .on('update', (pod, before) => this.#observe(pod, before))
      .on('delete', (pod) => this.#release(pod))
    const retry = (): void => this.#retry(() => true)
    for (const resource of [
      'nodes',
      'namespaces',
      'persistentvolumeclaims',
      'persistentvolumes',
      'storageclasses',
    ] as const) {
      this.#context.informers.builtIn(resource).on('add', retry).on('update', retry).on('delete', retry)
    }
  }

  #observe(pod: Pod, before?: Pod): void {
    if (isPodTerminal(pod)) return this.#release(pod)
    if (!pod.spec.nodeName) return
    this.#placements.set(pod, pod.spec.nodeName)
    if (!before?.spec.nodeName) {
      this.#retry(({ spec }) => Boolean(spec.affinity?.podAffinity ?? spec.topologySpreadConstraints))
    } else if (
      pod.metadata.generation !== before.metadata.generation ||
      !deepEqual(pod.metadata.labels, before.metadata.labels)
    ) {
      this.#retry(() => true)
    }
  }

  #release(pod: Pod): void {
    if (this.#placements.delete(pod)) this.#retry(() => true)
  }

  /** Enqueues the waiting pods for which `mayFit` returns true, highest priority first. */
  #retry(mayFit: (pod: Pod) => boolean): void {
    const pods = [...this.#waiting.values()].filter(mayFit)
    for (const pod of pods.toSorted((a, b) => (b.spec.priority ?? 0) - (a.spec.priority ?? 0))) {
      this.#waiting.delete(keyOf(pod))
      this.#controller.enqueue(keyOf(pod))
    }
  }

  async #schedule(pod: Pod): Promise<void> {
    const key = keyOf(pod)
    this.#waiting.delete(key)
    if (!isSchedulable(pod) || this.#placements.has(pod)) return
    // Mark the pod as waiting before the first await, so that a concurrent cluster change retries it.
    this.#waiting.set(key, pod)
    const selected = selectNode(pod, this.#state, this.#volumes)
    if (typeof selected === 'string') return this.#markUnschedulable(pod, selected)
    if (!(await this.#volumes.bind(pod, selected))) return
    this.#waiting.delete(key)
    await this.#bind(pod, selected.metadata.name)
  }

  async #markUnschedulable(pod: Pod, message: string): Promise<void> {
    const condition = { type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }
    if (await patchPodCondition(this.#context, pod, condition)) this.#recorder.warning(pod, 'FailedScheduling', message)
  }

  async #bind(pod: Pod, nodeName: string): Promise<void> {
    const { name, namespace, uid } = pod.metadata
    this.#placements.set(pod, nodeName)
    try {
      await this.#context.client.request({
        method: 'POST',
        path: `/api/v1/namespaces/${namespace}/pods/${name}/binding`,
        body: { metadata: { name, uid }, target: { kind: 'Node', name: nodeName } },
      })
    } catch (error) {
      this.#release(pod)
      // The pod may be bound despite the error, if the response was lost or another client bound it first. Process the
      // informer's copy of the pod again, so that such a pod still counts towards its node.
      const current = this.#context.informer('pods').store.get(name, namespace)
      if (current) this.#observe(current)
      throw error
    }
    this.#recorder.normal(pod, 'Scheduled', `Successfully assigned ${keyOf(pod)} to ${nodeName}`)
  }
}

function isSchedulable(pod: Pod): boolean {
  const { nodeName, schedulerName, schedulingGates } = pod.spec
  return (
    !nodeName &&
    schedulerName === SCHEDULER_NAME &&
    !schedulingGates?.length &&
    !pod.metadata.deletionTimestamp &&
    !isPodTerminal(pod)
  )
}
