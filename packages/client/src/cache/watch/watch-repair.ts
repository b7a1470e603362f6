import { type Clock, startTimer } from '../../lib/clock.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { type Reflector, STALLED_MS } from './reflector.ts'
import type { Store } from '../store/store.ts'

type Repairable = Pick<Reflector<KubeObject>, 'replaceWatch' | 'relist' | 'onServerReached'>

/** A lagging watch is replaced after this long. Ordinary lag is shorter: the server waits 3 s for its own cache. */
const REPLACE_MS = 5000

/**
 * Replaces or reloads a watch that has failed to deliver a known change. Only changes known from server responses
 * count, so a forged session token cannot trigger a repair.
 */
export class WatchRepair {
  readonly #clock: Clock
  readonly #store: Store<KubeObject>
  readonly #reflector: () => Repairable | undefined
  readonly #lateEventLimitMs: number
  /** The store's version when an event was last found to be overdue. */
  #stalledAt: string | undefined
  #overdue: { readonly position: string; readonly cancel: () => void } | undefined
  #cancelReload: (() => void) | undefined

  /** @param lateEventLimitMs how long the client waits for a late event before it reloads */
  constructor(
    clock: Clock,
    store: Store<KubeObject>,
    reflector: () => Repairable | undefined,
    lateEventLimitMs: number,
  ) {
    this.#clock = clock
    this.#store = store
    this.#reflector = reflector
    this.#lateEventLimitMs = lateEventLimitMs
  }

  /** Whether an event is overdue and the watch has not advanced since, so that waiting is pointless. */
  get isStalled(): boolean {
    return this.#stalledAt === this.#store.resourceVersion
  }

  /**
   * Records that the watch has yet to deliver a known change. Unless the watch advances, it counts as stalled after
   * `waitMs`, and is replaced after five seconds.
   */
  expectEvent(waitMs: number, waitedMs: number): void {
    const position = this.#store.resourceVersion
    if (waitedMs >= waitMs) this.#stalledAt = position
    if (this.#overdue) return
    const cancelStall = startTimer(this.#clock, () => (this.#stalledAt = position), waitMs - waitedMs)
    const replace = (): void => {
      this.#endOverdue()
      this.#reflector()?.replaceWatch()
    }
    const cancelReplace = startTimer(this.#clock, replace, Math.max(waitMs, REPLACE_MS) - waitedMs)
    this.#overdue = { position, cancel: () => [cancelStall, cancelReplace].forEach((cancel) => cancel()) }
  }

  onServerReached(): void {
    this.#reflector()?.onServerReached()
  }

  onProgress(): void {
    if (this.#overdue?.position !== this.#store.resourceVersion) this.#endOverdue()
    if (!this.#store.exclusions.isHiding()) return this.#endHiding()
    // The store is hiding an object whose removal event we expect. Reload if that event does not arrive in time.
    const reload = (): void => {
      this.#cancelReload = undefined
      this.#reflector()?.relist('')
    }
    this.#cancelReload ??= startTimer(
      this.#clock,
      reload,
      Math.max(STALLED_MS, this.#store.size, this.#lateEventLimitMs),
    )
  }

  stop(): void {
    this.#endOverdue()
    this.#endHiding()
  }

  #endOverdue(): void {
    this.#overdue?.cancel()
    this.#overdue = undefined
  }

  #endHiding(): void {
    this.#cancelReload?.()
    this.#cancelReload = undefined
  }
}
