/**
 * Where a resource client's namespace came from: the `KubeClient`'s default, the `namespace` option, or `in()`. It is
 * `omitted` if the caller named none, so that the client is for all namespaces. It shows how clearly the caller has chosen.
 */
export type NamespaceSource = 'default' | 'option' | 'in' | 'omitted'

/** Kept outside `ResourceClient`, whose constructor is public. */
const sources = new WeakMap<object, NamespaceSource>()

export function withNamespaceSource<R extends object>(resource: R, source: NamespaceSource): R {
  sources.set(resource, source)
  return resource
}

export function namespaceSourceOf(resource: object): NamespaceSource {
  return sources.get(resource) ?? 'option'
}
