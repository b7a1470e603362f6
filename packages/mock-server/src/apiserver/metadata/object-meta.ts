import type { ObjectMeta, OwnerReference } from '@freshread/core'
import {
  forbidden,
  goQuote,
  invalid,
  isLabelKey,
  notSupported,
  required,
  tooLong,
  type FieldError,
} from '@freshread/core/apiserver'
import { FOREGROUND, ORPHAN, STANDARD_FINALIZERS } from '../resources/finalizers.ts'
import type { Resource } from '../resources/resource.ts'
import { validateFieldManager } from './field-manager.ts'
import { validateAnnotations, validateLabels } from './labels.ts'
import { isDNSLabel, maskTrailingDash, type Check } from '../../lib/validation/names.ts'

/*
 * Validation of the metadata that every object has (`apimachinery: pkg/api/validation/objectmeta.go`).
 */

const MAX_SUBRESOURCE_LENGTH = 256
const IMMUTABLE = 'field is immutable'

/** Validates metadata on create, after the name has been generated (upstream's `ValidateObjectMeta`). */
export function validateObjectMeta(
  meta: ObjectMeta,
  namespaced: boolean,
  checkName: Check,
  path = 'metadata',
): FieldError[] {
  const errors = validateObjectName(meta, checkName, path)
  const { namespace = '' } = meta
  if (namespaced) {
    if (namespace === '') errors.push(required(`${path}.namespace`, ''))
    else for (const text of isDNSLabel(namespace)) errors.push(invalid(`${path}.namespace`, namespace, text))
  } else if (namespace !== '') errors.push(forbidden(`${path}.namespace`, 'not allowed on this type'))

  errors.push(...validateGeneration(meta, path), ...validateLabels(`${path}.labels`, meta.labels ?? {}))
  errors.push(...validateAnnotations(`${path}.annotations`, meta.annotations ?? {}))
  errors.push(...validateOwnerReferences(meta.ownerReferences, `${path}.ownerReferences`))
  errors.push(...validateFinalizers(meta.finalizers, `${path}.finalizers`))
  errors.push(...validateManagedFields(meta, path))
  return errors
}

/** The part of {@link validateObjectMeta} that checks `name` and `generateName`. */
export function validateObjectName(meta: ObjectMeta, checkName: Check, path = 'metadata'): FieldError[] {
  const errors: FieldError[] = []
  const { generateName = '', name = '' } = meta
  if (generateName !== '') {
    for (const text of checkName(maskTrailingDash(generateName)))
      errors.push(invalid(`${path}.generateName`, generateName, text))
  }
  if (name === '') errors.push(required(`${path}.name`, 'name or generateName is required'))
  else for (const text of checkName(name)) errors.push(invalid(`${path}.name`, name, text))
  return errors
}

/**
 * Validates a change of metadata (upstream's `ValidateObjectMetaUpdate`).
 *
 * @param isAlreadyValid whether `meta` has already passed {@link validateObjectMeta}. If so, the checks that both
 *   functions perform are not repeated.
 */
export function validateObjectMetaUpdate(
  meta: ObjectMeta,
  current: ObjectMeta,
  isAlreadyValid: boolean,
  path = 'metadata',
): FieldError[] {
  const errors: FieldError[] = []
  if (isSet(current.deletionTimestamp)) {
    const old = new Set(current.finalizers)
    const extra = [...new Set(meta.finalizers ?? [])].filter((finalizer) => !old.has(finalizer)).sort()
    if (extra.length > 0) {
      const list = `[]string{${extra.map((finalizer) => goQuote(finalizer)).join(', ')}}`
      const text = `no new finalizers can be added if the object is being deleted, found new finalizers ${list}`
      errors.push(forbidden(`${path}.finalizers`, text))
    }
  }
  if ((meta.resourceVersion ?? '') === '') {
    errors.push(invalid(`${path}.resourceVersion`, meta.resourceVersion ?? '', 'must be specified for an update'))
  }
  errors.push(...validateGeneration(meta, path))
  if ((meta.generation ?? 0) < (current.generation ?? 0)) {
    errors.push(invalid(`${path}.generation`, meta.generation ?? 0, 'must not be decremented'))
  }
  const immutable = [
    'name',
    'namespace',
    'uid',
    'creationTimestamp',
    'deletionTimestamp',
    'deletionGracePeriodSeconds',
  ] as const
  for (const field of immutable) {
    const value = meta[field]
    if ((isSet(value) ? value : undefined) !== (isSet(current[field]) ? current[field] : undefined)) {
      errors.push(invalid(`${path}.${field}`, value ?? null, IMMUTABLE))
    }
  }
  if (isAlreadyValid) return errors
  errors.push(...validateLabels(`${path}.labels`, meta.labels ?? {}))
  errors.push(...validateAnnotations(`${path}.annotations`, meta.annotations ?? {}))
  errors.push(...validateOwnerReferences(meta.ownerReferences, `${path}.ownerReferences`))
  errors.push(...validateManagedFields(meta, path))
  return errors
}

