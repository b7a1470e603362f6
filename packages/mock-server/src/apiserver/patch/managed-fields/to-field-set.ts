import type { Atom, ListAtom, MapAtom } from './atom.ts'
import { FieldSet } from './field-set.ts'
import { fieldElement, type PathElement } from './path-element.ts'
import { deduceShape, handleAs, itemElement } from './typed-value.ts'
import { isJsonObject, type JsonObject } from '../../../lib/go/json-object.ts'

/**
 * Returns the paths of every leaf and list item in a value (`structured-merge-diff: typed/tofieldset.go`). Map entries
 * that the schema does not declare, empty maps and nulls also get their own paths. A declared field that holds a
 * non-empty struct or map does not: only the paths inside that field are in the set.
 */
export function toFieldSet(value: unknown, atom: Atom): FieldSet {
  return visit(value, atom) ?? FieldSet.empty
}

/** Returns the node for a value. Its `member` flag says whether the value's own path is in the set. */
function visit(value: unknown, atom: Atom): FieldSet | undefined {
  switch (handleAs(atom, deduceShape(atom, value))) {
    case 'scalar':
      return FieldSet.leaf
    case 'map':
      if (atom.map!.atomic) return FieldSet.leaf
      return isJsonObject(value) ? visitMap(value, atom.map!) : undefined
    case 'list':
      if (!atom.list!.associative) return FieldSet.leaf
      return Array.isArray(value) ? visitList(value, atom.list!) : undefined
    default:
      return undefined
  }
}

function visitMap(value: JsonObject, map: MapAtom): FieldSet | undefined {
  let children: Map<PathElement, FieldSet> | undefined
  for (const name in value) {
    const inner = value[name]
    if (inner === undefined) continue
    const declared = map.field(name)
    const atom = declared ?? map.element
    let node = atom === undefined ? undefined : visit(inner, atom)
    if (declared === undefined || inner === null || isEmptyMap(inner)) node = asMember(node)
    if (node !== undefined) (children ??= new Map()).set(fieldElement(name), node)
  }
  return FieldSet.node(false, children)
}

function isEmptyMap(value: unknown): boolean {
  if (!isJsonObject(value)) return false
  for (const name in value) if (value[name] !== undefined) return false
  return true
}

function visitList(items: readonly unknown[], list: ListAtom): FieldSet | undefined {
  const children = new Map<PathElement, FieldSet>()
  for (const item of items) {
    const element = itemElement(list, item)
    // Duplicate items are treated as one leaf.
    children.set(element, children.has(element) ? FieldSet.leaf : asMember(visit(item, list.element)))
  }
  return FieldSet.node(false, children)
}

function asMember(node: FieldSet | undefined): FieldSet {
  if (node === undefined) return FieldSet.leaf
  return node.member ? node : new FieldSet(true, node.children)
}
