import type { KubeObject } from '@freshread/core'
import {
  copyJSON,
  deepEqual,
  untypedNumber,
  newForbidden,
  newInvalid,
  setOwn,
  type FieldError,
} from '@freshread/core/apiserver'
import type { Strategy, StrategyContext } from '../resources/strategy.ts'
import { runtimeCelCostBudget } from './rules/validator.ts'
import { CorrelatedObject } from './correlated-object.ts'
import { applyDefaults } from './defaulting.ts'
import { child, invalid, nilPath } from './field-errors.ts'
import { finalizerWarnings } from './finalizer-warnings.ts'
import { validateLists } from './list-type.ts'
import { coerceMeta, validateMeta, type CoerceOptions } from './object-meta.ts'
import { decodeMeta } from '../metadata/decode-meta.ts'
import { prune, pruneNonNullableNulls } from './pruning.ts'
import { validateScaleSpec, validateScaleStatus } from './scale.ts'
import { validateSchema } from './schema-validator.ts'
import { schemaVersions, type SchemaVersion } from './schema-version.ts'
import { fieldName, selectableFieldReader } from './selectable-fields.ts'
import { propertySchema, type CustomResourceDefinition } from './types.ts'

/**
 * The error types that prevent the CEL rules from running. Rules may assume that the object matches its schema, and these
 * errors mean that it does not.
 */
const blocking: ReadonlySet<string> = new Set([
  'FieldValueNotSupported',
  'FieldValueRequired',
  'FieldValueTooLong',
  'FieldValueTooMany',
  'FieldValueTypeInvalid',
])
const notChecked =
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation'

/** Converts stored objects to the form that clients read. */
export interface StoredForm {
  /** Returns a stored object as a GET would return it: pruned and defaulted with the CRD's current schema. */
  readonly read: (object: KubeObject) => KubeObject
}

/**
 * The registry strategy for the custom resources of one CRD version (`pkg/registry/customresource: strategy.go`).
 *
 * @param stored converts stored objects on read; by default they are returned unchanged
 */
export function customResourceStrategy(
  crd: CustomResourceDefinition,
  version: string,
  stored: StoredForm = { read: (object) => object },
): Strategy {
  const schemaVersion = schemaVersions(crd).get(version)
  if (schemaVersion === undefined) throw new TypeError(`${crd.metadata.name ?? ''} has no version ${version}`)
  const { group = '', names = {} } = crd.spec ?? {}
  const apiVersion = `${group}/${version}`
  const terminating = isTerminating(crd)
  const { selectableFields = [] } = schemaVersion.version
  const readFields = selectableFieldReader(selectableFields)
  const view = (object: KubeObject): KubeObject => ({ ...object, apiVersion })
  return {
    coerce: (object) => coerceObject(object, schemaVersion, crd.spec?.preserveUnknownFields === true),
    setDefaults: (object) => applyDefaults(object, schemaVersion.schema),
    prepareForCreate: (object) => {
      if (terminating) {
        const text = 'create not allowed while custom resource definition is terminating'
        throw newForbidden({ group, resource: names.plural ?? '' }, object.metadata.name ?? '', text)
      }
      if (schemaVersion.hasStatus) delete object['status']
      object.metadata.generation = 1
    },
    prepareForUpdate: (object, current, context) => {
      const old = stored.read(current)
      // A status update restores the fields outside `status` from `old`. Do not restore `apiVersion`: `old` is in the
      // request's version, but `object` must stay in the storage version.
      if (context.subresource === 'status') replaceStatus(object, { ...old, apiVersion: object.apiVersion! })
      else keepStatus(object, old, schemaVersion.hasStatus)
    },
    validate: (object) => {
      checkKind(object, group, names.kind ?? '')
      return validateNew(view(object), schemaVersion)
    },
    validateUpdate: (object, current, context) => {
      checkKind(object, group, names.kind ?? '')
      const { errors, warnings } = validateChanged(view(object), view(stored.read(current)), schemaVersion, context)
      for (const { message } of warnings) context.warn(message)
      return errors
    },
    canonicalize: normalizeLargeIntegers,
    warnings: finalizerWarnings,
    allowUnconditionalUpdate: false,
    ...(selectableFields.length > 0 && {
      // Match field selectors against the object as clients read it, after defaulting and pruning.
      fields: (object) => readFields(stored.read(object)),
    }),
    fieldLabels: Object.fromEntries(
      selectableFields.map(({ jsonPath = '' }) => [fieldName(jsonPath), fieldName(jsonPath)]),
    ),
  }
}

/**
 * Converts floats beyond 2^53 to integers, in place. Upstream stores such a float in JSON without a decimal point, so the
 * next read decodes it as an integer.
 */
function normalizeLargeIntegers(object: object): void {
  const left = [object as Record<string, unknown>]
  for (let value = left.pop(); value !== undefined; value = left.pop()) {
    for (const name of Object.keys(value)) {
      const item = value[name]
      if (typeof item === 'object' && item !== null) left.push(item as Record<string, unknown>)
      else if (typeof item === 'number' && Number.isInteger(item) && !Number.isSafeInteger(item)) {
        setOwn(value, name, untypedNumber(String(item)))
      }
    }
  }
}

/**
 * Throws a 422 if the object has the wrong kind, which no earlier step checks. The error is thrown instead of returned,
 * so that no other validation errors are reported with it.
 */
function checkKind(object: KubeObject, group: string, kind: string): void {
  if (object.kind === kind) return
  const given = { group, kind: object.kind ?? '' }
  throw newInvalid(given, object.metadata.name ?? '', [invalid('kind', object.kind ?? '', `must be ${kind}`)])
}

