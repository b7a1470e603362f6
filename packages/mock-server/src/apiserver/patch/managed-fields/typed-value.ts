import { compareUtf8 } from '@freshread/core/apiserver'
import { onceForEach } from '../../../lib/memoize.ts'
import { goTypeName, goValue } from '../../../lib/go/text.ts'
import type { Atom, KeyField, ListAtom, MapAtom } from './atom.ts'
import { keyElementOf, scalarText, valueElement, valueText, type PathElement } from './path-element.ts'
import { isJsonObject, type JsonObject } from '../../../lib/go/json-object.ts'

/*
 * Helpers for JSON values that are typed by an Atom. `undefined` means that a field is absent. `null` means that the
 * field is present, and counts as an empty map or list where the type expects one.
 */

export function isEmptyMap(map: JsonObject | undefined): boolean {
  for (const name in map) if (map[name] !== undefined) return false
  return true
}

function isScalar(value: unknown): boolean {
  return value !== undefined && value !== null && typeof value !== 'object'
}

/**
 * Which of an atom's alternatives (map, scalar or list) applies to a value (`typed/helpers.go: deduceAtom, handleAtom`).
 * `any` means that the value does not determine the choice, and `none` that the atom has no alternatives.
 */
export type Shape = 'map' | 'scalar' | 'list' | 'any' | 'none'

/**
 * Returns whether `value` is a map, a scalar or a list. Returns `any` if the value is null, or if `atom` does not allow
 * its shape.
 */
export function deduceShape(atom: Atom, value: unknown): Exclude<Shape, 'none'> {
  if (isScalar(value)) return atom.scalar === undefined ? 'any' : 'scalar'
  if (Array.isArray(value)) return atom.list === undefined ? 'any' : 'list'
  if (isJsonObject(value)) return atom.map === undefined ? 'any' : 'map'
  return 'any'
}

/**
 * Returns `shape` unless it is `any`. For `any`, returns the first shape that the atom allows, in the order map, scalar,
 * list.
 */
export function handleAs(atom: Atom, shape: Exclude<Shape, 'none'>): Shape {
  if (shape !== 'any') return shape
  if (atom.map !== undefined) return 'map'
  if (atom.scalar !== undefined) return 'scalar'
  return atom.list !== undefined ? 'list' : 'none'
}

/**
 * Whether `a` and `b` count as the same shape. `any` matches `map`, `scalar` or `list` only if `atom` allows exactly one
 * of those three shapes.
 */
export function sameShape(atom: Atom, a: Exclude<Shape, 'none'>, b: Exclude<Shape, 'none'>): boolean {
  if (a === b) return true
  if (a !== 'any' && b !== 'any') return false
  const parts = Number(atom.map !== undefined) + Number(atom.scalar !== undefined) + Number(atom.list !== undefined)
  return parts === 1
}

/** Returns an error message if a value does not have the atom's scalar type. */
export function scalarError(atom: Atom, value: unknown, prefix: string): string | undefined {
  if (value === undefined || value === null) return undefined
  switch (atom.scalar!) {
    case 'numeric':
      return typeof value === 'number' || typeof value === 'bigint'
        ? undefined
        : `${prefix}expected numeric (int or float), got ${goTypeName(value)}`
    case 'string':
      return typeof value === 'string' ? undefined : `${prefix}expected string, got ${goSyntax(value)}`
    case 'boolean':
      return typeof value === 'boolean' ? undefined : `${prefix}expected boolean, got ${wrapped(value)}`
    case 'untyped':
      return isScalar(value) ? undefined : `${prefix}expected any scalar, got ${wrapped(value)}`
  }
}

/** Formats a value as Go's `%v` prints structured-merge-diff's value wrapper. */
export function wrapped(value: unknown): string {
  return `&{${goValue(value)}}`
}

/** Formats a value as Go's `%#v` prints structured-merge-diff's value wrapper. */
function goSyntax(value: unknown): string {
  return `&value.valueUnstructured{Value:${goLiteral(value)}}`
}

function goLiteral(value: unknown): string {
  if (value === null || value === undefined) return 'interface {}(nil)'
  if (typeof value === 'string') return valueText(value)
  if (typeof value !== 'object') return valueText(value)
  if (Array.isArray(value)) return `[]interface {}{${value.map(goLiteral).join(', ')}}`
  const names = Object.keys(value).sort()
  const fields = names.map((name) => `${valueText(name)}:${goLiteral((value as Record<string, unknown>)[name])}`)
  return `map[string]interface {}{${fields.join(', ')}}`
}

/** Returns the type of a declared field, or else the type of undeclared fields; `undefined` if the field is not allowed. */
export function fieldAtom(map: MapAtom, name: string): Atom | undefined {
  return map.field(name) ?? map.element
}

/** Returns the path element of an item in an associative list. Throws {@link TypedErrors} if the item has no valid key. */
export function itemElement(list: ListAtom, item: unknown): PathElement {
  if (!list.associative) throw new TypedErrors(['invalid indexing of non-associative list'])
  return list.keys.length > 0 ? keyedElement(list, item) : setElement(item)
}

function keyedElement(list: ListAtom, item: unknown): PathElement {
  if (item === null || item === undefined) {
    throw new TypedErrors(['associative list with keys may not have a null element'])
  }
  if (!isJsonObject(item)) throw new TypedErrors(['associative list with keys may not have non-map elements'])
  let fields = ''
  for (const key of sortedKeys(list)) {
    const value = keyValue(item, key)
    // Leave a missing key field out of the path element. The item then has a different key from any item that sets the
    // field.
    if (value !== undefined) fields += (fields === '' ? '' : ',') + key.prefix + scalarText(value)
  }
  if (fields === '') {
    const names = list.keys.map(({ name }) => valueText(name)).join(' ')
    throw new TypedErrors([
      `associative list with keys has an element that omits all key fields [${names}] (and doesn't have default values for any key fields)`,
    ])
  }
  return keyElementOf(fields)
}

/** Returns the value of an item's key field, or the field's default if it is missing. */
function keyValue(item: JsonObject, { name, default: byDefault }: KeyField): unknown {
  return Object.hasOwn(item, name) ? item[name] : byDefault
}

interface SortedKey extends KeyField {
  /** The serialized field name and a colon: `"name":`. */
  readonly prefix: string
}

const sortedKeys = onceForEach(({ keys }: ListAtom): readonly SortedKey[] =>
  keys.map((key) => ({ ...key, prefix: `${JSON.stringify(key.name)}:` })).sort((a, b) => compareUtf8(a.name, b.name)),
)

function setElement(item: unknown): PathElement {
  if (isJsonObject(item)) throw new TypedErrors(["associative list without keys has an element that's a map type"])
  if (Array.isArray(item)) throw new TypedErrors(['not supported: associative list with lists as elements'])
  if (item === null || item === undefined) {
    throw new TypedErrors(["associative list without keys has an element that's an explicit null"])
  }
  return valueElement(item)
}

/** Thrown for values that do not match their type, with one line for each error (`typed.ValidationErrors`). */
export class TypedErrors extends Error {
  override readonly name: string = 'TypedErrors'
  readonly lines: readonly string[]

  constructor(lines: readonly string[]) {
    super(lines.length === 1 ? lines[0]! : ['errors:', ...lines.map((line) => `  ${line}`)].join('\n'))
    this.lines = lines
  }
}

/** Formats a line of {@link TypedErrors}: the path, if any, followed by the message. */
export function errorLine(path: string, message: string): string {
  return path === '' ? message : `${path}: ${message}`
}
