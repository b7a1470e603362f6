import type { Status } from '@freshread/client'
import type { Story } from '../sessions/story.ts'
import type { Journal, Operation, Read, Write } from './journal.ts'
import type { Model } from './model.ts'
import { type Part, type Subject, hasSelector, keyOf } from './objects.ts'

/** The oldest storage revision whose state a read may show for one object. */
interface Bound {
  readonly key: string
  readonly revision: number
  /** Absence from a read with a selector forbids older versions, but does not show where the object went. */
  readonly allowsAbsence: boolean
  /** It binds only the cached reads of this replica. */
  readonly process?: string
  readonly source: Operation
}

/** Guarantees 1 to 3: each operation sets bounds, which the later reads of its session must respect. */
export function checkResults({ operations }: Journal, model: Model, story: Story): void {
  const bounds = new Map<Operation, Bound[]>()
  for (const operation of operations) {
    if (operation.kind === 'write') bounds.set(operation, boundsOfWrite(operation, model))
    else {
      const required = operation.known.flatMap((earlier) => bounds.get(earlier)!)
      bounds.set(operation, checkRead(operation, required, model, story))
    }
  }
}

function checkRead(read: Read, required: readonly Bound[], model: Model, story: Story): Bound[] {
  const { part, items, keys, endLine } = read
  if (!items) return []
  return keys.flatMap((key): Bound[] => {
    const item = items.find(({ metadata }) => keyOf(metadata) === key)
    const shown = item && Number(item.metadata?.resourceVersion)
    let bound: Bound | undefined
    for (const each of required) {
      if (each.process && (each.process !== read.process || read.kind !== 'cached')) continue
      if (each.key === key && (item || !each.allowsAbsence) && each.revision > (bound?.revision ?? 0)) bound = each
    }
    const isShown = (object: Subject | undefined, version: number): boolean =>
      shown === (object && part.matches(object) ? version : undefined)
    const revision = model.firstRevision(key, bound?.revision ?? 0, isShown)
    if (revision !== undefined && (revision <= read.revisionAfter || !model.isCurrent)) {
      const allowsAbsence = !item && hasSelector(part)
      return [
        { key, revision, allowsAbsence, source: read },
        ...(allowsAbsence ? departureBound(read, key, model) : []),
      ]
    }
    const state = `${key} is ${item ? `at version ${shown}` : 'absent'}`
    if (!bound) story.fail('guarantee 6', endLine, `${state}, which the server never had in this view`)
    else {
      const text = `${state}, but line ${bound.source.endLine} requires revision ${bound.revision} or later`
      story.fail(guaranteeOf(bound.source), endLine, text, bound.source.line)
    }
    return []
  })
}

/** If the process had seen a missing object in the selection, its other views must not miss the object where it went. */
function departureBound(read: Read, key: string, model: Model): Bound[] {
  const { part, process } = read
  const seen = read.known
    .filter((call) => call.process === process)
    .flatMap(objectsShownBy)
    .filter(({ metadata }) => keyOf(metadata) === key)
    .map(({ metadata }) => Number(metadata?.resourceVersion))
    .filter((version) => model.versionIn(part, key, version) === version)
  const revision = model.departures(part, key).find((at) => at > Math.max(...seen))
  return seen.length > 0 && revision ? [{ key, revision, allowsAbsence: false, process, source: read }] : []
}

function objectsShownBy(operation: Operation): readonly Subject[] {
  if (operation.kind !== 'write') return operation.items ?? []
  // The response to a delete may be an object that no longer exists.
  return /delete|evict|remove/.test(operation.how) ? [] : operation.results
}

function guaranteeOf(source: Operation): `guarantee ${number}` {
  if (source.kind !== 'write') return 'guarantee 2'
  return source.outcome === 'ok' ? 'guarantee 1' : 'guarantee 3'
}

function boundsOfWrite(write: Write, model: Model): Bound[] {
  const { outcome, keys, results, revisionBefore, revisionAfter } = write
  const bound = (key: string, revision: number): Bound => ({ key, revision, allowsAbsence: false, source: write })
  if (outcome === 'harmless') return []
  if (outcome !== 'ok') return keys.map((key) => bound(key, outcome === 'unknown' ? revisionAfter : revisionBefore))
  return results.map((result) => {
    const key = result.metadata?.name ? keyOf(result.metadata) : keys[0]!
    return bound(key, revisionOfEffect(write, result, key, model))
  })
}

function revisionOfEffect({ how, revisionBefore }: Write, result: Subject, key: string, model: Model): number {
  const {
    uid = (result as Status).details?.uid,
    resourceVersion,
    deletionTimestamp,
    finalizers,
  } = result.metadata ?? {}
  const isFinalized = how !== 'delete collection' && deletionTimestamp && !finalizers?.length
  if (!isFinalized && !/delete|evict/.test(how)) return Number(resourceVersion)
  const isTarget = (object: Subject | undefined): boolean => !!object && (!uid || object.metadata?.uid === uid)
  const isDeleted = (object: Subject | undefined): boolean =>
    !object || Boolean(!isFinalized && object.metadata?.deletionTimestamp && object.metadata.finalizers?.length)
  const existedAt = model.firstRevision(key, revisionBefore, isTarget)
  return (existedAt && model.firstRevision(key, existedAt, isDeleted)) ?? revisionBefore
}

/** Guarantee 5: each change of an object that the controller's session has written or read is followed by a reconcile. */
export function checkWakeUps(
  { wakeUps }: Journal,
  watched: Part,
  known: readonly Operation[],
  model: Model,
  story: Story,
): void {
  const reported = new Set<string>()
  for (const operation of known) {
    for (const { metadata } of objectsShownBy(operation)) {
      const key = keyOf(metadata)
      const version = Number(metadata?.resourceVersion)
      if (reported.has(key) || model.versionIn(watched, key, version) !== version) continue
      const changedAt = model.firstRevision(key, version, (_, current) => current !== version)
      if (changedAt === undefined || wakeUps.some((each) => each.key === key && each.revision >= changedAt)) continue
      reported.add(key)
      const text = `${key} changed at revision ${changedAt}, after version ${version}, and was not reconciled afterwards`
      story.fail('guarantee 5', operation.endLine, text, operation.line)
    }
  }
}
