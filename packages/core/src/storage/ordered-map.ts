import { compareUtf8 } from '../apimachinery/utf8-order.ts'
import { prefixEnd } from './key.ts'

/** An entry of an {@link OrderedMap}. */
export interface Keyed {
  readonly key: string
}

/** The maximum number of items in a tree node. A node with more items is split in half. */
const width = 32

interface Leaf<E extends Keyed> {
  readonly leaf: true
  /** The number of entries in this subtree. */
  size: number
  /** The lowest key in this subtree. */
  min: string
  items: E[]
  readonly owner: Owner | undefined
}

interface Branch<E extends Keyed> {
  readonly leaf: false
  size: number
  min: string
  items: Node<E>[]
  readonly owner: Owner | undefined
}

type Node<E extends Keyed> = Leaf<E> | Branch<E>

/**
 * A token that lets a batch of `set` and `delete` calls avoid repeated copying. Pass the same token to each call. The
 * first call that changes a tree node copies it, and later calls modify that copy in place. Those later calls also
 * modify the maps that earlier calls returned, so use only the last map.
 */
export type Owner = object

/**
 * Matches the UTF-16 code units for which JavaScript's string order can differ from UTF-8 byte order. For example,
 * U+FFFF sorts before U+10000 in UTF-8, but after it in JavaScript.
 */
const beyondSurrogates = /[\ud800-\uffff]/

/**
 * An immutable map, ordered by the UTF-8 bytes of its keys. It is a B+ tree in which a change copies only the O(log n)
 * nodes from the root to one leaf, so the watch cache can keep a snapshot for each event. Upstream uses a copy-on-write
 * B-tree for this (`pkg/storage/cacher/store/store_btree.go`).
 *
 * Each node also stores the size of its subtree, which existing npm packages do not. A paginated list can therefore
 * compute `remainingItemCount` without visiting the remaining entries.
 */
export class OrderedMap<E extends Keyed> {
  readonly #root: Node<E> | undefined
  /** True if no key matches `beyondSurrogates`, so JavaScript's native string comparison gives UTF-8 byte order. */
  readonly #plain: boolean

  private constructor(root: Node<E> | undefined, plain: boolean) {
    this.#root = root
    this.#plain = plain
  }

  static empty<E extends Keyed>(): OrderedMap<E> {
    return new OrderedMap<E>(undefined, true)
  }

  /** Builds a map from entries in any order. For duplicate keys, the last entry wins. */
  static from<E extends Keyed>(entries: Iterable<E>): OrderedMap<E> {
    const byKey = new Map<string, E>()
    let plain = true
    for (const entry of entries) {
      byKey.set(entry.key, entry)
      if (plain && beyondSurrogates.test(entry.key)) plain = false
    }
    const compare = plain ? compareNative : compareUtf8
    const items = [...byKey.values()].sort((a, b) => compare(a.key, b.key))
    let level: Node<E>[] = chunks(items).map((chunk) => leafOf(chunk))
    while (level.length > 1) level = chunks(level).map((chunk) => branchOf(chunk))
    return new OrderedMap(level[0], plain)
  }

  get size(): number {
    return this.#root?.size ?? 0
  }

  get(key: string): E | undefined {
    let node = this.#root
    if (node === undefined) return undefined
    const compare = this.#compare
    while (!node.leaf) node = node.items[childIndex(node, key, compare)]!
    const index = lowerBound(node.items, key, compare)
    const item = node.items[index]
    return item?.key === key ? item : undefined
  }

