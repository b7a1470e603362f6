import { FieldSet } from './field-set.ts'
import type { PathElement } from './path-element.ts'

/**
 * The maximum number of elements in an interned set. Larger sets rarely repeat, and interning them is slow, because each
 * new element is compared with all earlier ones.
 */
const MAX_INTERNED_ELEMENTS = 100
/**
 * To limit memory use, the trie of interned sets is cleared when it has more than this many `SetPrefix` nodes. A node that
 * holds a set larger than `MAX_INTERNED_ELEMENTS` counts once for each element of that set.
 */
const MAX_PREFIXES = 20_000

const NONE: ReadonlyMap<PathElement, FieldSet> = new Map()

let known = 0

/** Marks a set that is already interned, so that {@link sharedSet} need not rebuild it. */
class InternedSet extends FieldSet {}

/**
 * A node in the trie that interns sets. Each node represents the sequence of elements that a SetBuilder has added so far.
 */
class SetPrefix {
  readonly length: number
  readonly #before: SetPrefix | undefined
  readonly #element: PathElement
  readonly #node: FieldSet
  #next: Map<PathElement, Map<FieldSet, SetPrefix>> | undefined
  /** Caches the last result of `with`, because the next call usually has the same arguments. */
  #latest: SetPrefix | undefined
  #set: FieldSet | undefined
  #memberSet: FieldSet | undefined

  constructor(before?: SetPrefix, element: PathElement = '', node: FieldSet = FieldSet.empty) {
    this.length = before === undefined ? 0 : before.length + 1
    this.#before = before
    this.#element = element
    this.#node = node
    const { size } = node.children ?? NONE
    known += size > MAX_INTERNED_ELEMENTS ? size : 1
  }

  /**
   * Returns this prefix extended by one element. If the element is already present, `node` is merged into its existing
   * node.
   */
  with(element: PathElement, node: FieldSet): SetPrefix {
    const latest = this.#latest
    if (latest !== undefined && latest.#node === node && latest.#element === element) return latest
    return (this.#latest = this.#find(element, node))
  }

  #find(element: PathElement, node: FieldSet): SetPrefix {
    this.#next ??= new Map()
    const byNode = this.#next.getOrInsertComputed(element, () => new Map())
    return byNode.getOrInsertComputed(node, () =>
      this.#has(element) ? this.#joined(element, node) : new SetPrefix(this, element, node),
    )
  }

  #has(element: PathElement): boolean {
    return this.#before !== undefined && (this.#element === element || this.#before.#has(element))
  }

  #joined(element: PathElement, node: FieldSet): SetPrefix {
    if (this.#element === element) return this.#before!.with(element, this.#node.union(node))
    return this.#before!.#joined(element, node).with(this.#element, this.#node)
  }

  /**
   * Returns the interned FieldSet whose children are the elements of this prefix, or `undefined` if it would be empty.
   *
   * @param member whether the set includes its own path
   */
  set(member: boolean): FieldSet | undefined {
    if (this.#before === undefined) return member ? FieldSet.leaf : undefined
    if (member) return (this.#memberSet ??= new InternedSet(true, this.children()))
    return (this.#set ??= new InternedSet(false, this.children()))
  }

  children(): Map<PathElement, FieldSet> {
    const children = this.#before?.children() ?? new Map<PathElement, FieldSet>()
    if (this.#before !== undefined) children.set(this.#element, this.#node)
    return children
  }
}

let start = new SetPrefix()

/**
 * Builds a node of a FieldSet, one element at a time. Similar objects often have equal sets, so sets that are built from
 * the same elements in the same order are interned as one instance. Results that were cached for one object are then
 * reused for the others.
 */
export class SetBuilder {
  member: boolean
  #shared: SetPrefix = start
  /** Holds the children once the set is too large to intern. */
  #children: Map<PathElement, FieldSet> | undefined

  constructor(member = false) {
    this.member = member
  }

  /** The number of direct children. */
  get size(): number {
    return this.#children?.size ?? this.#shared.length
  }

  /** Adds a child. If the element is already present, `node` is merged into its existing node. */
  add(element: PathElement, node: FieldSet | undefined): void {
    if (node === undefined) return
    if (this.#children === undefined) {
      this.#shared = this.#shared.with(element, node)
      if (this.#shared.length > MAX_INTERNED_ELEMENTS) this.#children = this.#shared.children()
      return
    }
    const before = this.#children.get(element)
    this.#children.set(element, before === undefined ? node : before.union(node))
  }

  /** Returns the node, or `undefined` if it would be empty. */
  finish(): FieldSet | undefined {
    if (known > MAX_PREFIXES) {
      known = 0
      start = new SetPrefix()
    }
    return this.#children === undefined ? this.#shared.set(this.member) : new FieldSet(this.member, this.#children)
  }

  /**
   * Like `finish`, but for the root of a set. The root's `member` flag is always false, and an empty set is
   * `FieldSet.empty`.
   */
  whole(): FieldSet {
    this.member = false
    return this.finish() ?? FieldSet.empty
  }
}

/** Returns the interned instance of a set. */
export function sharedSet(set: FieldSet): FieldSet {
  if (set.children === undefined) return set.member ? FieldSet.leaf : FieldSet.empty
  if (set.constructor === InternedSet) return set
  const builder = new SetBuilder(set.member)
  for (const [element, child] of set.children) builder.add(element, sharedSet(child))
  return builder.finish()!
}
