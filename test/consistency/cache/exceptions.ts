// The exceptions to cost rule 1: requests that a cache may send although its watches work and every write succeeded.
// docs/internals/freshness.md must state each of them. See the table in ../README.md.
import type { Status } from '@freshread/client'
import type { Journal, Operation, Read } from './journal.ts'
import type { MeteredRequest } from './meter.ts'
import type { Model } from './model.ts'
import { type Part, type Subject, hasSelector, isNamespaceKey } from './objects.ts'
import { SHORT_LAG_MS } from './script.ts'

/**
 * Whether a call deleted an object that the view's watch may not have delivered by the time `ms`. A delete response may
 * contain only a uid, so the cache cannot tell at which version the object was deleted.
 */
export function isUnseenDeletion({ operations }: Journal, call: Operation, part: Part, ms: number): boolean {
  const uid = deletedUid(call)
  if (!uid) return false
  const isSelected = (object: Subject): boolean => object.metadata?.uid === uid && part.matches(object)
  return !operations.some(
    (each) => each.kind === 'write' && each.ended.ms + SHORT_LAG_MS < ms && each.results.some(isSelected),
  )
}

/** Whether the view may have missed the deleted object, and may hold an older or newer object with the same name. */
export function isAmbiguousDeletion(journal: Journal, model: Model, call: Operation, read: Read): boolean {
  const [key = ''] = call.keys
  if (!read.keys.includes(key) || !isUnseenDeletion(journal, call, read.part, read.began.ms)) return false
  const uid = deletedUid(call)
  const isOther = (object?: Subject): boolean => !!object && object.metadata?.uid !== uid && read.part.matches(object)
  return (model.firstRevision(key, 0, isOther) ?? Infinity) <= read.revisionAfter
}

/**
 * Whether one view selects by status while another stores only metadata or transformed objects. The cache then cannot
 * tell whether the second view's objects match the first view's selector.
 */
export function areIncomparable(parts: readonly Part[], { scope }: MeteredRequest): boolean {
  return (
    scope.resource !== 'namespaces' &&
    parts.some(({ options, viewOptions }) => options.metadataOnly ?? viewOptions?.transform) &&
    parts.some(({ options }) => options.fieldSelector?.startsWith('status.'))
  )
}

/**
 * Returns the revisions, up to the end of the read, at which an object left any other view. A watch with a selector
 * does not show whether the object was deleted or moved into the view being read.
 */
export function departuresBefore(read: Read, key: string, parts: readonly Part[], model: Model): number[] {
  return parts
    .filter((part) => part !== read.part)
    .flatMap((part) => (isNamespaceKey(key) ? (part.members ?? []) : part))
    .filter(hasSelector)
    .flatMap((part) => model.departures(part, key))
    .filter((revision) => revision <= read.revisionAfter)
}

function deletedUid(call: Operation): string | undefined {
  return call.kind === 'write' ? (call.results[0] as Status | undefined)?.details?.uid : undefined
}
