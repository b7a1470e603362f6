import type { KubeObject } from '@freshread/core'
import {
  goJSON,
  goQuote,
  invalid,
  newBadRequest,
  newConflict,
  newInternalError,
  newInvalid,
  newNotFound,
  newUnsupportedMediaType,
  parseJSON,
} from '@freshread/core/apiserver'
import { sortedThroughout } from '../../../lib/go/order.ts'
import {
  DecodeError,
  interpret,
  kindWithDefaults,
  limitedBody,
  parseGroupVersion,
  strictDecodingMessage,
  strictWarnings,
} from '../../wire/decode-body.ts'
import { groupVersion } from '../../resources/group-version.ts'
import { fromUnstructuredError, withFittingIntegers } from '../../patch/from-unstructured.ts'
import { goValue } from '../../../lib/go/text.ts'
import { applyJsonPatch, unknownOperationFields } from '../../patch/json-patch.ts'
import { managerOrUserAgent } from '../../patch/managed-fields/manager-name.ts'
import { kindText, objectText } from '../../patch/managed-fields/object-text.ts'
import { applyMergePatch } from '../../patch/merge-patch.ts'
import {
  appliedObject,
  checkNumbers,
  duplicatesIn,
  patchTypesOf,
  readPatchBody,
  strictApplyError,
  type PatchBody,
} from '../../patch/patch-type.ts'
import type { PatchType } from '../../wire/patch-types.ts'
import { applyStrategicMergePatch } from '../../patch/strategic-merge-patch.ts'
import type { FieldValidation } from '../../../lib/go/decode-object.ts'
import { decodeAs, defaulted } from '../../wire/decode-as.ts'
import { checkKind } from './decode.ts'
import { applyConfiguration, noteUpdate } from '../../patch/field-owners.ts'
import { checkName, ensureNamespace, requestNamespace } from './object-meta.ts'
import type { Resource } from '../../resources/resource.ts'
import { recordEmptyPaths, type RequestScope, type VerbResult } from '../../request/scope.ts'
import { updateObject, updateOrShrink } from './update.ts'
import { writeOptions, type WriteOptions } from './write-options.ts'

const APPLY = 'application/apply-patch+yaml'
const STRATEGIC = 'application/strategic-merge-patch+json'

/**
 * Returns the request's patch type, or throws a 415 if the resource does not support it. A patch request runs this check
 * before any other.
 */
export function checkPatchType({ resource, request }: RequestScope): PatchType {
  const type = (request.headers['content-type'] ?? '').split(';')[0] as PatchType
  const types = patchTypesOf(resource)
  if (!types.includes(type)) throw newUnsupportedMediaType(types)
  return type
}

/** Patches an object (`pkg/endpoints/handlers/patch.go: PatchResource`). */
export async function patch(scope: RequestScope): Promise<VerbResult> {
  const type = checkPatchType(scope)
  const { options, body } = readPatch(scope, type)
  // A patch whose result is too large to store is retried without managedFields. Server-side apply is not retried,
  // because it needs managedFields.
  const change = type === APPLY ? updateObject : updateOrShrink
  return change(scope, {
    dryRun: options.dryRun,
    preconditions: undefined,
    forceAllowCreate: type === APPLY,
    newObject: (current) => patchedObject(scope, current, body, options),
  })
}

/** Reads a patch and its options. Throws a 4xx if either is invalid. */
export function readPatch(
  scope: RequestScope,
  type: PatchType,
): { readonly options: WriteOptions; readonly body: PatchBody } {
  const bytes = limitedBody(scope.request)
  const options = writeOptions(scope.query, 'PatchOptions', type === APPLY)
  const body = readPatchBody(type, bytes)
  if (scope.audit?.keeps('Request')) scope.audit.requestPatch(type === APPLY ? body.value : parseJSON(body.text))
  return { options, body }
}

