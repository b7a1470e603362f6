// Warns of two set-up mistakes that are hard to diagnose: an application request that gets a 404 from the mock server,
// and a client that waits for a resourceVersion of an earlier server.
import { printWarning } from '../../lib/terminal.ts'
import { serverBehind, type KubeServer } from '../../server/kube-server.ts'
import type { Server } from '../../server/server.ts'
import { applicationPrefix } from './match.ts'

/** Warns if a request reveals a set-up mistake, and returns the request's `result`. `path` is the Kubernetes API path. */
export type Diagnose = <T>(url: URL, path: string, result: Promise<T>) => Promise<T>

/** Creates the {@link Diagnose} function for one mock server's handlers. */
export function setUpDiagnostics(kube: KubeServer, hasBaseUrl: boolean): Diagnose {
  const server = serverBehind(kube)
  const warnOfPath = hasBaseUrl ? undefined : applicationPathWarner()
  return (url, path, result) => {
    warnOfPath?.(url)
    if (server === undefined) return result
    const address = url.origin + url.pathname.slice(0, -path.length)
    warnOfEarlierVersion(server, address, url)
    return result.finally(() => recordVersion(server, address))
  }
}

/** Returns a function that warns once for each application API, such as `/api/v1/users`, that reaches the mock server. */
function applicationPathWarner(): (url: URL) => void {
  const reported = new Set<string>()
  return ({ origin, pathname }) => {
    const prefix = applicationPrefix(pathname)
    if (prefix === undefined || reported.has(prefix)) return
    reported.add(prefix)
    printWarning(
      `FreshRead: the mock server received ${origin}${pathname}, but no Kubernetes server has that path. If it belongs ` +
        "to your application, set baseUrl to the cluster's URL, or put your handler before the mock server's.",
    )
  }
}

/** The highest resourceVersion that a client can have seen at each address, from any server. */
const highestVersions = new Map<string, number>()
const addressesOf = new WeakMap<Server, Set<string>>()
const warned = new WeakSet<Server>()

function recordVersion(server: Server, address: string): void {
  const record = (): void =>
    void highestVersions.set(address, Math.max(highestVersions.get(address) ?? 0, server.highestRevision))
  record()
  const addresses = addressesOf.get(server) ?? new Set()
  if (addresses.has(address)) return
  addressesOf.set(server, addresses.add(address))
  // Record the version again on close, because a watch can deliver later versions without another request.
  server.onClose(record)
}

/**
 * Warns once if a request asks for a resourceVersion that only an earlier server at this address has reached. A version
 * that no server has reached is assumed to be a deliberate test of ResourceVersionTooLarge.
 */
function warnOfEarlierVersion(server: Server, address: string, url: URL): void {
  const version = Number(url.searchParams.get('resourceVersion'))
  if (version > (highestVersions.get(address) ?? 0)) return
  // Require `highestRevision > 0`, because a server with external storage does not know its revision and reports 0.
  const isAhead = (): boolean => server.highestRevision > 0 && version > server.highestRevision
  const warn = (): void => {
    if (!isAhead() || warned.has(server)) return
    warned.add(server)
    printWarning(
      `FreshRead: a request to ${address} asks for resourceVersion ${version}, but this mock server is only at ` +
        `${server.highestRevision}. A client that remembers an earlier server's versions will stall. Keep one server ` +
        'and reset() it between tests or stories, without initialResourceVersion, or create a new client for each server.',
    )
  }
  // Check again once the server is ready, because the server may reach the requested version during start-up. If
  // start-up fails, the request itself reports the error.
  if (isAhead()) server.ready().then(warn, () => undefined)
}
