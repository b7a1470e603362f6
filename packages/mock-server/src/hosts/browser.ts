/**
 * Intercepts a web page's requests and sends them to a mock server in that page.
 *
 * Start with {@link setupKubeBrowser}. If you already run an MSW worker, add {@link kubeHandlers} to it.
 *
 * With Vite 8, `build.rolldownOptions.optimization.inlineConst: false` makes the server's download about 66 kB smaller,
 * gzipped.
 *
 * @see [Testing your own UI](../../../../docs/testing/ui-tests.md)
 *
 * @module
 */

import { checkServerOptionNames } from '../server/options.ts'
import { kubeHandlers, type KubeHandler, type KubeHandlersOptions } from './msw/handlers.ts'
import { guardRoute } from './msw/guard/route.ts'
import { withSocketWrapper, type Intercept, type InterceptedServer } from './msw/interception.ts'
import { onWorkerStop } from './msw/guard/page-guard.ts'
import { SETUP_NAMES, setUp, type SetupOptions } from './msw/setup.ts'
import { guardSockets } from './msw/guard/websocket-guard.ts'
import { inPage, onUnhandledFrame } from './msw/guard/unhandled.ts'
import { drainWorker } from './msw/guard/worker-probe.ts'

export { kubeHandlers, type KubeHandler, type KubeHandlersOptions }
export type { InterceptedServer as InterceptedKubeBrowser } from './msw/interception.ts'
export type { ServerAddress } from './msw/match.ts'
export type { UnhandledRequest } from './msw/guard/unhandled.ts'

/** Options of {@link setupKubeBrowser}. */
export interface SetupKubeBrowserOptions extends SetupOptions {
  /**
   * How requests are intercepted. `page` (default) patches this page's fetch, XMLHttpRequest and WebSocket. `worker`
   * uses MSW's service worker, so `mockServiceWorker.js` must be served.
   *
   * With `worker`, the server cannot detect that a client has aborted a request, so give watches a short `timeoutSeconds`.
   * In WebKit, the worker also buffers a watch until it ends, unless the client has `watchTransport: 'websocket'`.
   * In Firefox, it holds back a watch's headers until the first event. In Chromium, XMLHttpRequest reports a dropped
   * watch as aborted.
   */
  readonly via?: 'page' | 'worker'
  /** URL of the service worker script, for `via: 'worker'`. Default `/mockServiceWorker.js`. */
  readonly workerUrl?: string
}

/**
 * Starts a mock server in this page, and intercepts the Kubernetes requests of fetch and XMLHttpRequest (including
 * axios). Requires msw 3.
 *
 * The page's `WebSocket` is intercepted too, unless your own `setupWorker()` is running. To send a request to a real
 * server that would otherwise be blocked, wrap the request in msw's `bypass()`.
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
  checkServerOptionNames('setupKubeBrowser', options, { via: true, workerUrl: true, ...SETUP_NAMES })
  const { via = 'page', workerUrl, ...rest } = options
  if (via !== 'page' && via !== 'worker') {
    throw new TypeError(`setupKubeBrowser: option via must be 'page' or 'worker', got ${String(via)}`)
  }
  return setUp('setupKubeBrowser', rest, () => (via === 'page' ? patchPage() : startWorker(workerUrl)))
}

/**
 * In a browser bundle, `@freshread/mock-server/msw` resolves to this module, which must therefore export
 * `setupKubeServer`.
 */
export { setupKubeBrowser as setupKubeServer }

/**
 * Fails this page's Kubernetes requests and WebSockets that no mock server handles. Resolves to a function that stops
 * the blocking.
 *
 * A blocked socket emits `error` and `close`. If MSW is not running, the `WebSocket` constructor throws instead. A
 * socket whose path could also belong to an application, such as `/api/v1/events`, is blocked only if it requests a
 * watch.
 *
 * Call this before you start your own worker, and before other code wraps or saves the `WebSocket` class. If you call
 * it later, only {@link kubeHandlers} can block a socket, and a socket that those handlers miss causes a warning.
 * There is no warning once that worker has stopped, or if the socket's class was saved before this call. If you stop the
 * blocking while the worker runs, `WebSocket` remains a proxy until its next use after the worker stops.
 *
 * If a service worker controls the page, {@link kubeHandlers} may be running behind it. To find out, FreshRead sends the
 * probe `HEAD /freshread-probe.json` before it blocks a request. Your own catch-all handlers see the probe, and must not
 * respond to it.
 *
 * If `kubeHandlers` confirms the probe, the original request goes to the service worker and can no longer be blocked.
 * Keep `kubeHandlers` installed for the life of the page, or that request could reach the network.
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
      async stop() {
        onWorkerStop()
        await drainWorker()
        await worker.stop()
      },
    }
  })
}
