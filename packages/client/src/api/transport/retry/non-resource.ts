import { showingCaller } from '../../../lib/caller-stack.ts'
import { withDeadline } from '../../../lib/deadline.ts'
import { sessionOptions } from '../options/call-options.ts'
import { withDefaultTimeout } from '../options/default-timeout.ts'
import type { CallOptions, KubeRequest, KubeSender } from '../kube-request.ts'
import { retryOperation } from './retry-operation.ts'

/**
 * GETs a path such as `/api/v1`, with retries. The session does not retry such URLs by itself, because it cannot
 * recognize them as Kubernetes requests.
 */
export function getNonResource<T>(
  client: KubeSender,
  path: string,
  given: CallOptions,
  extra?: Pick<KubeRequest, 'accept' | 'query'>,
): Promise<T> {
  const limits = withDefaultTimeout(client, given)
  const options = sessionOptions(limits)
  const request = { method: 'GET', path, ...extra }
  // One deadline covers all attempts, so disable the client's default timeout for each single attempt.
  const attemptLimits = limits.timeoutMs !== undefined && { timeoutMs: Infinity }
  const get = (signal: AbortSignal | undefined): Promise<T> =>
    retryOperation(client, { path, signal, options }, () => client.request<T>(request, { signal, ...attemptLimits }))
  return showingCaller(
    withDeadline(client.session.options.clock, limits, get, () => `GET ${path}`),
    limits.signal,
  )
}
