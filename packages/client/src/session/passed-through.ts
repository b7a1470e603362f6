// The session passes URLs such as `/version` through, because it cannot distinguish them from those of other software.
// A client that talks only to Kubernetes retries them here, in the same loop.
import { monotonicNow } from '../lib/clock.ts'
import { clusterKey } from '../protocol/cluster.ts'
import type { RequestInfo } from '../protocol/request-path.ts'
import { budgetOf } from '../retry/call-budget.ts'
import { type AttemptResult, RetryLoop, type Retryable } from '../retry/loop.ts'
import type { Settings } from './options.ts'
import type { SessionEmitter } from './session-events.ts'

interface PassedThrough extends Pick<RequestInfo, 'server' | 'cluster'> {
  readonly session: Partial<SessionEmitter>
  readonly settings: Settings
  readonly path: string
  readonly isStarting?: (() => Promise<boolean>) | undefined
  readonly signal: AbortSignal | undefined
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

/** Retries a GET that has no resource version, and resolves to its final attempt. Only a wait for the server emits an event. */
export function retryGet<T extends AttemptResult>(get: PassedThrough, attempt: () => Promise<T>): Promise<T> {
  const { session, settings, server, cluster, path, signal } = get
  const request = { ...NO_RESOURCE, server, cluster, query: new URLSearchParams() }
  let failures = 0
  const retryable: Retryable<T> = {
    attempt,
    policyState: () => ({ verb: 'get', replayable: true, earlier: failures }),
    onFailure(_, step) {
      failures++
      if (step.action !== 'wait' || step.pacing !== 'outage') return
      session.emit?.('wait', { request, attempt: failures, reason: 'unavailable', delayMs: step.ms })
    },
  }
  const { clock, random, retryBudget, warn } = settings
  const time = { startedAt: monotonicNow(clock), budget: budgetOf(settings, signal), signal: () => signal }
  const limits = {
    clock,
    random,
    retryBudget,
    warn,
    ...time,
    cluster: clusterKey(request),
    resource: path,
    lane: path,
    isStarting: get.isStarting,
  }
  return new RetryLoop(retryable, limits).run()
}
