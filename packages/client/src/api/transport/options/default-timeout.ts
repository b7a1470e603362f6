import { ownOptions } from './own-options.ts'
import { defaultTimeoutMs } from '../../../failures/time-options.ts'
import { type CallOptions, type KubeRequest, type KubeSender, requestInfo } from '../kube-request.ts'
import { settingsOf, transportOf } from '../transport.ts'

/** Adds the client's `timeoutMs` to the options of a call that sets none. */
export function withDefaultTimeout<Options extends CallOptions>(client: KubeSender, given: Options): Options {
  const options = ownOptions<CallOptions>(given) as Options
  if (options.timeoutMs !== undefined) return options
  return { ...options, timeoutMs: givenTimeoutMs(client) ?? usualTimeoutMs(client, options) }
}

/**
 * Whether the timeout is an idle timeout, which restarts whenever data arrives. True for `log` and `proxy` requests
 * that use the default timeout. The server lets those requests run for any length of time.
 */
export function timeoutCountsSilence(client: KubeSender, request: KubeRequest, options: CallOptions): boolean {
  if ((options.timeoutMs ?? givenTimeoutMs(client)) !== undefined) return false
  // Tolerate an invalid path here, because the transport reports it later.
  return typeof request.path === 'string' && /^(log|proxy)$/.test(requestInfo(request)?.subresource ?? '')
}

/** The client's option, or else that of its session. The new session of `with()` inherits the original session's. */
export function givenTimeoutMs(client: KubeSender): number | undefined {
  const { link } = transportOf(client)
  return link.timeoutMs ?? client.session.options.timeoutMs ?? link.session.options.timeoutMs
}

function usualTimeoutMs(client: KubeSender, options: CallOptions): number {
  const settings = settingsOf(client)
  const { waitForServerMs = settings.waitForServerMs, maxWaitMs = settings.maxWaitMs } = options
  return defaultTimeoutMs({ waitForServerMs, maxWaitMs })
}
