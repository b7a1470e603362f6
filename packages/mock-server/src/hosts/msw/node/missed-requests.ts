/*
 * Warns of a Kubernetes request that misses its mock server, because the set-up has not finished or the server has
 * closed. Nothing is intercepted at those times, so this file can observe the request but not stop it. Users can stop
 * such requests with `blockRealClusters()`.
 */
import type { ClientRequest } from 'node:http'
import { printWarning } from '../../../lib/terminal.ts'
import { subscribeAll } from '../../diagnostics.ts'
import { isAllowedCluster } from '../allowed-clusters.ts'
import { isWebSocketIntercepted } from '../socket-guard.ts'
import { isClusterOnlyPath, type UrlMatcher } from '../match.ts'
import type { Addresses } from '../setup.ts'
import { headersOf, namedUrlOf, type StreamCreated } from './http2-request.ts'

/** The diagnostics message that every copy of undici, including the one behind `fetch`, publishes for a new request. */
interface OutgoingMessage {
  readonly request: { readonly origin: string | URL; readonly path: string; readonly method: string }
}

let isIntercepted: (url: URL) => boolean = () => false
/**
 * The unsubscribe function of each `warnAfterClose` call, by `Addresses.key`. A new call replaces the previous
 * subscription for the same addresses, so subscriptions do not pile up in a suite that has a server for each test.
 */
const afterClose = new Map<string, () => void>()

/**
 * Turns off this file's warnings for the URLs that `matches` accepts. The router uses this for requests that a running
 * mock server, the guard (guard.ts) or the user's unhandled-request policy will handle.
 */
export function exemptIntercepted(matches: (url: URL) => boolean): void {
  isIntercepted = matches
}

/**
 * Prints a warning for the first request that is sent to `addresses` during the set-up. Returns a function to call when
 * the set-up has finished.
 */
export function warnDuringSetUp(addresses: Addresses): () => void {
  return warnOfFirst(addresses, 'before the mock server was ready', 'Write `await setupKubeServer()`.')
}

/** Prints a warning for the first request that is sent to `addresses` after their mock server has closed. */
export function warnAfterClose(addresses: Addresses): void {
  // Skip this under Jest, where the subscription would leak the test file's sandbox and see the requests of later files.
  if (process.env['JEST_WORKER_ID'] !== undefined) return
  const { key } = addresses
  afterClose.get(key)?.()
  const remedy =
    'Before you close the server, await each request or `session.close()`, and stop informers and controllers.'
  afterClose.set(key, warnOfFirst(addresses, "after the mock server's close()", remedy))
}

function warnOfFirst({ matchers }: Addresses, when: string, remedy: string): () => void {
  let hasWarned = false
  const check = (method: string, url: URL | null): void => {
    if (hasWarned || url === null) return
    if (!isClusterOnlyPath(url.pathname) || isAllowedCluster(url) || isIntercepted(url)) return
    // Do not warn while the user's own MSW set-up is listening, because it reports unhandled requests itself.
    if (isWebSocketIntercepted() || !matchers.some((match) => matchesSafely(match, url))) return
    hasWarned = true
    printWarning(
      `FreshRead: ${method} ${url.origin}${url.pathname} was sent ${when}, so it can reach a real cluster. ${remedy} ` +
        `To fail such requests, await blockRealClusters() in a setup file. To allow this server, set ` +
        `FRESHREAD_ALLOW_CLUSTERS=${url.origin}.`,
    )
  }
  const onOutgoing = ({ request: { method, origin, path } }: OutgoingMessage): void =>
    check(method, URL.parse(path, String(origin)))
  return subscribeAll({
    'undici:request:create': onOutgoing,
    // Observe HTTP/2 through Node's own diagnostics channel. Subscribing to `freshread:http2:sendHeaders` would make
    // FreshRead's client assume that its requests are being intercepted.
    'http2.client.stream.created': (created: StreamCreated) => {
      const headers = headersOf(created)
      check(headers.get(':method')!, namedUrlOf(created.stream, headers))
    },
    'http.client.request.created': ({ request }: { request: ClientRequest }) =>
      check(
        request.method,
        URL.parse(request.path, `${request.protocol}//${request.getHeader('host') ?? request.host}`),
      ),
  })
}

/**
 * Whether `match` accepts the URL, treating an exception as no match. A user's `baseUrl` function may throw after its
 * test has cleaned up, and an exception in a diagnostics subscriber would crash the process.
 */
function matchesSafely(match: UrlMatcher, url: URL): boolean {
  try {
    return match(url) !== undefined
  } catch {
    return false
  }
}
