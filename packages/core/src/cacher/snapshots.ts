import type { KubeObject } from '../apimachinery/types.ts'
import type { StoreElement } from './event.ts'
import type { OrderedMap } from '../storage/ordered-map.ts'

/** The cache's contents at one resourceVersion. */
export type Snapshot<T extends KubeObject = KubeObject> = OrderedMap<StoreElement<T>>

/** The difference between consecutive snapshots: a written element, or the key of a deleted one. */
export type StateChange<T extends KubeObject = KubeObject> = StoreElement<T> | string

/** One in this many snapshots is stored in full. The others are stored as changes. */
const segmentLength = 64

/** A full snapshot and the changes that follow it. */
interface Segment<T extends KubeObject> {
  /** The snapshot at `versions[0]`. */
  readonly base: Snapshot<T>
  /** The resourceVersion of each change, ascending. A version can repeat. */
  readonly versions: number[]
  /** The change at each version. `base` already includes the first one. */
  readonly changes: StateChange<T>[]
}

/** The location of a snapshot within a segment. */
interface Position<T extends KubeObject> {
  readonly segment: Segment<T>
  readonly index: number
}

/**
 * Snapshots by resourceVersion, for exact lists and continuations
 * (`pkg/storage/cacher/store/store_btree.go: storeSnapshotter`). Upstream stores a tree for each version. Few snapshots
 * are ever read, so most are stored here as changes and rebuilt on demand. They are added and removed oldest first.
 */
export class Snapshots<T extends KubeObject = KubeObject> {
  #segments: Segment<T>[] = []
  /** How many entries have been removed from the start of the first segment. */
  #removed = 0
  #length = 0
  /** The last rebuilt snapshot, cached because all pages of a list read the same one. */
  #rebuilt: (Position<T> & { readonly state: Snapshot<T> }) | undefined

  get length(): number {
    return this.#length
  }

  /**
   * Adds a snapshot. Versions must not decrease, and a repeated version replaces the earlier snapshot.
   *
   * @param change the difference from the previous snapshot
   * @param state returns the full snapshot, which must not be modified afterwards
   */
  add(resourceVersion: number, change: StateChange<T>, state: () => Snapshot<T>): void {
    const last = this.#segments.at(-1)
    if (last?.versions.at(-1) !== resourceVersion) this.#length++
    if (last !== undefined && last.versions.length < segmentLength) {
      last.versions.push(resourceVersion)
      last.changes.push(change)
    } else this.#segments.push({ base: state(), versions: [resourceVersion], changes: [change] })
  }

  /** Replaces all snapshots with `state`. */
  reset(resourceVersion: number, state: Snapshot<T>): void {
    this.clear()
    this.add(resourceVersion, '', () => state)
  }

  /** Whether there is a snapshot at or below `resourceVersion`. */
  has(resourceVersion: bigint | number): boolean {
    return this.#find(resourceVersion) !== undefined
  }

  /** The newest snapshot at or below `resourceVersion`. */
  getLessOrEqual(resourceVersion: bigint | number): Snapshot<T> | undefined {
    const position = this.#find(resourceVersion)
    if (position === undefined) return undefined
    const { segment, index } = position
    if (this.#rebuilt?.segment === segment && this.#rebuilt.index === index) return this.#rebuilt.state
    let state = segment.base
    const owner = {}
    for (const change of segment.changes.slice(1, index + 1)) {
      state = typeof change === 'string' ? state.delete(change, owner) : state.set(change, owner)
    }
    this.#rebuilt = { segment, index, state }
    return state
  }

  /**
   * Drops all snapshots below `resourceVersion`, including the newest one. A compaction can therefore leave an idle
   * resource without any snapshot. Its exact reads then go to storage until the next event adds a snapshot.
   */
  removeLess(resourceVersion: number): void {
    for (let first = this.#segments[0]; first !== undefined; first = this.#segments[0]) {
      const { versions } = first
      for (; this.#removed < versions.length; this.#removed++) {
        const version = versions[this.#removed]!
        if (version >= resourceVersion) return
        if (version !== (versions[this.#removed + 1] ?? this.#segments[1]?.versions[0])) this.#length--
      }
      this.#segments.shift()
      this.#removed = 0
      if (this.#rebuilt?.segment === first) this.#rebuilt = undefined
    }
  }

  clear(): void {
    this.#segments = []
    this.#removed = 0
    this.#length = 0
    this.#rebuilt = undefined
  }

  #find(resourceVersion: bigint | number): Position<T> | undefined {
    const at = countUpTo(this.#segments, ({ versions }) => versions[0]!, resourceVersion) - 1
    const segment = this.#segments[at]
    if (segment === undefined) return undefined
    const index = countUpTo(segment.versions, (version) => version, resourceVersion) - 1
    return at === 0 && index < this.#removed ? undefined : { segment, index }
  }
}

/** Counts the items at or below `resourceVersion`, by binary search. */
function countUpTo<I>(items: readonly I[], versionOf: (item: I) => number, resourceVersion: bigint | number): number {
  let low = 0
  let high = items.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (versionOf(items[middle]!) > resourceVersion) high = middle
    else low = middle + 1
  }
  return low
}
