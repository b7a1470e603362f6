/*
 * A page's guard sees a request before MSW's service worker does, and cannot stop it afterwards. The guard therefore
 * first sends a probe to check whether `kubeHandlers` would receive the request. If the worker has stopped or the
 * handlers were removed, the probe is not confirmed, and reaches only the web server of the page.
 */
import { isClusterOnlyPath, type UrlMatcher } from './match.ts'

/** The path ends in `.json`, because MSW does not report an unhandled request that looks like a static file. */
const PROBE_PATH = '/freshread-probe.json'
/** Carries the URL to check. The handler confirms the URL by echoing this header in its response. */
const PROBE_HEADER = 'freshread-probe'

/** Whether a mock server behind this page's service worker makes it safe to send a request to `url`. */
export async function isSafeInWorker(url: string, unpatchedFetch: typeof fetch): Promise<boolean> {
  if (!globalThis.navigator?.serviceWorker?.controller) return false
  const init: RequestInit = { method: 'HEAD', headers: { [PROBE_HEADER]: url }, cache: 'no-store', redirect: 'error' }
  const response = await unpatchedFetch(globalThis.origin + PROBE_PATH, init).catch(() => undefined)
  return response?.headers.get(PROBE_HEADER) === url
}

/** Whether a request is a probe from {@link isSafeInWorker}. */
export function isProbe({ method, headers }: Request): boolean {
  return method === 'HEAD' && headers.has(PROBE_HEADER)
}

/** Confirms a probe if this server serves the URL, or if the guard allows the URL while any mock server is running. */
export function confirmProbe({ headers }: Request, match: UrlMatcher): Response | undefined {
  const url = new URL(headers.get(PROBE_HEADER)!)
  if (match(url) === undefined && isClusterOnlyPath(url.pathname)) return undefined
  return new Response(null, { status: 204, headers: { [PROBE_HEADER]: url.href } })
}
