import type { KubeObject } from '../apimachinery/types.ts'
import type { StoreElement } from './event.ts'
import type { OrderedMap } from '../storage/ordered-map.ts'

/** The cache's contents at one resourceVersion. */
export type Snapshot<T extends KubeObject = KubeObject> = OrderedMap<StoreElement<T>>

/** The difference between consecutive snapshots: a written element, or the key of a deleted one. */
export type StateChange<T extends KubeObject = KubeObject> = StoreElement<T> | string

/** The number of snapshots per segment. Only the first is stored in full, and the others are stored as changes. */
const segmentLength = 64

/** A full snapshot, and the changes from which the following snapshots can be rebuilt. */
interface Segment<T extends KubeObject> {
  /** The snapshot at `versions[0]`. */
  readonly base: Snapshot<T>
  /** The resourceVersion of each change, ascending. A version can repeat. */
  readonly versions: number[]
  /** `changes[i]` is the change made at `versions[i]`. `changes[0]` is already applied to `base`. */
  readonly changes: StateChange<T>[]
}

/** The location of a snapshot within a segment. */
interface Position<T extends KubeObject> {
  readonly segment: Segment<T>
  readonly index: number
}

/**
 * The cache's past states by resourceVersion (`pkg/storage/cacher/store/store_btree.go: storeSnapshotter`). They serve
 * lists at an exact version and lists with a continue token.
 *
 * Upstream stores a tree for each version. Few snapshots are ever read, so this class stores most of them as changes
 * and rebuilds them on demand. Snapshots are added and removed in version order.
 */
export class Snapshots<T extends KubeObject = KubeObject> {
  #segments: Segment<T>[] = []
  /**
   * How many snapshots at the start of the first segment have been dropped. Their changes stay until the whole segment
   * is dropped.
   */
  #removed = 0
  #length = 0
  /** The most recently rebuilt snapshot. It is kept because every page of a paginated list reads the same snapshot. */
  #rebuilt: (Position<T> & { readonly state: Snapshot<T> }) | undefined

  get length(): number {
    return this.#length
  }

  /**
   * Adds a snapshot. Versions must not decrease, and a repeated version replaces the earlier snapshot.
   *
   * @param change the difference from the previous snapshot
   * @param state returns the full snapshot, and is called only to start a new segment. The result must not be modified
   * afterwards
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
   * Drops every snapshot below `resourceVersion`, even if no snapshot remains. After a compaction, an idle resource can
   * therefore have no snapshots. Lists at an exact version then go to storage until the next event adds a snapshot.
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
