// kube-apiserver exposes only the `Date` header to a page on another origin. Its throttling 429 has no Status either, so
// the exact text is the only evidence of its Retry-After.
//
// A stopping server's 429, and the 504 at the server's own timeout, have no CORS headers, and so become network errors.
import { isBytes, textOfBytes } from '../lib/platform.ts'
import { sharedState } from '../lib/shared-state.ts'
import type { RequestInfo } from '../protocol/request-path.ts'

/** The server sends this before a request's handler runs, so a write may be repeated (`priority-and-fairness.go`). */
const THROTTLING_TEXT = 'Too many requests, please try again later.\n'

/** The lowest Retry-After that the server sends with that text. */
export const HIDDEN_RETRY_AFTER_MS = 1000

/** The responses of `KubeError`s that satisfy {@link hasThrottlingText}, because those errors do not keep the text. */
export const throttlingResponses: WeakSet<object> = sharedState('throttling-responses', () => new WeakSet())

/** Whether a response's body shows that the API server has throttled the request. */
export function hasThrottlingText(
  request: RequestInfo | undefined,
  { status, redirected }: { status: number; redirected?: boolean },
  content: unknown,
): boolean {
  // An application behind the `proxy` subresource can send any text, even after it has handled the request. After a
  // redirect, the error may belong to the GET that followed an applied write.
  if (status !== 429 || request?.subresource === 'proxy' || redirected) return false
  return (isBytes(content) ? textOfBytes(content) : content) === THROTTLING_TEXT
}
