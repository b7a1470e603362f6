import { monotonicNow } from '../../lib/clock.ts'
import { withDeadline } from '../../lib/deadline.ts'
import { clusterKey } from '../../protocol/cluster.ts'
import { type AttemptResult, RetryLoop, type Retryable } from '../../retry/loop.ts'
import { overrideSettings } from '../../session/options.ts'
import { sessionOptions } from './call-options.ts'
import { withDefaultTimeout } from './default-timeout.ts'
import { KubeError } from '../kube-error.ts'
import type { CallOptions, KubeSender } from './kube-request.ts'
import { classifyError } from './transient-errors.ts'
import { findTransport } from './transport.ts'

const UNPINNED_GET = { verb: 'get', replayable: true, pinned: false, last: false, fallback: 'error' } as const

interface Result<T> extends AttemptResult {
  readonly body?: T
  readonly error?: unknown
}

/**
 * GETs a path such as `/api/v1` in the session's retry loop. The session itself passes these URLs through, because it
 * cannot distinguish them from those of other software.
 */
export function getNonResource<T>(client: KubeSender, path: string, given: CallOptions, accept?: string): Promise<T> {
  const options = withDefaultTimeout(client, given)
  const overrides = { ...findTransport(client)?.sharedOptions, ...sessionOptions(options) }
  const { clock, random, retryBudget, maxWaitMs } = overrideSettings(client.session.options, overrides)
  const deadline = monotonicNow(clock) + maxWaitMs
  // The deadline covers all attempts, so the client's default must not cut one short.
  const attemptLimits = options.timeoutMs !== undefined && { timeoutMs: Infinity }
  const get = async (signal: AbortSignal | undefined): Promise<T> => {
    const request: Retryable<Result<T>> = {
      attempt: () =>
        client.request<T>({ method: 'GET', path, ...(accept && { accept }) }, { signal, ...attemptLimits }).then(
          (body) => ({ status: 200, outcome: { kind: 'ok' }, body }),
          (error: unknown) => ({
            status: error instanceof KubeError ? error.code : 0,
            outcome: classifyError(error, clock.now()),
            error,
          }),
        ),
      policyState: (_, number) => ({ ...UNPINNED_GET, earlier: number - 1 }),
    }
    const limits = {
      clock,
      random,
      retryBudget,
      cluster: clusterKey(client),
      resource: path,
      deadline,
      signal: () => signal,
    }
    const { outcome, body, error } = await new RetryLoop(request, limits).run()
    signal?.throwIfAborted()
    if (outcome.kind !== 'ok') throw error
    return body as T
  }
  return withDeadline(clock, options, get, () => `GET ${path}`)
}
