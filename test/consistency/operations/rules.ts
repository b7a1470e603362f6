// The retry rules that each run must follow. A rule returns a description of its violation, or `undefined`.
import { isDeepStrictEqual } from 'node:util'
import { type Interruption, MENTIONS, resolved } from './interruptions.ts'
import type { Kind, Operation, Run } from './run.ts'
import { type Cell, TABLE } from './table.ts'

type Column = keyof Interruption['needs']
type Rule = (run: Run, operation: Operation, others: readonly Run[]) => string | undefined

/**
 * A call may keep retrying for this long even if `waitForServerMs` is tiny. It still has its default retries, and the
 * grace period for a starting server.
 */
const GRACE_MS = 10_000

/** The time of the three retries of a request that stores nothing. */
const READ_RETRIES_MS = 1750

/** How long an operation retries even with `waitForServerMs: 0`. */
const LEAST_MS: Partial<Record<Kind, Partial<Record<Column, number>>>> = {
  Read: { outage: READ_RETRIES_MS },
  Review: { outage: READ_RETRIES_MS, throttling: 10_000 },
  'Exit code': { outage: 30_000, throttling: 30_000 },
  Event: { outage: 30_000 },
}

/** Returns the row of the manual's retry table that applies to the first interrupted request. */
function kindAt({ kind, except }: Operation, { start, attempts }: Run): Kind {
  // Throttling does not break an open watch, so the first request to fail may be the list after it.
  const firstFailed = attempts.find(({ fault }) => fault)?.request ?? ''
  if (except?.[1] === 'Exit code' && except[0].test(firstFailed)) return except[1]
  const { request } = start!
  if (except?.[0].test(request)) return except[1]
  return kind === 'Write' && request.startsWith('GET ') ? 'Read' : kind
}

/**
 * Whether the manual's retry table says that the operation survives the interruption. `undefined` allows either result.
 */
function shouldSucceed(run: Run, operation: Operation): boolean | undefined {
  const { interruption, start, attempts } = run
  const settings = resolved(run.settings)
  const kind = kindAt(operation, run)
  const { waitForServerMs } = settings
  const limited = operation.hasClientTimeout ?? (kind === 'Read' || kind === 'Write')
  const isLimitedByClient = limited instanceof RegExp ? limited.test(start!.request) : limited
  const deadlineMs = operation.timeoutMs ?? ((isLimitedByClient && settings.timeoutMs) || Infinity)
  const hasRead = operation.kind === 'Wait' && attempts[0]?.fault === undefined
  const least = LEAST_MS[kind === 'Write' && start!.request.includes('dryRun') ? 'Read' : kind]
  const limitOf = ({ defaultMs, option }: Cell, column: Column): number => {
    if (option === 'waitForServerMs') return Math.max(least?.[column] ?? 0, waitForServerMs)
    if (option !== 'timeoutMs') return defaultMs
    // A wait without a timeout gives up only if its first read fails. After that read, it retries for ever.
    if (kind !== 'Wait') return operation.timeoutMs ?? defaultMs
    return hasRead || deadlineMs < Infinity ? deadlineMs : defaultMs
  }
  const verdicts = Object.entries(interruption!.needs).map(([column, neededMs]) => {
    const cell = TABLE.get(kind)![column as Column]
    if (neededMs > deadlineMs) return false
    if (neededMs <= limitOf(cell, column as Column)) return true
    return cell.option === 'waitForServerMs' && waitForServerMs > 0 && neededMs < GRACE_MS ? undefined : false
  })
  if (verdicts.includes(false)) return false
  // After a gateway's error, a write may have been applied. Only access reviews, dry runs and rejected WebSocket
  // handshakes are safe to repeat.
  if (kind === 'Write' && interruption!.hasGateway)
    return /^WS |reviews|dryRun/.test(start!.request) ? undefined : false
  return verdicts.includes(undefined) ? undefined : true
}

function describeResult({ result, error }: Run): string {
  return result === 'failed' ? `failed (${String(error).split('\n')[0]!.slice(0, 160)})` : result
}

/** An error, and every error that it wraps. */
function errorsIn(error: unknown): Error[] {
  if (!(error instanceof Error)) return []
  return [error, ...[error.cause, ...(error instanceof AggregateError ? error.errors : [])].flatMap(errorsIn)]
}

