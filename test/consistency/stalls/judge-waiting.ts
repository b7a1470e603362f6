// The rules for a read that waits for its pin. Such a read promises to spare etcd, instead of keeping a time margin.
// With `fallback: 'error'`, it fails where it would otherwise fall back to a consistent read.
import { MAX_WAIT_MS } from './clients.ts'
import { BLOCK_TIMEOUT_MS, type Exchange } from './network.ts'
import type { Pair } from './play.ts'

/** The time for one more pinned attempt, and for the consistent read after it. */
const LAST_READS_MS = 8000
/** The longest delay of one retry, and the interval of the cache's progress requests. */
const RETRY_MS = 1500 + 100
/** A read that drops a missed pin after this time must warn. */
const LASTING_STALL_MS = 15_000

/** Returns the reads that break each rule. */
export function failedToWait(pinned: readonly Pair[], noiseMs: number): Record<string, readonly Pair[]> {
  return {
    'a waiting read dropped its pin early': pinned.filter((pair) => dropsPinEarly(pair, noiseMs)),
    'a waiting read changed its pin': pinned.filter(({ exchanges }) =>
      exchanges.some((each) => each.version === 'pin' && each.resourceVersion !== exchanges[0]!.resourceVersion),
    ),
    'a waiting read took longer than the lag and one retry': pinned.filter((pair) => isLate(pair, noiseMs)),
    'a waiting read failed although it could fall back': pinned.filter(
      (pair) => pair.session.outcome !== 'fresh' && canFallBack(pair),
    ),
    'a waiting read gave up early': pinned.filter((pair) => givesUpEarly(pair, noiseMs)),
    'a lasting stall was silent': pinned.filter((pair) => mustWarn(pair, noiseMs) && pair.stallWarnings.after === 0),
    'a stall was reported early or twice': pinned.filter(
      ({ stallWarnings: { before, after }, session }) => after > before && (after > 1 || session.ms < LASTING_STALL_MS),
    ),
  }
}

function mustWarn({ exchanges, step }: Pair, noiseMs: number): boolean {
  const lastPinned = exchanges[exchanges.findIndex(({ version }) => version !== 'pin') - 1]?.response
  // Without a write, the pin may be a list's version, which needs no warning.
  return step.writes.length > 0 && lastPinned?.status === 504 && lastPinned.ms >= LASTING_STALL_MS + noiseMs
}

/** The timeout that the session knows. */
function timeoutOf({ client, step: { limit } }: Pair): number {
  return client === 'KubeClient' && limit?.kind === 'client option' ? limit.ms : Infinity
}

function dropsPinEarly(pair: Pair, noiseMs: number): boolean {
  const { exchanges, step, program } = pair
  const index = exchanges.findIndex(({ version }) => version !== 'pin')
  if (index < 0) return false
  const { response } = exchanges[index - 1]!
  if (!response) return true
  const isRefused = response.status === 500 || step.fault?.kind === 'initializing'
  if (program.options.fallback === 'error') return !isRefused
  return !isRefused && canWait(pair, response, exchanges[index]!.sentMs, LAST_READS_MS, noiseMs)
}

/** Whether the read has failed with a 504 for its pin, although it had time for another attempt. */
function givesUpEarly(pair: Pair, noiseMs: number): boolean {
  const { exchanges, session, step } = pair
  const { version, response } = exchanges.at(-1)!
  const hasGivenUp = session.outcome !== 'fresh' && session.ms + noiseMs < (step.limit?.ms ?? Infinity)
  if (!hasGivenUp || version !== 'pin' || response?.status !== 504) return false
  return timeoutOf(pair) >= LAST_READS_MS && canWait(pair, response, session.ms, LAST_READS_MS / 2, noiseMs)
}

/**
 * Whether a read could have retried its pin after `response`.
 *
 * @param endedMs when the read stopped waiting
 * @param reserveMs the part of its timeout that the read needs after the delay
 */
function canWait(
  pair: Pair,
  response: NonNullable<Exchange['response']>,
  endedMs: number,
  reserveMs: number,
  noiseMs: number,
): boolean {
  const { status, retryAfterMs } = response
  const ms = response.ms + noiseMs
  const isOutOfTime =
    ms + retryAfterMs > MAX_WAIT_MS ||
    Math.max(endedMs + noiseMs, ms + 1.5 * retryAfterMs) + reserveMs > timeoutOf(pair)
  // Each write raises the pin, so the current pin cannot have been missed for longer than this.
  const mayBeExpired = pair.sinceWriteMs + ms > MAX_WAIT_MS
  return !isOutOfTime && !mayBeExpired && !(status === 504 && !retryAfterMs)
}

function isLate({ condition, step, program, session, exchanges, hasIdleCaches }: Pair, noiseMs: number): boolean {
  // An idle cache may never reach a list's version.
  const mayBeIdle = hasIdleCaches && step.writes.length === 0
  if (step.fault || mayBeIdle || !('ms' in condition) || exchanges.some(({ version }) => version !== 'pin'))
    return false
  const dueMs = condition.ms + RETRY_MS + 2 * program.latencyMs + program.bodyMs + noiseMs
  return dueMs < (step.limit?.ms ?? Infinity) && (session.outcome !== 'fresh' || session.ms > dueMs)
}

/** Whether etcd serves a consistent read in the second that the session allows for it, and no signal aborts it. */
function canFallBack(pair: Pair): boolean {
  const { step, program } = pair
  if (program.options.fallback === 'error') return false
  const fits = BLOCK_TIMEOUT_MS + program.latencyMs + program.bodyMs < LAST_READS_MS / 2
  return !step.fault && !program.server.skipFallback && (!step.limit || (fits && timeoutOf(pair) < Infinity))
}
