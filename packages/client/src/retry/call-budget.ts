import { deadlineOf } from '../lib/deadline.ts'

/** kube-apiserver asks for at most 32 seconds. A much longer delay is a gateway's quota, which the caller should see. */
const MAX_EXTRA_DELAY_MS = 60_000
/** kube-apiserver reaches its longest delay within this time. A delay that grows more slowly must not hold a call. */
const EXTENSION_PERIOD_MS = 120_000

/** How much time one call has. All times are in milliseconds from its start, and may be infinite. */
export interface CallBudget {
  /** The caller's deadline, if the session can see it. */
  readonly timeoutMs: number
  /** Every delay ends by this time. */
  readonly maxWaitMs: number
  /** A 429 extends `maxWaitMs` if its Retry-After is longer than this. */
  readonly extendsAboveMs: number
  /** A read drops its pin by this time. */
  readonly pinTimeoutMs: number
  /** The call waits for an unavailable server until this time; 0 if it does not wait. */
  readonly waitForServerMs: number
  readonly resilient?: boolean | undefined
}

interface TimeOptions extends Pick<CallBudget, 'maxWaitMs' | 'pinTimeoutMs' | 'resilient'> {
  readonly waitForServerMs?: number
  readonly hasDefaultMaxWait?: boolean
}

/** The budget of a call that starts now. */
export function budgetOf(options: TimeOptions, signal: AbortSignal | undefined): CallBudget {
  const { maxWaitMs, pinTimeoutMs, hasDefaultMaxWait, waitForServerMs = 0 } = options
  const timeoutMs = deadlineOf(signal)?.remainingMs() ?? Infinity
  const serverMs = hasDefaultMaxWait ? waitForServerMs : Math.min(waitForServerMs, maxWaitMs)
  return {
    timeoutMs,
    maxWaitMs,
    extendsAboveMs: hasDefaultMaxWait ? 0 : Infinity,
    pinTimeoutMs,
    resilient: options.resilient,
    // If both end together, the caller should get the error of its timeout.
    waitForServerMs: serverMs > 0 && serverMs >= timeoutMs ? Infinity : serverMs,
  }
}

export type TimeLimit = 'timeoutMs' | 'maxWaitMs' | 'waitForServerMs'

/** The options that end a call's retries during an outage, and after any other failure. */
export function limitsOf({ waitForServerMs }: TimeOptions, budget: CallBudget): Record<'outage' | 'other', TimeLimit> {
  const other = budget.timeoutMs <= budget.maxWaitMs ? 'timeoutMs' : 'maxWaitMs'
  return { outage: waitForServerMs && waitForServerMs === budget.waitForServerMs ? 'waitForServerMs' : other, other }
}

/** Restarts a default `maxWaitMs` after a wait for the server, whose caches may then need time to initialize. */
export function afterOutage(initial: CallBudget, elapsedMs: number): CallBudget {
  return initial.extendsAboveMs === Infinity ? initial : { ...initial, maxWaitMs: elapsedMs + initial.maxWaitMs }
}

/** Extends a default `maxWaitMs`, so that each longer delay of an overloaded server gets one retry. */
export function withRoomFor(retryAfterMs: number, budget: CallBudget, elapsedMs: number): CallBudget {
  const isLonger = retryAfterMs > budget.extendsAboveMs
  if (!isLonger || retryAfterMs > MAX_EXTRA_DELAY_MS || elapsedMs > EXTENSION_PERIOD_MS) return budget
  const dueMs = elapsedMs + retryAfterMs
  // The jitter and the queue need time too, but must leave the caller some for the attempt.
  const spareMs = Math.min(retryAfterMs * 0.75, (budget.timeoutMs - dueMs) / 2)
  if (spareMs <= 0) return budget
  return { ...budget, maxWaitMs: Math.max(budget.maxWaitMs, dueMs + spareMs), extendsAboveMs: retryAfterMs }
}
