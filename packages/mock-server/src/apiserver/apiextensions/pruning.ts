import { compareUtf8 } from '@freshread/core/apiserver'
import { additionalSchema, asResourceRoot, metaFields, propertySchema, type JsonSchemaProps } from './types.ts'
import { isJsonObject } from '../../lib/go/json-object.ts'

/**
 * Removes the fields that the schema does not specify, in place, and returns their sorted paths
 * (`pkg/apiserver/schema/pruning: PruneWithOptions`). The fields `apiVersion`, `kind` and `metadata` are kept in embedded
 * resources, and at the top level if `isResourceRoot` is true.
 */
export function prune(object: unknown, schema: JsonSchemaProps | undefined, isResourceRoot: boolean): string[] {
  const unknown: string[] = []
  pruneNode(object, isResourceRoot ? asResourceRoot(schema) : schema, '', unknown)
  return unknown.sort(compareUtf8)
}

function childPath(path: string, name: string): string {
  return path === '' ? name : `${path}.${name}`
}

function pruneNode(x: unknown, schema: JsonSchemaProps | undefined, path: string, unknown: string[]): void {
  if (typeof x !== 'object' || x === null) return
  if (schema?.['x-kubernetes-preserve-unknown-fields'] === true) return skipPrune(x, schema, path, unknown)
  if (Array.isArray(x)) {
    x.forEach((item, i) => pruneNode(item, schema?.items, `${path}[${i}]`, unknown))
    return
  }
  const object = x as Record<string, unknown>
  const embedded = schema?.['x-kubernetes-embedded-resource'] === true
  for (const name of Object.keys(object)) {
    if (embedded && metaFields.has(name)) continue
    const property = propertySchema(schema, name)
    if (property !== undefined) pruneNode(object[name], property, childPath(path, name), unknown)
    else if (hasAdditional(schema)) pruneNode(object[name], additionalSchema(schema), childPath(path, name), unknown)
    else {
      if (!metaFields.has(name) || path !== '') unknown.push(childPath(path, name))
      delete object[name]
    }
  }
}

/**
 * Prunes below a node with `x-kubernetes-preserve-unknown-fields`. The node's own unknown fields are kept, but its
 * declared properties are pruned as usual.
 */
function skipPrune(x: object, schema: JsonSchemaProps | undefined, path: string, unknown: string[]): void {
  if (schema === undefined) return
  if (Array.isArray(x)) {
    x.forEach((item, i) => {
      if (typeof item === 'object' && item !== null) skipPrune(item, schema.items, `${path}[${i}]`, unknown)
    })
    return
  }
  if (!describesFields(schema)) return
  for (const [name, value] of Object.entries(x)) {
    if (schema['x-kubernetes-embedded-resource'] === true && metaFields.has(name)) continue
    const property = propertySchema(schema, name)
    if (property !== undefined) pruneNode(value, property, childPath(path, name), unknown)
    else if (hasAdditional(schema)) pruneNode(value, additionalSchema(schema), childPath(path, name), unknown)
  }
}

function describesFields(schema: JsonSchemaProps | undefined): boolean {
  return schema?.properties !== undefined || hasAdditional(schema)
}

/** Whether `additionalProperties` is set, even to `false`. */
function hasAdditional(schema: JsonSchemaProps | undefined): boolean {
  return schema?.additionalProperties !== undefined
}

/**
 * Removes nulls from fields that are not nullable and have no default, in place
 * (`pkg/apiserver/schema/defaulting: PruneNonNullableNullsWithoutDefaults`).
 */
export function pruneNonNullableNulls(x: unknown, schema: JsonSchemaProps | undefined): void {
  if (Array.isArray(x)) {
    for (const item of x) pruneNonNullableNulls(item, schema?.items)
    return
  }
  if (!isJsonObject(x) || !describesFields(schema)) return
  for (const name in x) {
    const value = x[name]
    if (typeof value !== 'object') continue
    const field = propertySchema(schema, name) ?? additionalSchema(schema)
    if (value !== null) pruneNonNullableNulls(value, field)
    else if (field !== undefined && field.nullable !== true && (field.default ?? null) === null) delete x[name]
  }
}
