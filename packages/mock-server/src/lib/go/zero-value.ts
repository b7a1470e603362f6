import { goJSON } from '@freshread/core/apiserver'
import { onceForEach } from '../memoize.ts'
import type { SchemaNode } from '../schema/schema-node.ts'
import { goType, goTypeOfSchema, type GoField, type GoType } from './types.ts'

/*
 * The JSON of Go's zero values, and the rules for omitting them.
 */

/** Returns the JSON value of a Go type's zero value. */
export function zeroValue(type: GoType): unknown {
  switch (type.kind) {
    case 'struct':
      return zeroStruct(type)
    case 'string':
      return ''
    case 'int':
    case 'float':
      return 0
    case 'bool':
      return false
    case 'custom':
      return type.name === 'resource.Quantity' ? '0' : type.name === 'intstr.IntOrString' ? 0 : null
    default:
      return null
  }
}

/** The size of a type's zero value as JSON, in bytes. */
export const zeroSize: (type: GoType) => number = onceForEach((type) => goJSON(zeroValue(type)).length)

function zeroStruct(type: GoType): Record<string, unknown> {
  const out: Record<string, unknown> = {}
  for (const field of alwaysSerialized(type)) out[field.name] = zeroValue(field.type)
  return out
}

/** The fields of a struct that Go serializes even if they are unset, in declaration order. */
export const alwaysSerialized: (struct: GoType) => readonly GoField[] = onceForEach(({ fields }) =>
  Array.from(fields.values()).filter((field) => !isOmitted(zeroValue(field.type), field)),
)

/** Whether Go omits a field with this value, because of `omitempty` or `omitzero`. */
export function isOmitted(value: unknown, { type, omitEmpty, omitZero }: GoField): boolean {
  if (omitZero && isZero(value, type)) return true
  if (!omitEmpty) return false
  if (Array.isArray(value)) return value.length === 0 && !isAnyJSON(type)
  if (value === undefined || value === null) return type.kind !== 'struct' && !isTime(type)
  // Go does not omit a pointer to a zero value, so the checks below deliberately exclude the `pointer` kind.
  if (type.kind === 'string' || type.kind === 'bytes') return value === ''
  if (type.kind === 'int' || type.kind === 'float') return value === 0
  return type.kind === 'bool' && value === false
}

/** Whether the type is `*v1.JSON`, which holds arbitrary JSON. `omitempty` does not omit such a field if it holds `[]`. */
function isAnyJSON({ kind, element }: GoType): boolean {
  return kind === 'pointer' && element?.name === 'v1.JSON'
}

export function isTime({ name }: GoType): boolean {
  return name === 'v1.Time' || name === 'v1.MicroTime'
}

/** Whether a decoded value is zero according to Go's `omitzero`. */
function isZero(value: unknown, type: GoType): boolean {
  if (value === undefined || value === null) return true
  switch (type.kind) {
    case 'struct':
      for (const field of type.fields.values()) {
        if (!isZero((value as Record<string, unknown>)[field.name], field.type)) return false
      }
      return true
    case 'string':
    case 'bytes':
      return value === ''
    case 'int':
    case 'float':
      return value === 0
    case 'bool':
      return value === false
    case 'custom':
      return type.name === 'resource.Quantity' ? value === '0' : type.name === 'intstr.IntOrString' && value === 0
    default:
      return false
  }
}

/**
 * Returns the JSON of an empty object of a built-in kind, with only the fields that Go always serializes. Returns
 * `undefined` for a CRD's schema.
 */
export function emptyObjectOf(schema: SchemaNode | undefined): Record<string, unknown> | undefined {
  const type = goTypeOfSchema(schema)
  return type && zeroStruct(type)
}

/** Returns the JSON of the zero value of the Go struct named `typeName`, for example to reset `status` on create. */
export function emptyGoType(typeName: string): Record<string, unknown> {
  const type = goType(typeName)
  if (type === undefined) throw new TypeError(`no such type: ${typeName}`)
  return zeroStruct(type)
}
