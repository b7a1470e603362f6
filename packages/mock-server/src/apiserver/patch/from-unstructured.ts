import type { KubeObject } from '@freshread/core'
import { int64, isInteger, setOwn } from '@freshread/core/apiserver'
import { decodeGoType } from '../../lib/go/decode-object.ts'
import { goKind } from '../../lib/go/text.ts'
import { goTypeOfSchema, type GoType } from '../../lib/go/types.ts'
import type { SchemaNode } from '../../lib/schema/schema-node.ts'
import { isJsonObject, type JsonObject } from '../../lib/go/json-object.ts'

/**
 * Returns an error message if a patched object cannot be converted to its Go type. After a strategic merge patch,
 * upstream converts the object without the JSON decoder, so the error messages differ from the decoder's
 * (`apimachinery: pkg/runtime/converter.go: FromUnstructured`).
 *
 * @param known a valid object of the same kind; to save time, values that `object` shares with `known` are not checked
 */
export function fromUnstructuredError(
  object: unknown,
  schema: SchemaNode | undefined,
  known?: KubeObject,
): string | undefined {
  const type = goTypeOfSchema(schema)
  return type === undefined ? undefined : check(object, type, known)
}

/** Like {@link fromUnstructuredError}, for a value of any Go type. */
export function conversionError(value: unknown, type: GoType): string | undefined {
  return check(value, type)
}

/**
 * Returns a patched object with each integer truncated to the width of its Go field, as Go's conversion does. The input
 * is not modified.
 *
 * @param patch the patch that was applied. Only the patch can introduce an overflow, so if all its numbers fit an int32,
 *   `object` is returned unchanged.
 */
export function withFittingIntegers<T>(object: T, patch: unknown, schema: SchemaNode | undefined): T {
  const type = goTypeOfSchema(schema)
  return type === undefined || !hasWideNumber(patch) ? object : (fitted(object, type) as T)
}

/** Whether a value contains a number that does not fit an int32. */
function hasWideNumber(value: unknown): boolean {
  if (typeof value === 'number') return value !== (value | 0)
  if (typeof value !== 'object' || value === null) return typeof value === 'bigint'
  if (Array.isArray(value)) return value.some(hasWideNumber)
  for (const name in value) if (hasWideNumber((value as JsonObject)[name])) return true
  return false
}

function fitted(value: unknown, type: GoType): unknown {
  if (type.kind === 'pointer') return fitted(value, type.element!)
  if (type.kind === 'int') return isInteger(value) ? fittedInteger(value, type.bits) : value
  if (type.kind === 'list') {
    return Array.isArray(value) ? value.map((item: unknown) => fitted(item, type.element!)) : value
  }
  if (!isJsonObject(value) || (type.kind !== 'struct' && type.kind !== 'map')) return value
  const copy: Record<string, unknown> = { ...value }
  for (const name in copy) {
    const inner = type.kind === 'map' ? type.element : type.fields.get(name)?.type
    if (inner !== undefined) setOwn(copy, name, fitted(copy[name], inner))
  }
  return copy
}

/**
 * Truncates an integer to `bits` bits. A value outside the int64 range first becomes the minimum int64, as it does when
 * Go converts a float64 on amd64 (`CVTTSD2SQ`).
 */
function fittedInteger(value: number | bigint, bits: number): number | bigint {
  const whole = int64(BigInt(value)) ?? LEAST
  return int64(BigInt.asIntN(bits, BigInt(whole)))!
}

const LEAST = -(2n ** 63n)

function check(value: unknown, type: GoType, known?: unknown): string | undefined {
  if (value === null || value === undefined || value === known) return undefined
  const from = goKind(value)
  switch (type.kind) {
    case 'any':
      return undefined
    case 'pointer':
      return check(value, type.element!, known)
    case 'custom':
      return decodeGoType(value, type.id, { mode: 'Ignore' }).error
    case 'struct':
      return isJsonObject(value) ? checkStruct(value, type, known) : `cannot restore struct from: ${from}`
    case 'map':
      return isJsonObject(value) ? firstOf(Object.values(value), type, undefined) : `cannot restore map from ${from}`
    case 'list':
      return Array.isArray(value) ? firstOf(value as unknown[], type, known) : `cannot restore slice from ${from}`
    case 'bytes':
      return typeof value === 'string' ? checkBytes(value) : `cannot restore slice from ${from}`
    default:
      return checkScalar(value, from, type)
  }
}

/**
 * Returns an error message if a string is not valid base64. Upstream gets this error from its JSON decoder, so the string
 * is decoded here as a Secret's data, which gives the same message.
 */
function checkBytes(value: string): string | undefined {
  const { error } = decodeGoType({ data: { value } }, 'api.core.v1.Secret', { mode: 'Ignore' })
  return error === undefined ? undefined : `error decoding from json: ${error}`
}

function checkStruct(value: JsonObject, type: GoType, known: unknown): string | undefined {
  for (const [name, field] of type.fields) {
    const error = check(value[name], field.type, (known as JsonObject | null | undefined)?.[name])
    if (error !== undefined) return error
  }
  return undefined
}

function firstOf(values: readonly unknown[], type: GoType, known: unknown): string | undefined {
  for (let i = 0; i < values.length; i++) {
    const error = check(values[i], type.element!, (known as readonly unknown[] | null | undefined)?.[i])
    if (error !== undefined) return error
  }
  return undefined
}

/**
 * Returns upstream's error if a scalar cannot be converted to its Go type. An integer converts to a float, but a fraction
 * does not convert to an integer, and no number converts to a string.
 */
function checkScalar(value: unknown, from: string, type: GoType): string | undefined {
  switch (type.kind) {
    case 'string':
      if (typeof value === 'string') return undefined
      return from === 'int64' ? `cannot convert int64 to ${type.name}` : 'unrecognized type: string'
    case 'bool':
      return typeof value === 'boolean' ? undefined : 'unrecognized type: bool'
    case 'float':
      return typeof value === 'number' || typeof value === 'bigint' ? undefined : 'unrecognized type: float64'
    default: {
      if (isInteger(value)) return undefined
      if (typeof value === 'number') return `cannot convert float64 to ${type.name}`
      return `unrecognized type: int${type.bits}`
    }
  }
}
