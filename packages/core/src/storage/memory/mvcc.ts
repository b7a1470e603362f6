import { StoredValue } from '../value.ts'
import { KVError, type KeyValue, type KVEvent } from '../kv.ts'
import { OrderedMap, type Owner } from '../ordered-map.ts'
import { KeyHistory, type KeyVersion } from './key-history.ts'

function compactedError(): KVError {
  return new KVError('compacted', 'etcdserver: mvcc: required revision has been compacted')
}

function futureRevisionError(): KVError {
  return new KVError('future-revision', 'etcdserver: mvcc: required revision is a future revision')
}

/** One change within a transaction. */
export interface Change {
  readonly key: string
  /** `undefined` deletes the key. */
  readonly value: StoredValue | undefined
  readonly lease?: number
}

/** The changes of one transaction. */
export interface Commit {
  readonly revision: number
  readonly events: readonly KVEvent[]
  /**
   * A running total: the estimated bytes of all key versions that were replaced or deleted up to and including this
   * commit.
   */
  readonly supersededBytes: number
}

/** The result of {@link Mvcc.range}. */
export interface MvccRange {
  readonly kvs: readonly KeyValue[]
  readonly count: number
}

/** A copy of everything in an {@link Mvcc}. */
interface MvccState {
  readonly revision: number
  readonly compactRevision: number
  readonly histories: readonly KeyHistory[]
  readonly commits: readonly Commit[]
}

/**
 * An in-memory multi-version store, with each key's versions and a log of commits (etcd: `server/storage/mvcc`). An
 * empty store is at revision 1, and each transaction that changes something adds one.
 */
export class Mvcc {
  #revision: number
  #compactRevision = 0
  readonly #histories = new Map<string, KeyHistory>()
  /** The histories in key order. */
  #index: OrderedMap<KeyHistory> = OrderedMap.empty()
  /** The histories of keys that are currently deleted. They stay in `#index` too, so counting live keys subtracts these. */
  #deleted: OrderedMap<KeyHistory> = OrderedMap.empty()
  /** Lets `#index` and `#deleted` be updated in place, because their earlier versions are never read. */
  readonly #owner: Owner = {}
  /** Every commit at or after the compacted revision, oldest first. */
  #commits: Commit[] = []

  /** @param revision the revision of the empty store */
  constructor(revision: number = 1) {
    this.#revision = revision
  }

  get revision(): number {
    return this.#revision
  }

  get compactRevision(): number {
    return this.#compactRevision
  }

  /** Returns a key's version at `revision`, where 0 means the current one. Throws for a compacted or future revision. */
  get(key: string, revision: number = 0): KeyValue | undefined {
    const history = this.#histories.get(key)
    if (revision <= 0) return history?.current
    this.#checkReadable(revision)
    return history?.at(revision)
  }

