// kube-apiserver exposes only the `Date` header to a page on another origin. Two of its errors have no Status either, so
// their exact text is the only evidence of the headers that the retry rules need.
import { isBytes, textOfBytes } from '../lib/platform.ts'
import { sharedState } from '../lib/shared-state.ts'
import { type HeaderLookup, headerValue } from '../protocol/headers.ts'
import type { RequestInfo } from '../protocol/request-path.ts'

const PLAIN_ERRORS: Readonly<Record<number, string>> = {
  // Throttling rejects a request before its handler runs, so a write may be repeated (`priority-and-fairness.go`).
  429: 'Too many requests, please try again later.\n',
  // An aggregated API is down (`handler_proxy.go`).
  503: 'service unavailable\n',
}

export interface ImpliedHeaders extends HeaderLookup {
  /** The server has sent a Retry-After that the page cannot read. This is its lowest value. */
  readonly hiddenRetryAfterMs?: number
}

/** The result of {@link withImpliedHeaders} for the `response` of each `KubeError`, which does not keep the text. */
export const errorHeaders: WeakMap<object, ImpliedHeaders> = sharedState('error-headers', () => new WeakMap())

/** Returns a response's headers, and any hidden header that its body implies. The response is not modified. */
export function withImpliedHeaders(
  request: RequestInfo | undefined,
  { status, headers, redirected }: { status: number; headers: HeaderLookup; redirected?: boolean },
  content: unknown,
): ImpliedHeaders {
  const known = PLAIN_ERRORS[status]
  // An application behind the `proxy` subresource can send any text, even after it has handled the request. After a
  // redirect, the error may belong to the GET that followed an applied write.
  if (!known || request?.subresource === 'proxy' || redirected) return headers
  if ((isBytes(content) ? textOfBytes(content) : content) !== known) return headers
  // A test double's headers may be missing, or be a plain object.
  if (typeof headers?.get !== 'function') return headers
  const get = (name: string): string => headerValue(headers, name)
  if (status === 429) return get('retry-after') ? headers : { get, hiddenRetryAfterMs: 1000 }
  // A gateway in Go can send the same 503. That is likely if no header is hidden, or the API cannot be aggregated.
  if (request?.group === '' || get('x-content-type-options')) return headers
  // Any Audit-Id shows that the API server itself has responded.
  return { get: (name) => get(name) || (name === 'audit-id' ? 'hidden' : undefined) }
}
