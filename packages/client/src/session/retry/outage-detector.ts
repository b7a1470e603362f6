// Tracks whether a cluster, or one of its API groups, may be down. `cluster-state.ts` shows the states. Times are monotonic.
//
// No timer watches for late requests. `isUp` looks for them when a write is about to be sent.
import type { Clock } from '../../lib/clock.ts'
import { nextSequence } from '../../lib/sequence.ts'
import { ProbeQueue } from './probe-queue.ts'

const SILENCE_MS = 1000
/** The interval between probes. Evenly spaced probes notice a recovery sooner than a burst each second. */
export const ROUND_MS = 250

/** When a request was sent. */
export interface SendTime {
  readonly at: number
  readonly sequence: number
}

/** What a request's result shows. `failure` is a network error or a transient 5xx. `proof` means the server is up. */
export type Evidence = 'failure' | 'timeout' | 'proof' | 'none'

export class OutageDetector {
  #lastError: unknown
  /**
   * The start of the countdown after which held writes stop relying on their probes alone (see `held-write.ts`). Each
   * trial and each failed request restarts it. A failed probe restarts it only if the outage was unconfirmed.
   */
  #triedAt = -Infinity
  /** The sequence number of the latest probe failure. */
  #probeFailure = 0
  #probes: ProbeQueue | undefined
  /** The sequence number of the latest failure, or 0 if a later request has proved that the server is up. */
  #failure = 0
  #hasTimedOut = false
  #answeredAt = -Infinity
  /** The requests that are waiting for a response from storage, oldest first. */
  readonly #unanswered = new Set<SendTime>()
  #recovery: AbortController | undefined

  isUp(now: number): boolean {
    const [oldest] = this.#unanswered
    return this.#failure === 0 && !this.#hasTimedOut && !(oldest && this.isSilent(oldest, now))
  }

  /**
   * Whether an outage is suspected only because a request is late or has timed out. Any response from storage ends
   * that suspicion.
   */
  isUnconfirmed(now: number): boolean {
    return this.#failure === 0 && !this.isUp(now)
  }

  /** Aborts when the cluster or API group is known to be up again. */
  get recovered(): AbortSignal {
    return (this.#recovery ??= new AbortController()).signal
  }

  /** Returns the queue that paces the probes of held writes. */
  probesOn(clock: Clock): ProbeQueue {
    return (this.#probes ??= new ProbeQueue(clock, ROUND_MS))
  }

  /** Returns the time since the countdown began, or since the oldest pending request became late if that is more recent. */
  untriedMs(now: number): number {
    const [oldest] = this.#unanswered
    return now - Math.max(this.#triedAt, (oldest?.at ?? -Infinity) + SILENCE_MS)
  }

  /** An error that describes the latest failure. Other callers receive it, so it contains no request data. */
  get lastError(): unknown {
    return this.#lastError
  }

  /** Restarts the countdown of {@link untriedMs}, after a trial or after a failure that `error` describes. */
  restartCountdown(now: number, error: unknown = this.#lastError): void {
    this.#triedAt = now
    this.#lastError = error
  }

  /** Records the end of a probe. Returns false for a success that was sent before another probe failed. */
  acceptProbe({ sequence }: SendTime, hasFailed: boolean): boolean {
    if (hasFailed) this.#probeFailure = nextSequence()
    return hasFailed || sequence > this.#probeFailure
  }

  expectResponse(sendTime: SendTime): void {
    this.#unanswered.add(sendTime)
  }

  isSilent(sendTime: SendTime, now: number): boolean {
    return this.#unanswered.has(sendTime) && now - sendTime.at >= SILENCE_MS && now - this.#answeredAt > SILENCE_MS
  }

  /** Records the end of a request. */
  record(sendTime: SendTime, evidence: Evidence, now: number): void {
    this.#unanswered.delete(sendTime)
    if (evidence === 'failure') this.#failure = nextSequence()
    if (evidence === 'timeout') this.#hasTimedOut = true
    if (evidence === 'proof') this.#recordProof(sendTime, now)
    if (!this.#recovery || !this.isUp(now)) return
    this.#recovery.abort()
    this.#recovery = undefined
  }

  #recordProof({ sequence }: SendTime, now: number): void {
    // Only a request sent after the failure proves a recovery, because a stopping server still finishes earlier ones.
    if (sequence > this.#failure) this.#failure = 0
    if (this.#failure === 0) this.#lastError = undefined
    this.#hasTimedOut = false
    this.#answeredAt = now
    // Stop tracking requests that are already late. Otherwise, they would mark the server as down again after
    // `SILENCE_MS`.
    for (const other of this.#unanswered) {
      if (now - other.at < SILENCE_MS) break
      this.#unanswered.delete(other)
    }
  }
}
