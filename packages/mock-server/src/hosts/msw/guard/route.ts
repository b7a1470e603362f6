import { BlockedError } from './blocked-error.ts'
import { applicationRequests } from '../connection.ts'
import { isClusterOnlyPath, isClusterPath } from '../match.ts'
import { beforePassthrough, bypassedRequests, type RequestRouter, type Route } from '../router.ts'
import { withoutQuery } from '../../without-query.ts'

const NO_SERVER =
  'no mock server is running at this address, so it could reach a real cluster. ' +
  'Make and await the request inside a test, or call setupKubeServer() first. ' +
  'With kubeHandlers(), check that MSW has started with them, and that their baseUrl covers this URL. ' +
  'Those handlers cannot serve the undici package, which @kubernetes/client-node uses.'
const OTHER_ADDRESS =
  'the mock server does not serve this address, so it could reach a real cluster. ' +
  "Set baseUrl to the cluster's URL, including any path prefix."

/**
 * Creates the guard, the route that keeps tests from reaching a real cluster. If no mock server handles a Kubernetes
 * request, the guard fails that request.
 *
 * @param alsoBlocks returns true for additional URLs to block while no mock server is running
 */
export function guardRoute(router: RequestRouter, alsoBlocks: (url: URL) => boolean = () => false): Route {
  const matches = (url: URL): boolean =>
    router.hasServer ? isClusterOnlyPath(url.pathname) : isClusterPath(url.pathname) || alsoBlocks(url)
  return {
    rank: () => 'guard',
    matches,
    handle(event) {
      if (applicationRequests.has(event.request)) return
      const { method, url } = event.request
      if (!matches(new URL(url))) return
      const reason = router.hasServer ? OTHER_ADDRESS : NO_SERVER
      beforePassthrough(event, async () => {
        if (bypassedRequests.has(event.request) || (await router.isForTestServer(event.request))) return
        throw new BlockedError(
          `Blocked ${method} ${withoutQuery(url)}: ${reason} To use that server on purpose, set the environment variable ` +
            `FRESHREAD_ALLOW_CLUSTERS=${new URL(url).origin}, or wrap the request in msw's bypass().`,
        )
      })
    },
  }
}
