import { goJSON, setOwn, type FieldError } from '@freshread/core/apiserver'
import { child, duplicate, index, invalid, key, nilPath, type FieldPath } from './field-errors.ts'
import { goMapJSON } from '../../lib/go/text.ts'
import { additionalSchema, propertySchema, type JsonSchemaProps } from './types.ts'
import { isJsonObject } from '../../lib/go/json-object.ts'

/**
 * Returns an error for each duplicate element in a `set` list, and for each duplicate key in a `map` list
 * (`pkg/apiserver/schema/listtype: ValidateListSetsAndMaps`).
 */
function validateListSetsAndMaps(path: FieldPath, schema: JsonSchemaProps | undefined, x: unknown): FieldError[] {
  if (schema === undefined || !isJsonObject(x)) return []
  const errors: FieldError[] = []
  const additional = additionalSchema(schema)
  if (additional !== undefined) {
    for (const [name, value] of Object.entries(x)) errors.push(...validateNode(key(path, name), additional, value))
  }
  if (schema.properties !== undefined) {
    for (const [name, value] of Object.entries(x)) {
      const property = propertySchema(schema, name)
      if (property !== undefined) errors.push(...validateNode(child(path, name), property, value))
    }
  }
  return errors
}

function validateNode(path: FieldPath, schema: JsonSchemaProps, x: unknown): FieldError[] {
  if (!Array.isArray(x)) return validateListSetsAndMaps(path, schema, x)
  const errors: FieldError[] = []
  const listType = schema['x-kubernetes-list-type']
  if (listType === 'set') for (const i of nonUnique(x)) errors.push(duplicate(index(path, i), x[i]))
  else if (listType === 'map') errors.push(...validateListMap(path, schema, x))
  if (schema.items !== undefined) {
    x.forEach((item, i) => errors.push(...validateNode(index(path, i), schema.items!, item)))
  }
  return errors
}

/** Returns the index of the second occurrence of each repeated element. */
function nonUnique(list: readonly unknown[]): number[] {
  const seen = new Map<unknown, number>()
  const result: number[] = []
  list.forEach((item, i) => {
    const identity =
      typeof item === 'object' && item !== null ? `{${goMapJSON(item)}` : typeof item === 'string' ? `"${item}` : item
    const times = seen.get(identity) ?? 0
    seen.set(identity, times + 1)
    if (times === 1) result.push(i)
  })
  return result
}

function validateListMap(path: FieldPath, schema: JsonSchemaProps, list: readonly unknown[]): FieldError[] {
  for (const [i, item] of list.entries()) {
    if (item !== null && !isJsonObject(item)) {
      return [invalid(index(path, i), item, 'must be an object for an array of list-type map')]
    }
  }
  const mapKeys = schema['x-kubernetes-list-map-keys'] ?? []
  const items = list.map((item) => (isJsonObject(item) ? item : {}))
  const identities = items.map((item) =>
    mapKeys.map((name) => (Object.hasOwn(item, name) ? goMapJSON(item[name]) : '')).join(),
  )
  return nonUnique(identities).map((i) => {
    const given: Record<string, unknown> = {}
    for (const name of mapKeys) if (Object.hasOwn(items[i]!, name)) setOwn(given, name, items[i]![name])
    return duplicate(index(path, i), given)
  })
}

/** An index of the items in a list of type `map`, by their key fields. */
export interface MapList {
  /** Returns the first item with the same keys as `item`; undefined if there is none, or if `item` lacks a key. */
  get(item: unknown): unknown
}

const emptyMapList: MapList = { get: () => undefined }

/** Indexes a list of type `map` by its keys (`apiserver/pkg/cel/common: MakeMapList`). Any other list gives an empty index. */
export function makeMapList(schema: JsonSchemaProps, items: unknown): MapList {
  const mapKeys = schema['x-kubernetes-list-map-keys'] ?? []
  if (schema.type !== 'array' || schema['x-kubernetes-list-type'] !== 'map' || mapKeys.length === 0) return emptyMapList
  if (!Array.isArray(items) || items.length === 0) return emptyMapList
  let byKey: Map<string, unknown> | undefined
  const keyOf = (item: unknown): string | undefined => {
    if (!isJsonObject(item)) return undefined
    let identity = ''
    for (const name of mapKeys) {
      const value = item[name]
      if (value === null || value === undefined || typeof value === 'object') return undefined
      identity += `\0${goJSON(value)}`
    }
    return identity
  }
  return {
    get(item) {
      const wanted = keyOf(item)
      if (wanted === undefined) return undefined
      if (byKey === undefined) {
        byKey = new Map()
        for (const candidate of items) {
          const identity = keyOf(candidate)
          if (identity !== undefined && !byKey.has(identity)) byKey.set(identity, candidate)
        }
      }
      return byKey.get(wanted)
    },
  }
}

/** Checks all `set` and `map` lists of a custom resource for duplicates. */
export function validateLists(schema: JsonSchemaProps | undefined, object: unknown): FieldError[] {
  return validateListSetsAndMaps(nilPath, schema, object)
}
