// Keeps a redirect from silently dropping a write. fetch switches to GET when a POST receives a 301 or 302, or when any
// write receives a 303. If that GET succeeds, the write seems to have succeeded.
import { ownError } from '../lib/caller-stack.ts'
import { isBrowser } from '../lib/platform.ts'
import type { HeaderLookup } from '../protocol/headers.ts'
import { type ByteStream, discard } from '../protocol/json-lines.ts'
import { MAX_REDIRECTS, isWrite, redirectTarget, turnsIntoGet } from '../protocol/redirect.ts'
import { baseUrl, parseRequest } from '../protocol/request-path.ts'
import { withoutUserInfo } from '../protocol/user-info.ts'

interface Outgoing {
  readonly method: string
  readonly headers: Readonly<Record<string, string>>
  readonly redirect?: RequestRedirect
}

/** A response from any transport. Only a fetch `Response` has `url` and `redirected`. */
interface Incoming {
  readonly status: number
  readonly headers: HeaderLookup
  readonly body: unknown
  readonly url?: string
  readonly redirected?: boolean
}

/** fetch removes these when a redirect leaves the origin. */
const ORIGIN_HEADERS = /^(authorization|cookie|host|proxy-authorization)$/

/** Maps a response to its first redirect target, if the transport followed the redirects by itself. */
const followed = new WeakMap<Incoming, string>()

/**
 * Sends a request and follows its redirects. If a redirect would turn a write into a GET, returns the redirect response
 * instead. `send` must support fetch's `redirect` option.
 *
 * @param isPlainFetch whether `send` is the plain global fetch. If false, this function only checks the first redirect,
 * and then resends the request so that `send` follows it. A custom `send` may have its own rules for redirects, URLs
 * and credentials
 */
export async function sendKeepingMethod<Q extends Outgoing, R extends Incoming>(
  send: (url: string, request: Q) => Promise<R>,
  url: string,
  request: Q,
  isPlainFetch = false,
): Promise<R> {
  if (!isWrite(request.method) || request.redirect || hidesRedirects()) return send(url, request)
  for (let redirects = 0; ; redirects++) {
    const response = await send(url, { ...request, redirect: 'manual' })
    // Resolve the target against `response.url`, because `send` may have rewritten the URL.
    const target = redirectTarget(response, response.url || url)
    if (!target || turnsIntoGet(response.status, request.method)) return response
    discard(response.body as ByteStream)
    // Let `send` follow the redirect itself. For a redirect loop, the caller then gets fetch's usual error.
    if (!isPlainFetch || redirects === MAX_REDIRECTS || !/^https?:$/.test(target.protocol)) {
      const final = await send(url, request)
      followed.set(final, target.href)
      return final
    }
    if (target.origin !== new URL(url, baseUrl()).origin) request = withoutOriginHeaders(request)
    url = target.href
  }
}

/** Returns the target of a redirect that the transport followed, if known. The request may have become a GET. */
export function followedRedirectOf(response: Incoming): string | undefined {
  return response.redirected ? response.url : followed.get(response)
}

/** Describes a response that is a redirect. Errors must not quote its body, which often repeats the target's query. */
export function explainRedirect(response: Incoming, method: string, url: string): string | undefined {
  const target = redirectTarget(response, response.url || url)
  if (!target) return undefined
  if (parseRequest(method, url)?.subresource === 'proxy')
    return `a redirect to ${safeTarget(target.href)}, which was not followed because it leaves the proxy; if you trust it, request it yourself`
  return describeRedirect(target.href, turnsIntoGet(response.status, method) ? method : undefined)
}

/**
 * Describes a redirect that has failed a request.
 *
 * @param lostMethod the method of a write that the redirect turns into a GET
 */
function describeRedirect(target: string | undefined, lostMethod?: string): string {
  const place = target ? ` to ${safeTarget(target)}` : ''
  const effect = lostMethod ? `, which turns a ${lostMethod} into a GET` : ''
  return `a redirect${place}${effect}; use the API server's final URL, or sign in to the gateway`
}

/** Omits the query, as a sign-in URL may contain a secret. */
function safeTarget(url: string): string {
  return withoutUserInfo(url).replace(/[?#].*/s, '')
}

export function lostWriteError(method: string, target: string | undefined): TypeError {
  return ownError(new TypeError(`The write has no result, because it got ${describeRedirect(target, method)}`))
}

/** Whether fetch hides a redirect's status and target, as in a browser. We then cannot follow redirects manually. */
export function hidesRedirects(): boolean {
  return isBrowser()
}

function withoutOriginHeaders<Q extends Outgoing>(request: Q): Q {
  const headers = Object.entries(request.headers).filter(([name]) => !ORIGIN_HEADERS.test(name))
  return { ...request, headers: Object.fromEntries(headers) }
}
