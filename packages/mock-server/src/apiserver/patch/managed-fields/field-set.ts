import { sortElements, type PathElement } from './path-element.ts'

/** The child nodes by path element. No child is empty: its own path or a descendant's path is in the set. */
type Children = ReadonlyMap<PathElement, FieldSet>

/**
 * A set of field paths, stored as a tree (`structured-merge-diff: fieldpath/set.go`). Sets are immutable and share
 * subtrees, so removing a few paths from a large set is cheap. A node is a member if its own path is in the set. Every
 * node is a member or has a descendant that is, except for the root of an empty set.
 */
export class FieldSet {
  /** Whether the path to this node is in the set. Always false at the root. */
  readonly member: boolean
  readonly children: Children | undefined

  constructor(member: boolean, children: Children | undefined) {
    this.member = member
    this.children = children
  }

  static readonly empty: FieldSet = new FieldSet(false, undefined)
  /** The shared node for a path that is in the set and has no children. */
  static readonly leaf: FieldSet = new FieldSet(true, undefined)

  /** Creates a node, or returns `undefined` if it would be empty. */
  static node(member: boolean, children: Children | undefined): FieldSet | undefined {
    if (children === undefined || children.size === 0) return member ? FieldSet.leaf : undefined
    return new FieldSet(member, children)
  }

  /** Creates a set from paths. */
  static of(...paths: readonly (readonly PathElement[])[]): FieldSet {
    let set = FieldSet.empty
    for (const path of paths) {
      if (path.length === 0) continue
      let node = FieldSet.leaf
      for (let i = path.length - 1; i >= 0; i--) node = new FieldSet(false, new Map([[path[i]!, node]]))
      set = set.union(node)
    }
    return set
  }

  get isEmpty(): boolean {
    return !this.member && this.children === undefined
  }

  /** The number of paths in the set. */
  get size(): number {
    let size = this.member ? 1 : 0
    if (this.children !== undefined) for (const child of this.children.values()) size += child.size
    return size
  }

  has(path: readonly PathElement[]): boolean {
    let children = this.children
    let member = false
    for (const element of path) {
      const node = children?.get(element)
      if (node === undefined) return false
      ;({ children, member } = node)
    }
    return member
  }

  equals(other: FieldSet): boolean {
    if (this === other) return true
    if (this.member !== other.member || (this.children?.size ?? 0) !== (other.children?.size ?? 0)) return false
    if (this.children === undefined) return true
    for (const [element, child] of this.children) {
      const counterpart = other.children!.get(element)
      if (counterpart === undefined || !child.equals(counterpart)) return false
    }
    return true
  }

  union(other: FieldSet): FieldSet {
    if (this === other || other.isEmpty) return this
    if (this.isEmpty) return other
    const member = this.member || other.member
    if (other.children === undefined) return member === this.member ? this : new FieldSet(member, this.children)
    if (this.children === undefined) return member === other.member ? other : new FieldSet(member, other.children)
    let children: Map<PathElement, FieldSet> | undefined
    for (const [element, theirs] of other.children) {
      const ours = this.children.get(element)
      const both = ours === undefined ? theirs : ours.union(theirs)
      if (both !== ours) (children ??= new Map(this.children)).set(element, both)
    }
    if (children === undefined && member === this.member) return this
    return new FieldSet(member, children ?? this.children)
  }

  intersection(other: FieldSet): FieldSet {
    return this === other ? this : (this.#intersect(other) ?? FieldSet.empty)
  }

  #intersect(other: FieldSet): FieldSet | undefined {
    let children: Map<PathElement, FieldSet> | undefined
    if (this.children !== undefined && other.children !== undefined) {
      const [few, many] = this.children.size <= other.children.size ? [this, other] : [other, this]
      for (const [element, one] of few.children!) {
        const another = many.children!.get(element)
        const both = another && one.#intersect(another)
        if (both !== undefined) (children ??= new Map()).set(element, both)
      }
    }
    return FieldSet.node(this.member && other.member, children)
  }

  /** Returns this set without the paths in `other`. Descendants of those paths stay in the set. */
  difference(other: FieldSet): FieldSet {
    return other.isEmpty ? this : (this.#without(other, false) ?? FieldSet.empty)
  }

  /** Returns this set without the paths in `other` and all their descendants. */
  recursiveDifference(other: FieldSet): FieldSet {
    return other.isEmpty ? this : (this.#without(other, true) ?? FieldSet.empty)
  }

  #without(other: FieldSet, recursive: boolean): FieldSet | undefined {
    if (recursive && other.member) return undefined
    const member = this.member && !other.member
    if (this.children === undefined || other.children === undefined) {
      return member === this.member ? this : FieldSet.node(member, this.children)
    }
    let children: Map<PathElement, FieldSet> | undefined
    for (const [element, theirs] of other.children) {
      const ours = this.children.get(element)
      if (ours === undefined) continue
      const rest = ours.#without(theirs, recursive)
      if (rest === ours) continue
      children ??= new Map(this.children)
      if (rest === undefined) children.delete(element)
      else children.set(element, rest)
    }
    if (children === undefined && member === this.member) return this
    return FieldSet.node(member, children ?? this.children)
  }

  /**
   * Returns a set that equals this one, but reuses each subtree instance of `other` that has the same contents. Results
   * such as the serialized fieldsV1 are cached per instance, so they need not be computed again.
   */
  reusing(other: FieldSet): FieldSet {
    if (this === other || this.children === undefined || other.children === undefined) {
      return this.children === other.children && this.member === other.member ? other : this
    }
    let same = this.member === other.member && this.children.size === other.children.size
    let children: Map<PathElement, FieldSet> | undefined
    for (const [element, child] of this.children) {
      const theirs = other.children.get(element)
      const reused = theirs === undefined ? child : child.reusing(theirs)
      if (reused !== theirs) same = false
      if (reused !== child) (children ??= new Map(this.children)).set(element, reused)
    }
    if (same) return other
    return children === undefined ? this : new FieldSet(this.member, children)
  }

  /** Returns the members that have no children. */
  leaves(): FieldSet {
    if (this.children === undefined) return this
    const children = new Map<PathElement, FieldSet>()
    for (const [element, child] of this.children) children.set(element, child.leaves())
    return new FieldSet(false, children)
  }

  /** Returns the paths that start with `element`, with that first element removed. */
  withPrefix(element: PathElement): FieldSet {
    const child = this.children?.get(element)
    if (child?.children === undefined) return FieldSet.empty
    return child.member ? new FieldSet(false, child.children) : child
  }

  /** Children in the order of {@link sortElements}. */
  sortedChildren(): (readonly [PathElement, FieldSet])[] {
    const { children } = this
    if (children === undefined) return []
    return sortElements(children.keys()).map((element) => [element, children.get(element)!] as const)
  }

  /** Yields the path of every member: first the direct children in order, then their descendants (`Set.Iterate`). */
  *paths(prefix: readonly PathElement[] = []): Generator<readonly PathElement[], undefined> {
    const children = this.sortedChildren()
    for (const [element, child] of children) if (child.member) yield [...prefix, element]
    for (const [element, child] of children) if (child.children !== undefined) yield* child.paths([...prefix, element])
  }
}
