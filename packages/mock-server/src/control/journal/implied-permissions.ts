/*
 * A test exercises only some branches of a client: a read from a view falls back to `get` only when the cache lags, and
 * an Event is patched only when it repeats. This module infers the permissions for such untested branches from the
 * requests in the journal. It mirrors the table under "Permissions" in docs/client/operators.md.
 */
import { accessOf } from './entry.ts'
import { type JournalEntry, isOptionalEntry } from './journal.ts'

/** One verb on one resource, or on a path if `resource` is empty. */
export interface Permission {
  readonly verb: string
  readonly group: string
  readonly resource: string
  readonly subresource: string
  readonly namespace: string
  readonly path: string
  /** The permission is needed only for the object named {@link PROBE_NAME}. */
  readonly isProbe?: boolean
}

/** The client gets or lists this absent object to learn whether storage responds. */
export const PROBE_NAME = 'freshread-probe'

const STREAMS: ReadonlySet<string> = new Set(['exec', 'attach', 'portforward'])

/**
 * With the option `shards`, `runOperator` gives its Leases annotations with this prefix. Only such Leases are renewed
 * with a patch, so only they need the `patch` verb.
 */
const REPLICA_ANNOTATION = 'replica.freshread.dev/'

/** The permissions that one user's requests need or imply. May contain duplicates. */
export function permissionsOf(entries: readonly JournalEntry[]): Permission[] {
  const missing = new Set<string>()
  const deleted = new Set<string>()
  return entries.flatMap((entry): Permission[] => {
    // Optional reads only add detail to the client's errors and warnings, so they need no permission.
    if (isOptionalEntry(entry)) return []
    const { path, trace } = accessOf(entry)!
    const { group, resource, subresource, namespace } = entry
    if ((entry.verb === 'get' || entry.verb === 'list') && entry.name === PROBE_NAME && subresource === '')
      return [{ verb: entry.verb, group, resource, subresource, namespace, path: '', isProbe: true }]
    const verbs = [entry.verb, ...impliedVerbs(entry)]
    // If a get returns 404 and a create follows, the caller is probably `createOrUpdate`. That function needs `update`
    // when the object exists.
    const key = [group, resource, subresource, namespace, trace.write?.name ?? entry.name].join('/')
    if (entry.verb === 'get' && entry.status === 404) missing.add(key)
    if (entry.verb === 'create' && missing.has(key)) verbs.push('update')
    // If a get returns 404 after a delete, the caller is probably `waitForDeletion`. That function needs `list` and
    // `watch` while the object still exists.
    if (entry.verb === 'delete') deleted.add(key)
    if (entry.verb === 'get' && entry.status === 404 && deleted.has(key)) verbs.push('list', 'watch')
    return [
      ...verbs.map((verb) => ({ verb, group, resource, subresource, namespace, path: resource === '' ? path : '' })),
      ...(trace.write?.blockedOwners ?? []).map((owner) => ({
        verb: 'update',
        group: owner.group,
        resource: owner.resource,
        subresource: 'finalizers',
        namespace: owner.namespaced ? namespace : '',
        path: '',
      })),
    ]
  })
}

/** The other verbs on the same resource that this request implies. */
function impliedVerbs(entry: JournalEntry): string[] {
  const { verb, group, resource, subresource, status } = entry
  // Exec, attach and port-forward begin with a GET (the WebSocket handshake), but the server also requires `create`.
  if (group === '' && resource === 'pods' && STREAMS.has(subresource)) return ['create']
  if (resource === '' || subresource !== '') return []
  if (verb === 'watch') return ['get', 'list']
  if (verb !== 'create' && verb !== 'update' && verb !== 'patch') return []

  const { contentType, trace } = accessOf(entry)!
  const verbs: string[] = []
  if (status === 201 || contentType.startsWith('application/apply-patch')) verbs.push('create')
  // `withFinalizer` and `removeFinalizer` read the object again after a conflict.
  if (trace.write?.changesFinalizers && contentType.startsWith('application/json-patch')) verbs.push('get')
  // The admission plugin OwnerReferencesPermissionEnforcement requires `delete` to change an object's owners.
  if (trace.write?.changesOwners) verbs.push('delete')
  if (resource === 'events' && (group === '' || group === 'events.k8s.io')) verbs.push('create', 'patch')
  if (resource === 'leases' && group === 'coordination.k8s.io') {
    verbs.push('get', 'create', 'update')
    if (trace.write?.annotationKeys.some((key) => key.startsWith(REPLICA_ANNOTATION))) verbs.push('patch')
  }
  return verbs
}
