import { compareUtf8, goJSON, goNumber, goQuote, parseJSON } from '@freshread/core/apiserver'
import { memoize } from '../../../lib/memoize.ts'

/*
 * A path element is one segment of a field path, serialized as in fieldsV1
 * (`structured-merge-diff: fieldpath/serialize-pe.go`). Equal elements serialize to the same string, so a FieldSet uses
 * these strings as map keys.
 *
 *   f:name         a field of a map or struct
 *   k:{"a":1}      the list item with these key fields, which are sorted by name
 *   v:"x"          the item with this value in a list of type `set`
 *   i:3            the item at an index
 */

/** A serialized path element. */
export type PathElement = string

/** Returns the path element of a field. It is memoized, because the same field names occur in most objects. */
export const fieldElement: (name: string) => PathElement = memoize((name) => `f:${name}`, {
  most: 5_000,
  longest: 100,
})

/** Returns the path element of a list item with these key fields. The order of `keys` does not matter. */
export function keyElement(keys: ReadonlyMap<string, unknown>): PathElement {
  const names = [...keys.keys()].sort(compareUtf8)
  return keyElementOf(names.map((name) => `${JSON.stringify(name)}:${scalarText(keys.get(name))}`).join(','))
}

/** Like {@link keyElement}, for comma-separated `"name":value` pairs that are already sorted by name. */
export function keyElementOf(fields: string): PathElement {
  return `k:{${fields}}`
}

const plain = /^[\w ./:-]*$/

/** Serializes the value of a key field or a set item for fieldsV1. */
export function scalarText(value: unknown): string {
  if (typeof value === 'number' || typeof value === 'bigint') return String(value)
  return typeof value === 'string' && plain.test(value) ? `"${value}"` : goJSON(value)
}

/** Returns the path element of an item in a list of type `set`. */
export function valueElement(value: unknown): PathElement {
  return `v:${scalarText(value)}`
}

/**
 * Validates and normalizes a path element from a request or a stored object. Returns `undefined` for an unknown type,
 * which the caller should skip. Throws for a malformed element.
 */
export function parsePathElement(text: string): PathElement | undefined {
  if (text.length < 2) throw new Error('key must be 2 characters long:')
  if (text[1] !== ':') throw new Error(`missing colon: ${text}`)
  const rest = text.slice(2)
  switch (text[0]) {
    case 'f':
      return text
    case 'v':
      return valueElement(parseJSON(rest))
    case 'k': {
      const keys: unknown = parseJSON(rest)
      if (keys === null || typeof keys !== 'object' || Array.isArray(keys)) {
        throw new Error(`expected an object of key fields: ${rest}`)
      }
      return keyElement(new Map(Object.entries(keys)))
    }
    case 'i':
      if (!/^[+-]?\d+$/.test(rest)) throw new Error(`strconv.Atoi: parsing ${goQuote(rest)}: invalid syntax`)
      return `i:${Number(rest)}`
    default:
      return undefined
  }
}

/** Returns the field name of an `f:` element, and `undefined` for other elements. */
export function fieldName(element: PathElement): string | undefined {
  return element.startsWith('f:') ? element.slice(2) : undefined
}

/** Whether the element selects a list item by key fields. */
export function isKeyElement(element: PathElement): boolean {
  return element.startsWith('k:')
}

const rank: Readonly<Record<string, number>> = { f: 0, k: 1, v: 2, i: 3 }

const NONE: readonly unknown[] = []

/** A parsed path element, so that sorting does not parse it again for each comparison. */
interface SortKey {
  readonly kind: number
  readonly text: string
  /** The alternating names and values of the key fields, or the value of a set item. */
  readonly values: readonly unknown[]
}

/**
 * These patterns let `sortKey` skip JSON parsing for the common elements: a single key field or a set item, whose value
 * is a string without escapes.
 */
const simpleKey = /^k:\{"([^"\\]*)":"([^"\\]*)"\}$/
const simpleItem = /^v:"([^"\\]*)"$/

