import type { KubeObject, Status } from '../../protocol/kube-types.ts'

type Identity = Pick<NonNullable<KubeObject['metadata']>, 'name' | 'namespace' | 'uid'>

/** Identifies the object in the result of a delete, which is that object or a Status. A gateway may return neither. */
export function deletedIdentity(result: unknown): Identity {
  const { metadata, details } = Object(result) as KubeObject & Status
  return (metadata?.uid ? metadata : details) ?? {}
}
