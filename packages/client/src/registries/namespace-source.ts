/**
 * Where a resource client's namespace came from: the `KubeClient`'s default, the `namespace` option, or `in()`.
 * `omitted` means that the client covers all namespaces only because the caller named none. This distinguishes an
 * explicit choice from a default.
 */
export type NamespaceSource = 'default' | 'option' | 'in' | 'omitted'

/** The source is stored here, so that `ResourceClient`'s public constructor needs no extra parameter. */
const sources = new WeakMap<object, NamespaceSource>()

export function withNamespaceSource<R extends object>(resource: R, source: NamespaceSource): R {
  sources.set(resource, source)
  return resource
}

export function namespaceSourceOf(resource: object): NamespaceSource {
  return sources.get(resource) ?? 'option'
}
