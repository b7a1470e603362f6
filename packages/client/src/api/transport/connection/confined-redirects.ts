// Follows redirects with a client's credentials. A redirect may not leave the client's `baseURL`. The application behind
// a `proxy` subresource is not trusted, so its redirect may not leave that proxy either. It could otherwise choose any
// request for the client's credentials, such as one for another namespace's Secrets.
import type { HttpTransport, TransportRequest, TransportResponse } from '../../../adapters/http-transport.ts'
import { markUnsent } from '../../../failures/unsent.ts'
import { ownError } from '../../../lib/caller-stack.ts'
import { withoutBodyHeaders } from '../../../protocol/headers.ts'
import { type ByteStream, discard } from '../../../protocol/json-lines.ts'
import { MAX_REDIRECTS, isWrite, redirectTarget, turnsIntoGet } from '../../../protocol/redirect.ts'
import type { ServerLink } from '../server-link.ts'
import { isOfServer, targetBelow } from './targets.ts'

/** Matches a path up to its innermost `proxy` subresource. */
const PROXY = /^.*\/(pods|services|nodes)\/[^/]+\/proxy\//

export interface RedirectRules {
  readonly redirect: RequestRedirect
  readonly maxRedirects?: number | undefined
  /** Also follows a write's redirect, even with a GET, as when an application shows a result page. */
  readonly followsWrites?: boolean
}

/** Whether a URL or path leads to the application behind a `proxy` subresource. */
export function isProxied(url: string): boolean {
  return /proxy|%/.test(url) && PROXY.test(decodedPath(url))
}

/**
 * Sends a request, and follows the redirects that are safe. It returns any other redirect as the response. After a
 * redirect, the response has fetch's `redirected` and `url`.
 */
export async function sendConfined(
  { baseURL, publicURL }: ServerLink,
  send: HttpTransport['send'],
  first: string,
  given: TransportRequest,
  { redirect, maxRedirects = MAX_REDIRECTS, followsWrites = false }: RedirectRules,
): Promise<TransportResponse> {
  let target = first.slice(baseURL.length)
  let request: TransportRequest = { ...given, redirect: 'manual' }
  let response = await send(first, request)
  for (let redirects = 0; redirect !== 'manual'; redirects++) {
    const next = redirectTarget(response, publicURL + target)?.href
    if (next === undefined) break
    const isSafe =
      (followsWrites || !isWrite(request.method)) &&
      isOfServer(publicURL, next) &&
      !leavesProxy(publicURL + target, next)
    if (!isSafe && redirect === 'follow') break
    discard(response.body as ByteStream)
    if (redirect === 'error') throw redirectError('ERR_UNEXPECTED_REDIRECT', 'unexpected redirect')
    if (redirects >= maxRedirects)
      throw redirectError('ERR_FR_TOO_MANY_REDIRECTS', 'Maximum number of redirects exceeded')
    if (turnsIntoGet(response.status, request.method)) request = asGet(request)
    target = targetBelow(publicURL, next)
    response = await send(baseURL + target, request).catch((error: unknown) => {
      // The application may have applied the first request.
      throw isWrite(given.method) ? markUnsent(error, false) : error
    })
    Object.defineProperties(response, {
      url: { value: publicURL + target, configurable: true },
      redirected: { value: true, configurable: true },
    })
  }
  return response
}

function leavesProxy(from: string, to: string): boolean {
  const proxy = PROXY.exec(decodedPath(from))?.[0]
  const path = decodedPath(to)
  return !!proxy && (!path.startsWith(proxy) || /[/\\]\.\.[/\\]/.test(path))
}

/** The server decodes a path before it routes, and writes the colon of `web:80` unescaped in its own redirects. */
function decodedPath(url: string): string {
  const decode = (escape: string): string => String.fromCodePoint(Number.parseInt(escape.slice(1), 16))
  return `${url.split(/[?#]/, 1)[0]!.replaceAll(/%[\da-f]{2}/gi, decode)}/`
}

function asGet(write: TransportRequest): TransportRequest {
  const { body: _, ...request } = write
  return { ...request, method: 'GET', headers: withoutBodyHeaders(Object.entries(request.headers)) }
}

/** The messages are those of fetch and of axios. */
function redirectError(code: string, message: string): TypeError {
  return Object.assign(ownError(new TypeError(message)), { code })
}
