/*
 * A page's guard sees a request before MSW's service worker does, and cannot stop it afterwards. It therefore first asks
 * whether `kubeHandlers` would receive the request. The probe travels through the worker too, so it gets no confirmation
 * if the worker has stopped or the handlers were removed. It then reaches only the page's own server.
 */
import { isClusterOnlyPath, type UrlMatcher } from './match.ts'

/** MSW does not report an unhandled request whose path looks like a file. */
const PROBE_PATH = '/freshread-probe.json'
/** Has the URL in question. A response confirms by repeating it. */
const PROBE_HEADER = 'freshread-probe'

/** Whether a mock server behind this page's service worker makes it safe to send a request to `url`. */
export async function isSafeInWorker(url: string, unpatchedFetch: typeof fetch): Promise<boolean> {
  if (!globalThis.navigator?.serviceWorker?.controller) return false
  const init: RequestInit = { method: 'HEAD', headers: { [PROBE_HEADER]: url }, cache: 'no-store', redirect: 'error' }
  const response = await unpatchedFetch(globalThis.origin + PROBE_PATH, init).catch(() => undefined)
  return response?.headers.get(PROBE_HEADER) === url
}

/** Whether {@link isSafeInWorker} sent a request. */
export function isProbe({ method, headers }: Request): boolean {
  return method === 'HEAD' && headers.has(PROBE_HEADER)
}

/** Confirms the URLs of this mock server, and those that the guard lets pass while any mock server runs. */
export function confirmProbe({ headers }: Request, match: UrlMatcher): Response | undefined {
  const url = new URL(headers.get(PROBE_HEADER)!)
  if (match(url) === undefined && isClusterOnlyPath(url.pathname)) return undefined
  return new Response(null, { status: 204, headers: { [PROBE_HEADER]: url.href } })
}
