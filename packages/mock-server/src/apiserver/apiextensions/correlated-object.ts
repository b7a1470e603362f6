import { deepEqual } from '@freshread/core/apiserver'
import { makeMapList, type MapList } from './list-type.ts'
import { additionalSchema, propertySchema, type JsonSchemaProps } from './types.ts'
import { isJsonObject } from '../../lib/go/json-object.ts'

/**
 * Pairs a value with its old value at each node of the schema, so that validation ratcheting can ignore errors in
 * unchanged parts (`apiserver/pkg/cel/common: CorrelatedObject`). `key` and `index` return `undefined` for a child that
 * has no old value.
 */
export class CorrelatedObject {
  readonly value: unknown
  readonly oldValue: unknown
  readonly #schema: JsonSchemaProps | undefined
  readonly #children = new Map<string | number, CorrelatedObject>()
  #mapList: MapList | undefined
  #equal: boolean | undefined

  constructor(value: unknown, oldValue: unknown, schema: JsonSchemaProps | undefined) {
    this.value = value
    this.oldValue = oldValue
    this.#schema = schema
  }

  /** Whether the value equals the old value, including all children. Lists of type `map` are compared by key. */
  unchanged(): boolean {
    return (this.#equal ??= this.#compare())
  }

  #compare(): boolean {
    const { value, oldValue } = this
    if (Array.isArray(value) && Array.isArray(oldValue)) {
      if (value.length !== oldValue.length) return false
      for (let i = 0; i < value.length; i++) {
        const item = this.index(i)
        if (item === undefined) return this.#mapList === undefined && deepEqual(oldValue, value)
        if (!item.unchanged()) return false
      }
      return true
    }
    if (isJsonObject(value) && isJsonObject(oldValue)) {
      const names = Object.keys(value)
      if (names.length !== Object.keys(oldValue).length) return false
      return names.every((name) => this.key(name)?.unchanged() === true)
    }
    return deepEqual(oldValue, value)
  }

  key(name: string): CorrelatedObject | undefined {
    const known = this.#children.get(name)
    if (known !== undefined) return known
    const { value, oldValue } = this
    if (!isJsonObject(value) || !isJsonObject(oldValue)) return undefined
    if (!Object.hasOwn(value, name) || !Object.hasOwn(oldValue, name)) return undefined
    const schema = propertySchema(this.#schema, name) ?? additionalSchema(this.#schema)
    if (schema === undefined) return undefined
    const node = new CorrelatedObject(value[name], oldValue[name], schema)
    this.#children.set(name, node)
    return node
  }

  index(i: number): CorrelatedObject | undefined {
    const known = this.#children.get(i)
    if (known !== undefined) return known
    const { value, oldValue } = this
    const schema = this.#schema
    if (!Array.isArray(value) || value.length <= i || !Array.isArray(oldValue)) return undefined
    if (schema?.items === undefined || schema['x-kubernetes-list-type'] !== 'map') return undefined
    this.#mapList ??= makeMapList(schema, oldValue)
    const oldItem = this.#mapList.get(value[i])
    if (oldItem === undefined) return undefined
    const node = new CorrelatedObject(value[i], oldItem, schema.items)
    this.#children.set(i, node)
    return node
  }
}
