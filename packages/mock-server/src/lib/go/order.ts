import { compareUtf8, OrderedObject, setOwn } from '@freshread/core/apiserver'
import { onceForEach } from '../memoize.ts'
import { goType, type GoType } from './types.ts'
import type { JsonObject } from './json-object.ts'

/*
 * The order in which Go writes the keys of an object: fields of structs as they are declared, keys of maps by their
 * bytes. Objects here have them in the order in which they were set.
 */

/** How the keys of a value's objects are ordered, those of all its lists included; scalars are not looked at. */
interface KeyOrder {
  /** Of a struct; maps have none. */
  readonly fields: ReadonlyMap<string, Field> | undefined
  /** Of what is in a map. */
  readonly element: KeyOrder | undefined
  /** Its objects may be structs, whose keys have an order that nobody knows here. */
  readonly isRaw?: true
}

interface Field {
  readonly index: number
  readonly order: KeyOrder | undefined
}

/** Maps within maps, as far down as there are any: what Go makes of a value without a type. */
const untyped: KeyOrder = {
  fields: undefined,
  get element(): KeyOrder {
    return untyped
  },
}

/**
 * JSON that Go hands on as it came. An object that has keys like an index is a map, which its writer has sorted: only of
 * those the order was lost.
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
      // One schema or several; or something without keys.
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

  /** Made when first needed: a struct may contain itself. */
  get fields(): ReadonlyMap<string, Field> {
    return (this.#fields ??= new Map(
      Array.from(this.#type.fields.values(), ({ name, type }, index) => [name, { index, order: orderOf(type) }]),
    ))
  }
}

/**
 * A value with its keys in the order in which Go writes them, for `goJSON`; itself where it has them already. The value
 * is not changed.
 *
 * @param type `undefined` for a value without one: all its objects are maps
 */
export function inGoOrder(value: unknown, type: GoType | undefined): unknown {
  const order = type === undefined ? untyped : orderOf(type)
  return order === undefined ? value : sorted(value, order, 0)
}

/** Deeper keys keep their order. A stack overflow here would make a stored object, and every list with it, unreadable. */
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
    // What the type does not have comes last.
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
  if (names.some((name) => LIKE_AN_INDEX.test(name))) return new OrderedObject(names.map((name) => [name, from[name]]))
  const result: Record<string, unknown> = {}
  for (const name of names) setOwn(result, name, from[name])
  return result
}

/** Such keys come first in a plain object, and by their value. */
const LIKE_AN_INDEX = /^(0|[1-9]\d{0,9})$/

function beginsWithIndex(value: object): boolean {
  for (const name in value) return LIKE_AN_INDEX.test(name)
  return false
}

/** A map with its keys in order; itself where they are. Of a wide one, lists of entries would cost several times as much. */
export function sortedByKey<T>(map: Record<string, T>): Record<string, T> {
  const names = Object.keys(map)
  if (names.every((name, i) => i === 0 || compareUtf8(names[i - 1]!, name) < 0)) return map
  const out: Record<string, T> = {}
  for (const name of names.sort(compareUtf8)) setOwn(out, name, map[name])
  return out
}

/** A copy of a value with the keys of all its objects in order. */
export function sortedThroughout(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortedThroughout)
  if (typeof value !== 'object' || value === null) return value
  return sortedByKey(Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, sortedThroughout(inner)])))
}
