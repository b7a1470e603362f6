import { type Clock, delay, monotonicNow } from '../lib/clock.ts'
import { toleranceMs } from './time-options.ts'
import { type Outcome, retryAfterOf } from './classify.ts'
import { START_UP_MS } from './start-up.ts'

/** An exponential backoff, in which each delay is twice the previous one. */
export interface Schedule {
  readonly initialMs: number
  /** Default 8,000. */
  readonly maxMs?: number
}

/** Returns `initialMs`, doubled once for each `earlier` delay, up to `maxMs`. */
export function doubled({ initialMs, maxMs = 8000 }: Schedule, earlier: number): number {
  return initialMs === 0 ? 0 : Math.min(maxMs, initialMs * 2 ** earlier)
}

/** Lengthens a delay by up to 50%. It never shortens the delay, so no retry precedes its Retry-After. */
export function withJitter(ms: number, random: number): number {
  return Math.ceil(ms * (1 + random / 2))
}

export interface Environment {
  readonly clock: Clock
  /** The source of jitter. If it is absent, the delays have no jitter. */
  readonly random?: () => number
  /** Recognizes the errors of an unavailable server. Delays stay short after such an error, for a quick recovery. */
  readonly isOutage?: ((error: unknown) => boolean) | undefined
  /** How long the delays stay short in one outage. */
  readonly waitForServerMs?: number | undefined
}

/**
 * The longest delay during an outage. A watch may need two attempts to resume, because a restarted server first returns
 * 410. Two of these delays, with jitter, still take less than three seconds.
 */
const OUTAGE_MAX_MS = 800
/** An attempt that lasts this long needs no backoff. It may have been a healthy stream, which a gateway has reset. */
const SLOW_ATTEMPT_MS = 5000

/** Computes the delays for code that has its own retry loop, such as a watch. */
export class Backoff {
  /** How many backoff delays have been used since the last reset. */
  earlier = 0
  readonly #schedule: Schedule
  readonly #environment: Environment
  /** When the attempt after the last outage was due. The server may have returned at any time until then. */
  #downUntil = -Infinity
  #outageSince: number | undefined
  /** How many delays have followed the outage's short ones. */
  #longDelays = 0

  constructor(schedule: Schedule, environment: Environment) {
    this.#schedule = schedule
    this.#environment = environment
  }

  /**
   * Returns the delay after a failure. A Retry-After replaces the backoff, because the server already asks for longer
   * delays as failures continue.
   */
  next(error?: unknown): number {
    const { clock, random, isOutage } = this.#environment
    const now = monotonicNow(clock)
    const isDown = !!isOutage?.(error)
    const maxMs = this.#limitAt(now, isDown)
    const baseMs = retryAfterOf(error, clock.now()) || Math.min(maxMs, doubled(this.#schedule, this.earlier++))
    const ms = withJitter(baseMs, random?.() ?? 0)
    if (isDown) this.#downUntil = now + ms
    return ms
  }

  /** Resolves after the {@link next} delay. Rejects when `signal` aborts. */
  wait(error: unknown, signal: AbortSignal | undefined): Promise<void> {
    return delay(this.#environment.clock, this.next(error), signal)
  }

  reset(): void {
    this.earlier = 0
    this.#outageSince = undefined
  }

  /** Keeps the delays short for as long as a call would wait for the server. After that, the limit doubles too. */
  #limitAt(now: number, isDown: boolean): number {
    const { waitForServerMs = 0 } = this.#environment
    // A server that is starting may still deny requests, so the delays are also short for a while after an outage.
    if (!isDown) return now - this.#downUntil < START_UP_MS ? OUTAGE_MAX_MS : Infinity
    if (this.#outageSince === undefined || now - this.#downUntil >= SLOW_ATTEMPT_MS) {
      this.#outageSince = now
      this.#longDelays = 0
    }
    const isLongOutage = now - this.#outageSince >= waitForServerMs
    return doubled({ initialMs: OUTAGE_MAX_MS, maxMs: Infinity }, isLongOutage ? ++this.#longDelays : 0)
  }
}

/** How long an unavailable server is retried without reporting an error. A read's three retries take this long. */
const BRIEF_OUTAGE_MS = 1750

/**
 * Lets an endless loop, such as a watch, retry transient failures quickly and silently. A failure is reported only once
 * it has lasted as long as an ordinary call would retry it.
 */
export class BriefFailures {
  readonly #settings: Environment & { readonly maxWaitMs?: number | undefined }
  readonly #backoff: Backoff
  #since: number | undefined

  constructor(settings: Environment & { readonly maxWaitMs?: number | undefined }) {
    this.#settings = settings
    this.#backoff = new Backoff({ initialMs: 250 }, settings)
  }

  /** Returns the delay before the next attempt, or `undefined` if the failure must be reported. */
  next(error: unknown, { kind, retryAfterMs }: Outcome): number | undefined {
    const { clock } = this.#settings
    const now = monotonicNow(clock)
    const isRetryRequested = kind === 'throttled' || retryAfterMs !== undefined
    const limitMs = Math.min(
      toleranceMs(this.#settings),
      isRetryRequested ? Infinity : kind === 'unavailable' ? BRIEF_OUTAGE_MS : 0,
    )
    const leftMs = (this.#since ??= now) + limitMs - now
    if ((retryAfterMs ?? 0) < leftMs) return Math.max(retryAfterMs ?? 0, this.#backoff.next(error))
    this.reset()
    return undefined
  }

  reset(): void {
    this.#since = undefined
    this.#backoff.reset()
  }
}
