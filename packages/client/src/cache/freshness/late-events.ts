// With `defaults: '2027-01'`, a caller whose watch event is late keeps waiting for it. The usual remedy is a list, which
// a lagging server sends to etcd, so each reconcile would download the whole collection from there.
//
// A lagging watch looks like a dead one. If the store does not advance, the watch is therefore reopened, which needs no
// download. When the time is up, the caller continues with the usual remedy, so waiting never makes a result stale.
import type { KubeSender } from '../../api/transport/kube-request.ts'
import { settingsOf } from '../../api/transport/transport.ts'
import { type Clock, monotonicNow, startTimer } from '../../lib/clock.ts'
import { deadlineOf } from '../../lib/deadline.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { STALLED_ATTEMPT_MS } from '../../retry/time-left.ts'
import { waitsForLateEvents } from '../../session/dated-defaults.ts'
import type { Store } from '../store/store.ts'
import { type Reflector, STALLED_MS } from '../watch/reflector.ts'
import { type Waiters, waitUnless } from '../watch/waiters.ts'
import type { WatchStatus } from '../watch/watch-status.ts'
import type { Goal, GoalJudge } from './goal.ts'

/** With the list that follows, this stays below the 30 seconds after which a waiting controller fails its probes. */
const MAX_LATE_MS = 25_000
/** Long enough for a resumed watch's probe, which starts after five seconds and may take three. */
const REOPEN_MS = 10_000

/** How long a client's views and informers wait for a late event before the usual remedies apply. */
export function lateEventLimitMs(client: KubeSender): number {
  const settings = settingsOf(client)
  return waitsForLateEvents(settings) ? Math.min(MAX_LATE_MS, settings.maxWaitMs) : 0
}

/** One caller's wait for a late event. */
export interface LateWait {
  /** Whether the watch is live, and the caller has time left. */
  canWait(): boolean
  /** Waits while the goal is due and `canWait` holds. Rejects if the caller aborts or the informer is reset. */
  wait(): Promise<void>
}

/** A token can be forged, so callers with a token must not use up the time of those without one. */
type Source = 'server' | 'token'

/** The callers that wait at one position of the store share this, so that they add up neither waits nor watches. */
interface Stall {
  readonly position: string
  /** When the first caller began to wait at this position. */
  readonly since: Partial<Record<Source, number>>
  reopenAt: number
}

interface Sources<T extends KubeObject> {
  readonly resource: { readonly client: KubeSender }
  readonly store: Store<T>
  readonly connection: WatchStatus
  readonly goals: GoalJudge
  readonly waiters: Waiters
  readonly observers: Set<() => void>
  reflector(): Reflector<T> | undefined
}

/** The waits for one informer's late events. */
export class LateEvents<T extends KubeObject> {
  readonly #parts: Sources<T>
  readonly #clock: Clock
  readonly #limitMs: number
  #stall: Stall | undefined
  /** The time for which the last expired timer was set. Some fake timers do not advance the monotonic clock. */
  #timerAt = -Infinity

  constructor(parts: Sources<T>) {
    this.#parts = parts
    this.#clock = parts.resource.client.session.options.clock
    this.#limitMs = lateEventLimitMs(parts.resource.client)
  }

  /** Returns `undefined` if the client does not wait for late events. The caller's time starts with its first wait. */
  waitOf(goal: Goal, signal: AbortSignal | undefined, maxMs: number = Infinity): LateWait | undefined {
    const limitMs = Math.min(this.#limitMs, maxMs)
    if (limitMs <= 0) return undefined
    const { connection, goals } = this.#parts
    const source = goal.facts.some((fact) => fact.isHashed) ? 'token' : 'server'
    let ownEnd: number | undefined
    // Like a direct read, leave the last eight seconds of a timeout to the list.
    const ownEndFrom = (now: number): number =>
      now + Math.min(limitMs, (deadlineOf(signal)?.remainingMs() ?? Infinity) - 2 * STALLED_ATTEMPT_MS)
    const endsAt = (): number => Math.min(ownEnd ?? ownEndFrom(this.#now), this.#stalledSince(source) + limitMs)
    const canWait = (): boolean => goals.isLoaded && connection.state === 'live' && this.#now < endsAt()
    const hasArrived = (): boolean => {
      if (goals.judge(goal).verdict !== 'due') return true
      this.#recordStall(source)
      return false
    }
    const wait = async (): Promise<void> => {
      ownEnd ??= ownEndFrom(this.#now)
      while (canWait() && !hasArrived()) await this.#waitOnce(hasArrived, endsAt(), signal)
    }
    return { canWait, wait }
  }

  get #now(): number {
    return Math.max(monotonicNow(this.#clock), this.#timerAt)
  }

  #stalledSince(source: Source): number {
    if (this.#stall?.position !== this.#parts.store.resourceVersion) return Infinity
    const { since } = this.#stall
    return Math.min(since.server ?? Infinity, since[source] ?? Infinity)
  }

  #recordStall(source: Source): void {
    const position = this.#parts.store.resourceVersion
    if (this.#stall?.position !== position) this.#stall = { position, since: {}, reopenAt: this.#now + STALLED_MS }
    this.#stall.since[source] ??= this.#now
  }

  /** Reopens the watch if it is time to. Then waits for the event, for the watch to fail, or for the next timer. */
  async #waitOnce(hasArrived: () => boolean, endsAt: number, signal: AbortSignal | undefined): Promise<void> {
    const { connection, observers, waiters, reflector } = this.#parts
    const stall = this.#stall!
    const now = this.#now
    if (now >= stall.reopenAt) {
      stall.reopenAt = now + REOPEN_MS
      reflector()?.replaceWatch()
    }
    // If the store advances meanwhile, the next reopening may be as little as `STALLED_MS` away.
    const wakeAt = Math.min(endsAt, stall.reopenAt, now + STALLED_MS)
    let cancelTimer!: () => void
    const timer = new Promise<void>((resolve) => (cancelTimer = startTimer(this.#clock, resolve, wakeAt - now)))
    const expired = timer.then(() => void (this.#timerAt = Math.max(this.#timerAt, wakeAt)))
    const wait = (ended: AbortSignal): Promise<void> => waiters.untilSettled(hasArrived, expired, ended)
    await waitUnless(observers, () => connection.state !== 'live', wait, signal).finally(cancelTimer)
  }
}
