import { goJSON, setOwn } from '@freshread/core/apiserver'
import { FieldSet } from './field-set.ts'
import { parsePathElement, type PathElement } from './path-element.ts'
import { sharedSet } from './set-builder.ts'

/** The JSON form of a set in `managedFields[].fieldsV1`. */
export interface FieldsV1 {
  [element: string]: FieldsV1
}

/*
 * Successive revisions of an object usually share the same fieldsV1, so parsing and serializing are both cached.
 */
const sets = new WeakMap<object, FieldSet>()
const texts = new WeakMap<FieldSet, FieldsV1>()

/** Parses fieldsV1 (`Set.FromJSON`). Skips path elements of unknown types, and throws for malformed ones. */
export function parseFieldsV1(fields: unknown): FieldSet {
  if (fields === undefined || fields === null) return FieldSet.empty
  if (typeof fields !== 'object' || Array.isArray(fields)) {
    throw new Error(`expected an object of path elements, got ${goJSON(fields)}`)
  }
  let set = sets.get(fields)
  if (set === undefined) {
    const node = parseNode(fields as Record<string, unknown>)
    // A set never contains the empty path, so ignore a `.` key at the top level.
    set = node.member ? (node.children === undefined ? FieldSet.empty : new FieldSet(false, node.children)) : node
    sets.set(fields, set)
  }
  return set
}

function parseNode(fields: Record<string, unknown>): FieldSet {
  let member = false
  let children: Map<PathElement, FieldSet> | undefined
  for (const key in fields) {
    if (key === '.') {
      member = true
      continue
    }
    const element = parsePathElement(key)
    if (element === undefined) continue
    const value = fields[key]
    if (value === null || typeof value !== 'object' || Array.isArray(value)) {
      throw new Error(`expected an object below ${key}, got ${goJSON(value)}`)
    }
    children ??= new Map()
    const known = children.get(element)
    const node = parseNode(value as Record<string, unknown>)
    children.set(element, known === undefined ? node : known.union(node))
  }
  return children === undefined ? FieldSet.leaf : new FieldSet(member, children)
}

/** Serializes a set as fieldsV1 with sorted keys (`Set.ToJSON`). The result is shared, so do not modify it. */
export function serializeFieldsV1(set: FieldSet): FieldsV1 {
  if (set.children === undefined) return emptyFields
  let fields = texts.get(set)
  if (fields === undefined) {
    // Intern the set, so that objects with equal sets share one fieldsV1.
    const shared = sharedSet(set)
    fields = serializeNode(shared)
    sets.set(fields, shared)
    texts.set(set, fields)
  }
  return fields
}

const emptyFields: FieldsV1 = Object.freeze({})

function serializeNode(node: FieldSet): FieldsV1 {
  if (node.children === undefined) return emptyFields
  let fields = texts.get(node)
  if (fields === undefined) {
    fields = node.member ? { '.': emptyFields } : {}
    for (const [element, child] of node.sortedChildren()) setOwn(fields, element, serializeNode(child))
    texts.set(node, fields)
  }
  return fields
}