const losesNoResult: Rule = (run, _, others) => {
  const withoutWaits = [
    { ...run.settings, waitForServerMs: 0 },
    { ...run.settings, fallback: 'unpin' },
  ]
  const isWithoutWait = ({ settings }: Run): boolean => withoutWaits.some((each) => isDeepStrictEqual(each, settings))
  if (run.result === 'succeeded' || !others.some((other) => isWithoutWait(other) && other.result === 'succeeded'))
    return undefined
  return `succeeds without the wait, but ${describeResult(run)}`
}

const honoursRetryAfter: Rule = ({ attempts, interruption }) => {
  for (const [index, { request, at, fault }] of attempts.entries()) {
    // Skip the GET of /version that precedes a WebSocket handshake. It only checks that the server is up. A 429 proves
    // that, so the handshake need not wait for Retry-After.
    if (request === 'GET /version' && attempts[index + 1]?.request.startsWith('WS ')) continue
    const next = fault === 429 && attempts.slice(index + 1).find((each) => each.request === request)
    if (next && next.at - at < interruption!.retryAfterSeconds! * 1000) {
      return `resent ${request} after ${next.at - at} ms`
    }
  }
  return undefined
}

const outlasts: Rule = (run, operation) =>
  run.result !== 'succeeded' && shouldSucceed(run, operation)
    ? `should succeed as "${kindAt(operation, run)}", but ${describeResult(run)}`
    : undefined

const isThrottling = ({ interruption }: Run): boolean => interruption!.needs.outage === undefined

/**
 * Checks that an operation gives up when the manual says so. It may still succeed if it does not need the failed
 * request.
 */
const givesUp: Rule = (run, operation) => {
  if (run.result === 'failed' || operation.isCached || shouldSucceed(run, operation) !== false) return undefined
  const { attempts, start } = run
  const sinceFailure = attempts.slice(attempts.findIndex(({ fault }) => fault))
  const hasRetried =
    sinceFailure[0]?.fault && sinceFailure.some(({ request, fault }) => !fault && request === start!.request)
  if (run.result === 'succeeded' && !hasRetried) return undefined
  return `should fail as "${kindAt(operation, run)}", but ${run.result}`
}

const explainsTimeout: Rule = ({ error, attempts }) => {
  const timeout = errorsIn(error).find(({ name }) => name === 'TimeoutError')
  const fault = attempts.at(-1)?.fault
  if (!timeout || !fault) return undefined
  const isInCause = errorsIn(timeout.cause).some(({ message }) => MENTIONS[fault].test(message))
  const lacking = [!MENTIONS[fault].test(timeout.message) && 'message', !isInCause && 'cause'].filter(Boolean)
  return lacking.length > 0 ? `"${fault}" is not in the ${lacking.join(' or ')} of "${timeout.message}"` : undefined
}

const emitsNoFalseGiveUp: Rule = ({ result, giveUps }) =>
  result !== 'failed' && giveUps > 0 ? `${result} after ${giveUps} give-up events` : undefined

export const ENDS_ONCE = 'E, each request has one end event'

export const RULES: Readonly<Record<string, Rule>> = {
  'A, no option that waits loses a result': losesNoResult,
  'B, nothing is resent before its Retry-After': honoursRetryAfter,
  'B, 429s fail nothing that has time left': (run, ...rest) => (isThrottling(run) ? outlasts(run, ...rest) : undefined),
  'C, it retries as long as its kind': (run, ...rest) => (isThrottling(run) ? undefined : outlasts(run, ...rest)),
  'C, it retries no longer than its kind': givesUp,
  'D, a timeout has the last failure': explainsTimeout,
  'D, give-up means that it failed': emitsNoFalseGiveUp,
  [ENDS_ONCE]: ({ wrongEnds }) => wrongEnds?.[0],
}

export function failsAtOnce(run: Run): string | undefined {
  const wasDenied = run.attempts.some(({ fault }) => fault)
  if (!wasDenied || (run.result === 'failed' && run.elapsedMs < 1000)) return undefined
  return `${describeResult(run)} after ${run.elapsedMs} ms`
}
