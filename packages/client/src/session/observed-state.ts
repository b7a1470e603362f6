import type { Status } from '../protocol/kube-types.ts'
import type { RequestInfo } from '../protocol/request-path.ts'
import { isComparable } from '../protocol/resource-version.ts'
import { type ObservedState, UNKNOWN } from './observations.ts'
import { metadataOf } from './observe-stream.ts'
import type { Address } from './scope-tree.ts'

/** Responses of these kinds carry an object's version, but not its labels. */
const KINDS_WITHOUT_LABELS: readonly unknown[] = ['Scale', 'Table', 'Status']

/** The state that a returned object shows. */
export function stateOfObject(object: unknown): ObservedState {
  const { resourceVersion: version, uid, labels } = metadataOf(object) ?? {}
  if (!isComparable(version)) return UNKNOWN
  const hasLabels = !KINDS_WITHOUT_LABELS.includes((object as { kind?: unknown }).kind)
  // Copied, because the caller may change the object.
  return { kind: 'version', version, uid, labels: hasLabels ? { ...labels } : undefined }
}

/** The state that a list's or an event's version shows. */
export function stateAtVersion(version: unknown): ObservedState {
  return isComparable(version) ? { kind: 'version', version } : UNKNOWN
}

/** A list that selects one name in one namespace shows only that object. */
export function listedAddress(collection: Address, fieldSelector: string | null | undefined): Address {
  const name = collection.namespace && /^metadata\.name==?([^,\\]+)(,|$)/.exec(fieldSelector ?? '')?.[1]
  return name ? { ...collection, name } : collection
}

/** A 404 shows that an object is absent only if it names the object. It may also concern a route or a namespace. */
export function stateOfNotFound(
  { name, resource }: Pick<RequestInfo, 'name' | 'resource'>,
  body: unknown,
): ObservedState {
  const { details } = Object(body) as Status
  return name && details?.name === name && details.kind === resource ? { kind: 'gone' } : UNKNOWN
}
