import { type CallOptions, type KubeRequest, type KubeSender, requestInfo } from './kube-request.ts'
import { findTransport } from './transport.ts'

/** kube-apiserver ends a request after this time. */
const REQUEST_MS = 60_000

/** Adds the client's `timeoutMs` to the options of a call that sets none. */
export function withDefaultTimeout<Options extends CallOptions>(client: KubeSender, options: Options): Options {
  const timeoutMs = findTransport(client)?.link.timeoutMs ?? resilientTimeoutMs(client, options)
  if (timeoutMs === undefined || options.timeoutMs !== undefined) return options
  // A call's own timeout replaces the session's limit on retries, but a default may only shorten it.
  const maxWaitMs = options.maxWaitMs ?? (timeoutMs < client.session.options.maxWaitMs ? timeoutMs : undefined)
  return { ...options, timeoutMs, maxWaitMs }
}

/** The server does not limit the duration of `log` and `proxy`, so only the program's own timeout may do so. */
export function timeoutCountsSilence(client: KubeSender, request: KubeRequest, options: CallOptions): boolean {
  const transport = findTransport(client)
  if (!transport?.settings?.resilient || (options.timeoutMs ?? transport.link.timeoutMs) !== undefined) return false
  // The transport reports an invalid path.
  return typeof request.path === 'string' && /^(log|proxy)$/.test(requestInfo(request)?.subresource ?? '')
}

/** Two minutes, unless that would cut short a wait that the program has asked for. */
function resilientTimeoutMs(client: KubeSender, options: CallOptions): number | undefined {
  const settings = findTransport(client)?.settings
  if (!settings?.resilient) return undefined
  const { waitForServerMs = settings.waitForServerMs, maxWaitMs = settings.maxWaitMs } = options
  return REQUEST_MS + Math.max(REQUEST_MS, waitForServerMs || 0, maxWaitMs || 0)
}
