import type { OwnerReference } from '@freshread/core'
import { deepEqual } from '@freshread/core/apiserver'
import type { Resource } from '../resources/resource.ts'
import type { WriteSummary } from '../request/scope.ts'
import type { AdmissionWrite } from './plugin.ts'

/**
 * Summarizes a write for the request log (`server.journal`), because whole objects would use too much memory there. The
 * exported helper `rbacRules()` reads these summaries to work out which RBAC permissions a client needs.
 */
export function summarizeWrite(write: AdmissionWrite): WriteSummary | undefined {
  if (write.object?.metadata === undefined) return undefined
  const { name = '', annotations = {}, finalizers = [] } = write.object.metadata
  const { hasChanged, blocking } = ownerChanges(write)
  return {
    name,
    annotationKeys: Object.keys(annotations ?? {}),
    changesFinalizers: !deepEqual(finalizers, write.current?.metadata.finalizers ?? []),
    changesOwners: hasChanged && write.operation === 'UPDATE',
    blockedOwners: blocking.flatMap((owner) => ownerResource(write, owner) ?? []),
  }
}

/**
 * Compares the owner references before and after a write. `blocking` lists the references that newly set
 * `blockOwnerDeletion`.
 */
export function ownerChanges(write: AdmissionWrite): {
  readonly hasChanged: boolean
  readonly blocking: readonly OwnerReference[]
} {
  const owners = write.object?.metadata?.ownerReferences ?? []
  const previous = write.current?.metadata.ownerReferences ?? []
  if (deepEqual(owners, previous)) return { hasChanged: false, blocking: [] }
  const wasBlocking = new Map(previous.map(({ uid, blockOwnerDeletion }) => [uid, blockOwnerDeletion]))
  const blocking = owners.filter(({ uid, blockOwnerDeletion }) => blockOwnerDeletion && !wasBlocking.get(uid))
  return { hasChanged: true, blocking }
}

/** Returns the resource for an owner reference's `apiVersion` and `kind`, or `undefined` if that kind is not served. */
export function ownerResource({ scope }: AdmissionWrite, { apiVersion, kind }: OwnerReference): Resource | undefined {
  const [version = '', group = ''] = apiVersion.split('/').toReversed()
  return scope.host.registry.findKind(group, version, kind)
}
