import { isDeepStrictEqual } from 'node:util'
import type { Status } from '@freshread/client'
import type { RunLog } from '../sessions/run-log.ts'
import type { Journal, Operation, Read, Write } from './journal.ts'
import type { Model } from './model.ts'
import {
  type Subset,
  type Subject,
  hasSelector,
  isNamespaceKey,
  keyOf,
  namespaceKeyOf,
  namespaceOf,
} from './objects.ts'

/** The oldest storage revision whose state a read may show for one object. */
interface Bound {
  readonly key: string
  readonly revision: number
  /**
   * Whether a later read may omit the object. It is set after a read with a selector did not return the object. If a
   * later read does return it, the version must still be at least `revision`.
   */
  readonly allowsAbsence: boolean
  /** If set, the bound applies only to reads from this replica's views. */
  readonly process?: string
  readonly source: Operation
}

/** Checks that no read is older than its session's earlier writes, reads and failures (guarantees 1 to 3). */
export function checkResults({ operations }: Journal, model: Model, log: RunLog): void {
  const bounds = new Map<Operation, Bound[]>()
  for (const operation of operations) {
    if (operation.kind === 'write') bounds.set(operation, boundsOfWrite(operation, model))
    else {
      const required = operation.known.flatMap((earlier) => bounds.get(earlier)!)
      bounds.set(operation, new ReadCheck(operation, required, model, log).run())
    }
  }
}

/** Checks the result of one read, and returns the minimum revisions that it sets for later reads. */
class ReadCheck {
  readonly #read: Read
  readonly #required: ReadonlyMap<string, readonly Bound[]>
  readonly #model: Model
  readonly #log: RunLog

  constructor(read: Read, required: readonly Bound[], model: Model, log: RunLog) {
    const applies = ({ process }: Bound): boolean => !process || (process === read.process && read.kind === 'cached')
    this.#read = read
    this.#required = Map.groupBy(required.filter(applies), ({ key }) => key)
    this.#model = model
    this.#log = log
  }

