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
   * The estimated size of all values that this commit and all earlier commits overwrote or deleted, in bytes.
   * `limitHistory` uses this running total to measure the history.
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
  /**
   * The histories of deleted keys. They also stay in `#index`, so the number of live keys is the `#index` count minus
   * the `#deleted` count.
   */
  #deleted: OrderedMap<KeyHistory> = OrderedMap.empty()
  /**
   * The {@link Owner} token for every change to `#index` and `#deleted`. It makes the maps update in place instead of
   * copying nodes. That is safe, because this class never reads an older version of either map.
   */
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

  /**
   * Returns a key's version at `revision`, or its latest version if `revision` is 0. Throws for a compacted or future
   * revision.
   */
  get(key: string, revision: number = 0): KeyValue | undefined {
    const history = this.#histories.get(key)
    if (revision <= 0) return history?.current
    this.#checkReadable(revision)
    return history?.at(revision)
  }

  /** Returns the keys in `[start, end)` in order, as of `revision`. A `revision` of 0 reads the latest state. */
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
    // The commit stays in memory until it is compacted, so copy `events` with `slice` to drop the array's unused
    // capacity.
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
   * Returns the commits at or after `revision`, which must not be compacted. An event has no `previous` if compaction
   * has discarded the key's previous value.
   */
  commitsSince(revision: number): Commit[] {
    const commits = this.#commits.slice(this.#firstCommitFrom(revision))
    const first = commits[0]
    // Compaction discards the values from before the compacted revision, so events at that revision have no `previous`.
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

  /**
   * Limits the total size of overwritten and deleted values. If it exceeds `maxBytes`, the oldest revisions are
   * compacted until the size is about half of `maxBytes`.
   */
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
    // Only a key that was overwritten or deleted since the last compaction can have old versions to drop. Collect those
    // keys, to avoid scanning every key.
    const touched = new Set<string>()
    for (const commit of [...dropped, ...this.#commits.slice(0, 1)]) {
      if (commit.revision > revision) break
      for (const { type, kv, previous } of commit.events) {
        if (type === 'delete' || previous !== undefined) touched.add(kv.key)
      }
    }
    for (const key of touched) {
      const history = this.#histories.get(key)
      // The key may have no history. If the previous compaction was at exactly the revision that deleted the key, it
      // removed the history but left the deletion in `#commits`.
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
   * Restores a state from {@link Mvcc.save}. If the only changes since the save are new commits, it undoes those
   * commits, which is faster than rebuilding the store.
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
