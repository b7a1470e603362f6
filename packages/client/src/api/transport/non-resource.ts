import { showingCaller } from '../../lib/caller-stack.ts'
import { withDeadline } from '../../lib/deadline.ts'
import { sessionOptions } from './call-options.ts'
import { withDefaultTimeout } from './default-timeout.ts'
import type { CallOptions, KubeSender } from './kube-request.ts'
import { outlast } from './outlast.ts'

/**
 * GETs a path such as `/api/v1` in the session's retry loop. The session itself passes these URLs through, because it
 * cannot distinguish them from those of other software.
 */
export function getNonResource<T>(client: KubeSender, path: string, given: CallOptions, accept?: string): Promise<T> {
  const limits = withDefaultTimeout(client, given)
  const options = sessionOptions(limits)
  const request = { method: 'GET', path, ...(accept && { accept }) }
  // The deadline covers all attempts, so the client's default must not cut one short.
  const attemptLimits = limits.timeoutMs !== undefined && { timeoutMs: Infinity }
  const get = (signal: AbortSignal | undefined): Promise<T> =>
    outlast(client, { path, signal, options }, () => client.request<T>(request, { signal, ...attemptLimits }))
  return showingCaller(
    withDeadline(client.session.options.clock, limits, get, () => `GET ${path}`),
    limits.signal,
  )
}
