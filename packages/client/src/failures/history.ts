// Attaches a call's failed attempts to its response or error, where `triesOf` finds them.
import { sharedState } from '../lib/shared-state.ts'
import { lastFailureOf } from '../lib/timeout-error.ts'
import { fieldsOf } from '../lib/thrown.ts'

/** One failed attempt, as {@link triesOf} returns it. */
export interface Try {
  /** The `resourceVersion` parameter; empty if there was none. */
  readonly resourceVersion: string
  /** The HTTP status; 0 if there was no response. */
  readonly status: number
  /** The classification: `behind`, `throttled`, `unavailable`, … */
  readonly outcome: string
  /** The delay that was scheduled after this attempt, in milliseconds. */
  readonly waitedMs: number
}

const histories = sharedState('tries', () => new WeakMap<object, readonly Try[] | undefined>())

/**
 * Returns a result and its `error`, `response` and `headers`. HTTP clients rewrap results, so the attempt history is
 * attached to each of these objects.
 */
export function partsOf(result: unknown): object[] {
  const { response, error, headers } = fieldsOf(result)
  return [result, error, response, headers].filter((part) => typeof part === 'object' && part !== null)
}

/** Attaches a history of attempts to a response or an error. */
export function rememberAttempts(result: unknown, tries: readonly Try[] | undefined): void {
  if (tries) for (const part of partsOf(result)) histories.set(part, tries)
}

/** Returns the attempt history of a call that is being aborted, or `undefined` if no attempt has failed yet. */
export function attemptsAtAbort(tries: readonly Try[], isInFlight: boolean, resourceVersion = ''): Try[] | undefined {
  if (tries.length === 0) return undefined
  return isInFlight ? [...tries, { resourceVersion, status: 0, outcome: 'failed', waitedMs: 0 }] : [...tries]
}

/**
 * Attaches a call's attempt history to an abort reason. If one signal aborts several calls, their histories are
 * concatenated. If any of those calls has no history, the reason gets none either. Otherwise, that caller would see
 * attempts that it never made.
 */
export function rememberAbort(reason: unknown, tries: readonly Try[] | undefined): void {
  if (typeof reason !== 'object' || reason === null) return
  const earlier = histories.has(reason) ? histories.get(reason) : []
  histories.set(reason, tries && earlier?.concat(tries))
}

/**
 * Returns the attempts that led to a failure. Accepts a fetch Response, an AxiosError or AxiosResponse, client-node's
 * ApiException and this package's errors. Returns `undefined` for a success, and for a permanent error on the first
 * attempt.
 *
 * It also accepts the error of a timeout or abort that follows a failed attempt. If another attempt was in flight, the
 * last entry has the status 0.
 *
 * If one signal aborts several calls, they share one error, and the result lists the attempts of all those calls. The
 * result is `undefined` if any of them was still in its first attempt.
 *
 * @example
 * ```ts
 * const response = await session.fetch('https://cluster/api/v1/pods')
 * if (!response.ok) console.table(triesOf(response))
 * ```
 */
export function triesOf(answer: unknown): readonly Try[] | undefined {
  // axios replaces the error of an aborted request, and keeps only its config.
  return [...partsOf(answer), fieldsOf(answer).config as object, ...partsOf(lastFailureOf(answer))]
    .map((part) => histories.get(part))
    .find(Boolean)
}
