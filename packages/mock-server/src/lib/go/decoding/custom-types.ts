import { goJSON, TooLargeNumber, untypedJSON } from '@freshread/core/apiserver'
import { isJsonObject } from '../json-object.ts'
import { Quantity } from '../quantity.ts'
import { canonicalTime } from '../time.ts'
import { integerOf, isJsonNumber } from './numbers.ts'
import { Fatal, jsonKind, type Decode } from './progress.ts'

/**
 * Returns the decoder for a Go type that has its own `UnmarshalJSON` method. For a type that is not listed below, the
 * decoder returns the value unchanged.
 *
 * @param schema the decoder for `JSONSchemaProps`, which the union types below contain
 */
export function customDecoder(name: string, schema: Decode): Decode {
  switch (name) {
    case 'resource.Quantity':
      return (value) => {
        if (value === null) return '0'
        const text = typeof value === 'string' ? value : goJSON(value)
        return orFatal(() => Quantity.parse(text.trim()).toString())
      }
    case 'v1.Time':
    case 'v1.MicroTime':
      return (value, at) => {
        if (value === null) return null
        if (typeof value !== 'string') throw new Fatal(at.mismatch(jsonKind(value), 'string'))
        const time = orFatal(() => canonicalTime(value, name === 'v1.MicroTime'))
        if (time === null) at.noteEmpty()
        return time
      }
    case 'intstr.IntOrString':
      return (value, at) => {
        if (typeof value === 'string') return value
        if (value === null) return 0
        if (!isJsonNumber(value)) throw new Fatal(at.mismatch(jsonKind(value), 'int32'))
        const number = integerOf(value, 32)
        if (number === undefined) throw new Fatal(at.mismatch(`number ${String(value)}`, 'int32'))
        return number
      }
    // Each `JSONSchemaPropsOr…` type holds either a schema or the alternative in its name. The two array types decode
    // any other value as null. `JSONSchemaPropsOrBool` rejects any other value except null.
    case 'v1.JSONSchemaPropsOrArray':
      return (value, at) => {
        if (Array.isArray(value)) return value.map((one) => schema(one, at))
        return isJsonObject(value) ? schema(value, at) : null
      }
    case 'v1.JSONSchemaPropsOrStringArray':
      return (value, at) => (Array.isArray(value) ? value : isJsonObject(value) ? schema(value, at) : null)
    case 'v1.JSONSchemaPropsOrBool':
      return (value, at) => {
        if (typeof value === 'boolean') return value
        if (!isJsonObject(value) && value !== null) throw new Fatal('boolean or JSON schema expected')
        return schema(value, at)
      }
    case 'v1.JSON':
      return decodeUntyped
    case 'runtime.RawExtension':
      return (value) => {
        decodeUntyped(value)
        return value
      }
    default:
      return (value) => value
  }
}

/** Decodes a value whose Go type is `interface{}`. */
export function decodeUntyped(value: unknown): unknown {
  try {
    return untypedJSON(value)
  } catch (error) {
    throw error instanceof TooLargeNumber ? new Fatal(error.message) : error
  }
}

function orFatal<T>(read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw new Fatal((error as Error).message)
  }
}
