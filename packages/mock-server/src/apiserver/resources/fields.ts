import type { JsonObject } from '../../lib/go/json-object.ts'

/*
 * Helpers to read and default the fields of decoded objects. Decoding has already checked the types, so a value of an
 * unexpected type is treated as unset.
 */

/** A decoded JSON object. */
export type Fields = JsonObject

/** The object at `name`, or `undefined`. */
export function fieldsAt(parent: object | undefined, name: string): Fields | undefined {
  const value = (parent as Fields | undefined)?.[name]
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : undefined
}

/** Returns the object at `name`, and creates it if it is missing. */
export function ensureFields(parent: object, name: string): Fields {
  const existing = fieldsAt(parent, name)
  if (existing !== undefined) return existing
  const created: Fields = {}
  ;(parent as Fields)[name] = created
  return created
}

/** The list of objects at `name`, or an empty list if it is not set. */
export function listAt(parent: object | undefined, name: string): readonly Fields[] {
  const value = (parent as Fields | undefined)?.[name]
  return Array.isArray(value) ? (value as Fields[]) : []
}

/** The list of strings at `name`, or an empty list if it is not set. */
export function stringsAt(parent: object | undefined, name: string): readonly string[] {
  const value = (parent as Fields | undefined)?.[name]
  return Array.isArray(value) ? (value as string[]) : []
}

/** The string at `name`, or `''` if it is not set. */
export function stringAt(parent: object | undefined, name: string): string {
  const value = (parent as Fields | undefined)?.[name]
  return typeof value === 'string' ? value : ''
}

/** The number at `name`, or `undefined`. */
export function numberAt(parent: object | undefined, name: string): number | undefined {
  const value = int64At(parent, name)
  return typeof value === 'bigint' ? Number(value) : value
}

/**
 * Returns the integer at `name`, or `undefined`. Unlike {@link numberAt}, it keeps a large integer as a bigint, so use it
 * for values that are printed or stored.
 */
export function int64At(parent: object | undefined, name: string): number | bigint | undefined {
  const value = (parent as Fields | undefined)?.[name]
  return typeof value === 'number' || typeof value === 'bigint' ? value : undefined
}

/** Whether the field is set and true. */
export function isTrueAt(parent: object | undefined, name: string): boolean {
  return (parent as Fields | undefined)?.[name] === true
}

/** The map of strings at `name`, or an empty map if it is not set. */
export function mapAt(parent: object | undefined, name: string): Readonly<Record<string, string>> {
  return (fieldsAt(parent, name) ?? {}) as Record<string, string>
}

/** Whether a field is neither undefined nor null. */
export function isSet(parent: object | undefined, name: string): boolean {
  const value = (parent as Fields | undefined)?.[name]
  return value !== undefined && value !== null
}

/**
 * Sets the field if it is absent or null. Use it for fields that are pointers in Go, so that an explicit 0 or `''` is
 * kept.
 */
export function defaultTo(parent: object, name: string, value: unknown): void {
  if (!isSet(parent, name)) (parent as Fields)[name] = value
}

/** Sets the field if it is absent, null, `''` or 0. */
export function defaultZero(parent: object, name: string, value: unknown): void {
  const current = (parent as Fields)[name]
  if (current === undefined || current === null || current === '' || current === 0) (parent as Fields)[name] = value
}

/** Sets a field, or deletes the field if `value` is `undefined`. */
export function assign(parent: object, name: string, value: unknown): void {
  if (value === undefined) delete (parent as Fields)[name]
  else (parent as Fields)[name] = value
}

/** Deep equality that treats nil and empty lists as equal, like upstream's `Semantic.DeepEqual`. */
export function semanticEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (isEmpty(a) && isEmpty(b)) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Array.isArray(a) !== Array.isArray(b)) return false
  if (Array.isArray(a)) {
    const other = b as unknown[]
    return a.length === other.length && a.every((item, index) => semanticEqual(item, other[index]))
  }
  // Ignore inherited properties, because a map may have a key such as `constructor`.
  const own = (map: object, key: string): unknown => (Object.hasOwn(map, key) ? (map as Fields)[key] : undefined)
  for (const key of Object.keys(a)) if (!semanticEqual((a as Fields)[key], own(b, key))) return false
  for (const key of Object.keys(b)) if (!Object.hasOwn(a, key) && !isEmpty((b as Fields)[key])) return false
  return true
}

function isEmpty(value: unknown): boolean {
  return value === undefined || value === null || (Array.isArray(value) && value.length === 0)
}
