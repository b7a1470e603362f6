import { compareUtf8, setOwn, type FieldError } from '@freshread/core/apiserver'
import { isDNS1035Label, isPathSegmentName } from '../../lib/validation/names.ts'
import { validateObjectMeta } from '../metadata/object-meta.ts'
import { child, index, invalid, key, required, type FieldPath } from './field-errors.ts'
import { additionalSchema, asResourceRoot, hasPart, propertySchema, type JsonSchemaProps } from './types.ts'
import { isJsonObject, type JsonObject } from '../../lib/go/json-object.ts'
import { decodeMeta, readableMeta } from '../metadata/decode-meta.ts'
import { customMetaErrors } from '../metadata/declared-errors.ts'

/**
 * Whether a schema contains an embedded resource. Most schemas do not, so the functions below can usually skip traversing
 * the object.
 */
const hasEmbedded = hasPart((schema) => schema['x-kubernetes-embedded-resource'] === true)

export interface CoerceOptions {
  /** Whether to treat the object itself as a resource, in addition to the resources embedded in it. */
  readonly isResourceRoot: boolean
  /** Drops malformed fields instead of returning an error. */
  readonly dropInvalidFields?: boolean
}

/**
 * Checks the types of `apiVersion`, `kind` and `metadata` in each embedded resource, and normalizes `metadata` in place
 * (`pkg/apiserver/schema/objectmeta: CoerceWithOptions`). Returns the first error and the unknown fields.
 */
export function coerceMeta(
  path: FieldPath,
  object: unknown,
  schema: JsonSchemaProps | undefined,
  options: CoerceOptions,
): { readonly error: FieldError | undefined; readonly unknownFields: string[] } {
  const unknownFields: string[] = []
  const root = options.isResourceRoot ? asResourceRoot(schema) : schema
  if (root === undefined || !hasEmbedded(root)) return { error: undefined, unknownFields }
  const drop = options.dropInvalidFields === true
  const visit = (at: FieldPath, x: unknown, node: JsonSchemaProps | undefined): FieldError | undefined => {
    if (node === undefined) return undefined
    if (Array.isArray(x)) {
      for (const [i, item] of x.entries()) {
        const error = visit(index(at, i), item, node.items)
        if (error !== undefined) return error
      }
      return undefined
    }
    if (!isJsonObject(x)) return undefined
    for (const name of Object.keys(x)) {
      if (node['x-kubernetes-embedded-resource'] === true) {
        if (name === 'apiVersion' || name === 'kind') {
          if (typeof x[name] !== 'string') {
            if (!drop) return invalid(child(at, name), x[name], 'must be a string')
            delete x[name]
            continue
          }
        } else if (name === 'metadata') {
          const { meta, unknownFields: unknown, error } = decodeMeta(x[name])
          if (error !== undefined && !drop) return invalid(child(at, name), x[name], error)
          unknownFields.push(...unknown.map((field) => `${child(at, name)}.${field}`))
          if (error === undefined) setOwn(x, name, meta)
          else if (isJsonObject(x[name])) setOwn(x, name, readableMeta(x[name]))
        }
      }
      const property = propertySchema(node, name)
      const error =
        property !== undefined
          ? visit(child(at, name), x[name], property)
          : node.additionalProperties !== undefined
            ? visit(key(at, name), x[name], additionalSchema(node))
            : undefined
      if (error !== undefined) return error
    }
    return undefined
  }
  const error = visit(path, object, root)
  return { error, unknownFields: unknownFields.sort(compareUtf8) }
}

/** Validates `apiVersion`, `kind` and `metadata` in each embedded resource (`pkg/apiserver/schema/objectmeta: Validate`). */
export function validateMeta(
  path: FieldPath,
  object: unknown,
  schema: JsonSchemaProps | undefined,
  isResourceRoot: boolean,
): FieldError[] {
  const errors: FieldError[] = []
  const root = isResourceRoot ? asResourceRoot(schema) : schema
  if (root === undefined || !hasEmbedded(root)) return errors
  const visit = (at: FieldPath, x: unknown, node: JsonSchemaProps | undefined): void => {
    if (node === undefined) return
    if (Array.isArray(x)) return x.forEach((item, i) => visit(index(at, i), item, node.items))
    if (!isJsonObject(x)) return
    if (node['x-kubernetes-embedded-resource'] === true) errors.push(...validateEmbedded(at, x))
    for (const [name, value] of Object.entries(x)) {
      const property = propertySchema(node, name)
      if (property !== undefined) visit(child(at, name), value, property)
      else if (node.additionalProperties !== undefined) visit(key(at, name), value, additionalSchema(node))
    }
  }
  visit(path, object, root)
  return errors
}

function validateEmbedded(path: FieldPath, object: JsonObject): FieldError[] {
  const errors: FieldError[] = []
  if (!Object.hasOwn(object, 'apiVersion')) errors.push(required(child(path, 'apiVersion')))
  if (!Object.hasOwn(object, 'kind')) errors.push(required(child(path, 'kind')))
  for (const [name, value] of Object.entries(object)) {
    const at = child(path, name)
    if (name === 'apiVersion') {
      if (typeof value !== 'string') errors.push(invalid(at, value, 'must be a string'))
      else if (value === '') errors.push(invalid(at, value, 'must not be empty'))
      else if (value.split('/').length > 2) errors.push(invalid(at, value, `unexpected GroupVersion string: ${value}`))
    } else if (name === 'kind') {
      if (typeof value !== 'string') errors.push(invalid(at, value, 'must be a string'))
      else if (value === '') errors.push(invalid(at, value, 'must not be empty'))
      else {
        const problems = isDNS1035Label(value.toLowerCase())
        if (problems.length > 0) {
          errors.push(invalid(at, value, `may have mixed case, but should otherwise match: ${problems.join(',')}`))
        }
      }
    } else if (name === 'metadata') {
      const { meta, error } = decodeMeta(value)
      if (error !== undefined) errors.push(invalid(at, value, error))
      else {
        // An embedded resource may omit its name and namespace. Use a placeholder for a missing name, and validate the
        // namespace only if it is set.
        const named = { ...meta, name: meta.name || 'fakename' }
        const found = validateObjectMeta(named, (meta.namespace ?? '') !== '', isPathSegmentName, at)
        errors.push(...customMetaErrors(found, at))
      }
    }
  }
  return errors
}
