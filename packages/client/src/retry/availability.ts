// Whether a cluster, or one of its API groups, is up. Only `resilient` calls use this. Times are monotonic.
//
//        a failure, or a request without a response for a second
//   up ──────────────────────────────────────────────────────────► in doubt
//    ▲                                                                │
//    └──── a request that was sent since then proves that it is up ───┘
//
// A silent request raises no timer. It is found when a write asks, and is forgotten if it gets its response after all.
import type { Clock } from '../lib/clock.ts'
import { LruMap } from '../lib/lru-map.ts'
import { nextSequence } from '../lib/sequence.ts'
import { sharedState } from '../lib/shared-state.ts'
import type { RetryBudget } from './budget.ts'
import { ProbeQueue } from './probe-queue.ts'

const MAX_SCOPES = 1000
const SILENCE_MS = 1000
/** One probe in each round. */
const ROUND_MS = 250

/** When a request was sent. */
export interface Departure {
  readonly at: number
  readonly sequence: number
}

export class Availability {
  /** Paces the probes of the writes that are waiting. */
  readonly probes: ProbeQueue
  /** Describes the latest failure, without anything of its caller's. */
  lastError: unknown
  /** The sequence number of a failure that no proof has followed yet, or 0. */
  #failure = 0
  /** Oldest first. */
  readonly #unanswered = new Set<Departure>()
  #recovery: AbortController | undefined

  constructor(clock: Clock) {
    this.probes = new ProbeQueue(clock, ROUND_MS)
  }

  isUp(now: number): boolean {
    const [oldest] = this.#unanswered
    return this.#failure === 0 && (!oldest || now - oldest.at < SILENCE_MS)
  }

  /** Aborts when the doubt ends. */
  get recovered(): AbortSignal {
    return (this.#recovery ??= new AbortController()).signal
  }

  expectResponse(departure: Departure): void {
    this.#unanswered.add(departure)
  }

  /** Whether a request has been silent for too long, and no later one has proved that this was its own problem. */
  isOverdue(departure: Departure, now: number): boolean {
    return this.#unanswered.has(departure) && now - departure.at >= SILENCE_MS
  }

  /** Records the end of a request. */
  record(departure: Departure, result: 'failure' | 'proof' | 'neither', now: number): void {
    this.#unanswered.delete(departure)
    if (result === 'failure') this.#failure = nextSequence()
    if (result === 'proof') this.#recordProof(departure, now)
    if (!this.#recovery || !this.isUp(now)) return
    this.#recovery.abort()
    this.#recovery = undefined
  }

  #recordProof({ at, sequence }: Departure, now: number): void {
    if (sequence > this.#failure) this.#failure = 0
    if (this.#failure === 0) this.lastError = undefined
    const [oldest] = this.#unanswered
    if (!oldest || oldest.at + SILENCE_MS > at) return
    // A slow server always has overdue requests.
    for (const other of this.#unanswered) if (this.isOverdue(other, now)) this.#unanswered.delete(other)
  }
}

const scopes = /* @__PURE__ */ sharedState('availability', () => new WeakMap<RetryBudget, LruMap<Availability>>())

/** Calls that share a retry budget share this too. */
export function availabilityOf(budget: RetryBudget, scope: string, clock: Clock): Availability {
  const known = scopes.get(budget) ?? new LruMap<Availability>(MAX_SCOPES)
  scopes.set(budget, known)
  return known.get(scope) ?? known.set(scope, new Availability(clock))
}