const isSet = (value: unknown): boolean => value !== undefined && value !== null && value !== ''

function validateGeneration(meta: ObjectMeta, path: string): FieldError[] {
  const { generation = 0 } = meta
  return generation < 0 ? [invalid(`${path}.generation`, generation, 'must be greater than or equal to 0')] : []
}

function validateOwnerReferences(references: readonly OwnerReference[] | undefined, path: string): FieldError[] {
  const errors: FieldError[] = []
  let controller: string | undefined
  for (const [index, reference] of (references ?? []).entries()) {
    const at = `${path}[${index}]`
    const { apiVersion = '', kind = '', name = '', uid = '' } = reference
    if (apiVersion === '') errors.push(required(`${at}.apiVersion`, 'must not be empty'))
    else if (!/^[^/]+(\/[^/]+)?$/.test(apiVersion)) {
      errors.push(invalid(`${at}.apiVersion`, apiVersion, 'must be <group>/<version> or <version>'))
    }
    if (kind === '') errors.push(required(`${at}.kind`, 'must not be empty'))
    if (name === '') errors.push(required(`${at}.name`, 'must not be empty'))
    if (uid === '') errors.push(required(`${at}.uid`, 'must not be empty'))
    if (apiVersion === 'v1' && kind === 'Event') {
      errors.push(invalid(at, reference, '/v1, Kind=Event is disallowed from being an owner'))
    }
    if (reference.controller !== true) continue
    const here = `${kind}/${name}`
    if (controller === undefined) controller = here
    else {
      const text = `Only one reference can have Controller set to true. Found "true" in references for ${controller} and ${here}`
      errors.push(invalid(path, references, text))
    }
  }
  return errors
}

function validateFinalizers(finalizers: readonly string[] | undefined, path: string): FieldError[] {
  const errors: FieldError[] = []
  for (const finalizer of finalizers ?? []) {
    for (const text of isLabelKey(finalizer)) errors.push(invalid(path, finalizer, text))
  }
  if (finalizers?.includes(ORPHAN) && finalizers.includes(FOREGROUND)) {
    errors.push(invalid(path, finalizers, `finalizer ${ORPHAN} and ${FOREGROUND} cannot be both set`))
  }
  return errors
}

/**
 * Rejects a finalizer that is neither a standard one nor prefixed with a domain. Only built-in kinds have this check
 * (`pkg/apis/core/validation: validateKubeFinalizerName`).
 */
export function validateKubeFinalizers(meta: ObjectMeta, path = 'metadata'): FieldError[] {
  const text = 'name is neither a standard finalizer name nor is it fully qualified'
  return (meta.finalizers ?? []).flatMap((finalizer, index) =>
    finalizer.includes('/') || STANDARD_FINALIZERS.has(finalizer)
      ? []
      : [invalid(`${path}.finalizers[${index}]`, finalizer, text)],
  )
}

/** Whether a resource's metadata gets the extra checks that apply to built-in kinds, such as `validateKubeFinalizers`. */
export function isKubeKind({ builtIn, strategy }: Resource): boolean {
  return builtIn && strategy.plainMetadata !== true
}

function validateManagedFields(meta: ObjectMeta, metaPath: string): FieldError[] {
  const errors: FieldError[] = []
  for (const [index, entry] of (meta.managedFields ?? []).entries()) {
    const path = `${metaPath}.managedFields[${index}]`
    const { operation = '', fieldsType = '', manager = '', subresource = '' } = entry
    if (operation === '') errors.push(required(`${path}.operation`, 'must not be empty'))
    else if (operation !== 'Apply' && operation !== 'Update') {
      errors.push(notSupported(`${path}.operation`, operation, ['Apply', 'Update']))
    }
    if (fieldsType !== '' && fieldsType !== 'FieldsV1') {
      errors.push(invalid(`${path}.fieldsType`, fieldsType, 'must be `FieldsV1`'))
    }
    errors.push(...validateFieldManager(manager, `${path}.manager`))
    if (subresource.length > MAX_SUBRESOURCE_LENGTH) errors.push(tooLong(`${path}.subresource`, MAX_SUBRESOURCE_LENGTH))
  }
  return errors
}
