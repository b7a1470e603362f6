// Sends a request that a caller has written itself, in the terms of HTTP.
import type { FetchOptions, HttpTransport, TransportResponse } from '../../../adapters/http-transport.ts'
import { type BufferedBody, isPending } from '../../../adapters/request-body.ts'
import { withoutBodyTimeout } from '../../../adapters/undici/internals.ts'
import { abortable } from '../../../lib/deadline.ts'
import { type ByteStream, discard } from '../../../protocol/json-lines.ts'
import { isWrite } from '../../../protocol/redirect.ts'
import { asksForStream } from '../../../protocol/request-path.ts'
import type { CacheBypass } from '../../../session/internal.ts'
import { KubeError } from '../../kube-error.ts'
import type { HeaderUse } from '../identity/header-source.ts'
import { checkedPath } from '../request/paths.ts'
import type { Transport } from '../transport.ts'
import { type RedirectRules, sendConfined } from './confined-redirects.ts'

/** A request that is sent as it is written. */
export interface RawRequest extends RedirectRules, Omit<HeaderUse, 'isWrite'> {
  readonly method: string
  /** The escaped path and query, relative to the client's `baseURL`. */
  readonly target: string
  /** Headers by lower-case name, of which none authenticates or impersonates. The client's own take precedence. */
  readonly headers: Readonly<Record<string, string>>
  readonly body?: BufferedBody | undefined
  /** Aborts the request, including the response's body. */
  readonly signal: AbortSignal
  readonly fetchOptions?: FetchOptions | undefined
  readonly bypass?: CacheBypass | undefined
}

/**
 * Sends a request with a client's credentials, and returns the response, whatever its status.
 *
 * - The request bypasses the session, so it is neither pinned nor retried.
 * - After a 401, it is resent once if the credentials can be refreshed.
 * - As with `fetch`, the body is decompressed but `Content-Encoding` and `Content-Length` remain.
 *
 * @param send replaces the client's transport
 * @throws TypeError for a path that leaves `baseURL`
 */
export async function sendRawRequest(
  transport: Transport,
  request: RawRequest,
  send: HttpTransport['send'] = (url, each) => transport.http.send(url, each),
): Promise<TransportResponse> {
  const { method, target, signal, bypass, loadedHeaders, mayRefresh, onRefreshed } = request
  const url = transport.link.baseURL + checkedPath(target)
  const body = isPending(request.body) ? await abortable(request.body, signal) : request.body
  let refusal: { readonly error: KubeError; readonly response: TransportResponse } | undefined
  const sendWith = async (own: Record<string, string>): Promise<TransportResponse> => {
    if (refusal) discard(refusal.response.body as ByteStream)
    const headers = { ...request.headers, ...own }
    const message = {
      method,
      headers,
      signal,
      ...request.fetchOptions,
      ...(body && { body }),
      ...(bypass && { bypass }),
    }
    const response = await sendConfined(transport.link, send, url, message, request)
    if (response.status !== 401) return response
    // `withHeaders` refreshes the credentials after this error.
    refusal = { error: new KubeError(401, undefined), response }
    throw refusal.error
  }
  // `abortable` ends the request even if a custom fetch ignores its signal.
  const open = (): Promise<TransportResponse> =>
    abortable(
      transport.withHeaders(signal, sendWith, { isWrite: isWrite(method), loadedHeaders, mayRefresh, onRefreshed }),
      signal,
    )
  try {
    // undici would end a watch or a followed log when it is quiet.
    return await (asksForStream(target) ? withoutBodyTimeout(target.split('?', 1)[0]!, open) : open())
  } catch (error) {
    if (!refusal || error !== refusal.error) throw error
    return refusal.response
  }
}
