/** What a request does, as RBAC names it; `apply` is a patch of type apply. */
export type Verb = 'get' | 'list' | 'watch' | 'create' | 'update' | 'patch' | 'apply' | 'delete' | 'deletecollection'

/** What a method and a URL ask of a Kubernetes API server. */
export interface RequestInfo {
  readonly verb: Verb
  /** The API server: its origin and path prefix, `https://host:6443/k8s/clusters/x`, or the id that it was given. */
  readonly server: string
  /** The name returned by the session's `cluster` option, when `server` is a proxy for several clusters. */
  readonly cluster?: string | undefined
  /** `''` for the core group. */
  readonly group: string
  readonly version: string
  readonly resource: string
  /** `''` for cluster-scoped objects and for all namespaces. */
  readonly namespace: string
  /** `''` for a whole collection. */
  readonly name: string
  readonly subresource: string
  readonly query: URLSearchParams
}

/**
 * Finds an API server. It may live below a prefix, which may look like one itself (`/apis/kube/prod/api/v1`), and a name
 * further on may be "api": the first that is certain counts. That is one with a version as Kubernetes names its own, or
 * with a group that has a dot: those are free to name theirs.
 */
const SERVER = /^(https?:\/\/.+?)\/(?=(?:api|apis\/[^/]+)\/v\d\w*\/|apis\/[^/]+\.[^/]+\/[^/]+\/)/

/**
 * What follows: group, version, `watch/`, namespace, resource, name and subresource. What is below a namespace is in it,
 * but for what belongs to the namespace object itself.
 */
const PATH =
  /^\/(?:api|apis\/([^/]+))\/([^/]+)\/(watch\/)?(?:namespaces\/([^/]+)\/(?!(?:status|finalize)$))?([^/]+)\/?([^/]*)\/?([^/]*)/

/** Where relative URLs begin: a page may say so in `<base href>`; workers have none. */
export function baseUrl(): string {
  const { document, location } = globalThis as { document?: { baseURI: string }; location?: { href: string } }
  return document?.baseURI ?? location?.href ?? 'http://localhost'
}

/**
 * Reads a request as `pkg/endpoints/request/requestinfo.go` does. `undefined` for what is not about a
 * resource: discovery, health, other software on the same origin.
 *
 * @param servers ids of the API servers that are meant, by origin and path prefix; default: all that look like one
 */
export function parseRequest(
  method: string,
  url: string,
  contentType?: string | null,
  servers?: ReadonlyMap<string, string>,
): RequestInfo | undefined {
  try {
    const { origin, pathname, searchParams: query } = new URL(url, baseUrl())
    const address = origin + pathname
    const server = servers
      ? [...servers.keys()].find((one) => PATH.test(address.replace(one, '')))
      : SERVER.exec(address)?.[1]
    const parts = server && PATH.exec(address.slice(server.length))
    if (!parts) return undefined
    const [, group, version, isWatch, namespace, resource, name, subresource] = parts.map((part = '') =>
      decodeURIComponent(part),
    ) as [string, string, string, string, string, string, string, string]
    const writes: Readonly<Record<string, Verb>> = {
      POST: 'create',
      PUT: 'update',
      PATCH: contentType?.includes('apply-patch') ? 'apply' : 'patch',
      DELETE: name ? 'delete' : 'deletecollection',
    }
    const read = isWatch || isTrue(query.get('watch')) ? 'watch' : name ? 'get' : 'list'
    const verb = writes[method.toUpperCase()] ?? read
    return {
      verb,
      server: servers?.get(server) ?? server,
      group,
      version,
      resource,
      namespace,
      name,
      subresource,
      query,
    }
  } catch {
    // No URL, or none that can be decoded.
    return undefined
  }
}

/** Subresources that are not backed by storage, and so have no resource version. */
export function isPassedOn({ subresource }: RequestInfo): boolean {
  return /^(log|proxy|exec|attach|portforward|token)$/.test(subresource)
}

export function isRead({ verb }: Pick<RequestInfo, 'verb'>): boolean {
  return verb === 'get' || verb === 'list' || verb === 'watch'
}

/** Reads an object or the first page of a collection. */
export function isObjectRead(request: RequestInfo): boolean {
  const { verb, query } = request
  return (verb === 'get' && !isPassedOn(request)) || (verb === 'list' && !query.get('continue'))
}

/** A boolean query parameter as apimachinery reads it: given without a value it is true. */
export function isTrue(value: string | null): boolean {
  return value !== null && !/^(false|0)$/i.test(value)
}

/** Sets or removes a URL's resource version and match. The rest of the query keeps its exact spelling. */
export function withResourceVersion(url: string, resourceVersion?: string, match?: string): string {
  const [, path, query] = /^([^?#]*)\??([^#]*)/.exec(url)!
  const parts = query!.split('&').filter((part) => !/^(resourceVersion(Match)?(=|$)|$)/.test(part))
  if (resourceVersion) parts.push(`resourceVersion=${resourceVersion}`)
  if (match) parts.push(`resourceVersionMatch=${match}`)
  return parts.length ? `${path}?${parts.join('&')}` : path!
}
