import { printWarning } from '../../lib/terminal.ts'
import { toHttpUrl } from '../websocket.ts'

/** Selects a server's requests by URL prefix, pattern or predicate. */
export type ServerAddress = string | RegExp | ((url: URL) => boolean)

/** Returns the Kubernetes API path of a URL (still percent-encoded), or undefined if the URL is not for this cluster. */
export type UrlMatcher = (url: URL) => string | undefined

/** The paths that the mock server serves by default, on any host. */
const KUBERNETES =
  /^\/(?:api(?:\/v1(?:\/.*)?)?|apis(?:\/.*)?|openapi\/v[23](?:\/.*)?|version|(?:healthz|livez|readyz)(?:\/.*)?)\/?$/

/** Rancher's kubeconfigs put each cluster under this prefix. */
const RANCHER_PREFIX = /^\/k8s\/clusters\/[^/]+/

const CORE_RESOURCES =
  'bindings|componentstatuses|configmaps|endpoints|events|limitranges|namespaces|nodes|persistentvolumeclaims|' +
  'persistentvolumes|pods|podtemplates|replicationcontrollers|resourcequotas|secrets|serviceaccounts|services|watch'
const RESOURCE_PATH = new RegExp(`/(?:api/v1/(?:${CORE_RESOURCES})|apis/[^/]+/v\\d\\w*)(?:/|$)`)
const DISCOVERY_PATH = /^\/(?:api(?:\/v1)?|apis(?:\/.*)?|openapi\/v[23](?:\/.*)?|version)\/?$/

/**
 * Whether a path is a Kubernetes resource path (under any prefix) or a discovery path. Paths such as `/healthz` and
 * `/api/v1/orders` do not count, because they may belong to an application.
 */
export function isClusterPath(path: string): boolean {
  return RESOURCE_PATH.test(path) || DISCOVERY_PATH.test(path.replace(RANCHER_PREFIX, ''))
}

/**
 * Matches core API paths that an application's own API may use too, such as `/api/v1/events`. These paths have no
 * namespace, so Kubernetes accepts no writes at them. While a mock server runs, `guardRoute` therefore does not block
 * HTTP requests to these paths.
 */
const AMBIGUOUS_PATH = /\/api\/v1\/(?:bindings|endpoints|events|secrets|services|watch)(?:\/|$)/

/**
 * Like {@link isClusterPath}, but false for paths that could also belong to an application, such as `/version` or
 * `/api/v1/events`.
 */
export function isClusterOnlyPath(path: string): boolean {
  return RESOURCE_PATH.test(path) && !AMBIGUOUS_PATH.test(path)
}

const WATCH_PATH = new RegExp(`/api/v1/watch/(?:${CORE_RESOURCES})(?:/|$)`)

/**
 * Whether a WebSocket URL is for a Kubernetes cluster. It applies {@link isClusterOnlyPath}, except that a watch also
 * counts at an ambiguous path such as `/api/v1/events`.
 */
export function isClusterSocket({ pathname, searchParams }: URL): boolean {
  const isWatch = searchParams.has('watch') || WATCH_PATH.test(pathname)
  return isWatch ? RESOURCE_PATH.test(pathname) : isClusterOnlyPath(pathname)
}

/**
 * Matches a path that has another segment after the resource type, such as `nodes`. A resource type has no dot, so a
 * static file such as `/apis/apps/v1/deployment.js` does not match.
 */
const OBJECT_PATH = new RegExp(`/(?:api/v1/(?:${CORE_RESOURCES})|apis/[^/]+/v\\d\\w*/[^/.]+)/.`)

/**
 * Whether a path has another segment after the resource type, as in `/api/v1/nodes/a.json`. The last segment of such a
 * path may look like a file name, but can be the name of a Kubernetes object.
 */
export function isObjectPath(path: string): boolean {
  return OBJECT_PATH.test(path)
}

/**
 * Whether a path is one that the mock server serves by default but that names no Kubernetes resource, such as
 * `/healthz` or `/api/v1/users`.
 */
export function isNonResourcePath(path: string): boolean {
  return KUBERNETES.test(path.replace(RANCHER_PREFIX, '')) && !RESOURCE_PATH.test(path)
}

/**
 * Matches paths that Kubernetes cannot serve:
 *
 * - An unknown core resource, such as `/api/v1/users`.
 * - A namespaced object without its namespace, such as `/api/v1/events/42`.
 * - An API group that is not built in and has no dot, such as `/apis/orders`.
 */
const APPLICATION_PREFIX = new RegExp(
  `^/api/v1/(?!(?:${CORE_RESOURCES})(?:/|$))[^/]+|^/api/v1/(?:bindings|endpoints|events|secrets|services)(?=/.)|` +
    '^/apis/(?!(?:apps|autoscaling|batch|extensions|policy)(?:/|$))[^/.]+(?=/|$)',
)

/**
 * Detects a path that looks like a Kubernetes path but must belong to an application. Returns its identifying prefix,
 * such as `/api/v1/users` for `/api/v1/users/42`, or undefined for any other path.
 */
export function applicationPrefix(path: string): string | undefined {
  return APPLICATION_PREFIX.exec(path)?.[0]
}

/**
 * Returns the path of a Kubernetes resource without a gateway's prefix, or undefined if `path` has none. Unlike
 * {@link isClusterPath}, it rejects paths that Kubernetes cannot serve, such as `/apis/registry/v2`.
 */