  /** Returns the keys in `[start, end)` in order, as of `revision`, where 0 means the current one. */
  range(start: string, end: string, revision: number, limit: number, countOnly: boolean): MvccRange {
    if (revision > 0) this.#checkReadable(revision)
    const kvs: KeyValue[] = []
    const maxResults = countOnly ? 0 : limit > 0 ? limit : Infinity
    if (revision > 0 && revision < this.#revision) {
      let count = 0
      this.#index.visitBetween(start, end, (history) => {
        const kv = history.at(revision)
        if (kv !== undefined && count++ < maxResults) kvs.push(kv)
        return true
      })
      return { kvs, count }
    }
    if (maxResults > 0) {
      this.#index.visitBetween(start, end, ({ current }) => {
        if (current !== undefined) kvs.push(current)
        return kvs.length < maxResults
      })
    }
    return { kvs, count: this.#index.countBetween(start, end) - this.#deleted.countBetween(start, end) }
  }

  #checkReadable(revision: number): void {
    if (revision > this.#revision) throw futureRevisionError()
    if (revision < this.#compactRevision) throw compactedError()
  }

  /** Applies the changes as one revision. Returns `undefined` if nothing changed, as when deleting a missing key. */
  commit(changes: readonly Change[]): Commit | undefined {
    const revision = this.#revision + 1
    const events: KVEvent[] = []
    for (const change of changes) {
      const event = this.#apply(change, revision)
      if (event !== undefined) events.push(event)
    }
    if (events.length === 0) return undefined
    this.#revision = revision
    let supersededBytes = this.#commits.at(-1)?.supersededBytes ?? 0
    for (const { previous } of events) supersededBytes += previous?.value.estimatedBytes ?? 0
    // `slice` drops the array's spare capacity. That saves memory, because the array is kept until compaction.
    const commit: Commit = { revision, events: events.slice(), supersededBytes }
    this.#commits.push(commit)
    return commit
  }

  #apply({ key, value, lease = 0 }: Change, revision: number): KVEvent | undefined {
    let history = this.#histories.get(key)
    const previous = history?.current
    if (value === undefined && previous === undefined) return undefined
    if (history === undefined) {
      history = new KeyHistory(key)
      this.#histories.set(key, history)
      this.#index = this.#index.set(history, this.#owner)
    } else if (previous === undefined) this.#deleted = this.#deleted.delete(key, this.#owner)
    const kv: KeyVersion = {
      key,
      value: value ?? StoredValue.empty,
      createRevision: value === undefined ? 0 : (previous?.createRevision ?? revision),
      modRevision: revision,
      version: value === undefined ? 0 : (previous?.version ?? 0) + 1,
      lease,
      deleted: value === undefined,
    }
    history.add(kv)
    if (value === undefined) this.#deleted = this.#deleted.set(history, this.#owner)
    return { type: value === undefined ? 'delete' : 'put', kv, previous }
  }

  /** Removes the newest version of a key. */
  #undo(key: string): void {
    const history = this.#histories.get(key)!
    if (!history.dropLast()) return this.#forget(key)
    this.#deleted =
      history.current === undefined ? this.#deleted.set(history, this.#owner) : this.#deleted.delete(key, this.#owner)
  }

  #forget(key: string): void {
    this.#histories.delete(key)
    this.#index = this.#index.delete(key, this.#owner)
    this.#deleted = this.#deleted.delete(key, this.#owner)
  }

  /**
   * Returns the commits at or after `revision`, which must not be compacted. An event has no `previous` if that version
   * of its key is compacted.
   */
  commitsSince(revision: number): Commit[] {
    const commits = this.#commits.slice(this.#firstCommitFrom(revision))
    const first = commits[0]
    // If the first commit is at the compacted revision, the values that it replaced are compacted. Omit them from its events.
    if (first !== undefined && first.revision <= this.#compactRevision) {
      commits[0] = { ...first, events: first.events.map((event) => ({ ...event, previous: undefined })) }
    }
    return commits
  }

  #firstCommitFrom(revision: number): number {
    let low = 0
    let high = this.#commits.length
    while (low < high) {
      const middle = (low + high) >>> 1
      if (this.#commits[middle]!.revision < revision) low = middle + 1
      else high = middle
    }
    return low
  }

  /** If the replaced and deleted versions exceed `maxBytes` in total, compacts until about half of `maxBytes` remains. */
  limitHistory(maxBytes: number): void {
    const last = this.#commits.at(-1)
    if (last === undefined || last.supersededBytes - this.#commits[0]!.supersededBytes <= maxBytes) return
    const dropped = this.#commits.findLast((commit) => last.supersededBytes - commit.supersededBytes > maxBytes / 2)!
    if (dropped.revision > this.#compactRevision) this.compact(dropped.revision)
  }

  /** Drops the versions that only a read at a revision below `revision` could return. */
  compact(revision: number): void {
    if (revision > this.#revision) throw futureRevisionError()
    if (revision <= this.#compactRevision) throw compactedError()
    this.#compactRevision = revision
    const dropped = this.#commits.splice(0, this.#firstCommitFrom(revision))
    // Only keys that were changed again or deleted since the last compaction have anything to drop.
    const touched = new Set<string>()
    for (const commit of [...dropped, ...this.#commits.slice(0, 1)]) {
      if (commit.revision > revision) break
      for (const { type, kv, previous } of commit.events) {
        if (type === 'delete' || previous !== undefined) touched.add(kv.key)
      }
    }
    for (const key of touched) {
      const history = this.#histories.get(key)
      // The history may be missing: a compaction at exactly a key's deletion drops the history, but keeps that commit.
      if (history !== undefined && !history.compact(revision)) this.#forget(key)
    }
  }

  /** Copies the state. The values are immutable, so they are shared. */
  save(): unknown {
    const state: MvccState = {
      revision: this.#revision,
      compactRevision: this.#compactRevision,
      histories: this.#index.toArray().map((history) => history.copy()),
      commits: this.#commits.slice(),
    }
    return state
  }

  /**
   * Restores a state from {@link Mvcc.save}. If the store has only gained commits since the save, it undoes those
   * commits instead of rebuilding everything.
   */
  load(saved: unknown): void {
    const state = saved as MvccState
    this.#revision = state.revision
    const { length } = state.commits
    if (this.#compactRevision === state.compactRevision && this.#commits[length - 1] === state.commits[length - 1]) {
      for (const { events } of this.#commits.splice(length).toReversed())
        for (const { kv } of events) this.#undo(kv.key)
      return
    }
    this.#compactRevision = state.compactRevision
    this.#commits = state.commits.slice()
    const histories = state.histories.map((history) => history.copy())
    this.#histories.clear()
    for (const history of histories) this.#histories.set(history.key, history)
    this.#index = OrderedMap.from(histories)
    this.#deleted = OrderedMap.from(histories.filter(({ current }) => current === undefined))
  }
}
