// Whether a cluster, or one of its API groups, may be down. Times are monotonic.
//
//         a failure; or a request is silent, and storage has answered nothing, for a second
//   up ───────────────────────────────────────────────────────────────────────────────────► in doubt
//    ▲                                                                                         │
//    └──────── a response from storage. After a failure, its request must be a later one ──────┘
//
// A silent request sets no timer. It is found when a write asks.
import type { Clock } from '../lib/clock.ts'
import { nextSequence } from '../lib/sequence.ts'
import { ProbeQueue } from './probe-queue.ts'

const SILENCE_MS = 1000
/** One probe at a time notices a recovery sooner than several together. */
export const ROUND_MS = 250

/** When a request was sent. */
export interface Departure {
  readonly at: number
  readonly sequence: number
}

/** What the end of a request shows. A `failure` is a network error or a transient 5xx. */
export type Evidence = 'failure' | 'timeout' | 'proof' | 'none'

export class Doubt {
  /** Describes the latest failure, without anything of its caller's. */
  lastError: unknown
  /** The start of the minute before a trial: the latest failure, except a probe's that only repeats one, or the latest trial. */
  triedAt: number = -Infinity
  /** When a held write last saw its probe fail or stay silent. */
  probedAt: number = -Infinity
  /** The sequence number of the latest failure of a probe. It outdates earlier probes, but no other requests. */
  probeFailure = 0
  #probes: ProbeQueue | undefined
  /** The sequence number of a failure that no proof has followed yet, or 0. */
  #failure = 0
  #hasTimedOut = false
  #answeredAt = -Infinity
  /** Oldest first. */
  readonly #unanswered = new Set<Departure>()
  #recovery: AbortController | undefined

  isUp(now: number): boolean {
    const [oldest] = this.#unanswered
    return this.#failure === 0 && !this.#hasTimedOut && !(oldest && this.isSilent(oldest, now))
  }

  /** Whether the doubt comes only from silence or a timeout, so that any response from storage would end it. */
  isUnconfirmed(now: number): boolean {
    return this.#failure === 0 && !this.isUp(now)
  }

  /** Aborts when the doubt ends. */
  get recovered(): AbortSignal {
    return (this.#recovery ??= new AbortController()).signal
  }

  /** Paces the probes of the writes that are waiting. */
  probesOn(clock: Clock): ProbeQueue {
    return (this.#probes ??= new ProbeQueue(clock, ROUND_MS))
  }

  /** For how long nothing but probes has supported the doubt. A request counts from when it fell silent. */
  untriedMs(now: number): number {
    const [oldest] = this.#unanswered
    return now - Math.max(this.triedAt, (oldest?.at ?? -Infinity) + SILENCE_MS)
  }

  expectResponse(departure: Departure): void {
    this.#unanswered.add(departure)
  }

  isSilent(departure: Departure, now: number): boolean {
    return this.#unanswered.has(departure) && now - departure.at >= SILENCE_MS && now - this.#answeredAt > SILENCE_MS
  }

  /** Records the end of a request. */
  record(departure: Departure, evidence: Evidence, now: number): void {
    this.#unanswered.delete(departure)
    if (evidence === 'failure') this.#failure = nextSequence()
    if (evidence === 'timeout') this.#hasTimedOut = true
    if (evidence === 'proof') this.#recordProof(departure, now)
    if (!this.#recovery || !this.isUp(now)) return
    this.#recovery.abort()
    this.#recovery = undefined
  }

  #recordProof({ sequence }: Departure, now: number): void {
    // A draining server still finishes earlier requests.
    if (sequence > this.#failure) this.#failure = 0
    if (this.#failure === 0) this.lastError = undefined
    this.#hasTimedOut = false
    this.#answeredAt = now
    // Forget the overdue requests, or each would raise the doubt again a second later.
    for (const other of this.#unanswered) {
      if (now - other.at < SILENCE_MS) break
      this.#unanswered.delete(other)
    }
  }
}