function sortKey(element: PathElement): SortKey {
  const kind = rank[element[0]!]!
  if (kind === 0) return { kind, text: element, values: NONE }
  const simple = kind === 1 ? simpleKey.exec(element) : kind === 2 ? simpleItem.exec(element) : null
  if (simple !== null) return { kind, text: element, values: simple.slice(1) }
  const value: unknown = parseJSON(element.slice(2))
  const values =
    kind === 1
      ? Object.entries(value as object)
          .sort(byName)
          .flat()
      : [value]
  return { kind, text: element, values }
}

/** Orders path elements as fieldsV1 and conflict messages list them (`fieldpath.PathElement.Compare`). */
function compareSortKeys(a: SortKey, b: SortKey): number {
  if (a.kind !== b.kind) return a.kind - b.kind
  if (a.kind === 0) return compareUtf8(a.text, b.text)
  for (let i = 0; i < a.values.length && i < b.values.length; i++) {
    const order = compareScalars(a.values[i], b.values[i])
    if (order !== 0) return order
  }
  return a.values.length - b.values.length
}

/** Sorts path elements: fields first, then keys, values and indices. */
export function sortElements(elements: Iterable<PathElement>): PathElement[] {
  const sorted = [...elements]
  if (sorted.length < 2) return sorted
  if (sorted.every((element) => element.startsWith('f:'))) return sorted.sort(compareUtf8)
  return sorted
    .map(sortKey)
    .sort(compareSortKeys)
    .map(({ text }) => text)
}

function byName(a: readonly [string, unknown], b: readonly [string, unknown]): number {
  return compareUtf8(a[0], b[0])
}

/** Orders numbers first, then strings, booleans and other values (`value.Compare`). */
function compareScalars(a: unknown, b: unknown): number {
  if (isNumeric(a) && isNumeric(b)) return a < b ? -1 : Number(a > b)
  if (typeof a === 'string' && typeof b === 'string') return compareUtf8(a, b)
  if (typeof a === 'boolean' && typeof b === 'boolean') return Number(a) - Number(b)
  const order = scalarRank(a) - scalarRank(b)
  return order !== 0 ? order : compareUtf8(goJSON(a), goJSON(b))
}

const isNumeric = (value: unknown): value is number | bigint => scalarRank(value) === 0

function scalarRank(value: unknown): number {
  switch (typeof value) {
    case 'number':
    case 'bigint':
      return 0
    case 'string':
      return 1
    case 'boolean':
      return 2
    default:
      return value === null ? 5 : Array.isArray(value) ? 3 : 4
  }
}

/** Formats a path element for messages: `.spec`, `[name="main"]`, `[="x"]`, `[3]`. */
export function elementText(element: PathElement): string {
  const rest = element.slice(2)
  switch (element[0]) {
    case 'f':
      return `.${rest}`
    case 'k': {
      const keys = Object.entries(parseJSON(rest) as Record<string, unknown>).sort(byName)
      return `[${keys.map(([name, value]) => `${name}=${valueText(value)}`).join(',')}]`
    }
    case 'v':
      return `[=${valueText(parseJSON(rest))}]`
    default:
      return `[${rest}]`
  }
}

/** Formats a path for messages: `.spec.containers[name="main"].image`. */
export function pathText(path: readonly PathElement[]): string {
  return path.map(elementText).join('')
}

/** Formats a value for messages (`value.ToString`). */
export function valueText(value: unknown): string {
  if (value === null || value === undefined) return 'null'
  switch (typeof value) {
    case 'number':
    case 'bigint':
      return goNumber(value)
    case 'string':
      return goQuote(value)
    case 'boolean':
      return String(value)
  }
  if (Array.isArray(value)) return `[${value.map(valueText).join(',')}]`
  return Object.entries(value as object)
    .map(([name, inner]) => `${name}=${valueText(inner)}`)
    .join('')
}
