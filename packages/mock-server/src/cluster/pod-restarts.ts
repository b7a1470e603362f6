import type { PodRef } from '../apiserver/node-runtime.ts'
import type { ClusterContext } from './framework/component.ts'
import type { Pod } from './framework/objects.ts'

/**
 * Notifies the scheduler and the kubelet of each pod that `load()` has replaced, and that must start again.
 *
 * They cannot tell that from the pod. It keeps its uid, and looks like a pod that was loaded with the status `Pending`,
 * which must stay as it is.
 */
export class PodRestarts {
  readonly #context: ClusterContext
  readonly #listeners: ((pod: Pod) => void)[] = []
  /** The resourceVersions of the replacements that the informer has not seen yet, by uid. */
  readonly #unseen = new Map<string, number>()

  constructor(context: ClusterContext) {
    this.#context = context
    context
      .informer('pods')
      .on('add', (pod) => this.#observe(pod))
      .on('update', (pod) => this.#observe(pod))
      .on('delete', ({ metadata }) => this.#unseen.delete(metadata.uid))
  }

  /** Calls `listener` once the informer has the replacement, so that the old pod cannot be started again instead. */
  onRestart(listener: (pod: Pod) => void): void {
    this.#listeners.push(listener)
  }

  request({ namespace, name, uid }: PodRef, resourceVersion: string): void {
    this.#unseen.set(uid, Number(resourceVersion))
    const pod = this.#context.informer('pods').store.get(name, namespace)
    if (pod) this.#observe(pod)
  }

  #observe(pod: Pod): void {
    const { uid, resourceVersion } = pod.metadata
    if (Number(resourceVersion) < (this.#unseen.get(uid) ?? Infinity)) return
    this.#unseen.delete(uid)
    for (const listener of this.#listeners) listener(pod)
  }
}
