import { kubeHandlers, type KubeHandlersOptions } from './msw/handlers.ts'
import { interceptWith, type InterceptedServer } from './msw/interception.ts'
import { checkRuntime } from './runtime.ts'
import { setUp, type SetupOptions } from './msw/setup.ts'

export { kubeHandlers, type KubeHandlersOptions }
export type { InterceptedServer as InterceptedKubeServer } from './msw/interception.ts'
export type { ServerAddress } from './msw/match.ts'
export type { SetupOptions as SetupKubeServerOptions } from './msw/setup.ts'
export type { UnhandledRequest } from './msw/unhandled.ts'

/**
 * Makes every HTTP client of this process talk to a Kubernetes API in memory: `@kubernetes/client-node`,
 * undici, fetch and axios alike. Needs msw 3 and Node 22.12. In a page, where a bundler takes this import to
 * `…/browser`, it is `setupKubeBrowser`.
 *
 * ```ts
 * const kube = await setupKubeServer()
 * await kube.load(new URL('pods.yaml', import.meta.url))
 * kube.control.freeze()
 * // … code under test runs against https://any.cluster
 * await kube.close()
 * ```
 *
 * @throws TypeError when an option is wrong; Error where requests cannot be intercepted: with an older msw or Node, in
 * Bun and in Deno
 */
export async function setupKubeServer(options: SetupOptions = {}): Promise<InterceptedServer> {
  return setUp('setupKubeServer', options, async () => {
    checkRuntime('setupKubeServer', process.versions)
    // The one interceptor that also sees clients with an undici of their own.
    const { HttpRequestInterceptor } = await import('@mswjs/interceptors/http')
    const intercept = await interceptWith('setupKubeServer', [new HttpRequestInterceptor()])
    const { FetchInterceptor } = await import('@mswjs/interceptors/fetch')
    return async (handlers, unhandled) => {
      // It answers nothing, but marks connections as fetch's: Node 22 opens one anew after an abort, on which nothing is
      // said at first, and without a mark that one would be let out to the network.
      const mark = new FetchInterceptor()
      mark.apply()
      const interception = await intercept(handlers, unhandled)
      const stop = async (): Promise<void> => {
        await interception.stop()
        mark.dispose()
      }
      return { ...interception, stop }
    }
  })
}
