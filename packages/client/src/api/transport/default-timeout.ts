import type { CallOptions, KubeSender } from './kube-request.ts'
import { findTransport } from './transport.ts'

/** Adds the client's `timeoutMs` to the options of a call that sets none. */
export function withDefaultTimeout<Options extends CallOptions>(client: KubeSender, options: Options): Options {
  const timeoutMs = findTransport(client)?.link.timeoutMs
  if (timeoutMs === undefined || options.timeoutMs !== undefined) return options
  // A call's own timeout replaces the session's limit on retries, but a default may only shorten it.
  const maxWaitMs = options.maxWaitMs ?? (timeoutMs < client.session.options.maxWaitMs ? timeoutMs : undefined)
  return { ...options, timeoutMs, maxWaitMs }
}
