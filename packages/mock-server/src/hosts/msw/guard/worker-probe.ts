/*
 * The guard (route.ts) blocks requests to real clusters. In a page, it sees each request before MSW's service worker
 * does, so it cannot know whether `kubeHandlers` will handle that request. To find out, it first sends a probe request,
 * which the mock server's handler confirms.
 *
 * If the worker has stopped or the handlers were removed, the probe goes to the network unconfirmed. That is harmless,
 * because the probe is addressed to the page's own web server.
 */
import { isClusterOnlyPath, type UrlMatcher } from '../match.ts'

/** The path ends in `.json`, because MSW does not report an unhandled request that looks like a static file. */
const PROBE_PATH = '/freshread-probe.json'
/**
 * This header carries the URL to check. The mock server's handler confirms the probe by echoing the header in its
 * response.
 */
const PROBE_HEADER = 'freshread-probe'
const DRAIN_MS = 2000

/** Sends a probe for `url` through this page's service worker. Resolves to true if a mock server's handler confirms it. */
export async function isSafeInWorker(url: string, unpatchedFetch: typeof fetch): Promise<boolean> {
  if (!globalThis.navigator?.serviceWorker?.controller) return false
  const init: RequestInit = { method: 'HEAD', headers: { [PROBE_HEADER]: url }, cache: 'no-store', redirect: 'error' }
  const response = await unpatchedFetch(globalThis.origin + PROBE_PATH, init).catch(() => undefined)
  return response?.headers.get(PROBE_HEADER) === url
}

/**
 * Waits until the worker has passed this page's earlier requests to MSW. Once it has stopped, it would send them to the
 * network. The wait is limited, because a user's catch-all handler may never respond.
 */
export async function drainWorker(): Promise<void> {
  await isSafeInWorker(globalThis.origin, (url, init) => fetch(url, { ...init, signal: AbortSignal.timeout(DRAIN_MS) }))
}

/** Whether a request is a probe from {@link isSafeInWorker}. */
export function isProbe({ method, headers }: Request): boolean {
  return method === 'HEAD' && headers.has(PROBE_HEADER)
}

/**
 * Returns the response that confirms a probe. Returns undefined instead if the probed URL must be blocked: it is a
 * Kubernetes resource at an address that this mock server does not serve.
 */
export function confirmProbe({ headers }: Request, match: UrlMatcher): Response | undefined {
  const url = new URL(headers.get(PROBE_HEADER)!)
  if (match(url) === undefined && isClusterOnlyPath(url.pathname)) return undefined
  return new Response(null, { status: 204, headers: { [PROBE_HEADER]: url.href } })
}
