// Requests that a caller has written itself, in the terms of HTTP. They get the client's credentials, so neither they
// nor their redirects may leave its `baseURL`.
import type { HttpTransport, TransportRequest, TransportResponse } from '../../../adapters/http-transport.ts'
import { withoutBodyTimeout } from '../../../adapters/undici/internals.ts'
import { ownError } from '../../../lib/caller-stack.ts'
import { abortable } from '../../../lib/deadline.ts'
import { type ByteStream, discard } from '../../../protocol/json-lines.ts'
import { MAX_REDIRECTS, isWrite, redirectTarget } from '../../../protocol/redirect.ts'
import { asksForStream, resolveUrl } from '../../../protocol/request-path.ts'
import { inheritHistory } from '../../../failures/write-outcome.ts'
import { KubeError } from '../../kube-error.ts'
import { isIdentityHeader } from '../identity/identity-headers.ts'
import { checkedPath } from '../request/paths.ts'
import type { Transport } from '../transport.ts'

/** A request that is sent as it is written. */
export interface RawRequest {
  readonly method: string
  /** The escaped path and query, relative to the client's `baseURL`. */
  readonly target: string
  /** Headers by lower-case name. The client's own headers take precedence. */
  readonly headers: Readonly<Record<string, string>>
  /** A promise is awaited only by the attempt, so that a write joins its object's queue in the order of the calls. */
  readonly body?: TransportRequest['body'] | Promise<Uint8Array<ArrayBuffer>> | undefined
  /** Aborts the request, including the response's body. */
  readonly signal?: AbortSignal | undefined
  readonly redirect: RequestRedirect
}

/** Matches a URL with a scheme or a host. URL parsers read a backslash as a slash. */
const NOT_A_PATH = /^[\0- ]*([a-z][a-z\d+.-]*:|[/\\]{2})/i

/** The last target of each response whose request has followed a redirect. */
const redirected = /* @__PURE__ */ new WeakMap<TransportResponse, string>()

/**
 * Returns the path and query of `url`, relative to `baseURL`.
 *
 * @throws TypeError unless `url` is a path, or a URL below `baseURL`
 */
export function targetBelow(baseURL: string, url: string): string {
  const given = url.split('#', 1)[0]!
  if (!NOT_A_PATH.test(given)) return checkedPath(given)
  // If possible, compare the text as it is, because parsing would hide a ".." segment.
  const href = isBelow(baseURL, given) || !URL.canParse(given) ? given : resolveUrl(given).href
  if (isBelow(baseURL, href)) return checkedPath(href.slice(baseURL.length))
  // Do not quote the URL, which may contain a password.
  const problem = `expected a path, or a URL below ${baseURL}`
  throw ownError(new TypeError(`KubeClient: ${problem}. Send other URLs with another client, which has no credentials`))
}

function isBelow(baseURL: string, url: string): boolean {
  return url.startsWith(baseURL) && /^([/?]|$)/.test(url.slice(baseURL.length))
}

/** Throws if a single request's headers would change its user. */
export function refuseIdentityHeaders(names: readonly string[]): void {
  const refused = names.find((name) => isIdentityHeader(name.toLowerCase()))
  if (!refused) return
  const remedy = 'select its user with kube.with({ token }) or kube.with({ impersonate })'
  throw ownError(
    new TypeError(`A request cannot set the header "${refused}"; ${remedy}. with() shares the connections`),
  )
}

/** Wraps `send` so that it follows only a read's redirects, and only those that stay below the client's `baseURL`. */
export function confined(
  { link }: Transport,
  send: HttpTransport['send'],
  redirect: RequestRedirect,
): HttpTransport['send'] {
  return async (first, request) => {
    let target = first.slice(link.baseURL.length)
    for (let redirects = 0; ; redirects++) {
      const response = await send(link.baseURL + target, { ...request, redirect: 'manual' })
      if (redirects > 0) redirected.set(response, target)
      const next = redirect === 'manual' ? undefined : redirectTarget(response, link.publicURL + target)?.href
      if (next === undefined) return response
      const mayFollow = !isWrite(request.method) && redirects < MAX_REDIRECTS && isBelow(link.publicURL, next)
      if (!mayFollow && redirect === 'follow') return response
      discard(response.body as ByteStream)
      if (redirect === 'error') throw ownError(new TypeError('The server redirected a request with redirect: "error"'))
      target = targetBelow(link.publicURL, next)
    }
  }
}

/** The path and query to which {@link confined} has followed a redirect. */
export function redirectOf(response: TransportResponse): string | undefined {
  return redirected.get(response)
}

/** Throws for a page's redirect, which has the status 0 and no target. A library would report it as a success. */
export function refuseHiddenRedirect(response: TransportResponse): void {
  if (response.status !== 0) return
  const remedy = "use the API server's final URL, or sign in to the gateway"
  throw ownError(new TypeError(`The request got a redirect, whose target a browser hides; ${remedy}`))
}

/** Calls `send` with the client's headers, and once more after a 401. Unlike `withHeaders`, it returns the last 401. */
export async function withRefresh<R>(
  transport: Transport,
  { method, headers, signal }: Pick<RawRequest, 'method' | 'headers' | 'signal'>,
  send: (headers: Record<string, string>) => Promise<R>,
  responseOf: (result: R) => TransportResponse,
): Promise<R> {
  let refusal: { readonly error: KubeError; readonly result: R } | undefined
  const sendWith = async (own: Record<string, string>): Promise<R> => {
    if (refusal) discard(responseOf(refusal.result).body as ByteStream)
    const result = await send({ ...headers, ...own })
    if (responseOf(result).status !== 401) return result
    refusal = { error: new KubeError(401, undefined), result }
    inheritHistory(refusal.error, result)
    throw refusal.error
  }
  try {
    return await transport.withHeaders(signal, sendWith, isWrite(method))
  } catch (error) {
    if (!refusal || error !== refusal.error) throw error
    return refusal.result
  }
}

/** Runs `open`. If `target` is a watch or a followed log, undici does not end its body when it is quiet. */
export function keepingStreamOpen<T>(target: string, open: () => Promise<T>): Promise<T> {
  return asksForStream(target) ? withoutBodyTimeout(target.split('?', 1)[0]!, open) : open()
}

/**
 * Sends a request with a client's credentials, and returns the response, whatever its status.
 *
 * - The request bypasses the session, so it is neither pinned nor retried.
 * - After a 401, it is resent once if the credentials can be refreshed.
 * - As with `fetch`, the body is decompressed but `Content-Encoding` and `Content-Length` remain.
 *
 * @param send replaces the client's transport
 * @throws TypeError for a path that leaves `baseURL`, or a header that authenticates or impersonates
 */
export async function sendRawRequest(
  transport: Transport,
  request: RawRequest,
  send: HttpTransport['send'] = (url, each) => transport.http.send(url, each),
): Promise<TransportResponse> {
  const { method, signal, redirect } = request
  const url = transport.link.baseURL + checkedPath(request.target)
  refuseIdentityHeaders(Object.keys(request.headers))
  const sendWith = async (headers: Record<string, string>): Promise<TransportResponse> => {
    const body = request.body && (await request.body)
    const message = { method, headers, ...(body !== undefined && { body }), ...(signal && { signal }) }
    return confined(transport, send, redirect)(url, message)
  }
  const open = (): Promise<TransportResponse> => withRefresh(transport, request, sendWith, (response) => response)
  return await keepingStreamOpen(request.target, () => abortable(open(), signal))
}
