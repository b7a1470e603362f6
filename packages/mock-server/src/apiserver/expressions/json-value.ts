import { int64, isInteger, setOwn } from '@freshread/core/apiserver'
import { formatTimestamp } from '../../lib/cel/text.ts'
import { CelList, CelMap, Duration, Optional, Timestamp, typeName, Uint, type Value } from '../../lib/cel/values.ts'
import { isJsonObject, type JsonObject } from '../../lib/go/json-object.ts'

/**
 * Converts JSON to a CEL value without a schema (`apiserver: pkg/cel/common: SchemalessTypedToVal`). Children are
 * converted lazily.
 */
export function untypedValue(json: unknown): Value {
  if (json === undefined || json === null) return null
  if (isInteger(json)) return BigInt(json)
  if (Array.isArray(json)) return new UntypedList(json)
  return isJsonObject(json) ? new UntypedMap(json) : (json as Value)
}

/** Converts a CEL value to JSON. Throws if it has no JSON representation. */
export function jsonOf(value: Value): unknown {
  if (value instanceof UntypedList || value instanceof UntypedMap) return value.json
  if (typeof value === 'bigint') return int64(value)
  if (value instanceof Uint) return int64(value.value)
  if (value === null || ['string', 'number', 'boolean'].includes(typeof value)) return value
  if (value instanceof CelList) return [...value].map(jsonOf)
  if (value instanceof CelMap) return fieldsOf(value)
  if (ArrayBuffer.isView(value)) return (value as Uint8Array).toBase64()
  if (value instanceof Timestamp) return formatTimestamp(value)
  if (value instanceof Duration) return `${Number(value.nanos) / 1e9}s`
  if (value instanceof Optional) return value.value === undefined ? null : jsonOf(value.value)
  throw new Error(`unsupported type ${typeName(value)}`)
}

function fieldsOf(map: CelMap): Record<string, unknown> {
  const fields: Record<string, unknown> = {}
  for (const key of map.keys()) {
    if (typeof key !== 'string') throw new Error(`map key is of type ${typeName(key)}, not string`)
    setOwn(fields, key, jsonOf(map.find(key)!))
  }
  return fields
}

class UntypedList extends CelList {
  readonly json: readonly unknown[]
  readonly #values: Value[] = []

  constructor(json: readonly unknown[]) {
    super()
    this.json = json
  }

  override get size(): number {
    return this.json.length
  }

  override at(index: number): Value {
    const known = this.#values[index]
    return known === undefined ? (this.#values[index] = untypedValue(this.json[index])) : known
  }
}

class UntypedMap extends CelMap {
  readonly json: JsonObject
  readonly #values = new Map<string, Value>()

  constructor(json: JsonObject) {
    super()
    this.json = json
  }

  override get size(): number {
    return Object.keys(this.json).length
  }

  override find(key: Value): Value | undefined {
    if (typeof key !== 'string' || !Object.hasOwn(this.json, key)) return undefined
    return this.#values.getOrInsertComputed(key, () => untypedValue(this.json[key]))
  }

  override keys(): Iterable<Value> {
    return Object.keys(this.json)
  }
}
