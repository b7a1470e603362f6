import { goJSON } from '@freshread/core/apiserver'
import { onceForEach } from '../memoize.ts'
import type { SchemaNode } from '../schema/schema-node.ts'
import { goType, goTypeOfSchema, type GoField, type GoType } from './types.ts'

/*
 * What Go prints of values that nobody has set, and which of them it leaves out.
 */

/** What Go prints for a value that was never set. */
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

/** How many bytes that is in JSON. */
export const zeroSize: (type: GoType) => number = onceForEach((type) => goJSON(zeroValue(type)).length)

function zeroStruct(type: GoType): Record<string, unknown> {
  const out: Record<string, unknown> = {}
  for (const field of shownUnset(type)) out[field.name] = zeroValue(field.type)
  return out
}

/** Fields of a struct that Go prints though nobody has set them, in its order. */
export const shownUnset: (struct: GoType) => readonly GoField[] = onceForEach(({ fields }) =>
  Array.from(fields.values()).filter((field) => !isLeftOut(zeroValue(field.type), field)),
)

/** Whether Go does not print a field that has this decoded value. */
export function isLeftOut(value: unknown, { type, omitEmpty, omitZero }: GoField): boolean {
  if (omitZero && isZero(value, type)) return true
  if (!omitEmpty) return false
  if (Array.isArray(value)) return value.length === 0 && !isAnyJSON(type)
  if (value === undefined || value === null) return type.kind !== 'struct' && !isTime(type)
  // Pointers to zero values are printed.
  if (type.kind === 'string' || type.kind === 'bytes') return value === ''
  if (type.kind === 'int' || type.kind === 'float') return value === 0
  return type.kind === 'bool' && value === false
}

/** What is given as any JSON: an empty list is a value as any other. */
function isAnyJSON({ kind, element }: GoType): boolean {
  return kind === 'pointer' && element?.name === 'v1.JSON'
}

export function isTime({ name }: GoType): boolean {
  return name === 'v1.Time' || name === 'v1.MicroTime'
}

/** Whether Go's `omitzero` takes a decoded value for zero. */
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

/** The zero value of a kind as JSON, as a watch bookmark prints it. */
export function emptyObjectOf(schema: SchemaNode | undefined): Record<string, unknown> | undefined {
  const type = goTypeOfSchema(schema)
  return type && zeroStruct(type)
}

/** The zero value of the Go struct of that name as JSON: what a status looks like before anything has set it. */
export function emptyGoType(typeName: string): Record<string, unknown> {
  const type = goType(typeName)
  if (type === undefined) throw new TypeError(`no such type: ${typeName}`)
  return zeroStruct(type)
}
