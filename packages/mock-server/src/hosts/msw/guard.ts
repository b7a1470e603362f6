import { isClusterPath } from './match.ts'
import { beforePassthrough, type Route } from './router.ts'

/**
 * Fails Kubernetes requests that are made while no mock server is running.
 *
 * @param alsoBlocks further URLs to block
 */
export function guardRoute(alsoBlocks: (url: URL) => boolean = () => false): Route {
  const matches = (url: URL): boolean => isClusterPath(url.pathname) || alsoBlocks(url)
  return {
    rank: () => 'guard',
    matches,
    handle(event) {
      const { method, url, headers } = event.request
      // msw's bypass() marks a request that is meant for the network.
      if (method === 'CONNECT' || headers.get('accept')?.includes('msw/passthrough') || !matches(new URL(url))) return
      beforePassthrough(event, () => {
        throw new TypeError(
          `Blocked ${method} ${url}: no mock server is running, so it could reach a real cluster. ` +
            'Make and await the request inside a test, or call setupKubeServer() first.',
        )
      })
    },
  }
}
