import { withDeadline } from '../../lib/deadline.ts'
import { clusterKey } from '../../protocol/cluster.ts'
import type { AttemptResult } from '../../retry/loop.ts'
import { retryGet } from '../../retry/retry-get.ts'
import { overrideSettings, retryLimitsOf } from '../../session/options.ts'
import { sessionOptions } from './call-options.ts'
import { withDefaultTimeout } from './default-timeout.ts'
import { KubeError } from '../kube-error.ts'
import type { CallOptions, KubeSender } from './kube-request.ts'
import { classifyError } from './transient-errors.ts'
import { findTransport } from './transport.ts'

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
  const settings = overrideSettings(client.session.options, overrides)
  const { clock } = settings
  // The deadline covers all attempts, so the client's default must not cut one short.
  const attemptLimits = options.timeoutMs !== undefined && { timeoutMs: Infinity }
  const get = async (signal: AbortSignal | undefined): Promise<T> => {
    const attempt = (): Promise<Result<T>> =>
      client.request<T>({ method: 'GET', path, ...(accept && { accept }) }, { signal, ...attemptLimits }).then(
        (body) => ({ status: 200, outcome: { kind: 'ok' }, body }),
        (error: unknown) => ({
          status: error instanceof KubeError ? error.code : 0,
          outcome: classifyError(error, clock.now()),
          error,
        }),
      )
    const limits = { ...retryLimitsOf(settings, signal), cluster: clusterKey(client), resource: path }
    const { outcome, body, error } = await retryGet(attempt, limits)
    signal?.throwIfAborted()
    if (outcome.kind !== 'ok') throw error
    return body as T
  }
  return withDeadline(clock, options, get, () => `GET ${path}`)
}
