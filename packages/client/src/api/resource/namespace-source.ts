/**
 * Where a resource client's namespace came from: the `KubeClient`'s default, the `namespace` option, or `in()`. It shows how
 * clearly the caller has chosen a destination for an object from another namespace.
 */
export type NamespaceSource = 'default' | 'option' | 'in'

/** Kept outside `ResourceClient`, whose constructor is public. */
const sources = new WeakMap<object, NamespaceSource>()

export function withNamespaceSource<R extends object>(resource: R, source: NamespaceSource): R {
  sources.set(resource, source)
  return resource
}

export function namespaceSourceOf(resource: object): NamespaceSource {
  return sources.get(resource) ?? 'option'
}
