import { showingCaller } from '../../lib/caller-stack.ts'
import { withDeadline } from '../../lib/deadline.ts'
import type { AttemptResult } from '../../retry/loop.ts'
import { overrideSettings } from '../../session/options.ts'
import { retryGet } from '../../session/passed-through.ts'
import { withOutageRemedy } from '../explain/outage.ts'
import { sessionOptions } from './call-options.ts'
import { withDefaultTimeout } from './default-timeout.ts'
import type { CallOptions, KubeSender } from './kube-request.ts'
import { isStarting } from './readiness.ts'
import { failedAttempt } from './transient-errors.ts'
import { bindToClient, findTransport } from './transport.ts'

interface Result extends AttemptResult {
  readonly error?: unknown
}

/**
 * GETs a path such as `/api/v1` in the session's retry loop. The session itself passes these URLs through, because it
 * cannot distinguish them from those of other software.
 */
export function getNonResource<T>(client: KubeSender, path: string, given: CallOptions, accept?: string): Promise<T> {
  const options = withDefaultTimeout(client, given)
  const own = sessionOptions(options)
  const settings = overrideSettings(client.session.options, findTransport(client)?.withDefaults(own) ?? own)
  const waits = settings.waitForServerMs > 0
  const { clock } = settings
  // The deadline covers all attempts, so the client's default must not cut one short.
  const attemptLimits = options.timeoutMs !== undefined && { timeoutMs: Infinity }
  const get = async (signal: AbortSignal | undefined): Promise<T> => {
    const attempt = (): Promise<Result> =>
      client.request<T>({ method: 'GET', path, ...(accept && { accept }) }, { signal, ...attemptLimits }).then(
        (body) => ({ status: 200, outcome: { kind: 'ok' }, body }),
        (error: unknown) => failedAttempt(error, clock.now()),
      )
    const { session, server, cluster } = client
    const { outcome, body, error } = await retryGet(
      { session, settings, server, cluster, path, signal, isStarting: () => isStarting(client, signal) },
      attempt,
    )
    signal?.throwIfAborted()
    if (outcome.kind === 'ok') return body as T
    throw outcome.kind === 'unavailable' && !waits ? withOutageRemedy(error) : error
  }
  const call = waits ? bindToClient(client, options.signal) : undefined
  return showingCaller(
    withDeadline(clock, { ...options, signal: call?.signal ?? options.signal }, get, () => `GET ${path}`),
    options.signal,
  ).finally(call?.release)
}
