// fetch follows a 301 or 302 after a POST, and a 303 after any write, with a GET. The write then seems to succeed.
import { ownError } from '../lib/caller-stack.ts'
import { isBrowserFetch } from '../lib/platform.ts'
import type { HeaderLookup } from '../protocol/headers.ts'
import { type ByteStream, discard } from '../protocol/json-lines.ts'
import { MAX_REDIRECTS, isWrite, redirectTarget, turnsIntoGet } from '../protocol/redirect.ts'
import { baseUrl } from '../protocol/request-path.ts'
import { withoutUserInfo } from '../protocol/user-info.ts'

interface Outgoing {
  readonly method: string
  readonly headers: Readonly<Record<string, string>>
  readonly redirect?: RequestRedirect
  readonly mayBecomeGet?: true
}

/** Only the response of fetch has the last two members. */
interface Incoming {
  readonly status: number
  readonly headers: HeaderLookup
  readonly body: unknown
  readonly url?: string
  readonly redirected?: boolean
}

/** fetch removes these when a redirect leaves the origin. */
const ORIGIN_HEADERS = /^(authorization|cookie|host|proxy-authorization)$/

/** The first target of each response whose redirects a transport has followed by itself. */
const followed = new WeakMap<Incoming, string>()

/**
 * Sends a request through a function that has the `redirect` option of fetch. Returns a redirect that would turn a
 * write into a GET, and follows the others.
 *
 * @param isPlainFetch whether `send` has no rules of its own. Otherwise the request is repeated and `send` handles the
 * redirect itself, because it may refuse redirects, rewrite URLs or add credentials
 */
export async function sendKeepingMethod<Q extends Outgoing, R extends Incoming>(
  send: (url: string, request: Q) => Promise<R>,
  url: string,
  request: Q,
  isPlainFetch = false,
): Promise<R> {
  if (!isWrite(request.method) || request.mayBecomeGet || request.redirect || hidesRedirects())
    return send(url, request)
  for (let redirects = 0; ; redirects++) {
    const response = await send(url, { ...request, redirect: 'manual' })
    // The function may have sent the request to another URL.
    const target = redirectTarget(response, response.url || url)
    if (!target || turnsIntoGet(response.status, request.method)) return response
    discard(response.body as ByteStream)
    // fetch reports a loop in its own words.
    if (!isPlainFetch || redirects === MAX_REDIRECTS || !/^https?:$/.test(target.protocol)) {
      const final = await send(url, request)
      followed.set(final, target.href)
      return final
    }
    if (target.origin !== new URL(url, baseUrl()).origin) request = withoutOriginHeaders(request)
    url = target.href
  }
}

/** The target of a redirect that may have changed the method, if one is known to have been followed. */
export function followedRedirectOf(response: Incoming): string | undefined {
  return response.redirected ? response.url : followed.get(response)
}

/** The query of a sign-in page can contain a secret, so the description omits it. */
export function describeLostWrite(method: string, target: string | undefined): string {
  const place = target ? ` to ${withoutUserInfo(target).replace(/[?#].*/s, '')}` : ''
  return `a redirect${place}, which turns a ${method} into a GET; use the API server's final URL, or sign in to the gateway`
}

export function lostWriteError(method: string, target: string | undefined): TypeError {
  return ownError(new TypeError(`The write has no result, because it got ${describeLostWrite(method, target)}`))
}

/** A browser shows neither the status nor the target of a redirect, so only it can follow a 307. */
export function hidesRedirects(): boolean {
  // Checking `location` first spares Node from loading its fetch implementation.
  return Boolean((globalThis as { location?: unknown }).location) && 'Request' in globalThis && isBrowserFetch()
}

function withoutOriginHeaders<Q extends Outgoing>(request: Q): Q {
  const headers = Object.entries(request.headers).filter(([name]) => !ORIGIN_HEADERS.test(name))
  return { ...request, headers: Object.fromEntries(headers) }
}
