import { setOwn } from '@freshread/core/apiserver'
import type { Atom, ListAtom, MapAtom } from './atom.ts'
import { FieldSet } from './field-set.ts'
import { fieldElement, fieldName, isKeyElement, type PathElement } from './path-element.ts'
import { deduceShape, fieldAtom, handleAs, itemElement } from './typed-value.ts'
import { isJsonObject, type JsonObject } from '../../../lib/go/json-object.ts'

/**
 * Returns `value` without the fields and list items whose paths are in `items`
 * (`structured-merge-diff: typed/remove.go`). A map or list that becomes empty is replaced by null. Unchanged subtrees
 * are shared with the input.
 */
export function removeItems(value: unknown, items: FieldSet, atom: Atom): unknown {
  switch (handleAs(atom, deduceShape(atom, value))) {
    case 'scalar':
      return value
    case 'map':
      return isJsonObject(value) ? removeFromMap(value, items, atom.map!) : null
    case 'list':
      return Array.isArray(value) ? removeFromList(value, items, atom.list!) : null
    default:
      return null
  }
}

function removeFromMap(value: JsonObject, items: FieldSet, map: MapAtom): unknown {
  if (map.atomic) return null
  const out: Record<string, unknown> = {}
  let left = false
  for (const name in value) {
    if (value[name] === undefined) continue
    const node = items.children?.get(fieldElement(name))
    if (node?.member) continue
    const atom = fieldAtom(map, name)
    setOwn(out, name, node === undefined || atom === undefined ? value[name] : removeItems(value[name], node, atom))
    left = true
  }
  return left ? out : null
}

function removeFromList(value: readonly unknown[], items: FieldSet, list: ListAtom): unknown {
  if (!list.associative) return null
  const out: unknown[] = []
  for (const item of value) {
    const node = items.children?.get(itemElement(list, item))
    if (node?.member) continue
    out.push(node === undefined ? item : removeItems(item, node, list.element))
  }
  return out.length === 0 ? null : out
}

/**
 * Returns the set with the ancestors of each path added (`fieldpath.Set.EnsureNamedFieldsAreMembers`). For example,
 * `a.b.c` adds `a` and `a.b`. Only fields that the schema declares are added, not map keys or list items.
 */
export function ensureNamedFieldsAreMembers(set: FieldSet, atom: Atom | undefined): FieldSet {
  if (set.children === undefined) return set
  const children = new Map<PathElement, FieldSet>()
  for (const [element, child] of set.children) {
    const name = fieldName(element)
    const declared = name === undefined ? undefined : atom?.map?.field(name)
    const inner =
      name !== undefined ? (declared ?? atom?.map?.element) : isKeyElement(element) ? atom?.list?.element : undefined
    const grown = ensureNamedFieldsAreMembers(child, inner)
    children.set(element, declared === undefined || grown.member ? grown : new FieldSet(true, grown.children))
  }
  return new FieldSet(set.member, children)
}

/**
 * Adjusts a set after a schema change made a field atomic (`typed/reconcile_schema.go`). A manager that owned part of the
 * field then owns all of it.
 */
export function reconcileWithSchema(set: FieldSet, atom: Atom): FieldSet {
  if (set.children === undefined) return set
  let children: Map<PathElement, FieldSet> | undefined
  for (const [element, child] of set.children) {
    if (child.children === undefined) continue
    const name = fieldName(element)
    const inner =
      atom.map !== undefined ? (name === undefined ? atom.map.element : fieldAtom(atom.map, name)) : atom.list?.element
    if (inner === undefined) continue
    const reconciled = isAtomic(inner) ? FieldSet.leaf : reconcileWithSchema(child, inner)
    if (reconciled !== child) (children ??= new Map(set.children)).set(element, reconciled)
  }
  return children === undefined ? set : new FieldSet(set.member, children)
}

function isAtomic(atom: Atom): boolean {
  if (atom.map !== undefined) return atom.map.atomic
  return atom.scalar === undefined && atom.list !== undefined && !atom.list.associative
}
