import * as clientNode from '@kubernetes/client-node'
import type { Configuration, KubeConfig } from '@kubernetes/client-node'
import { httpLibraryOver } from '../../adapters/client-node/fetch-library.ts'
import { checkClientNode } from '../../adapters/client-node/version.ts'
import { sharedState } from '../../lib/shared-state.ts'
import { describeValue } from '../../lib/validate.ts'

/** The `fetch` of each KubeConfig from {@link makeKubeConfig}. */
const fetches = sharedState('kubeConfigFetches', () => new WeakMap<KubeConfig, typeof globalThis.fetch>())

export function fetchOf(kubeConfig: KubeConfig): typeof globalThis.fetch | undefined {
  return fetches.get(kubeConfig)
}

/**
 * Returns a `KubeConfig` for tests, whose API clients send through `fetch`. Use it to run a client-node program in
 * `explore()`, or against a mock server without a port.
 *
 * It has no session until you attach one. {@link makeKubeClient} and FreshRead's `makeInformer` also use its `fetch`.
 * client-node's `Watch`, `Log`, `Exec` and `Metrics` do not. They fail, because the server is `https://cluster.test`.
 *
 * @example
 * ```ts
 * await explore({
 *   run: ({ fetch }) => myProgram(makeKubeConfig(fetch)),
 *   eventually: async (server) => expect(await server.dump('deployments')).toHaveLength(1),
 * })
 * ```
 */
export function makeKubeConfig(fetch: typeof globalThis.fetch): KubeConfig {
  checkClientNode('makeKubeConfig')
  if (typeof fetch !== 'function') {
    throw new TypeError(`makeKubeConfig: expected a fetch function, such as server.fetch, got ${describeValue(fetch)}`)
  }
  const kubeConfig = new clientNode.KubeConfig()
  kubeConfig.loadFromClusterAndUser(
    { name: 'test', server: 'https://cluster.test', skipTLSVerify: false },
    { name: 'test' },
  )
  const httpApi = httpLibraryOver(fetch)
  const original = kubeConfig.makeApiClient.bind(kubeConfig)
  // `makeApiClient` has no option for the HTTP library, so intercept the API class's constructor.
  kubeConfig.makeApiClient = (api) =>
    original(
      new Proxy(api, { construct: (_, [configuration]: [Configuration]) => new api({ ...configuration, httpApi }) }),
    )
  fetches.set(kubeConfig, fetch)
  return kubeConfig
}
