import { copyJSON, setOwn } from '@freshread/core/apiserver'
import { coerceMeta } from './object-meta.ts'
import { nilPath } from './field-errors.ts'
import { prune } from './pruning.ts'
import { additionalSchema, hasPart, propertySchema, type JsonSchemaProps } from './types.ts'
import { isJsonObject, type JsonObject } from '../../lib/go/json-object.ts'

function isNonNullableNull(value: unknown, schema: JsonSchemaProps | undefined): boolean {
  return value === null && schema !== undefined && schema.nullable !== true
}

/** Fills in the defaults of `schema`, in place (`pkg/apiserver/schema/defaulting: Default`). */
export function applyDefaults(x: unknown, schema: JsonSchemaProps | undefined): void {
  if (schema === undefined || !hasDefaults(schema)) return
  if (Array.isArray(x)) {
    x.forEach((item, i) => {
      if (isNonNullableNull(item, schema.items)) x[i] = copyJSON(schema.items!.default ?? null)
      applyDefaults(x[i], schema.items)
    })
    return
  }
  if (!isJsonObject(x)) return
  for (const [name, property] of Object.entries(schema.properties ?? {})) {
    if (property.default === undefined || property.default === null) continue
    if (!Object.hasOwn(x, name) || isNonNullableNull(x[name], property)) setOwn(x, name, copyJSON(property.default))
  }
  const additional = additionalSchema(schema)
  for (const name of Object.keys(x)) {
    const property = propertySchema(schema, name)
    if (property !== undefined) applyDefaults(x[name], property)
    else if (schema.additionalProperties !== undefined) {
      if (isNonNullableNull(x[name], additional)) setOwn(x, name, copyJSON(additional!.default ?? null))
      applyDefaults(x[name], additional)
    }
  }
}

/**
 * Lets code that needs a whole object, such as pruning, work on one field's default value
 * (`defaulting.SurroundingObjectFunc`). `wrap` builds an object that has the value at that field's path, and `unwrap`
 * extracts the value again.
 */
export interface Surrounding {
  readonly wrap: (value: unknown) => JsonObject
  readonly unwrap: (root: JsonObject) => unknown
}

export const rootSurrounding: Surrounding = {
  wrap: (value) => (isJsonObject(value) ? value : {}),
  unwrap: (root) => root,
}

export function surroundingChild(outer: Surrounding, name: string): Surrounding {
  return {
    wrap: (value) => outer.wrap({ [name]: value }),
    unwrap: (root) => {
      const object = outer.unwrap(root)
      return isJsonObject(object) ? object[name] : undefined
    },
  }
}

export function surroundingIndex(outer: Surrounding): Surrounding {
  return {
    wrap: (value) => outer.wrap([value] as unknown as JsonObject),
    unwrap: (root) => {
      const list = outer.unwrap(root) as unknown
      return Array.isArray(list) ? list[0] : undefined
    },
  }
}

/** Whether a schema or any of its nested schemas has a default. */
export const hasDefaults: (schema: JsonSchemaProps) => boolean = hasPart(
  (part) => part.default !== undefined && part.default !== null,
)

/**
 * Returns the schema with its default values cleaned up: unknown fields are pruned, and the metadata of embedded
 * resources is normalized (`pkg/apiserver/schema/defaulting: PruneDefaults`).
 */
export function pruneDefaults(root: JsonSchemaProps): JsonSchemaProps {
  return hasDefaults(root) ? pruneNodeDefaults(root, root, rootSurrounding) : root
}

function pruneNodeDefaults(schema: JsonSchemaProps, root: JsonSchemaProps, surrounding: Surrounding): JsonSchemaProps {
  if (!hasDefaults(schema)) return schema
  const result: { -readonly [K in keyof JsonSchemaProps]: JsonSchemaProps[K] } = { ...schema }
  if (schema.default !== undefined && schema.default !== null) {
    const object = surrounding.wrap(copyJSON(schema.default))
    coerceMeta(nilPath, object, root, { isResourceRoot: true, dropInvalidFields: true })
    prune(object, root, true)
    result.default = surrounding.unwrap(object)
  }
  const additional = additionalSchema(schema)
  if (additional !== undefined) {
    result.additionalProperties = pruneNodeDefaults(additional, root, surroundingChild(surrounding, '*'))
  }
  if (schema.items !== undefined) result.items = pruneNodeDefaults(schema.items, root, surroundingIndex(surrounding))
  if (schema.properties !== undefined) {
    result.properties = Object.fromEntries(
      Object.entries(schema.properties).map(([name, property]) => [
        name,
        pruneNodeDefaults(property, root, surroundingChild(surrounding, name)),
      ]),
    )
  }
  return result as JsonSchemaProps
}
