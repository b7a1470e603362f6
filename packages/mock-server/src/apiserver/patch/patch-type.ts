import type { KubeObject } from '@freshread/core'
import { JSONNumber, newBadRequest, TooLargeNumber, parseYAML } from '@freshread/core/apiserver'
import { CUSTOM_PATCH_TYPES, PATCH_TYPES, type PatchType } from '../wire/patch-types.ts'
import type { FieldValidation } from '../../lib/go/decode-object.ts'
import { duplicateFields, readGoJson } from '../../lib/go/json.ts'
import { isJsonObject } from '../../lib/go/json-object.ts'

/** What a resource takes; custom resources have no strategic merge patch. In the order errors list them. */
export function patchTypesOf(resource: { readonly builtIn: boolean }): readonly PatchType[] {
  return resource.builtIn ? PATCH_TYPES : CUSTOM_PATCH_TYPES
}

/** A patch as it was sent. */
export interface PatchBody {
  readonly type: PatchType
  readonly text: string
  readonly value: unknown
  /** Keys that its YAML has twice; `undefined` when it was read as JSON. */
  readonly duplicates?: readonly string[]
  /** Some object of its JSON has a member twice. */
  readonly hasDuplicates?: boolean
  /** The first number of its JSON that no float64 holds. */
  readonly tooLarge?: string | undefined
}

// A byte order mark is no JSON.
const decoder = new TextDecoder('utf-8', { ignoreBOM: true })

/** In JSON: what YAML reads otherwise, or not at all. */
const UNLIKE_YAML = /\\(?:\/|u[dD])|[\x7f-\x9f\ufffd-\uffff]/

/** Reads the body of a patch. Throws a 400 for one that is not JSON, or not YAML for an apply. */
export function readPatchBody(type: PatchType, body: Uint8Array): PatchBody {
  const text = decoder.decode(body)
  const isApply = type === 'application/apply-patch+yaml'
  const looksLikeJSON = text.trimStart().startsWith('{')
  // Of JSON that is YAML too, the former takes a tenth of the time to read.
  if (!isApply || (looksLikeJSON && !UNLIKE_YAML.test(text))) {
    try {
      // JSON and merge patches are applied to texts, the others to maps.
      const isRaw = type === 'application/json-patch+json' || type === 'application/merge-patch+json'
      const read = readGoJson(text, isRaw ? 'raw' : 'no type')
      // YAML takes a number that no float64 holds for a text.
      if (!isApply || read.tooLarge === undefined) return { type, text, ...read }
    } catch {
      // An apply may be YAML in its flow style.
      if (!isApply) throw newBadRequest('invalid JSON patch')
    }
  }
  try {
    return { type, text, ...parseYAML(body) }
  } catch (error) {
    // What does not look like JSON is read before the apply begins.
    const doing = looksLikeJSON ? 'decoding patch: error converting YAML to JSON' : 'encoding patch'
    throw newBadRequest(`error ${doing}: ${(error as Error).message}`)
  }
}

/** Throws a 400 for a number that no float64 holds; without validation only maps are made of a patch. */
export function checkNumbers({ type, tooLarge }: PatchBody, validation: FieldValidation): void {
  const isStrategic = type === 'application/strategic-merge-patch+json'
  if (tooLarge === undefined || (validation === 'Ignore' && !isStrategic)) return
  const isJSONPatch = type === 'application/json-patch+json'
  const { message } = new TooLargeNumber(tooLarge, isJSONPatch ? 'Go struct field jsonPatchOp.value' : undefined)
  throw newBadRequest(isStrategic ? message : `error decoding patch: ${message}`)
}

/**
 * What strict reading finds in a patch's own text: `duplicate field "data.a"`, for an apply `line 3: key "a"
 * already set in map`. Nothing with `Ignore`.
 */
export function duplicatesIn(body: PatchBody, validation: FieldValidation): readonly string[] {
  if (validation === 'Ignore' || body.hasDuplicates === false) return []
  if (body.type === 'application/json-patch+json') {
    return duplicateFields(body.text).map((text) => `json patch ${text}`)
  }
  if (body.type !== 'application/apply-patch+yaml') return duplicateFields(body.text)
  if (body.duplicates !== undefined) return body.duplicates
  // JSON is YAML, and is told about as such.
  return parseYAML(body.text).duplicates
}

/** The 400 for an apply whose keys are not unique, when that is to be refused. */
export function strictApplyError(duplicates: readonly string[]): Error {
  const lines = duplicates.map((line) => `\n  ${line}`).join('')
  return newBadRequest(`error strict decoding patch: error converting YAML to JSON: yaml: unmarshal errors:${lines}`)
}

/** The configuration that an apply brings. Throws a 400 when it is no object. */
export function appliedObject(body: PatchBody): KubeObject {
  const { value } = body
  if (value === null || value === undefined) return {} as KubeObject
  if (isJsonObject(value)) return value as KubeObject
  throw newBadRequest(
    `error decoding patch: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${jsonKind(value)} into Go value of type map[string]interface {}`,
  )
}

/** The name Go's decoder has for a JSON value. */
export function jsonKind(value: unknown): string {
  if (value instanceof JSONNumber) return 'number'
  switch (typeof value) {
    case 'string':
      return 'string'
    case 'number':
    case 'bigint':
      return 'number'
    case 'boolean':
      return 'bool'
  }
  return value === null ? 'null' : Array.isArray(value) ? 'array' : 'object'
}