/** Whether a CRD is being deleted, together with its custom resources. */
function isTerminating(crd: CustomResourceDefinition): boolean {
  return (
    crd.metadata.deletionTimestamp != null ||
    crd.status?.conditions?.some((condition) => condition.type === 'Terminating' && condition.status === 'True') ===
      true
  )
}

/**
 * Prunes the fields that the version's schema does not specify, and normalizes the object's own and embedded metadata
 * (`pkg/apiserver: unstructuredSchemaCoercer`). Returns the paths of the pruned fields. Throws if metadata cannot be
 * decoded.
 */
export function coerceObject(
  object: KubeObject,
  version: SchemaVersion,
  preserveUnknownFields = false,
): readonly string[] {
  const meta = decodeMeta(object.metadata)
  if (meta.error !== undefined) throw new Error(meta.error)
  const unknown = coerceFields(object, version, preserveUnknownFields)
  object.metadata = meta.meta
  return [...meta.unknownFields.map((field) => `metadata.${field}`), ...unknown]
}

/** Like {@link coerceObject}, but skips the object's own metadata, which is already valid in a stored object. */
export function coerceFields(
  object: KubeObject,
  { schema }: SchemaVersion,
  preserveUnknownFields: boolean,
  { dropInvalidFields = false }: Pick<CoerceOptions, 'dropInvalidFields'> = {},
): readonly string[] {
  const unknown: string[] = []
  if (!preserveUnknownFields) {
    unknown.push(...prune(object, schema, true))
    pruneNonNullableNulls(object, schema)
  }
  const embedded = coerceMeta(nilPath, object, schema, { isResourceRoot: false, dropInvalidFields })
  if (embedded.error !== undefined) throw new Error(embedded.error.message)
  return [...unknown, ...embedded.unknownFields]
}

/**
 * For a status update, overwrites every field of `object` with its value in `current`, except for `status` and
 * `metadata.managedFields`.
 */
function replaceStatus(object: KubeObject, current: KubeObject): void {
  const { status } = object
  const { managedFields } = object.metadata
  const hadStatus = Object.hasOwn(object, 'status')
  for (const name of Object.keys(object)) if (!Object.hasOwn(current, name)) delete object[name]
  for (const [name, value] of Object.entries(copyJSON(current))) setOwn(object, name, value)
  if (managedFields === undefined) delete object.metadata.managedFields
  else object.metadata.managedFields = managedFields
  if (hadStatus) object['status'] = status
  else delete object['status']
}

/**
 * Prepares an update of the main resource. If the CRD has a status subresource, restores the current status. Then
 * increments the generation if anything outside `metadata` changed.
 */
function keepStatus(object: KubeObject, current: KubeObject, hasStatus: boolean): void {
  if (hasStatus) {
    if (Object.hasOwn(current, 'status')) object['status'] = copyJSON(current['status'])
    else delete object['status']
  }
  const { metadata: _, apiVersion: _v, ...now } = object
  const { metadata: _m, apiVersion: _a, ...before } = current
  if (!deepEqual(now, before)) object.metadata.generation = (current.metadata.generation ?? 0) + 1
}

function validateNew(object: KubeObject, version: SchemaVersion): FieldError[] {
  const { schema } = version
  const { scale } = version.subresources
  const errors = [
    ...validateSchema(nilPath, object, schema),
    ...validateScaleSpec(object, scale),
    ...validateScaleStatus(object, scale),
    ...validateMeta(nilPath, object, schema, false),
    ...validateLists(schema, object),
  ]
  return withRules(errors, object, undefined, version, undefined).errors
}

function validateChanged(
  object: KubeObject,
  current: KubeObject,
  version: SchemaVersion,
  context: StrategyContext,
): Validated {
  const { schema } = version
  const { scale } = version.subresources
  const correlation = new CorrelatedObject(object, current, schema)
  const errors: FieldError[] = []
  if (context.subresource === 'status') {
    // Skip schema validation if the new status is null and the old object had no status. Ratcheting treats that as
    // unchanged.
    const isStillEmpty = object['status'] === null && current['status'] === undefined
    if (Object.hasOwn(object, 'status') && !isStillEmpty) {
      const part = schema === undefined ? undefined : correlation.key('status')
      errors.push(...validateSchema(child(nilPath, 'status'), object['status'], propertySchema(schema, 'status'), part))
    }
  } else {
    errors.push(...validateSchema(nilPath, object, schema, correlation), ...validateScaleSpec(object, scale))
  }
  errors.push(...validateScaleStatus(object, scale))
  if (context.subresource !== 'status') errors.push(...validateMeta(nilPath, object, schema, false))
  const repeated = validateLists(schema, object)
  if (repeated.length > 0 && validateLists(schema, current).length === 0) errors.push(...repeated)
  return withRules(errors, object, current, version, correlation)
}

interface Validated {
  readonly errors: FieldError[]
  /** Errors in unchanged values, which ratcheting turns into warnings. */
  readonly warnings: readonly FieldError[]
}

/** Adds the errors of the CEL rules. The rules are skipped if there is already a blocking error. */
function withRules(
  errors: FieldError[],
  object: KubeObject,
  current: KubeObject | undefined,
  version: SchemaVersion,
  correlation: CorrelatedObject | undefined,
): Validated {
  const { cel } = version
  if (cel === undefined) return { errors, warnings: [] }
  if (errors.some((error) => blocking.has(error.type))) {
    return { errors: [...errors, invalid(nilPath, null, notChecked)], warnings: [] }
  }
  const found = cel.validate(nilPath, object, current, runtimeCelCostBudget, correlation)
  return { errors: [...errors, ...found.errors], warnings: found.warnings }
}
