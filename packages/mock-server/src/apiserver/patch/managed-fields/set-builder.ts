import { FieldSet } from './field-set.ts'
import type { PathElement } from './path-element.ts'

/** Sets of more elements are hardly ever made twice, and for each element all before it are looked at. */
const MOST_SHARED = 100
/** So many beginnings of sets are known, large sets in them counted by their elements; then all are forgotten. */
const MOST_KNOWN = 20_000

const NONE: ReadonlyMap<PathElement, FieldSet> = new Map()

let known = 0

/** Marks a set that is already shared, so that {@link sharedSet} need not rebuild it. */
class InternedSet extends FieldSet {}

/** The first elements of a set, and how sets went on that began with them. */
class Beginning {
  readonly length: number
  readonly #before: Beginning | undefined
  readonly #element: PathElement
  readonly #node: FieldSet
  #next: Map<PathElement, Map<FieldSet, Beginning>> | undefined
  /** The way taken last, which is mostly the next one, too. */
  #latest: Beginning | undefined
  #set: FieldSet | undefined
  #memberSet: FieldSet | undefined

  constructor(before?: Beginning, element: PathElement = '', node: FieldSet = FieldSet.empty) {
    this.length = before === undefined ? 0 : before.length + 1
    this.#before = before
    this.#element = element
    this.#node = node
    const { size } = node.children ?? NONE
    known += size > MOST_SHARED ? size : 1
  }

  /** With one more element; with both of its nodes where it is there already. */
  with(element: PathElement, node: FieldSet): Beginning {
    const latest = this.#latest
    if (latest !== undefined && latest.#node === node && latest.#element === element) return latest
    return (this.#latest = this.#find(element, node))
  }

  #find(element: PathElement, node: FieldSet): Beginning {
    this.#next ??= new Map()
    let byNode = this.#next.get(element)
    if (byNode === undefined) this.#next.set(element, (byNode = new Map()))
    let next = byNode.get(node)
    if (next === undefined) {
      next = this.#has(element) ? this.#joined(element, node) : new Beginning(this, element, node)
      byNode.set(node, next)
    }
    return next
  }

  #has(element: PathElement): boolean {
    return this.#before !== undefined && (this.#element === element || this.#before.#has(element))
  }

  #joined(element: PathElement, node: FieldSet): Beginning {
    if (this.#element === element) return this.#before!.with(element, this.#node.union(node))
    return this.#before!.#joined(element, node).with(this.#element, this.#node)
  }

  /** The set that ends here. */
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

let start = new Beginning()

/**
 * Makes a node of a set, element by element. Objects that are made alike have equal sets, and those that are made here in
 * the same order are one and the same: what is worked out for one need not be worked out for the others.
 */
export class SetBuilder {
  member: boolean
  #shared: Beginning = start
  /** Of a set that is too large to be shared. */
  #children: Map<PathElement, FieldSet> | undefined

  constructor(member = false) {
    this.member = member
  }

  /** How many elements there are. */
  get size(): number {
    return this.#children?.size ?? this.#shared.length
  }

  /** Adds an element; one that is there already gets both of its nodes. */
  add(element: PathElement, node: FieldSet | undefined): void {
    if (node === undefined) return
    if (this.#children === undefined) {
      this.#shared = this.#shared.with(element, node)
      if (this.#shared.length > MOST_SHARED) this.#children = this.#shared.children()
      return
    }
    const before = this.#children.get(element)
    this.#children.set(element, before === undefined ? node : before.union(node))
  }

  /** The node; `undefined` where it would be empty. */
  finish(): FieldSet | undefined {
    if (known > MOST_KNOWN) {
      known = 0
      start = new Beginning()
    }
    return this.#children === undefined ? this.#shared.set(this.member) : new FieldSet(this.member, this.#children)
  }

  /** The set of a whole object, which is no member itself. */
  whole(): FieldSet {
    this.member = false
    return this.finish() ?? FieldSet.empty
  }
}

/** The set as a {@link SetBuilder} makes it. */
export function sharedSet(set: FieldSet): FieldSet {
  if (set.children === undefined) return set.member ? FieldSet.leaf : FieldSet.empty
  if (set.constructor === InternedSet) return set
  const builder = new SetBuilder(set.member)
  for (const [element, child] of set.children) builder.add(element, sharedSet(child))
  return builder.finish()!
}
