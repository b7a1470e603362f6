// The exceptions to cost rule 1: requests that a cache may send although its watches work and every write succeeded.
// design/internals/freshness.md must state or link to each of them. See the table in ../README.md.
import type { Status } from '@freshread/client'
import type { Journal, Operation, Read } from './journal.ts'
import type { MeteredRequest } from './meter.ts'
import type { Model } from './model.ts'
import { type Subset, type Subject, hasSelector, isNamespaceKey } from './objects.ts'
import { SHORT_LAG_MS } from './script.ts'

/**
 * Whether a call deleted an object that the view's watch may not have delivered by the time `ms`. A delete response may
 * contain only a uid, so the cache cannot tell at which version the object was deleted.
 */
export function isUnseenDeletion({ operations }: Journal, call: Operation, subset: Subset, ms: number): boolean {
  const uid = deletedUid(call)
  if (!uid) return false
  const isSelected = (object: Subject): boolean => object.metadata?.uid === uid && subset.matches(object)
  return !operations.some(
    (each) => each.kind === 'write' && each.ended.ms + SHORT_LAG_MS < ms && each.results.some(isSelected),
  )
}

/**
 * Whether the cache cannot tell if its copy of an object is older or newer than a deletion. That happens if the view
 * never saw the deleted object, but may hold another object with the same name.
 */
export function isAmbiguousDeletion(journal: Journal, model: Model, call: Operation, read: Read): boolean {
  const [key = ''] = call.keys
  if (!read.keys.includes(key) || !isUnseenDeletion(journal, call, read.subset, read.began.ms)) return false
  const uid = deletedUid(call)
  const isOther = (object?: Subject): boolean => !!object && object.metadata?.uid !== uid && read.subset.matches(object)
  return (model.firstRevision(key, 0, isOther) ?? Infinity) <= read.revisionAfter
}

/**
 * Whether one view selects by status while another stores only metadata or transformed objects. The cache then cannot
 * tell whether the second view's objects match the first view's selector.
 */
export function areIncomparable(subsets: readonly Subset[], { scope }: MeteredRequest): boolean {
  return (
    scope.resource !== 'namespaces' &&
    subsets.some(({ options, viewOptions }) => options.metadataOnly ?? viewOptions?.transform) &&
    subsets.some(({ options }) => options.fieldSelector?.startsWith('status.'))
  )
}

/**
 * Returns the revisions, up to the end of the read, at which an object left any other view. A watch with a selector
 * does not show whether the object was deleted or moved into the view being read.
 */
export function departuresBefore(read: Read, key: string, subsets: readonly Subset[], model: Model): number[] {
  return subsets
    .filter((subset) => subset !== read.subset)
    .flatMap((subset) => (isNamespaceKey(key) ? (subset.members ?? []) : subset))
    .filter(hasSelector)
    .flatMap((subset) => model.departures(subset, key))
    .filter((revision) => revision <= read.revisionAfter)
}

function deletedUid(call: Operation): string | undefined {
  return call.kind === 'write' ? (call.results[0] as Status | undefined)?.details?.uid : undefined
}
