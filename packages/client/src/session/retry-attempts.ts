// Runs the session's retry loop for attempts that the session does not repeat by itself: the single attempts of an
// operation, a WebSocket's handshake, and URLs such as `/version`, which it cannot distinguish from those of other software.
import { monotonicNow } from '../lib/clock.ts'
import { onAbort } from '../lib/signal.ts'
import { withLastFailure } from '../lib/timeout-error.ts'
import { clusterKey, resourceKey } from '../protocol/cluster.ts'
import { type RequestInfo, parseRequest } from '../protocol/request-path.ts'
import { budgetOf } from '../retry/call-budget.ts'
import { isWidelyTransient } from '../retry/classify.ts'
import { type AttemptResult, RetryLoop, type Retryable } from '../retry/loop.ts'
import type { RequestState } from '../retry/policy.ts'
import type { Destination } from '../retry/traffic-control.ts'
import { type Try, rememberAbort, rememberTries, triesAtAbort } from './exchange.ts'
import type { Settings } from './options.ts'
import type { SessionEmitter } from './session-events.ts'

export interface Result extends AttemptResult, Pick<RequestState, 'refusal'> {
  readonly error?: unknown
}

export interface Attempts<T extends Result>
  extends
    Pick<RequestInfo, 'server' | 'cluster'>,
    Pick<Destination, 'isStarting' | 'wasAllowed'>,
    Pick<Retryable<T>, 'attempt' | 'onDelay'> {
  readonly session: Partial<SessionEmitter>
  readonly settings: Settings
  /** With `path`, this names the request in events. Default `GET`. */
  readonly method?: string | undefined
  readonly path: string
  readonly signal: AbortSignal | undefined
  /** An attempt is repeated only if it had no effect. Default false. */
  readonly hasEffect?: boolean
  /** The time of an operation, for which it waits out any transient failure. It never gets less time than a call. */
  readonly forMs?: number | undefined
}

const NO_RESOURCE = {
  verb: 'get',
  group: '',
  version: '',
  resource: '',
  namespace: '',
  name: '',
  subresource: '',
} as const

/** Resolves to the final attempt, successful or not. */
export async function retryAttempts<T extends Result>(attempts: Attempts<T>): Promise<T> {
  const {
    session,
    settings,
    server,
    cluster,
    method = 'GET',
    path,
    signal,
    hasEffect,
    forMs,
    attempt,
    onDelay,
  } = attempts
  const parsed = parseRequest(method, `http://server${path}`)
  const request = { ...(parsed ?? { ...NO_RESOURCE, query: new URLSearchParams() }), server, cluster }
  const tries: Try[] = []
  let last: T | undefined
  let started = 0
  const retryable: Retryable<T> = {
    attempt() {
      started++
      return attempt()
    },
    ...(onDelay && { onDelay }),
    policyState: ({ refusal, status }, count) => ({
      verb: hasEffect ? 'create' : 'get',
      replayable: true,
      earlier: count - 1,
      refusal,
      isWide: settings.resilient && isWidelyTransient(status),
      isLasting: forMs !== undefined,
    }),
    onFailure(failed, step) {
      last = failed
      const reason = step.action === 'wait' && step.pacing === 'outage' ? 'unavailable' : failed.outcome.kind
      const delayMs = 'ms' in step ? step.ms : 0
      tries.push({ resourceVersion: '', status: failed.status, outcome: reason, waitedMs: delayMs })
      if (step.action === 'wait') session.emit?.('wait', { request, attempt: tries.length, reason, delayMs })
    },
    onGiveUp(reason) {
      rememberTries(last!.error, tries)
      // A call can do without some of the discovery that it asks for.
      if (parsed) session.emit?.('give-up', { request, attempt: tries.length, outcome: last!.outcome, tries, reason })
    },
  }

  const { clock, random, retryBudget, warn } = settings
  const ofCall = budgetOf(settings, signal)
  const resource = parsed ? resourceKey(parsed) : path
  const loop = new RetryLoop(retryable, {
    clock,
    random,
    retryBudget,
    resource,
    lane: resource,
    cluster: clusterKey(request),
    startedAt: monotonicNow(clock),
    signal: () => signal,
    budget: {
      ...ofCall,
      maxWaitMs: Math.max(ofCall.maxWaitMs, forMs ?? 0),
      waitForServerMs: Math.max(ofCall.waitForServerMs, forMs ?? 0),
    },
    wasAllowed: attempts.wasAllowed,
    // The further request and the warning belong to the option.
    ...(settings.waitForServerMs > 0 && { isStarting: attempts.isStarting, warn }),
  })
  const removeAbortListener = onAbort(signal, () => {
    rememberAbort(withLastFailure(signal?.reason, last?.error), triesAtAbort(tries, started > tries.length))
  })
  return loop.run().finally(removeAbortListener)
}
