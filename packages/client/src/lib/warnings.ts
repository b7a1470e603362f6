/*
 * Every warning of the client is logged through `logWarning`, which adds the prefix, makes it one safe line and limits its rate.
 *
 * Each kind of warning has its own limit, so that a flood of one kind does not hide another.
 */
import { type Clock, monotonicNow, systemClock } from './clock.ts'
import { logLine } from './log-text.ts'
import { LruMap } from './lru-map.ts'
import { stackOf } from './platform.ts'
import type { WarningKind } from './warning-kind.ts'

export type Warn = (message: string) => void

/** The part of a session that logs warnings. */
export interface WarningSession {
  readonly options: { readonly warn: Warn; readonly clock?: Clock }
}

/** A token bucket that limits the rate of one kind of warning. */
interface Allowance {
  tokens: number
  updatedAt: number
  /** The warnings that were omitted since the last logged one. */
  omitted: number
  /** Whether the "too many warnings" notice has been logged for this kind. */
  isLimited: boolean
}

const PREFIX = 'FreshRead: '
const BURST = 50
const REFILL_MS = 60_000
const MAX_KEYS_PER_KIND = 1000
const MAX_STACK_FRAMES = 50

/** Logs to the console, for code that has no session. Sessions also use its `warn` by default. */
export const CONSOLE: WarningSession = { options: { warn: (message) => console.warn(message) } }

const originals = new WeakMap<WarningSession, WarningSession>()
/** The keys of the warnings that have occurred, by scope and kind. */
const seenKeys = new WeakMap<object, Map<string, LruMap<true>>>()
/**
 * The rate limits by clock, destination and kind. Times from two clocks cannot be compared, so clocks share no limit.
 */
const allowances = new WeakMap<Clock, WeakMap<object, Map<string, Allowance>>>()

/**
 * Logs a warning that can recur. Omits it if warnings of this kind have exceeded their rate limit.
 *
 * @param error an error whose stack is appended to the message
 */
export function logWarning(session: WarningSession, kind: WarningKind, message: string, error?: unknown): void {
  const allowance = allowanceOf(session, kind)
  const { tokens, omitted, isLimited } = allowance
  if (tokens >= 1) {
    allowance.tokens--
    allowance.omitted = 0
    const count = omitted > 0 ? ` (${omitted} more of this kind omitted)` : ''
    // A server's warning names Kubernetes as its source.
    session.options.warn(logLine(kind === 'server' ? message : PREFIX + message) + count + framesOf(error))
    return
  }
  allowance.omitted++
  allowance.isLimited = true
  if (!isLimited) session.options.warn(`${PREFIX}too many "${kind}" warnings; omitting all but one per minute`)
}

/**
 * Logs `message`, if any, once per key. A service may create a session for each request, so repeats are also suppressed
 * across sessions that have the same `warn` function or are linked by `shareLoggedWarnings`.
 */
export function warnOnce(session: WarningSession, kind: WarningKind, message: string | undefined, key?: string): void {
  if (!message) return
  const scopes = [session.options.warn, originals.get(session) ?? session]
  const areNew = scopes.map((scope) => isNewWarning(scope, kind, key ?? message))
  if (areNew.every(Boolean)) logWarning(session, kind, message)
}

/** Makes `session` share the duplicate detection and the rate limit of `original`. */
export function shareLoggedWarnings(session: WarningSession, original: WarningSession): void {
  originals.set(session, original)
}

/**
 * Records a warning, and returns whether it is the first with this kind and key.
 *
 * @param scope the object, such as a session, within which repeats are detected
 */
export function isNewWarning(scope: object, kind: WarningKind, key = ''): boolean {
  const kinds = seenKeys.getOrInsertComputed(scope, () => new Map<string, LruMap<true>>())
  const keys = kinds.getOrInsertComputed(kind, () => new LruMap<true>(MAX_KEYS_PER_KIND))
  // Use `JSON.stringify` to force a copy of the shortened key. In V8, a substring keeps the whole original in memory.
  const short = JSON.stringify(logLine(key))
  return !keys.get(short) && keys.set(short, true)
}

/** Identifies where a session's warnings go. Sessions with the same destination share a rate limit. */
function destinationOf(session: WarningSession, original: WarningSession): object {
  const { warn } = CONSOLE.options
  if (original.options.warn !== warn) return original.options.warn
  // Use the current `console.warn` as the key, so that a test that replaces it starts with a fresh rate limit.
  return session.options.warn === warn ? console.warn : original
}

function allowanceOf(session: WarningSession, kind: WarningKind): Allowance {
  const original = originals.get(session) ?? session
  const { clock = systemClock } = original.options
  const destinations = allowances.getOrInsertComputed(clock, () => new WeakMap<object, Map<string, Allowance>>())
  const kinds = destinations.getOrInsertComputed(destinationOf(session, original), () => new Map<string, Allowance>())
  const now = monotonicNow(clock)
  const allowance = kinds.getOrInsertComputed(kind, () => ({
    tokens: BURST,
    updatedAt: now,
    omitted: 0,
    isLimited: false,
  }))
  allowance.tokens = Math.min(BURST, allowance.tokens + Math.max(0, now - allowance.updatedAt) / REFILL_MS)
  allowance.updatedAt = now
  // Once tokens accumulate again, the flood has ended. The next flood logs a new notice.
  if (allowance.tokens >= 2) allowance.isLimited = false
  return allowance
}

/** Returns an error's stack frames, escaped because untrusted text in its message can imitate a frame. */
function framesOf(error: unknown): string {
  const frames = stackOf(error)
    .split('\n', MAX_STACK_FRAMES + 1)
    .slice(1)
  return frames.map((frame) => `\n    ${logLine(frame.trim())}`).join('')
}