/** Returns the patched object in the storage version, with updated managedFields. */
export function patchedObject(
  scope: RequestScope,
  current: KubeObject | undefined,
  body: PatchBody,
  options: WriteOptions,
): KubeObject {
  const { resource, name } = scope
  if (current === undefined && body.type !== APPLY) throw newNotFound(resource, name)
  const object = body.type === APPLY ? apply(scope, current, body, options) : merge(scope, current!, body, options)
  const { uid } = object.metadata
  if (current === undefined && uid !== undefined && uid !== '') {
    throw newConflict(
      resource,
      name,
      `uid mismatch: the provided object specified uid ${uid}, and no existing object was found`,
    )
  }
  ensureNamespace(object.metadata, requestNamespace(scope))
  checkName(object.metadata, name, scope.namespace)
  return object
}

/** Applies a server-side apply patch. */
function apply(
  scope: RequestScope,
  current: KubeObject | undefined,
  body: PatchBody,
  options: WriteOptions,
): KubeObject {
  const { resource } = scope
  const { fieldManager: manager, force = false } = options
  const applied = appliedObject(body)
  const result = applyConfiguration(scope, current, applied, { manager, force })
  const live = current && resource.fromStorage(current)
  const object = appliedAs(scope, withFittingIntegers(result, applied, resource.schema), applied, live)
  const duplicates = duplicatesIn(body, options.fieldValidation)
  if (duplicates.length > 0) {
    if (options.fieldValidation === 'Strict') throw strictApplyError(duplicates)
    for (const text of duplicates) scope.warnings.add(text)
  }
  if (!resource.builtIn) return resource.toStorage(object)
  const isComplete = (name: string): boolean => live !== undefined && live === current && result[name] === live[name]
  return defaulted(resource, object, scope.host.clock, isComplete)
}

/**
 * Decodes the result of a server-side apply with the kind's schema. For a custom resource, only the metadata is
 * decoded, so that nulls in the other fields remain for validation to see.
 */
function appliedAs(
  scope: RequestScope,
  result: KubeObject,
  applied: KubeObject,
  live: KubeObject | undefined,
): KubeObject {
  const { resource } = scope
  const value = resource.builtIn ? result : { metadata: result.metadata }
  const { object, empty, error } = decodeAs(resource, value, { mode: 'Ignore', known: live })
  recordEmptyPaths(scope, empty)
  if (error !== undefined) {
    const kind = kindText(groupVersion(resource), resource.kind)
    const text = fromUnstructuredError(result, resource.schema) ?? error
    throw new Error(
      `failed to convert new object (${objectText(applied)}) to proper version: unable to convert unstructured object to ${kind}: ${text}`,
    )
  }
  return resource.builtIn ? object : { ...result, metadata: object.metadata }
}

/** Applies a JSON, merge or strategic merge patch to the object's JSON, and decodes the result like a request body. */
function merge(scope: RequestScope, current: KubeObject, body: PatchBody, options: WriteOptions): KubeObject {
  const { resource } = scope
  const { fieldValidation } = options
  const before = resource.fromStorage(current)
  const after = applyTo(scope, before, body, fieldValidation)
  const { object, strict, empty, error } = decodeAs(resource, after, { mode: fieldValidation, known: before })
  recordEmptyPaths(scope, empty)
  // Error messages must show the patched object with its fields in Go's encoding order. `inOrder` builds that object by
  // reordering the original's fields and applying the patch again.
  const inOrder = (): unknown => applyTo(scope, inGoOrder(resource, before), body, fieldValidation)
  const refuse = (text: string): never => {
    const shown = body.type === STRATEGIC ? goValue(body.value) : goJSON(inOrder())
    throw newInvalid({ group: '', kind: '' }, '', [invalid('patch', shown, text)])
  }
  if (body.type !== STRATEGIC) {
    if (resource.builtIn) {
      checkPatchedKind(scope, after, refuse)
      if (!(after as KubeObject).apiVersion) refuseInternal(scope, after as KubeObject, fieldValidation, refuse)
    } else {
      try {
        interpret(after)
      } catch (error) {
        refuse((error as Error).message)
      }
      if (!(after as KubeObject).kind) refuse(`Object 'Kind' is missing in '${goJSON(inOrder())}'`)
      checkPatchedType(scope, after as KubeObject)
    }
  }
  const wrong = (body.type === STRATEGIC ? fromUnstructuredError(after, resource.schema, before) : undefined) ?? error
  if (wrong !== undefined) refuse(wrong)
  const unknown = (): readonly string[] => {
    if (body.type === STRATEGIC) return strict.toSorted()
    return strict.length < 2 ? strict : decodeAs(resource, inOrder(), { mode: fieldValidation }).strict
  }
  const all = [...duplicatesIn(body, fieldValidation), ...operationErrors(body, fieldValidation), ...unknown()]
  if (all.length > 0) {
    if (fieldValidation === 'Strict') refuse(strictDecodingMessage(all))
    for (const text of strictWarnings(all)) scope.warnings.add(text)
  }
  const manager = managerOrUserAgent(options.fieldManager, scope.request.headers['user-agent'])
  const isComplete = (name: string): boolean => before === current && (after as KubeObject)[name] === before[name]
  return noteUpdate(scope, current, defaulted(resource, object, scope.host.clock, isComplete), manager)
}

