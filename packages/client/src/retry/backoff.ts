import { type Clock, delay, monotonicNow } from '../lib/clock.ts'
import { type Outcome, retryAfterOf } from './classify.ts'
import { START_UP_MS } from './start-up.ts'

/** Delays that double. */
export interface Schedule {
  readonly initialMs: number
  /** Default 8,000. */
  readonly maxMs?: number
}

/** The delay that follows `earlier` others. This is the only code that doubles one. */
export function doubled({ initialMs, maxMs = 8000 }: Schedule, earlier: number): number {
  return initialMs === 0 ? 0 : Math.min(maxMs, initialMs * 2 ** earlier)
}

/** Adds up to 50%. It never subtracts, so no retry precedes its Retry-After. */
export function withJitter(ms: number, random: number): number {
  return Math.ceil(ms * (1 + random / 2))
}

export interface Environment {
  readonly clock: Clock
  /** Without it, the delays have no jitter. */
  readonly random?: () => number
  /** Recognizes the errors of an unavailable server. After one, the delays stay short, so that the loop resumes promptly. */
  readonly isOutage?: ((error: unknown) => boolean) | undefined
}

/** With jitter, two such delays fit in three seconds. The second follows a restarted server's 410. */
const OUTAGE_MAX_MS = 800

/** The delays of a loop that sends single attempts, such as that of a watch. */
export class Backoff {
  /** The delays of the schedule since the last reset. */
  earlier = 0
  readonly #schedule: Schedule
  readonly #environment: Environment
  #outageAt = -Infinity

  constructor(schedule: Schedule, environment: Environment) {
    this.#schedule = schedule
    this.#environment = environment
  }

  /** The delay after a failure. A Retry-After replaces the schedule, because the server lengthens it by itself. */
  next(error?: unknown): number {
    const { clock, random, isOutage } = this.#environment
    const now = monotonicNow(clock)
    if (isOutage?.(error)) this.#outageAt = now
    // A server that has just returned may still deny requests.
    const maxMs = now - this.#outageAt < START_UP_MS ? OUTAGE_MAX_MS : Infinity
    const ms = retryAfterOf(error, clock.now()) || Math.min(maxMs, doubled(this.#schedule, this.earlier++))
    return withJitter(ms, random?.() ?? 0)
  }

  /** Resolves after the {@link next} delay. Rejects when `signal` aborts. */
  wait(error: unknown, signal: AbortSignal | undefined): Promise<void> {
    return delay(this.#environment.clock, this.next(error), signal)
  }

  reset(): void {
    this.earlier = 0
  }
}

/** As long as a read's three retries take. */
const BRIEF_OUTAGE_MS = 1750

/** A loop that never gives up retries transient failures quickly and without a report, for as long as a call would. */
export class BriefFailures {
  /** With an empty budget, the loop sends only the last attempt of each series, and so adds this time to its own delay. */
  skippedMs = 0
  readonly #settings: Environment & { readonly maxWaitMs: number }
  readonly #backoff: Backoff
  readonly #trySpend: () => boolean
  #since: number | undefined
  /** The failure has already outlasted one series of quick retries. */
  #isLasting = false

  /** @param trySpend takes a token of the retry budget, without which a lasting failure gets no further quick retry */
  constructor(settings: Environment & { readonly maxWaitMs: number }, trySpend = (): boolean => true) {
    this.#trySpend = trySpend
    this.#settings = settings
    this.#backoff = new Backoff({ initialMs: 250 }, settings)
  }

  /** Returns the delay before the next attempt, or `undefined` if the failure must be reported. */
  next(error: unknown, { kind, hintMs }: Outcome): number | undefined {
    const { clock, random, maxWaitMs, isOutage } = this.#settings
    const now = monotonicNow(clock)
    const isAsked = kind === 'throttled' || hintMs !== undefined
    const limitMs = Math.min(maxWaitMs, isAsked ? Infinity : kind === 'unavailable' ? BRIEF_OUTAGE_MS : 0)
    const leftMs = (this.#since ??= now) + limitMs - now
    // With `isOutage`, the loop's own delays are just as short, so the budget would save no request.
    const isFree = isAsked || kind !== 'unavailable' || isOutage
    if (isFree) this.skippedMs = 0
    if ((hintMs ?? 0) < leftMs && !this.skippedMs) {
      if (isFree || this.#trySpend() || !this.#isLasting) return Math.max(hintMs ?? 0, this.#backoff.next(error))
      this.skippedMs = withJitter(limitMs, random?.() ?? 0)
      return this.skippedMs - (now - this.#since)
    }
    this.#since = undefined
    this.#backoff.reset()
    this.#isLasting = true
    return undefined
  }

  reset(): void {
    this.#since = undefined
    this.#isLasting = false
    this.skippedMs = 0
    this.#backoff.reset()
  }
}
