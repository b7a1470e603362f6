import type { KubeObject } from '../../protocol/kube-types.ts'
import { describeObject } from './identity.ts'
import { type ManifestContext, warn } from './manifest-context.ts'

/**
 * Warns if the option `namespace` has no effect, because every namespaced object names another namespace. `kubectl -n`
 * would reject such an input.
 *
 * @param resolved the objects whose namespace has been resolved. Cluster-scoped objects have no namespace
 * @param unresolved the other manifests. Their scope may be unknown, so they count as namespaced
 */
export function warnOfUnusedNamespace(
  context: ManifestContext,
  resolved: readonly KubeObject[],
  unresolved: readonly { readonly object: KubeObject }[],
): void {
  const { namespace, isNamespaceChosen } = context
  if (!isNamespaceChosen) return
  const objects = [
    ...resolved.filter((object) => object?.metadata?.namespace),
    ...unresolved.map(({ object }) => object),
  ]
  if (objects.length === 0 || objects.some(({ metadata }) => (metadata!.namespace || namespace) === namespace)) return
  // A diff and an apply use the same text, so that it is logged once. A deletion gets a separate warning.
  const action = context.caller === 'deleteManifests' ? 'deleted from' : 'applied to'
  warn(
    context,
    'unused namespace',
    `nothing is ${action} the namespace "${namespace}", because each object names another, such as ${describeObject(objects[0]!)}. Remove metadata.namespace from the manifests, or omit the option "namespace" if you mean their own`,
  )
}