  /** Returns a map in which `entry` is added, or replaces the entry with the same key. */
  set(entry: E, owner?: Owner): OrderedMap<E> {
    const plain = this.#plain && !beyondSurrogates.test(entry.key)
    if (this.#root === undefined) return new OrderedMap(leafOf([entry], owner), plain)
    const { node, next } = insert(this.#root, entry, plain ? compareNative : compareUtf8, owner)
    return new OrderedMap(next === undefined ? node : branchOf([node, next], owner), plain)
  }

  /** Returns a map without `key`, or this map if the key is absent. */
  delete(key: string, owner?: Owner): OrderedMap<E> {
    if (this.get(key) === undefined) return this
    let root = remove(this.#root!, key, this.#compare, owner)
    while (root !== undefined && !root.leaf && root.items.length === 1) root = root.items[0]
    return new OrderedMap(root, root === undefined || this.#plain)
  }

  /** All entries, in order. */
  toArray(): E[] {
    const out: E[] = []
    if (this.#root !== undefined) collectAll(this.#root, out)
    return out
  }

  /** Returns the entries whose keys start with `prefix`, in order. If `from` is given, keys below it are skipped. */
  withPrefix(prefix: string, from: string = prefix): E[] {
    const out: E[] = []
    this.visit(prefix, from, (entry) => {
      out.push(entry)
      return true
    })
    return out
  }

  /** Visits the entries of {@link OrderedMap.withPrefix} in order, until `visitor` returns false. */
  visit(prefix: string, from: string, visitor: (entry: E) => boolean): void {
    this.visitBetween(laterOf(prefix, from), endOf(prefix), visitor)
  }

  /** Counts the entries that {@link OrderedMap.withPrefix} would return, without visiting them. */
  count(prefix: string, from: string = prefix): number {
    return this.countBetween(laterOf(prefix, from), endOf(prefix))
  }

  /**
   * Visits the entries in `[start, end)` in order, until `visitor` returns false.
   *
   * @param end `undefined` for no upper bound
   */
  visitBetween(start: string, end: string | undefined, visitor: (entry: E) => boolean): void {
    if (this.#root !== undefined) visitRange(this.#root, start, end, this.#compare, visitor)
  }

  /** Counts the entries in `[start, end)` without visiting them. */
  countBetween(start: string, end: string | undefined): number {
    if (this.#root === undefined) return 0
    const compare = this.#compare
    const until = end === undefined ? this.size : rankOf(this.#root, end, compare)
    return Math.max(0, until - rankOf(this.#root, start, compare))
  }

  /**
   * The function that compares keys. Native string comparison is faster than `compareUtf8`, and the two disagree only
   * if both strings match `beyondSurrogates`. So if no key in the map matches that pattern, native comparison is
   * correct for any key that is looked up.
   */
  get #compare(): Compare {
    return this.#plain ? compareNative : compareUtf8
  }
}

function laterOf(a: string, b: string): string {
  return compareUtf8(a, b) < 0 ? b : a
}

function endOf(prefix: string): string | undefined {
  return prefix === '' ? undefined : prefixEnd(prefix)
}

type Compare = (a: string, b: string) => number

function compareNative(a: string, b: string): number {
  return a < b ? -1 : a === b ? 0 : 1
}

function leafOf<E extends Keyed>(items: E[], owner?: Owner): Leaf<E> {
  return { leaf: true, size: items.length, min: items[0]!.key, items, owner }
}

/** @param size the number of entries in the subtree, if already known */
function branchOf<E extends Keyed>(items: Node<E>[], owner?: Owner, size: number = sizeOf(items)): Branch<E> {
  return { leaf: false, size, min: items[0]!.min, items, owner }
}

/** Returns a leaf with these items. If `node` was created with the same `owner`, it is modified instead of copied. */
function changedLeaf<E extends Keyed>(node: Leaf<E>, items: E[], owner: Owner | undefined): Leaf<E> {
  if (!isOwn(node, owner)) return leafOf(items, owner)
  node.items = items
  node.size = items.length
  node.min = items[0]!.key
  return node
}

/** Returns a branch with these items. If `node` was created with the same `owner`, it is modified instead of copied. */
function changedBranch<E extends Keyed>(
  node: Branch<E>,
  items: Node<E>[],
  owner: Owner | undefined,
  size: number,
): Branch<E> {
  if (!isOwn(node, owner)) return branchOf(items, owner, size)
  node.items = items
  node.size = size
  node.min = items[0]!.min
  return node
}

function isOwn(node: Node<Keyed>, owner: Owner | undefined): boolean {
  return owner !== undefined && node.owner === owner
}

function sizeOf<E extends Keyed>(items: readonly Node<E>[]): number {
  let size = 0
  for (const item of items) size += item.size
  return size
}

/**
 * Splits items into chunks of nearly equal size. Each chunk fills at most three quarters of a node, which leaves room
 * for insertions.
 */
function chunks<I>(items: readonly I[]): I[][] {
  const pieces = Math.ceil(items.length / ((width * 3) / 4))
  const out: I[][] = []
  for (let i = 0; i < pieces; i++) {
    out.push(items.slice(Math.floor((i * items.length) / pieces), Math.floor(((i + 1) * items.length) / pieces)))
  }
  return out
}

/** Index of the first entry whose key is not below `key`. */
function lowerBound<E extends Keyed>(items: readonly E[], key: string, compare: Compare): number {
  let low = 0
  let high = items.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (compare(items[middle]!.key, key) < 0) low = middle + 1
    else high = middle
  }
  return low
}

/** Returns the index of the child whose key range includes `key`. */
function childIndex<E extends Keyed>(branch: Branch<E>, key: string, compare: Compare): number {
  let low = 1
  let high = branch.items.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (compare(branch.items[middle]!.min, key) <= 0) low = middle + 1
    else high = middle
  }
  return low - 1
}

/** The replacement for a node after an insertion. `next` is the second half if the node was split. */
interface Inserted<E extends Keyed> {
  readonly node: Node<E>
  readonly next: Node<E> | undefined
}

function insert<E extends Keyed>(node: Node<E>, entry: E, compare: Compare, owner: Owner | undefined): Inserted<E> {
  if (node.leaf) {
    const index = lowerBound(node.items, entry.key, compare)
    const items = isOwn(node, owner) ? node.items : node.items.slice()
    if (items[index]?.key === entry.key) items[index] = entry
    else items.splice(index, 0, entry)
    const next = items.length > width ? leafOf(items.splice(width / 2), owner) : undefined
    return { node: changedLeaf(node, items, owner), next }
  }
  const index = childIndex(node, entry.key, compare)
  const child = node.items[index]!
  // Save the total size of the other children, so that the node's new size can be computed without summing them again.
  const others = node.size - child.size
  const inserted = insert(child, entry, compare, owner)
  const items = isOwn(node, owner) ? node.items : node.items.slice()
  items[index] = inserted.node
  const size = others + inserted.node.size + (inserted.next?.size ?? 0)
  if (inserted.next !== undefined) items.splice(index + 1, 0, inserted.next)
  if (items.length <= width) return { node: changedBranch(node, items, owner, size), next: undefined }
  const next = branchOf(items.splice(width / 2), owner)
  return { node: changedBranch(node, items, owner, size - next.size), next }
}

/** Removes `key`, which must be in the subtree. Returns the replacement for `node`, or `undefined` if it becomes empty. */
function remove<E extends Keyed>(
  node: Node<E>,
  key: string,
  compare: Compare,
  owner: Owner | undefined,
): Node<E> | undefined {
  if (node.leaf) {
    if (node.items.length === 1) return undefined
    const items = isOwn(node, owner) ? node.items : node.items.slice()
    items.splice(lowerBound(items, key, compare), 1)
    return changedLeaf(node, items, owner)
  }
  const index = childIndex(node, key, compare)
  const left = remove(node.items[index]!, key, compare, owner)
  const items = isOwn(node, owner) ? node.items : node.items.slice()
  if (left === undefined) items.splice(index, 1)
  else {
    items[index] = left
    if (left.items.length < width / 4) merge(items, index, owner)
  }
  return items.length === 0 ? undefined : changedBranch(node, items, owner, node.size - 1)
}

/** Merges the underfull node at `index` with a neighbour, if both fit in one node. */
function merge<E extends Keyed>(items: Node<E>[], index: number, owner: Owner | undefined): void {
  const first = index > 0 ? index - 1 : index
  const a = items[first]
  const b = items[first + 1]
  if (a === undefined || b === undefined || a.items.length + b.items.length > (width * 3) / 4) return
  const joined =
    a.leaf && b.leaf
      ? leafOf([...a.items, ...b.items], owner)
      : branchOf([...(a as Branch<E>).items, ...(b as Branch<E>).items], owner)
  items.splice(first, 2, joined)
}

function collectAll<E extends Keyed>(node: Node<E>, out: E[]): void {
  if (node.leaf) for (const item of node.items) out.push(item)
  else for (const child of node.items) collectAll(child, out)
}

/**
 * Calls `visitor` for the subtree's entries in `[start, end)`. Returns false if the traversal must stop, because
 * `visitor` returned false or `end` was reached.
 */
function visitRange<E extends Keyed>(
  node: Node<E>,
  start: string,
  end: string | undefined,
  compare: Compare,
  visitor: (entry: E) => boolean,
): boolean {
  const isBefore = (key: string): boolean => end === undefined || compare(key, end) < 0
  if (node.leaf) {
    const items = node.items
    for (let i = lowerBound(items, start, compare); i < items.length; i++) {
      const item = items[i]!
      if (!isBefore(item.key) || !visitor(item)) return false
    }
    return true
  }
  const first = childIndex(node, start, compare)
  for (let i = first; i < node.items.length; i++) {
    // A child is entirely within the range if it comes after the child that contains `start`, and the next child starts
    // before `end`. Its entries then need no bounds checks.
    const next = node.items[i + 1]
    const inside = i > first && next !== undefined && isBefore(next.min)
    const child = node.items[i]!
    if (!(inside ? visitAll(child, visitor) : visitRange(child, start, end, compare, visitor))) return false
  }
  return true
}

function visitAll<E extends Keyed>(node: Node<E>, visitor: (entry: E) => boolean): boolean {
  if (node.leaf) {
    for (const item of node.items) if (!visitor(item)) return false
    return true
  }
  for (const child of node.items) if (!visitAll(child, visitor)) return false
  return true
}

/** Returns the number of entries whose keys are less than `key`. */
function rankOf<E extends Keyed>(root: Node<E>, key: string, compare: Compare): number {
  let below = 0
  let node = root
  while (!node.leaf) {
    const index = childIndex(node, key, compare)
    for (let i = 0; i < index; i++) below += node.items[i]!.size
    node = node.items[index]!
  }
  return below + lowerBound(node.items, key, compare)
}
