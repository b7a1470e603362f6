import { newBadRequest, setOwn } from '@freshread/core/apiserver'
import type { FieldValidation } from '../../lib/go/decode-object.ts'
import { sortedByKey } from '../../lib/go/order.ts'
import { jsonKind } from './patch-type.ts'
import { isJsonObject, type JsonObject } from '../../lib/go/json-object.ts'

/**
 * Applies an RFC 7386 merge patch without modifying the object. Patched maps get sorted keys, and the rest is shared with
 * the input. Throws a 400 if the patch is not an object. With `fieldValidation=Ignore`, a patch that is a list is
 * accepted too.
 */
export function applyMergePatch(object: unknown, patch: unknown, validation: FieldValidation): unknown {
  if (validation !== 'Ignore' && patch !== null && !isJsonObject(patch)) {
    throw newBadRequest(
      `error decoding patch: json: cannot unmarshal ${jsonKind(patch)} into Go value of type map[string]interface {}`,
    )
  }
  if (isJsonObject(patch)) return isJsonObject(object) ? mergeObjects(object, patch) : withoutNulls(patch)
  // A patch that is a list replaces the whole object. Decoding the result fails later.
  if (Array.isArray(patch)) return withoutNulls(patch)
  throw newBadRequest('Invalid JSON Patch')
}

function mergeObjects(object: JsonObject, patch: JsonObject): JsonObject {
  const merged: Record<string, unknown> = {}
  for (const name in object) {
    if (!Object.hasOwn(patch, name)) setOwn(merged, name, object[name])
    else if (patch[name] !== null) setOwn(merged, name, mergeValues(object[name], patch[name]))
  }
  for (const name in patch) {
    if (patch[name] !== null && !Object.hasOwn(object, name)) setOwn(merged, name, withoutNulls(patch[name]))
  }
  return sortedByKey(merged)
}

function mergeValues(current: unknown, value: unknown): unknown {
  if (!isJsonObject(current)) return withoutNulls(value)
  return isJsonObject(value) ? mergeObjects(current, value) : value
}

function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutNulls)
  if (!isJsonObject(value)) return value
  const out: Record<string, unknown> = {}
  for (const name in value) if (value[name] !== null) setOwn(out, name, withoutNulls(value[name]))
  return sortedByKey(out)
}
