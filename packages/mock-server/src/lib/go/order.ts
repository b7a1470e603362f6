import { compareUtf8, OrderedObject, setOwn } from '@freshread/core/apiserver'
import { onceForEach } from '../memoize.ts'
import { goType, type GoType } from './types.ts'
import type { JsonObject } from './json-object.ts'

/*
 * This module reproduces the key order of Go's JSON output. Go writes struct fields in declaration order, and sorts map
 * keys by their bytes. JavaScript objects keep insertion order instead.
 */

/**
 * Describes how to order the keys in the JSON of a Go struct or map. A list uses the `KeyOrder` of its elements. A
 * scalar has no `KeyOrder`.
 */
interface KeyOrder {
  /** A struct's fields, or `undefined` for a map. */
  readonly fields: ReadonlyMap<string, Field> | undefined
  /** For a map, describes how to order the keys inside each value. */
  readonly element: KeyOrder | undefined
  /**
   * True for raw JSON, whose Go type is unknown. An object then keeps its existing key order, unless it has
   * integer-like keys. See {@link raw}.
   */
  readonly isRaw?: true
}

interface Field {
  readonly index: number
  readonly order: KeyOrder | undefined
}

/**
 * The key order for an untyped value. Go decodes every object in such a value as a map, so keys are sorted at every
 * level.
 */
const untyped: KeyOrder = {
  fields: undefined,
  get element(): KeyOrder {
    return untyped
  },
}

/**
 * The key order for raw JSON, which Go passes through unchanged. JavaScript loses the original order only if an object
 * has integer-like keys, because it moves them to the front.
 *
 * A Go struct has no such keys, so such an object is assumed to come from a Go map. Go sorts map keys, so sorting the
 * object's keys restores the original order.
 */
const raw: KeyOrder = {
  fields: undefined,
  isRaw: true,
  get element(): KeyOrder {
    return raw
  },
}

const orderOf: (type: GoType) => KeyOrder | undefined = onceForEach(makeOrder)

function makeOrder(type: GoType): KeyOrder | undefined {
  switch (type.kind) {
    case 'pointer':
    case 'list':
      return orderOf(type.element!)
    case 'map':
      return { fields: undefined, element: orderOf(type.element!) }
    case 'struct':
      return new StructOrder(type)
    case 'any':
      return untyped
    case 'custom':
      if (type.name === 'v1.JSON') return untyped
      if (type.name === 'runtime.RawExtension') return raw
      // A union such as JSONSchemaPropsOrArray contains no objects other than schemas, so use the key order of a
      // schema.
      return type.name.startsWith('v1.JSONSchemaProps') ? orderOf(schemaType()) : undefined
    default:
      return undefined
  }
}

const schemaType = (): GoType => goType('apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps')!

class StructOrder implements KeyOrder {
  readonly element: undefined
  readonly #type: GoType
  #fields: ReadonlyMap<string, Field> | undefined

  constructor(type: GoType) {
    this.#type = type
  }

  /** The struct's fields. They are resolved on first use, because a struct type may refer to itself. */
  get fields(): ReadonlyMap<string, Field> {
    return (this.#fields ??= new Map(
      Array.from(this.#type.fields.values(), ({ name, type }, index) => [name, { index, order: orderOf(type) }]),
    ))
  }
}

/**
 * Returns a value with its keys in Go's order, ready for `goJSON`. The input is never mutated. If the input is already
 * in order, it is returned without a copy.
 *
 * @param type the value's Go type. If it is `undefined`, every object is sorted as a map
 */
export function inGoOrder(value: unknown, type: GoType | undefined): unknown {
  const order = type === undefined ? untyped : orderOf(type)
  return order === undefined ? value : sorted(value, order, 0)
}

/**
 * Objects that are nested deeper than this are not sorted. Sorting them could overflow the stack, which would make every
 * read of the stored object fail, including lists that contain it.
 */
const MAX_SORTED_DEPTH = 1000

function sorted(value: unknown, order: KeyOrder, depth: number): unknown {
  if (typeof value !== 'object' || value === null || depth > MAX_SORTED_DEPTH) return value
  if (Array.isArray(value)) return sortedList(value, order, depth)
  return order.fields === undefined ? sortedMap(value, order, depth) : sortedStruct(value, order.fields, depth)
}

function sortedList(list: readonly unknown[], order: KeyOrder, depth: number): unknown {
  let out: unknown[] | undefined
  for (let i = 0; i < list.length; i++) {
    const item = sorted(list[i], order, depth + 1)
    if (item !== list[i]) (out ??= [...list])[i] = item
  }
  return out ?? list
}

function sortedStruct(value: object, fields: ReadonlyMap<string, Field>, depth: number): unknown {
  let out: Record<string, unknown> | undefined
  let last = -1
  let inOrder = true
  for (const name in value) {
    const member = (value as JsonObject)[name]
    const field = fields.get(name)
    // Unknown fields come last.
    const index = field === undefined ? fields.size : field.index
    if (index < last) inOrder = false
    last = index
    if (typeof member !== 'object' || member === null || field?.order === undefined) continue
    const inner = sorted(member, field.order, depth + 1)
    if (inner !== member) setOwn((out ??= { ...value }), name, inner)
  }
  if (inOrder) return out ?? value
  const from: JsonObject = out ?? (value as JsonObject)
  const result: Record<string, unknown> = {}
  for (const name of fields.keys()) if (Object.hasOwn(from, name)) setOwn(result, name, from[name])
  for (const name in from) if (!fields.has(name)) setOwn(result, name, from[name])
  return result
}

function sortedMap(value: object, { element, isRaw }: KeyOrder, depth: number): unknown {
  let out: Record<string, unknown> | undefined
  let last: string | undefined
  let inOrder = true
  const isSorted = isRaw !== true || beginsWithIndex(value)
  for (const name in value) {
    if (isSorted && inOrder && last !== undefined) inOrder = compareUtf8(last, name) < 0
    last = name
    if (element === undefined) continue
    const member = (value as JsonObject)[name]
    if (typeof member !== 'object' || member === null) continue
    const inner = sorted(member, element, depth + 1)
    if (inner !== member) setOwn((out ??= { ...value }), name, inner)
  }
  if (inOrder) return out ?? value
  const from: JsonObject = out ?? (value as JsonObject)
  const names = Object.keys(from).sort(compareUtf8)
  if (names.some((name) => INTEGER_LIKE_KEY.test(name)))
    return new OrderedObject(names.map((name) => [name, from[name]]))
  const result: Record<string, unknown> = {}
  for (const name of names) setOwn(result, name, from[name])
  return result
}

/** Matches integer-like keys, which JavaScript enumerates first and in numeric order. */
const INTEGER_LIKE_KEY = /^(0|[1-9]\d{0,9})$/

function beginsWithIndex(value: object): boolean {
  for (const name in value) return INTEGER_LIKE_KEY.test(name)
  return false
}

/**
 * Returns a copy of a map with sorted keys, or the map itself if it is already sorted. This function avoids
 * `Object.entries`, which is several times slower for a large map.
 */
export function sortedByKey<T>(map: Record<string, T>): Record<string, T> {
  const names = Object.keys(map)
  if (names.every((name, i) => i === 0 || compareUtf8(names[i - 1]!, name) < 0)) return map
  const out: Record<string, T> = {}
  for (const name of names.sort(compareUtf8)) setOwn(out, name, map[name])
  return out
}

/** Returns a deep copy with the keys of every object sorted. */
export function sortedThroughout(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortedThroughout)
  if (typeof value !== 'object' || value === null) return value
  return sortedByKey(Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, sortedThroughout(inner)])))
}
