/**
 * Intercepts a web page's requests and sends them to a mock server in that page.
 *
 * Start with {@link setupKubeBrowser}. If you already run an MSW worker, add {@link kubeHandlers} to it.
 *
 * @see [Testing a web UI](../../../../docs/testing/web-ui.md)
 *
 * @module
 */

import { kubeHandlers, type KubeHandler, type KubeHandlersOptions } from './msw/handlers.ts'
import { guardRoute } from './msw/guard.ts'
import { withSocketWrapper, type Intercept, type InterceptedServer } from './msw/interception.ts'
import { setUp, type SetupOptions } from './msw/setup.ts'
import { guardSockets } from './msw/socket-guard.ts'
import { inPage, onUnhandledFrame } from './msw/unhandled.ts'

export { kubeHandlers, type KubeHandler, type KubeHandlersOptions }
export type { InterceptedServer as InterceptedKubeBrowser } from './msw/interception.ts'
export type { ServerAddress } from './msw/match.ts'
export type { UnhandledRequest } from './msw/unhandled.ts'

/** Options of {@link setupKubeBrowser}. */
export interface SetupKubeBrowserOptions extends SetupOptions {
  /**
   * `page` (default) patches fetch, XMLHttpRequest and WebSocket of this page. `worker` uses MSW's service worker
   * (`mockServiceWorker.js` must be served), where an abort never reaches the server: give watches short
   * `timeoutSeconds`. In WebKit, the worker holds back a watch until it ends, unless the client has
   * `watchTransport: 'websocket'`.
   */
  readonly via?: 'page' | 'worker'
  /** URL of the service worker script, for `via: 'worker'`. Default `/mockServiceWorker.js`. */
  readonly workerUrl?: string
}

/**
 * Starts a mock server in this page, and intercepts the Kubernetes requests of fetch and XMLHttpRequest (including
 * axios). Requires msw 3.
 *
 * The page's `WebSocket` is intercepted too, unless your own `setupWorker()` is running. To reach a server that is
 * blocked, wrap the request in msw's `bypass()`.
 *
 * @throws TypeError if an option is invalid
 * @throws Error if msw is older than version 3
 * @example
 * ```ts
 * const server = await setupKubeBrowser()
 * await server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' } })
 * const response = await fetch('/api/v1/namespaces/default/configmaps/settings')
 * ```
 */
export async function setupKubeBrowser(options: SetupKubeBrowserOptions = {}): Promise<InterceptedServer> {
  const { via = 'page', workerUrl, ...rest } = options ?? {}
  if (via !== 'page' && via !== 'worker') {
    throw new TypeError(`setupKubeBrowser: option via must be 'page' or 'worker', got ${String(via)}`)
  }
  return setUp('setupKubeBrowser', options && rest, () => (via === 'page' ? patchPage() : startWorker(workerUrl)))
}

/** In a browser bundle, `@freshread/mock-server/msw` resolves to this module, so it exports that entry point's name too. */
export { setupKubeBrowser as setupKubeServer }

/**
 * Fails this page's Kubernetes requests and WebSockets that no mock server handles. Resolves to a function that undoes it.
 *
 * A blocked socket emits `error` and `close`. If MSW is not running, its constructor throws instead. Sockets at paths that
 * applications often have too, such as `/api/v1/events`, pass unless they ask for a watch.
 *
 * Call this before you start your own worker, and before other code wraps or saves the `WebSocket` class. After your worker,
 * only {@link kubeHandlers} can block a socket, and a socket that those handlers miss causes a warning.
 *
 * If a service worker controls the page, `HEAD /freshread-probe.json` precedes each such request, to ask whether
 * {@link kubeHandlers} would receive it. Your own catch-all handlers see that probe, and must not respond to it.
 * A request that has passed the probe is no longer guarded, so keep those handlers installed for the life of the page.
 */
export async function blockRealClusters(): Promise<() => void> {
  const { pageRouter } = await import('./msw/page.ts')
  const removeRoute = pageRouter.add(guardRoute(pageRouter))
  const unguardSockets = guardSockets()
  return () => {
    removeRoute()
    unguardSockets()
  }
}

async function patchPage(): Promise<Intercept> {
  const { interceptPage } = await import('./msw/page.ts')
  return interceptPage()
}

async function startWorker(workerUrl: string | undefined): Promise<Intercept> {
  const { setupWorker } = await import('msw/browser')
  return withSocketWrapper(async ({ handlers, unhandled }) => {
    const worker = setupWorker(...handlers)
    await worker.start({
      quiet: true,
      onUnhandledFrame: onUnhandledFrame(inPage(unhandled)),
      ...(workerUrl !== undefined && { serviceWorker: { url: workerUrl } }),
    })
    return {
      use: (...added) => worker.use(...added),
      resetHandlers: (...next) => worker.resetHandlers(...next),
      listHandlers: () => worker.listHandlers(),
      stop: () => worker.stop(),
    }
  })
}
