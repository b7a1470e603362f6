import { deepEqual, setOwn } from '@freshread/core/apiserver'
import type { Atom, ListAtom, MapAtom } from './atom.ts'
import { FieldSet } from './field-set.ts'
import { fieldElement, type PathElement } from './path-element.ts'
import { SetBuilder } from './set-builder.ts'
import {
  deduceShape,
  fieldAtom,
  handleAs,
  itemElement,
  sameShape,
  scalarError,
  TypedErrors,
  type Shape,
  isEmptyMap,
} from './typed-value.ts'
import { isJsonObject, type JsonObject } from '../../../lib/go/json-object.ts'

/** The field paths that differ between an old and a new value. */
export interface Comparison {
  /** The added and the modified fields. Field ownership treats both the same. */
  readonly changed: FieldSet
  readonly removed: FieldSet
}

const same: Comparison = { changed: FieldSet.empty, removed: FieldSet.empty }

/**
 * Compares two values of one type (`structured-merge-diff: typed/compare.go`), skipping subtrees that are identical by
 * reference. Throws {@link TypedErrors} if a field has the wrong type on both sides.
 */
export function compareTyped(before: unknown, after: unknown, atom: Atom): Comparison {
  if (before === after) return same
  const difference = new Difference()
  compare(before, withSameParts(before, after), atom, difference)
  return { changed: difference.changed.whole(), removed: difference.removed.whole() }
}

/**
 * Returns `after` with each unchanged top-level field replaced by the reference from `before`, so that the typed
 * comparison skips it. Most writes leave the whole spec or status unchanged, and `deepEqual` detects this much faster
 * than the typed comparison.
 */
function withSameParts(before: unknown, after: unknown): unknown {
  if (!isJsonObject(before) || !isJsonObject(after)) return after
  const shared: Record<string, unknown> = { ...after }
  for (const name in before) {
    if (Object.hasOwn(after, name) && deepEqual(before[name], after[name])) setOwn(shared, name, before[name])
  }
  return shared
}

class Difference {
  readonly changed: SetBuilder = new SetBuilder()
  readonly removed: SetBuilder = new SetBuilder()

  add(element: PathElement, inner: Difference): void {
    this.changed.add(element, inner.changed.finish())
    this.removed.add(element, inner.removed.finish())
  }
}

function compare(before: unknown, after: unknown, atom: Atom, out: Difference): void {
  const left = deduceShape(atom, before)
  const right = deduceShape(atom, after)
  let leaf: boolean
  if (after === undefined) {
    leaf = compareAs(handleAs(atom, left), before, after, atom, out)
  } else if (before === undefined || sameShape(atom, left, right)) {
    leaf = compareAs(handleAs(atom, right), before, after, atom, out)
  } else {
    // The value changed its shape, for example from a map to a list. Compare once as the old shape to record the removed
    // children, and once as the new shape to record the added ones.
    compareAs(handleAs(atom, left), before, after, atom, out)
    leaf = compareAs(handleAs(atom, right), before, after, atom, out)
  }
  if (leaf) return
  if (before === undefined) out.changed.member = true
  else if (after === undefined) out.removed.member = true
}

/**
 * Compares two values as the given shape, and records the differences in `out`. Returns true if the values were compared
 * as a whole (a leaf), and false if they were compared child by child.
 */
function compareAs(shape: Shape, before: unknown, after: unknown, atom: Atom, out: Difference): boolean {
  switch (shape) {
    case 'scalar': {
      const left = scalarError(atom, before, 'lhs: ')
      const right = scalarError(atom, after, 'rhs: ')
      if (left !== undefined && right !== undefined) throw new TypedErrors([left, right])
      return compareLeaf(before, after, out)
    }
    case 'list': {
      const left = Array.isArray(before) ? before : undefined
      const right = Array.isArray(after) ? after : undefined
      if (!atom.list!.associative || (isEmptyList(left) && isEmptyList(right))) return compareLeaf(before, after, out)
      compareLists(left ?? [], right ?? [], atom.list!, out)
      return false
    }
    case 'map': {
      const left = isJsonObject(before) ? before : undefined
      const right = isJsonObject(after) ? after : undefined
      if (atom.map!.atomic || (isEmptyMap(left) && isEmptyMap(right))) return compareLeaf(before, after, out)
      compareMaps(left, right, atom.map!, out)
      return false
    }
    default:
      throw new TypedErrors(['schema error: invalid atom: inlined'])
  }
}

function compareLeaf(before: unknown, after: unknown, out: Difference): true {
  if (before === undefined) out.changed.member = true
  else if (after === undefined) out.removed.member = true
  else if (!deepEqual(before, after)) out.changed.member = true
  return true
}

