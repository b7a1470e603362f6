/**
 * Where a resource client's namespace came from: the `KubeClient`'s default, the `namespace` option, or `in()`.
 * `omitted` means that the caller gave no namespace, so the client covers all namespaces by default rather than by
 * choice.
 */
export type NamespaceSource = 'default' | 'option' | 'in' | 'omitted'

/** Each resource client's namespace source. This map avoids an extra parameter in the client's public constructor. */
const sources = new WeakMap<object, NamespaceSource>()

export function withNamespaceSource<R extends object>(resource: R, source: NamespaceSource): R {
  sources.set(resource, source)
  return resource
}

export function namespaceSourceOf(resource: object): NamespaceSource {
  return sources.get(resource) ?? 'option'
}
