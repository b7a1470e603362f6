import { newInvalid, type FieldError, forbidden, notSupported, required } from '@freshread/core/apiserver'
import { firstValue, queryBoolean, type Query } from '../../wire/query.ts'
import { validateFieldManager } from '../../metadata/field-manager.ts'
import type { FieldValidation } from '../../../lib/go/decode-object.ts'

/** Options of a create, update or patch (`apimachinery: CreateOptions, UpdateOptions, PatchOptions`). */
export interface WriteOptions {
  readonly dryRun: boolean
  /** The `fieldManager` query parameter, or `''` if it is absent. */
  readonly fieldManager: string
  readonly fieldValidation: FieldValidation
  /** Whether a server-side apply takes over conflicting fields. Undefined unless a patch request sets `force`. */
  readonly force: boolean | undefined
}

const FIELD_VALIDATIONS: ReadonlySet<string> = new Set(['', 'Ignore', 'Strict', 'Warn'])
const META_GROUP = 'meta.k8s.io'

/**
 * Reads and validates the options of a write from its query. Throws a 422 for invalid options.
 *
 * @param kind `CreateOptions`, `UpdateOptions` or `PatchOptions`
 * @param apply whether the patch is a server-side apply
 */
export function writeOptions(query: Query, kind: string, apply?: boolean): WriteOptions {
  const dryRun = query.get('dryRun') ?? []
  const fieldManager = firstValue(query, 'fieldManager') ?? ''
  const fieldValidation = firstValue(query, 'fieldValidation') ?? ''
  const force = kind === 'PatchOptions' ? queryBoolean(query, 'force') : undefined

  const errors: FieldError[] = []
  if (kind === 'PatchOptions') {
    if (apply === true) {
      if (fieldManager === '') errors.push(required('fieldManager', 'is required for apply patch'))
    } else if (force !== undefined) errors.push(forbidden('force', 'may not be specified for non-apply patch'))
  }
  errors.push(...validateFieldManager(fieldManager, 'fieldManager'), ...validateDryRun(dryRun))
  if (!FIELD_VALIDATIONS.has(fieldValidation)) {
    errors.push(notSupported('fieldValidation', fieldValidation, [...FIELD_VALIDATIONS]))
  }
  if (errors.length > 0) throw newInvalid({ group: META_GROUP, kind }, '', errors)
  return {
    dryRun: dryRun.length > 0,
    fieldManager,
    fieldValidation: fieldValidation === '' ? 'Warn' : (fieldValidation as FieldValidation),
    force,
  }
}

/** Accepts only `All` as a value of `dryRun` (`apimachinery: pkg/apis/meta/v1/validation: ValidateDryRun`). */
export function validateDryRun(values: readonly string[]): FieldError[] {
  return values.every((value) => value === 'All') ? [] : [notSupported('dryRun', values, ['All'])]
}
