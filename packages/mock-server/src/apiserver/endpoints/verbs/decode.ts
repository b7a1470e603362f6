import type { KubeObject } from '@freshread/core'
import { goJSON, newBadRequest } from '@freshread/core/apiserver'
import {
  DecodeError,
  kindWithDefaults,
  limitedBody,
  newDecodeError,
  parseBody,
  strictDecodingMessage,
  strictWarnings,
  type BodyKind,
  type ParsedBody,
} from '../../wire/decode-body.ts'
import { groupVersion } from '../../resources/group-version.ts'
import { isUnserved, schemaOfKind } from '../../../lib/schema/built-in.ts'
import { strictErrorsOf } from '../../../lib/go/json.ts'
import { decodeObject, type FieldValidation } from '../../../lib/go/decode-object.ts'
import { isTooLargeToStore } from '../../patch/too-large-to-store.ts'
import { recordEmptyPaths, type RequestScope } from '../../request/scope.ts'
import { decodeAs, defaulted } from '../../wire/decode-as.ts'
import { missingKind, notRegistered, unknownConversion } from '../../wire/kind-errors.ts'

/**
 * Decodes the object of a create or update to the storage version, and applies defaults
 * (`pkg/endpoints/handlers/create.go`). Unknown and duplicate fields cause warnings or a 400, depending on
 * `fieldValidation`.
 */
export function decodeRequestObject(scope: RequestScope, fieldValidation: FieldValidation): KubeObject {
  const { resource, request, own } = scope
  if (own !== undefined) {
    const known = { ...own, metadata: { ...own.metadata }, status: undefined }
    const { object } = decodeAs(resource, own, { mode: 'Ignore', known })
    return defaulted(resource, object, scope.host.clock)
  }
  let gvk: BodyKind | undefined
  try {
    const body = parseBody(request, fieldValidation !== 'Ignore', resource.builtIn)
    gvk = resource.builtIn ? kindWithDefaults(body.gvk, resource) : body.gvk
    // Reject a custom resource that has no `kind`. Under `fieldValidation=Ignore`, upstream's error message names the
    // expected kind, so set `gvk` to that kind before throwing.
    if (!resource.builtIn && gvk.kind === '' && fieldValidation === 'Ignore') {
      gvk = { group: resource.group, version: resource.version, kind: resource.kind }
      throw missingKind(goJSON(body.value))
    }
    checkKind(scope, gvk, body.value)
    const object = decodeTyped(scope, body.value, body, fieldValidation)
    scope.audit?.requestObject(object, resource.fromStorage)
    return object
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    throw newDecodeError(error, gvk ?? error.gvk, resource.kind, limitedBody(request))
  }
}

function decodeTyped(
  scope: RequestScope,
  value: unknown,
  body: ParsedBody,
  fieldValidation: FieldValidation,
): KubeObject {
  const { resource } = scope
  const { object, strict, empty, error } = decodeAs(resource, value, { mode: fieldValidation })
  recordEmptyPaths(scope, empty)
  if (error !== undefined) throw new DecodeError(error)
  noteStrict(scope, inOrder(scope, body, strict), fieldValidation)
  // Fail early if the object is too large to store and has a huge number of JSON values, because defaulting would make
  // it several times larger. `isTooLargeToStore` throws in that case. Its return value is not needed here.
  isTooLargeToStore(scope.request, object)
  return defaulted(resource, object, scope.host.clock)
}

/**
 * Returns the errors for duplicate and unknown fields in upstream's order. For JSON, that is their order in the body.
 * Upstream converts YAML to JSON with sorted keys, so the unknown fields of a built-in kind in YAML are sorted.
 */
function inOrder({ request, resource }: RequestScope, body: ParsedBody, unknown: readonly string[]): readonly string[] {
  if (body.mediaType === 'application/yaml') {
    return [...body.strictErrors, ...(resource.builtIn ? unknown.toSorted() : unknown)]
  }
  if (!resource.builtIn || body.strictErrors.length === 0 || unknown.length === 0)
    return [...body.strictErrors, ...unknown]
  const fields = new Set(unknown.map((text) => JSON.parse(text.slice('unknown field '.length)) as string))
  return strictErrorsOf(new TextDecoder().decode(limitedBody(request)), fields)
}

/** Reports unknown and duplicate fields: as an error under `fieldValidation=Strict`, and otherwise as warnings. */
function noteStrict(scope: RequestScope, strict: readonly string[], fieldValidation: FieldValidation): void {
  if (strict.length === 0) return
  if (fieldValidation === 'Strict') throw new DecodeError(strictDecodingMessage(strict))
  for (const text of strictWarnings(strict)) scope.warnings.add(text)
}

/** Throws a {@link DecodeError} or a 400 if the body's kind cannot be converted to the resource's kind. */
export function checkKind(scope: RequestScope, gvk: BodyKind, value: unknown): void {
  const { resource } = scope
  const sameVersion = gvk.group === resource.group && gvk.version === resource.version
  if (sameVersion && gvk.kind === resource.kind) return
  const apiVersion = groupVersion(gvk)
  const otherVersion = newBadRequest(
    `the API version in the data (${apiVersion}) does not match the expected API version (${groupVersion(resource)})`,
  )
  if (!resource.builtIn) {
    if (gvk.kind === '') throw missingKind(new TextDecoder().decode(limitedBody(scope.request)))
    // If only the kind is wrong, validation reports it later.
    if (!sameVersion) throw otherVersion
    return
  }
  const schema = schemaOfKind(gvk.group, gvk.version, gvk.kind)
  if (schema === undefined) {
    if (isUnserved(apiVersion, gvk.kind)) {
      throw gvk.kind === resource.kind ? otherVersion : unknownConversion(gvk, resource)
    }
    if (apiVersion === 'v1' && gvk.kind === 'List') throw unknownConversion(gvk, resource)
    throw notRegistered(gvk.kind, apiVersion)
  }
  // Upstream decodes the body as its declared kind before it compares kinds. A decoding error therefore takes
  // precedence over the error about the wrong kind.
  const { error } = decodeObject(value ?? {}, schema, { mode: 'Ignore' })
  if (error !== undefined) throw new DecodeError(error)
  const other = scope.host.registry.findKind(gvk.group, gvk.version, gvk.kind)
  if (other?.storageKey === resource.storageKey) throw otherVersion
  throw unknownConversion(gvk, resource)
}
