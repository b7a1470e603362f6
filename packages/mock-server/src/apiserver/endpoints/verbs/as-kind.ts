import type { KubeObject, Status } from '@freshread/core'
import { schemaOfKind } from '../../../lib/schema/built-in.ts'
import type { Resource } from '../../resources/resource.ts'
import type { Strategy } from '../../resources/strategy.ts'
import type { RequestScope, VerbResult } from '../../request/scope.ts'
import { groupVersion } from '../../resources/group-version.ts'

const identity = (object: KubeObject): KubeObject => object

/**
 * Returns a copy of the scope whose resource is another built-in kind, such as Scale. A subresource whose body has its
 * own kind uses this copy to decode and patch that body, and to track its managed fields.
 */
export function asKind(
  scope: RequestScope,
  group: string,
  version: string,
  kind: string,
  strategy: Strategy = {},
): RequestScope {
  const resource: Resource = {
    ...scope.resource,
    group,
    version,
    kind,
    storageKey: `${group}/${kind}`,
    storageApiVersion: groupVersion({ group, version }),
    schema: schemaOfKind(group, version, kind),
    strategy,
    builtIn: true,
    fromStorage: identity,
    toStorage: identity,
  }
  return { ...scope, resource }
}

/** Returns the 201 Success Status of a create that has no object to return. */
export function createdStatus(metadata: Status['metadata'] = {}): VerbResult {
  const status: Status = { kind: 'Status', apiVersion: 'v1', metadata, status: 'Success', code: 201 }
  return { type: 'status', code: 201, status }
}