function isEmptyList(list: readonly unknown[] | undefined): boolean {
  return list === undefined || list.length === 0
}

function compareMaps(
  before: JsonObject | undefined,
  after: JsonObject | undefined,
  map: MapAtom,
  out: Difference,
): void {
  for (const name in after) {
    const right = after[name]
    if (right === undefined) continue
    const left = before === undefined || !Object.hasOwn(before, name) ? undefined : before[name]
    if (left !== right) compareItem(fieldElement(name), left, right, fieldAtom(map, name), out)
  }
  for (const name in before) {
    const left = before[name]
    if (left === undefined || (after !== undefined && Object.hasOwn(after, name) && after[name] !== undefined)) continue
    compareItem(fieldElement(name), left, undefined, fieldAtom(map, name), out)
  }
}

function compareItem(
  element: PathElement,
  left: unknown,
  right: unknown,
  atom: Atom | undefined,
  out: Difference,
): void {
  if (atom === undefined) throw new TypedErrors(['schema error: invalid atom: inlined'])
  if (left === undefined) {
    out.changed.add(element, newSet(right, atom))
    return
  }
  const inner = new Difference()
  compare(left, right, atom, inner)
  out.add(element, inner)
}

/** Returns all paths of a newly added value. This is a fast path for creates, in which nearly every value is new. */
function newSet(value: unknown, atom: Atom | undefined): FieldSet {
  if (atom === undefined) throw new TypedErrors(['schema error: invalid atom: inlined'])
  const set = new SetBuilder(true)
  switch (handleAs(atom, deduceShape(atom, value))) {
    case 'scalar':
      return FieldSet.leaf
    case 'list': {
      const list = atom.list!
      if (!list.associative || !Array.isArray(value)) return FieldSet.leaf
      const inner = list.element
      for (const item of value) set.add(itemElement(list, item), newSet(item, inner))
      return set.size === value.length ? set.finish()! : newSetWithDuplicates(value, list)
    }
    case 'map': {
      const map = atom.map!
      if (map.atomic || !isJsonObject(value)) return FieldSet.leaf
      for (const name in value) {
        if (value[name] !== undefined) set.add(fieldElement(name), newSet(value[name], fieldAtom(map, name)))
      }
      break
    }
    default:
      throw new TypedErrors(['schema error: invalid atom: inlined'])
  }
  return set.finish()!
}

function newSetWithDuplicates(items: readonly unknown[], list: ListAtom): FieldSet {
  const set = new SetBuilder(true)
  for (const [element, item] of indexItems(items, list)) {
    set.add(element, item instanceof Duplicates ? FieldSet.leaf : newSet(item, list.element))
  }
  return set.finish()!
}

/** A group of list items that share one path element (key), although keys should be unique. */
class Duplicates {
  readonly items: unknown[]

  constructor(items: unknown[]) {
    this.items = items
  }
}

/** Indexes the items of a list by path element. */
function indexItems(items: readonly unknown[], list: ListAtom): Map<PathElement, unknown> {
  const index = new Map<PathElement, unknown>()
  for (const item of items) {
    const element = itemElement(list, item)
    const known = index.get(element)
    if (known instanceof Duplicates) known.items.push(item)
    else index.set(element, index.has(element) ? new Duplicates([known, item]) : item)
  }
  return index
}

function compareLists(before: readonly unknown[], after: readonly unknown[], list: ListAtom, out: Difference): void {
  const left = indexItems(before, list)
  const right = indexItems(after, list)
  for (const [element, item] of left) {
    const other = right.get(element)
    if (item instanceof Duplicates || other instanceof Duplicates) {
      compareDuplicates(element, item, other, list, out)
    } else if (item !== other) compareItem(element, item, other, list.element, out)
  }
  for (const [element, item] of right) {
    if (left.has(element)) continue
    if (item instanceof Duplicates) out.changed.add(element, FieldSet.leaf)
    else compareItem(element, undefined, item, list.element, out)
  }
}

/**
 * Compares the old and new list items for a key that is duplicated in at least one of the two lists. Items that share a
 * key are compared as a single value, not field by field.
 */
function compareDuplicates(
  element: PathElement,
  before: unknown,
  after: unknown,
  list: ListAtom,
  out: Difference,
): void {
  if (before instanceof Duplicates && after instanceof Duplicates) {
    if (!deepEqual(before.items, after.items)) out.changed.add(element, FieldSet.leaf)
  } else if (before instanceof Duplicates) {
    if (after !== undefined) compareItem(element, undefined, after, list.element, out)
    out.removed.add(element, FieldSet.leaf)
  } else {
    compareItem(element, before, undefined, list.element, out)
    out.changed.add(element, FieldSet.leaf)
  }
}
