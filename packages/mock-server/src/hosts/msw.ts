import { kubeHandlers, type KubeHandlersOptions } from './msw/handlers.ts'
import { guardRoute } from './msw/guard.ts'
import type { InterceptedServer } from './msw/interception.ts'
import { checkRuntime } from './runtime.ts'
import { setUp, type SetupOptions } from './msw/setup.ts'

export { kubeHandlers, type KubeHandlersOptions }
export type { InterceptedServer as InterceptedKubeServer } from './msw/interception.ts'
export type { ServerAddress } from './msw/match.ts'
export type { SetupOptions as SetupKubeServerOptions } from './msw/setup.ts'
export type { UnhandledRequest } from './msw/unhandled.ts'

/**
 * Starts a mock server, and intercepts this process's Kubernetes requests from fetch, axios, undici and
 * `@kubernetes/client-node`. Requires msw 3 and Node 22.12. In a browser bundle, it is `setupKubeBrowser`.
 *
 * MSW also wraps the sockets of other protocols, so their `lookup` event reports a loopback address, and a TLS client
 * that offers HTTP/1.1 never negotiates HTTP/2.
 *
 * @example
 * ```ts
 * const server = await setupKubeServer()
 * await server.load(new URL('pods.yaml', import.meta.url))
 * server.control.freeze()
 * // … code under test runs against https://any.cluster
 * await server.close()
 * ```
 *
 * @throws TypeError if an option is invalid
 * @throws Error with an older msw or Node, and in Bun and Deno
 */
export async function setupKubeServer(options: SetupOptions = {}): Promise<InterceptedServer> {
  return setUp('setupKubeServer', options, async () => {
    checkRuntime('setupKubeServer', process.versions)
    const { interceptProcess } = await import('./msw/node/intercept.ts')
    return interceptProcess()
  })
}

/**
 * Fails Kubernetes requests that no `setupKubeServer()` handles, so that hooks and leftover work cannot reach a
 * real cluster. Call it once in a setup file; the vitest fixture does so itself. Resolves to a function that undoes it.
 *
 * @example
 * ```ts
 * await blockRealClusters() // in your test runner's setup file
 * ```
 */
export async function blockRealClusters(): Promise<() => void> {
  checkRuntime('blockRealClusters', process.versions)
  const { processRouter } = await import('./msw/node/router.ts')
  return processRouter.add(guardRoute(processRouter))
}
