// Detects duplicate watches, which arise if an application gives each view a new client, transform or index function.
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { transportOf } from '../../api/transport/transport.ts'
import { digest } from '../../lib/digest.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { identityKey } from '../../lib/identity-key.ts'
import type { InformerOptions } from '../informer.ts'

interface Watched<T extends KubeObject> {
  readonly namespacesId: string | undefined
  readonly resource: ResourceClient<T>
  readonly options: InformerOptions<T>
}

/** This many simultaneous watches of the same objects cause a warning. */
const WARN_AT_COPIES = 5

/** Returns a key that duplicate watches have in common. Watches with different credentials are not duplicates. */
export function copyKey<T extends KubeObject>({ resource, options, namespacesId }: Watched<T>): string {
  const { client, apiVersion, name, namespace } = resource
  const { link, identity } = transportOf(client)
  const caller = [link, identity?.key]
  const sources = { transform: String(options.transform), indexes: Object.entries(options.indexes ?? {}).map(String) }
  return digest(identityKey([caller, apiVersion, name, namespace, namespacesId, { ...options, ...sources }]))
}

/** Returns a warning if there are too many duplicate watches. */
export function copiesWarning(copies: readonly Watched<KubeObject>[]): string | undefined {
  if (copies.length < WARN_AT_COPIES) return undefined
  const clients = new Set(copies.map(({ resource }) => resource.client))
  const cause =
    clients.size > copies.length / 2
      ? 'its client is a new one from kube.with() each time; reuse one client, select the namespace with resource.in(), and pass "session" or "as" to the read'
      : 'its "transform" or "indexes" is a new function each time; define the function once, or keep the view'
  return `each cache.of() for ${copies[0]!.resource.name} opens another watch, because ${cause}`
}
