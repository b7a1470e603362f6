import type { ResourceClient } from '../../api/resource/resource-client.ts'
import type { CallLimits } from '../../lib/deadline.ts'
import { sharedState } from '../../lib/shared-state.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { LIMIT_RULES, validateLimits } from '../../api/transport/options/call-limits.ts'

interface TypeMeta {
  readonly apiVersion: string
  readonly kind: string
}

/**
 * The real kinds of metadata-only objects, keyed by their `metadata`. The objects keep the `kind`
 * PartialObjectMetadata, so that the server rejects them in an update. With the real kind, an update would erase the
 * stored data.
 */
const resolvedKinds = sharedState('resolvedKinds', () => new WeakMap<object, TypeMeta>())

function knownType({ apiVersion, kind, metadata }: KubeObject): TypeMeta | undefined {
  if (apiVersion && kind && kind !== 'PartialObjectMetadata') return { apiVersion, kind }
  return metadata && resolvedKinds.get(metadata)
}

/**
 * Looks up the kind of a `metadataOnly` object for owner references and Events, and returns the object unchanged.
 * A controller does this for the object that it passes to `reconcile`.
 *
 * @example
 * ```ts
 * const owner = await resolveKind(secrets, await secrets.get('tls', { metadataOnly: true }))
 * controllerReference(owner).kind // 'Secret'
 * ```
 */
export async function resolveKind<T extends KubeObject>(
  { client, apiVersion, name }: Pick<ResourceClient, 'client' | 'apiVersion' | 'name'>,
  object: T,
  limits: CallLimits = {},
): Promise<T> {
  validateLimits('resolveKind', limits, LIMIT_RULES)
  if (object.metadata && !knownType(object)) {
    resolvedKinds.set(object.metadata, { apiVersion, kind: await client.kindOf(apiVersion, name, limits) })
  }
  return object
}

/** The real apiVersion and kind of an object. */
export function typeOf(object: KubeObject): TypeMeta {
  const type = knownType(object)
  if (type) return type
  throw new TypeError(
    `The kind of "${object.metadata?.name}" is unknown (got ${object.kind}); call await resolveKind(resource, object) first`,
  )
}