export function resourcePathOf(path: string): string | undefined {
  for (let rest = path, start; (start = rest.search(RESOURCE_PATH)) >= 0; rest = rest.slice(1)) {
    rest = rest.slice(start)
    if (applicationPrefix(rest) === undefined) return rest
  }
  return undefined
}

function matchAnyHost({ pathname }: URL): string | undefined {
  const path = pathname.replace(RANCHER_PREFIX, '')
  return KUBERNETES.test(path) ? path : undefined
}

/**
 * Matches Kubernetes paths that can have further segments, such as an object's name. `withoutPrefix` uses this pattern
 * to find where a proxy's URL prefix ends, and keeps everything after that point. The further segments can look like a
 * Kubernetes path themselves: `/api/v1/namespaces/api` gets the namespace "api", and must not be shortened to `/api`.
 */
const NESTED_PATH = new RegExp(
  `^/(?:api/v1/(?:${CORE_RESOURCES})|apis/(?:[^/]+/v\\d\\w*|[^/]*\\.[^/]*)|openapi/v[23]|healthz|livez|readyz|_freshread)(?:/|$)`,
)
const FIXED_PATH =
  /^\/(?:api(?:\/v1)?|apis(?:\/[^/]+)?|version|metrics(?:\/slis)?|\.well-known\/openid-configuration|openid\/v1\/jwks)\/?$/

/**
 * Matches a candidate prefix that `withoutPrefix` must not remove, because it looks like part of the Kubernetes path.
 * For example, the mistyped path `/api/v1/deployments/api` must not be shortened to `/api`.
 */
const API_START = /^\/$|\/(?:api\/v\d|apis\/)/
/**
 * The exception to `API_START`. A prefix such as `/api/v1/clusters/a` is removed after all, because a segment such as
 * `proxy` or `clusters` shows that it belongs to a proxy.
 */
const PROXY_SEGMENT = /\/(?:api\/v\d\w*|apis)\/(?:.*\/)?(?:proxy|k8s|kubernetes|clusters?)(?:\/|$)/

/** Removes a proxy's prefix, such as `/api/k8s`. Returns the path unchanged if it contains no Kubernetes path. */
function withoutPrefix(pathname: string): string {
  const isPrefix = (text: string): boolean => !API_START.test(text) || PROXY_SEGMENT.test(text)
  const starts = Array.from(pathname.matchAll(/\//g), ({ index }) => index)
  const suffixes = starts.filter((index) => isPrefix(pathname.slice(0, index))).map((index) => pathname.slice(index))
  // Try the strict patterns first. `KUBERNETES` accepts anything under `/api/v1/`, so it also matches a path that still
  // has a proxy's prefix such as `/api/v1/clusters/a`.
  const known = suffixes.find((path) => NESTED_PATH.test(path) || FIXED_PATH.test(path))
  return known ?? suffixes.findLast((path) => KUBERNETES.test(path)) ?? pathname
}

/** @throws TypeError unless `address` is an absolute URL, or a path that can be resolved against the page's URL */
function parseBaseUrl(address: unknown): URL {
  if (typeof address === 'string' && URL.canParse(address)) return toHttpUrl(new URL(address))
  if (typeof address !== 'string' || !/^\.{0,2}\//.test(address)) {
    throw new TypeError(
      `option baseUrl must be a URL, a RegExp or a function, got ${String(address)}. Write a URL as a string such as 'https://cluster.example' or '/api/k8s'`,
    )
  }
  const page = globalThis.document?.baseURI ?? globalThis.location?.href
  if (URL.canParse(address, page)) return new URL(address, page)
  throw new TypeError(
    `option baseUrl ${address} is relative, but there is no page URL. Use an absolute URL or a RegExp.`,
  )
}

/** Returns the absolute URL of a `baseUrl` string, without a final slash. */
export function prefixOf(address: string): string {
  const { origin, pathname } = parseBaseUrl(address)
  return origin + pathname.replace(/\/+$/, '')
}

/**
 * Creates the URL matcher for a `baseUrl` option.
 *
 * A URL matches every request below it, and the matcher strips the URL's path as a prefix. A RegExp or a function does
 * not define a prefix, so the matcher searches the request's path for the Kubernetes path. If `address` is undefined,
 * Kubernetes paths match on any host.
 *
 * @throws TypeError if `address` has none of these forms
 */
export function urlMatcher(address: ServerAddress | undefined): UrlMatcher {
  if (address === undefined) return matchAnyHost
  if (typeof address === 'function') return (url) => (address(url) ? withoutPrefix(url.pathname) : undefined)
  if (typeof address === 'object' && typeof address?.test === 'function')
    // Use search(), because test() depends on the `lastIndex` of a RegExp with the `g` flag.
    return (url) => (url.href.search(address) >= 0 ? withoutPrefix(url.pathname) : undefined)
  const base = parseBaseUrl(address)
  if (/\*|\/:\w/.test(base.pathname)) {
    printWarning(
      `FreshRead: option baseUrl ${address} is matched literally. For wildcards, use a RegExp or a function.`,
    )
  }
  const prefix = base.pathname.replace(/\/+$/, '')
  return (url) => {
    if (url.origin !== base.origin) return undefined
    if (prefix === '') return url.pathname
    if (url.pathname !== prefix && !url.pathname.startsWith(`${prefix}/`)) return undefined
    return url.pathname.slice(prefix.length) || '/'
  }
}
