import { deepEqual } from '@freshread/core/apiserver'
import { isJsonObject, type JsonObject } from '../../../lib/go/json-object.ts'
import { Latest, onceForEach } from '../../../lib/memoize.ts'
import type { Atom, ListAtom, MapAtom } from './atom.ts'
import { compareTyped, type Comparison } from './compare.ts'
import { fieldAtom, keyValue } from './typed-value.ts'

/*
 * Objects are made by the thousand of one template. They have the same fields and other values, which is seen far sooner
 * than it is found out what of each is new.
 */

/** So many templates are known of a kind at a time. */
const MOST_TEMPLATES = 8
/** Fields and items of the largest that is kept. */
const MOST_PARTS = 1000

/**
 * How an object differs from an empty one: see {@link compareTyped}.
 *
 * @param empty the same one for all objects of a kind; its lists have no items
 */
export function compareWithEmpty(empty: unknown, object: unknown, atom: Atom): Comparison {
  const templates = templatesOf(empty as object)
  const known = templates.find(({ shape }) => shape.fits(object))
  if (known !== undefined) return known.comparison
  const comparison = compareTyped(empty, object, atom)
  const shape = shapeOf(object, empty, atom)
  if (shape.size <= MOST_PARTS) templates.add({ shape, comparison })
  return comparison
}

interface Template {
  readonly shape: Shape
  readonly comparison: Comparison
}

const templatesOf = onceForEach((_empty: object) => new Latest<Template>(MOST_TEMPLATES))

/** What other values must be like to differ from the empty one in the same fields. */
interface Shape {
  /** How many fields and items there are. */
  readonly size: number
  fits(value: unknown): boolean
}

/** @param empty what the empty object has there */
function shapeOf(value: unknown, empty: unknown, atom: Atom | undefined): Shape {
  if (isJsonObject(value) && atom?.map?.atomic === false) return new MapShape(value, empty, atom.map)
  if (Array.isArray(value) && atom?.list?.associative === true) return new ListShape(value, atom.list)
  return new LeafShape(value, empty)
}

const sizeOf = (parts: readonly Shape[]): number => parts.reduce((size, part) => size + 1 + part.size, 0)

class MapShape implements Shape {
  readonly size: number
  readonly #names: string[] = []
  readonly #parts: Shape[] = []

  constructor(value: JsonObject, empty: unknown, map: MapAtom) {
    for (const name in value) {
      if (value[name] === undefined) continue
      const before = isJsonObject(empty) && Object.hasOwn(empty, name) ? empty[name] : undefined
      this.#names.push(name)
      this.#parts.push(shapeOf(value[name], before, fieldAtom(map, name)))
    }
    this.size = sizeOf(this.#parts)
  }

  fits(value: unknown): boolean {
    if (!isJsonObject(value)) return false
    let at = 0
    for (const name in value) {
      const part = value[name]
      if (part === undefined) continue
      if (name !== this.#names[at] || !this.#parts[at]!.fits(part)) return false
      at++
    }
    return at === this.#names.length
  }
}

class ListShape implements Shape {
  readonly size: number
  readonly #list: ListAtom
  readonly #parts: readonly Shape[]
  /** What each item goes by. */
  readonly #keys: readonly (readonly unknown[])[]

  constructor(items: readonly unknown[], list: ListAtom) {
    this.#list = list
    this.#parts = items.map((item) => shapeOf(item, undefined, list.element))
    this.#keys = items.map((item) =>
      list.keys.length === 0 ? [item] : list.keys.map((key) => keyValue(item as JsonObject, key)),
    )
    this.size = sizeOf(this.#parts)
  }

  fits(value: unknown): boolean {
    if (!Array.isArray(value) || value.length !== this.#parts.length) return false
    for (let i = 0; i < value.length; i++) {
      if (!this.#parts[i]!.fits(value[i]) || !this.#goesBy(value[i], this.#keys[i]!)) return false
    }
    return true
  }

  #goesBy(item: unknown, values: readonly unknown[]): boolean {
    const { keys } = this.#list
    if (keys.length === 0) return item === values[0]
    for (let i = 0; i < keys.length; i++) if (keyValue(item as JsonObject, keys[i]!) !== values[i]) return false
    return true
  }
}

/** Something that is one piece, whatever is in it, unless that is what the empty object has. */
class LeafShape implements Shape {
  readonly size: number = 0
  readonly #kind: string
  readonly #empty: unknown
  readonly #isAsEmpty: boolean

  constructor(value: unknown, empty: unknown) {
    this.#kind = kindOf(value)
    this.#empty = empty
    this.#isAsEmpty = deepEqual(value, empty)
  }

  fits(value: unknown): boolean {
    if (kindOf(value) !== this.#kind) return false
    return this.#empty === undefined || deepEqual(value, this.#empty) === this.#isAsEmpty
  }
}

function kindOf(value: unknown): string {
  if (typeof value !== 'object') return 'scalar'
  return Array.isArray(value) ? 'list' : isJsonObject(value) ? 'map' : 'none'
}
