/** Selects a server's requests by URL prefix, pattern or predicate. */
export type ServerAddress = string | RegExp | ((url: URL) => boolean)

/** Decides on one URL: the path within the cluster (still encoded), or undefined when the request is not for it. */
export type UrlMatcher = (url: URL) => string | undefined

/** Paths that only a Kubernetes API has, on whatever host. */
const KUBERNETES =
  /^\/(?:api(?:\/v1(?:\/.*)?)?|apis(?:\/.*)?|openapi\/v[23](?:\/.*)?|version|(?:healthz|livez|readyz)(?:\/.*)?)\/?$/

/** Rancher's kubeconfigs put each cluster under this prefix. */
const RANCHER_PREFIX = /^\/k8s\/clusters\/[^/]+/

const CORE_RESOURCES =
  'bindings|componentstatuses|configmaps|endpoints|events|limitranges|namespaces|nodes|persistentvolumeclaims|' +
  'persistentvolumes|pods|podtemplates|replicationcontrollers|resourcequotas|secrets|serviceaccounts|services|watch'
const RESOURCE_PATH = new RegExp(`/(?:api/v1/(?:${CORE_RESOURCES})|apis/[^/]+/v\\d\\w*)(?:/|$)`)
const DISCOVERY_PATH = /^\/(?:api(?:\/v1)?|apis(?:\/.*)?|openapi\/v[23](?:\/.*)?|version)\/?$/

/** Whether a path is for Kubernetes, under any prefix. An application's `/healthz` or `/api/v1/orders` is not. */
export function isClusterPath(path: string): boolean {
  return RESOURCE_PATH.test(path) || DISCOVERY_PATH.test(path.replace(RANCHER_PREFIX, ''))
}

/** Core collections whose names an application's own API may use too. Kubernetes accepts no writes at these paths. */
const AMBIGUOUS_PATH = /\/api\/v1\/(?:bindings|endpoints|events|secrets|services|watch)(?:\/|$)/

/** Like {@link isClusterPath}, but without paths that applications often have, such as `/version` or `/api/v1/events`. */
export function isClusterOnlyPath(path: string): boolean {
  return RESOURCE_PATH.test(path) && !AMBIGUOUS_PATH.test(path)
}

/** Whether the mock serves a path by default although it names no resource, like `/healthz` or `/api/v1/users`. */
export function isNonResourcePath(path: string): boolean {
  return KUBERNETES.test(path.replace(RANCHER_PREFIX, '')) && !RESOURCE_PATH.test(path)
}

/** The URL of a WebSocket's handshake. */
export function toHttpUrl(url: string | URL): URL {
  return new URL(String(url).replace(/^ws/, 'http'))
}

function matchAnyHost({ pathname }: URL): string | undefined {
  const path = pathname.replace(RANCHER_PREFIX, '')
  return KUBERNETES.test(path) ? path : undefined
}

/**
 * Makes the matcher of an address. A URL takes everything below it, and a path it has is cut off, as for
 * clusters behind a prefix (`https://rancher.example/k8s/clusters/c1`). Without an address every request
 * whose path is a Kubernetes API's is taken, on any host.
 *
 * @throws TypeError when `address` is of no such form
 */
export function urlMatcher(address: ServerAddress | undefined): UrlMatcher {
  if (address === undefined) return matchAnyHost
  if (typeof address === 'function') return (url) => (address(url) ? url.pathname : undefined)
  if (typeof address === 'object' && typeof address?.test === 'function')
    // Unlike test(), search() ignores the lastIndex of a global pattern.
    return (url) => (url.href.search(address) >= 0 ? url.pathname : undefined)
  if (typeof address !== 'string' || !URL.canParse(address)) {
    throw new TypeError(`option baseUrl must be a URL, a RegExp or a function, got ${String(address)}`)
  }
  const base = new URL(address)
  const prefix = base.pathname.replace(/\/+$/, '')
  return (url) => {
    if (url.origin !== base.origin) return undefined
    if (prefix === '') return url.pathname
    if (url.pathname !== prefix && !url.pathname.startsWith(`${prefix}/`)) return undefined
    return url.pathname.slice(prefix.length) || '/'
  }
}
