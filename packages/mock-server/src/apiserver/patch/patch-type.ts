import type { KubeObject } from '@freshread/core'
import { JSONNumber, newBadRequest, TooLargeNumber, parseYAML } from '@freshread/core/apiserver'
import { CUSTOM_PATCH_TYPES, PATCH_TYPES, type PatchType } from '../wire/patch-types.ts'
import type { FieldValidation } from '../../lib/go/decode-object.ts'
import { duplicateFields, readGoJson } from '../../lib/go/json.ts'
import { isJsonObject } from '../../lib/go/json-object.ts'

/**
 * The patch types that a resource accepts, in the order in which error messages list them. Custom resources do not support
 * strategic merge patch.
 */
export function patchTypesOf(resource: { readonly builtIn: boolean }): readonly PatchType[] {
  return resource.builtIn ? PATCH_TYPES : CUSTOM_PATCH_TYPES
}

/** The body of a PATCH request, as raw text and as a parsed value. */
export interface PatchBody {
  readonly type: PatchType
  readonly text: string
  readonly value: unknown
  /** The errors for duplicate keys in a YAML body; `undefined` if the body was parsed as JSON. */
  readonly duplicates?: readonly string[]
  /** Whether a JSON body has duplicate keys. */
  readonly hasDuplicates?: boolean
  /** The first number in a JSON body that overflows a float64. */
  readonly tooLarge?: string | undefined
}

// Keep a byte order mark in the string, so that it is rejected as invalid JSON.
const decoder = new TextDecoder('utf-8', { ignoreBOM: true })

/** Matches the escapes and characters in JSON that a YAML parser reads differently or rejects. */
const UNLIKE_YAML = /\\(?:\/|u[dD])|[\x7f-\x9f\ufffd-\uffff]/

/** Parses the body of a patch. Throws a 400 if it is not valid JSON or, for a server-side apply, valid YAML. */
export function readPatchBody(type: PatchType, body: Uint8Array): PatchBody {
  const text = decoder.decode(body)
  const isApply = type === 'application/apply-patch+yaml'
  const looksLikeJSON = text.trimStart().startsWith('{')
  // The body of an apply is YAML. The JSON parser is ten times faster, so use it for an apply too if it would give the
  // same result.
  if (!isApply || (looksLikeJSON && !UNLIKE_YAML.test(text))) {
    try {
      // Choose the parsing mode that matches upstream, which applies JSON patches and merge patches to raw JSON, but
      // decodes the other patch types into Go maps first.
      const isRaw = type === 'application/json-patch+json' || type === 'application/merge-patch+json'
      const read = readGoJson(text, isRaw ? 'raw' : 'no type')
      // YAML reads a number that overflows a float64 as a string, so such an apply falls through to the YAML parser.
      if (!isApply || read.tooLarge === undefined) return { type, text, ...read }
    } catch {
      // An apply that is not valid JSON may still be flow-style YAML.
      if (!isApply) throw newBadRequest('invalid JSON patch')
    }
  }
  try {
    return { type, text, ...parseYAML(body) }
  } catch (error) {
    // Match upstream's error prefix. Upstream converts a body that does not start with `{` from YAML before it decodes the
    // patch, so a syntax error in such a body has a different prefix.
    const doing = looksLikeJSON ? 'decoding patch: error converting YAML to JSON' : 'encoding patch'
    throw newBadRequest(`error ${doing}: ${(error as Error).message}`)
  }
}

/**
 * Throws a 400 for a number that overflows a float64. With `fieldValidation=Ignore`, only strategic merge patches are
 * checked.
 */
export function checkNumbers({ type, tooLarge }: PatchBody, validation: FieldValidation): void {
  const isStrategic = type === 'application/strategic-merge-patch+json'
  if (tooLarge === undefined || (validation === 'Ignore' && !isStrategic)) return
  const isJSONPatch = type === 'application/json-patch+json'
  const { message } = new TooLargeNumber(tooLarge, isJSONPatch ? 'Go struct field jsonPatchOp.value' : undefined)
  throw newBadRequest(isStrategic ? message : `error decoding patch: ${message}`)
}

/**
 * Returns the strict decoding errors for duplicate keys in a patch, such as `duplicate field "data.a"`, or
 * `line 3: key "a" already set in map` for an apply. With `fieldValidation=Ignore`, the result is empty.
 */
export function duplicatesIn(body: PatchBody, validation: FieldValidation): readonly string[] {
  if (validation === 'Ignore' || body.hasDuplicates === false) return []
  if (body.type === 'application/json-patch+json') {
    return duplicateFields(body.text).map((text) => `json patch ${text}`)
  }
  if (body.type !== 'application/apply-patch+yaml') return duplicateFields(body.text)
  if (body.duplicates !== undefined) return body.duplicates
  // An apply reports duplicates in the YAML parser's wording, even if its body is JSON.
  return parseYAML(body.text).duplicates
}

/** The 400 error for an apply with duplicate keys under strict field validation. */
export function strictApplyError(duplicates: readonly string[]): Error {
  const lines = duplicates.map((line) => `\n  ${line}`).join('')
  return newBadRequest(`error strict decoding patch: error converting YAML to JSON: yaml: unmarshal errors:${lines}`)
}

/** Returns the configuration in an apply's body. Throws a 400 if it is not an object. */
export function appliedObject(body: PatchBody): KubeObject {
  const { value } = body
  if (value === null || value === undefined) return {} as KubeObject
  if (isJsonObject(value)) return value as KubeObject
  throw newBadRequest(
    `error decoding patch: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${jsonKind(value)} into Go value of type map[string]interface {}`,
  )
}

/** The name of a JSON value's type in the errors of Go's decoder. */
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
