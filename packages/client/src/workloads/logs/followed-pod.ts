import { isNotFound } from '../../api/kube-error.ts'
import { hasFinished } from '../status/container-status.ts'
import type { Pod } from '../../api/types/objects.generated.ts'
import { compareResourceVersions } from '../../protocol/resource-version.ts'
import { Waiters } from '../../cache/watch/waiters.ts'
import { type FollowContext, ONE_ATTEMPT } from './follow-context.ts'

type WorkloadState = 'active' | 'finished' | 'deleted'

/** The latest known state of one pod, which the followers of its containers share. */
export class FollowedPod {
  readonly name: string
  readonly waiters: Waiters
  readonly observers: Set<() => void> = new Set()
  object: Pod
  isDeleted = false
  workload: WorkloadState = 'active'
  readonly #context: FollowContext

  constructor(context: FollowContext, object: Pod) {
    this.#context = context
    this.name = object.metadata!.name!
    this.object = object
    this.waiters = new Waiters(context.clock)
  }

  /** Whether no further container is expected to start. */
  get isFinal(): boolean {
    return this.isDeleted || this.workload !== 'active' || hasFinished(this.object)
  }

  /** Stores the pod's state, unless a newer state is known. The watch can lag behind {@link refresh}. */
  update(object: Pod): void {
    const order = compareResourceVersions(object.metadata?.resourceVersion, this.object.metadata?.resourceVersion)
    if ((order ?? 0) >= 0) this.object = object
    this.notify()
  }

  notify(): void {
    this.waiters.notify()
    for (const observer of this.observers) observer()
  }

  /** Reads the pod from the server. Returns false if another pod now has its name. */
  async refresh(): Promise<boolean> {
    const { pods, signal } = this.#context
    try {
      const current = await pods.get(this.name, { ...ONE_ATTEMPT, signal, consistent: true })
      if (current.metadata?.uid !== this.object.metadata?.uid) return false
      this.update(current)
    } catch (error) {
      // Ignore a 404, because the watch will report the deletion together with the pod's final state.
      if (!isNotFound(error)) throw error
    }
    return true
  }
}
