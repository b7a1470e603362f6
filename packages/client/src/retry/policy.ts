import type { Outcome } from './classify.ts'
import type { Verb } from '../protocol/request-path.ts'

/** How often a pinned read is tried before it is read unpinned. */
const PINNED_TRIES: Partial<Record<Verb, number>> = { get: 2, list: 5, watch: 5 }
/** How many "slow down" answers are waited out, and the first wait where the server does not say how long. */
const THROTTLED = { tries: 10, firstMs: 500 }
/** The same for reads after a broken connection or a proxy's error. */
const UNAVAILABLE = { tries: 3, firstMs: 250 }
/** The last, unpinned LISTs of a herd are spread over this many milliseconds. */
const UNPIN_SPREAD_MS = 1000

/** Where a request stands when an outcome arrives. */
export interface PolicyState {
  readonly verb: Verb
  /** The body, if any, can be sent again. */
  readonly replayable: boolean
  /** The session put a resource version on this try. */
  readonly pinned: boolean
  /** The pin was given up: this was the last, unpinned try. */
  readonly last: boolean
  /** What `unpin` does when the pinned tries are used up: read unpinned, or surface. */
  readonly fallback: 'unpin' | 'error'
  /** Earlier outcomes of the same kind. */
  readonly earlier: number
  /** Milliseconds that may still be waited. */
  readonly remainingMs: number
  /** A fresh random number in [0, 1). */
  readonly random: number
}

/** Why a wait is waited, or a pin given up: the outcome that led to it. */
export type Reason = Outcome['kind']

/** What to do next. */
export type Decision =
  /** Wait, then send the same again; or (0 for not at all) read with no resource version, once. */
  | { readonly action: 'wait' | 'unpin'; readonly ms: number }
  /** Hand the answer to the caller. `give-up`: it is a "not yet" that is not waited out any further. */
  | { readonly action: 'surface' | 'give-up'; readonly ms: 0 }

const GIVE_UP: Decision = { action: 'give-up', ms: 0 }

/** Decides what to do about an outcome. Pure: time and chance come in with the state. */
export function decide(state: PolicyState, { kind, hintMs = 0 }: Outcome): Decision {
  const { verb, earlier, last, remainingMs, random } = state
  // None for writes.
  const pinnedTries = PINNED_TRIES[verb]
  /** At least `ms`, up to half as long again; not at all when there is no time for `ms` itself. */
  const wait = (ms: number): Decision =>
    ms > remainingMs ? GIVE_UP : { action: 'wait', ms: Math.min(remainingMs, withJitter(ms, random)) }
  switch (kind) {
    case 'rejected':
      // Whatever the fallback: nobody is to see an error about a parameter that he did not send.
      return { action: 'unpin', ms: 0 }
    case 'behind':
    case 'storage-behind': {
      if (!pinnedTries || last) return GIVE_UP
      const isTriedOut = earlier + 1 >= pinnedTries
      const waiting = kind === 'behind' && !isTriedOut ? wait(hintMs) : GIVE_UP
      if (waiting !== GIVE_UP || !state.pinned || state.fallback === 'error') return waiting
      // The hint was about the cache; this read does not ask the cache.
      const spread = kind === 'behind' && isTriedOut && verb !== 'get' ? random * UNPIN_SPREAD_MS : 0
      return { action: 'unpin', ms: Math.max(0, Math.min(spread, remainingMs)) }
    }
    case 'throttled':
    case 'unavailable': {
      const { tries, firstMs } = kind === 'throttled' ? THROTTLED : UNAVAILABLE
      // A write that got no answer may have happened: only its author can tell whether to send it again.
      const isSafe = pinnedTries || (kind === 'throttled' && hintMs && state.replayable)
      return isSafe && !last && earlier < tries ? wait(hintMs || backoff(firstMs, earlier)) : GIVE_UP
    }
    default:
      return { action: 'surface', ms: 0 }
  }
}

/** Doubles from `first` milliseconds, up to 8 seconds. */
export function backoff(first: number, earlier: number): number {
  return Math.min(8000, first * 2 ** earlier)
}

/** Spreads a wait upwards only: no one comes before the hint has passed. */
export function withJitter(ms: number, random: number): number {
  return Math.ceil(ms * (1 + random / 2))
}