  run(): Bound[] {
    const { items, keys } = this.#read
    if (!items) return []
    const byKey = new Map(items.map((item) => [keyOf(item.metadata), item]))
    return keys
      .filter((key) => !isNamespaceKey(key))
      .flatMap((key) => (byKey.has(key) ? this.#checkPresent(key, byKey.get(key)!) : this.#checkAbsent(key)))
  }

  #checkPresent(key: string, { metadata }: Subject): Bound[] {
    const { selection, endLine } = this.#read
    const { members } = selection
    const version = Number(metadata?.resourceVersion)
    const bound = this.#newest(this.#required.get(key))
    const revision = this.#firstRevision(key, bound, (at) => this.#model.versionIn(selection, key, at) === version)
    if (revision === undefined) return this.#fail(`${key} is at version ${version}`, bound)
    if (!isDeepStrictEqual(metadata?.labels, this.#model.labelsAt(key, version))) {
      const labels = JSON.stringify(metadata?.labels)
      this.#log.fail('guarantee 6', endLine, `${key} has the labels ${labels}, unlike its version ${version}`)
    }
    if (!members) return [this.#bound(key, revision)]
    const namespace = namespaceKeyOf(key)
    const namespaceBound = this.#newest(this.#required.get(namespace))
    const matchedAt = this.#firstRevision(
      namespace,
      namespaceBound,
      (at) => !!this.#model.versionIn(members, namespace, at),
    )
    if (matchedAt === undefined) return this.#fail(`the namespace of ${key} matches`, namespaceBound)
    return [this.#bound(key, revision), this.#bound(namespace, matchedAt)]
  }

  /**
   * Checks that the read was right to omit an object. Either the object or its Namespace must have failed to match the
   * selectors at a recent enough revision. The object's minimum revision applies to the Namespace too, or an outdated
   * Namespace label could hide the session's writes.
   */
  #checkAbsent(key: string): Bound[] {
    const { selection } = this.#read
    const { members } = selection
    const namespace = namespaceKeyOf(key)
    const boundOf = (...keys: string[]): Bound | undefined =>
      this.#newest(keys.flatMap((each) => this.#required.get(each) ?? []).filter(({ allowsAbsence }) => !allowsAbsence))
    const absentAt = this.#firstRevision(key, boundOf(key), (at) => !this.#model.versionIn(selection, key, at))
    const namespaceBound = members && boundOf(key, namespace)
    const outsideAt =
      members && this.#firstRevision(namespace, namespaceBound, (at) => !this.#model.versionIn(members, namespace, at))
    if (outsideAt === undefined) {
      if (absentAt === undefined) return this.#fail(`${key} is absent`, namespaceBound ?? boundOf(key))
      return this.#absenceBounds(selection, key, absentAt)
    }
    // If both the object and its Namespace could explain the absence, the read proves nothing about either of them.
    return absentAt === undefined ? this.#absenceBounds(members!, namespace, outsideAt) : []
  }

  /**
   * Returns the minimum revisions for later reads, given that this read did not return the object. If the same
   * selection showed the object earlier, the replica has now seen it leave. Its other views must reflect that change.
   */
  #absenceBounds(subset: Subset, key: string, revision: number): Bound[] {
    // Skip objects that have never existed, which are the majority.
    if (revision === 0) return []
    if (!hasSelector(subset)) return [this.#bound(key, revision)]
    const { process } = this.#read
    const seen = (this.#required.get(key) ?? [])
      .filter(({ source }) => source.process === process && hasShown(source, key))
      .map((bound) => bound.revision)
      .filter((at) => this.#model.versionIn(subset, key, at))
    const leftAt = seen.length > 0 && this.#model.departures(subset, key).find((at) => at > Math.max(...seen))
    const absence = { ...this.#bound(key, revision), allowsAbsence: true }
    return leftAt ? [absence, { ...this.#bound(key, leftAt), process }] : [absence]
  }

  /**
   * Returns the first revision from `bound` on that passes `test`, or `undefined` if there is none before the read
   * ended.
   */
  #firstRevision(key: string, bound: Bound | undefined, test: (revision: number) => boolean): number | undefined {
    const revision = this.#model.firstRevision(key, bound?.revision ?? 0, (_, version) => test(version))
    return revision !== undefined && (revision <= this.#read.revisionAfter || !this.#model.isCurrent)
      ? revision
      : undefined
  }

  #newest(bounds: readonly Bound[] = []): Bound | undefined {
    return bounds.reduce<Bound | undefined>(
      (newest, each) => (each.revision > (newest?.revision ?? 0) ? each : newest),
      undefined,
    )
  }

  #bound(key: string, revision: number): Bound {
    return { key, revision, allowsAbsence: false, source: this.#read }
  }

  #fail(state: string, bound: Bound | undefined): Bound[] {
    const { endLine } = this.#read
    if (!bound) this.#log.fail('guarantee 6', endLine, `${state}, which the server never had in this view`)
    else {
      const text = `${state}, but line ${bound.source.endLine} requires revision ${bound.revision} or later`
      this.#log.fail(guaranteeOf(bound.source), endLine, text, bound.source.line)
    }
    return []
  }
}

/** Whether a call returned the object `key`. A Namespace counts too if a read from a view returned an object in it. */
function hasShown(call: Operation, key: string): boolean {
  const keys = objectsShownBy(call).map(({ metadata }) => keyOf(metadata))
  return keys.includes(key) || (call.kind === 'cached' && keys.map(namespaceKeyOf).includes(key))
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
  // A delete that waits for finalizers is an update. If it is repeated, it changes nothing.
  const isUpdate = !/delete|evict/.test(how) || (how === 'delete' && deletionTimestamp)
  if (!isFinalized && isUpdate) return Number(resourceVersion)
  const isTarget = (object: Subject | undefined): boolean => !!object && (!uid || object.metadata?.uid === uid)
  const isDeleted = (object: Subject | undefined): boolean =>
    !object || Boolean(!isFinalized && object.metadata?.deletionTimestamp && object.metadata.finalizers?.length)
  const existedAt = model.firstRevision(key, revisionBefore, isTarget)
  return (existedAt && model.firstRevision(key, existedAt, isDeleted)) ?? revisionBefore
}

/** Guarantee 5: each change of an object that the controller's session has written or read is followed by a reconcile. */
export function checkWakeUps(
  { wakeUps }: Journal,
  watched: Subset,
  known: readonly Operation[],
  model: Model,
  log: RunLog,
): void {
  // With `namespaceSelector`, require reconciles in a namespace only after the view has reported an object there.
  const isWatched = (key: string, at: number): boolean =>
    !watched.members ||
    (model.departures(watched.members, namespaceKeyOf(key)).length === 0 &&
      wakeUps.some((each) => namespaceOf(each.key) === namespaceOf(key) && each.revision < at))
  const reported = new Set<string>()
  for (const operation of known) {
    for (const { metadata } of objectsShownBy(operation)) {
      const key = keyOf(metadata)
      const version = Number(metadata?.resourceVersion)
      if (reported.has(key) || isNamespaceKey(key) || model.versionIn(watched, key, version) !== version) continue
      const changedAt = model.firstRevision(key, version, (_, current) => current !== version)
      if (changedAt === undefined || wakeUps.some((each) => each.key === key && each.revision >= changedAt)) continue
      if (!isWatched(key, changedAt)) continue
      reported.add(key)
      const text = `${key} changed at revision ${changedAt}, after version ${version}, and was not reconciled afterwards`
      log.fail('guarantee 5', operation.endLine, text, operation.line)
    }
  }
}