/** Reorders an object's fields as Go encodes them. Custom resources are maps in Go, so their keys are sorted. */
function inGoOrder(resource: Resource, object: KubeObject): KubeObject {
  if (resource.builtIn) return decodeAs(resource, object, { mode: 'Ignore' }).object
  return sortedThroughout(object) as KubeObject
}

/**
 * Rejects a built-in object whose apiVersion a patch removed. Upstream decodes such an object as the internal Go type,
 * which has no JSON field names. Every field is then reported as unknown, and the name as missing.
 */
function refuseInternal(
  scope: RequestScope,
  { apiVersion: _apiVersion, kind: _kind, ...fields }: KubeObject,
  validation: FieldValidation,
  refuse: (text: string) => never,
): never {
  const unknown = Object.keys(fields)
    .sort()
    .map((name) => `unknown field ${goQuote(name)}`)
  if (validation === 'Strict') refuse(strictDecodingMessage(unknown))
  if (validation === 'Warn') for (const text of unknown) scope.warnings.add(text)
  throw newBadRequest(`the name of the object (${scope.name} based on URL) was undeterminable: name must be provided`)
}

/** Throws if a patch changed a custom resource's kind or apiVersion. */
function checkPatchedType(scope: RequestScope, { kind, apiVersion }: KubeObject): void {
  const { resource, name } = scope
  const wantedVersion = groupVersion(resource)
  if (!apiVersion) throw newInternalError("Object 'apiVersion' is missing in 'object has no apiVersion field'")
  if (kind === resource.kind && apiVersion === wantedVersion) return
  const { group } = parseGroupVersion(apiVersion)
  const errors = [
    ...(kind === resource.kind ? [] : [invalid('kind', kind ?? '', `must be ${resource.kind}`)]),
    ...(apiVersion === wantedVersion ? [] : [invalid('apiVersion', apiVersion, `must be ${wantedVersion}`)]),
  ]
  throw newInvalid({ group, kind: kind ?? '' }, name, errors)
}

/** Rejects a patch that changed a built-in object to an incompatible kind or apiVersion. */
function checkPatchedKind(scope: RequestScope, after: unknown, refuse: (text: string) => never): void {
  const { kind, apiVersion } = after as KubeObject
  if (kind === scope.resource.kind && apiVersion === groupVersion(scope.resource)) return
  try {
    checkKind(scope, kindWithDefaults(interpret(after), scope.resource), after)
  } catch (error) {
    if (error instanceof DecodeError) refuse(error.message)
    throw error
  }
}

function operationErrors(body: PatchBody, validation: FieldValidation): readonly string[] {
  if (body.type !== 'application/json-patch+json' || validation === 'Ignore') return []
  return unknownOperationFields(body.value).map((text) => `json patch ${text}`)
}

function applyTo(scope: RequestScope, object: KubeObject, body: PatchBody, validation: FieldValidation): unknown {
  checkNumbers(body, validation)
  switch (body.type) {
    case 'application/json-patch+json':
      return applyJsonPatch(object, body.value, validation)
    case STRATEGIC:
      return withFittingIntegers(
        applyStrategicMergePatch(object, body.value, scope.resource.schema!),
        body.value,
        scope.resource.schema,
      )
    default:
      return applyMergePatch(object, body.value, validation)
  }
}
