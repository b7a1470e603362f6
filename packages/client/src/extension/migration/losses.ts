// Finds the values that a migration, or the removal of a version after it, would lose.
import type { KubeObject } from '../../index.ts'
import type { FieldSet } from '../../lib/field-set.ts'
import type { ObjectMeta } from '../../types.ts'
import { keptValuesOf } from '../resource/kept.ts'
import { fieldName, missingFields, schemaAt } from '../resource/paths.ts'
import { lostFields } from '../resource/saved-fields/format.ts'
import { PACKED, hasConversion, savedAnnotations, versionsWithSavedFields } from '../webhooks/conversion.ts'
import { unknownFields } from './owned-part.ts'
import { type MigratedResource, schemaOf } from './resource.ts'

/**
 * Returns an error message if rewriting the object could erase stored fields that the server hides.
 *
 * The server hides any stored field that the version's schema lacks. That happens if a user replaces an old version's
 * schema instead of writing conversion functions. The hidden fields are found in `managedFields`, which still lists
 * them.
 */
export function hiddenFieldsProblem(resource: MigratedResource, { metadata }: KubeObject): string | undefined {
  for (const { apiVersion = '', fieldsV1 } of (metadata as ObjectMeta | undefined)?.managedFields ?? []) {
    const name = apiVersion.split('/')[1] ?? ''
    const schema = schemaOf(resource, name)
    if (!schema || name === resource.storage || hasConversion(resource.versions[name])) continue
    const owned = (fieldsV1 as FieldSet | undefined)?.['f:spec'] ?? {}
    const hidden = unknownFields(owned, schemaAt(schema, ['spec']), 'spec').join(', ')
    if (hidden) return `rewriting it could erase ${hidden}; give ${name} its original schema and conversion functions`
  }
  return undefined
}

/** Names the values that the object holds in annotations for other versions, such as `spec.note of v1`. */
export function valuesOfOtherVersions(object: KubeObject): string[] {
  const kept = [...keptValuesOf(object).values()].flatMap((one) =>
    one ? `the kept value "${one.name}" of ${one.from}` : [],
  )
  return [...savedFieldsOf(object), ...kept]
}

/** Whether the values of other versions had to be compressed to fit in the object's annotations. */
export function hasLargeValues(object: KubeObject): boolean {
  return PACKED in savedAnnotations(object)
}

function savedFieldsOf(object: KubeObject): string[] {
  return versionsWithSavedFields(object).flatMap((name) =>
    lostFields(object, name).map((field) => `${field} of ${name}`),
  )
}

/**
 * Returns an error message if the spec lacks a required field while annotations still hold unconverted values. The
 * conversion functions may need the missing field to convert those values. An object can lack a required field if it
 * was created before the field was added.
 */
export function incompleteProblem(resource: MigratedResource, object: KubeObject): string | undefined {
  const schema = schemaOf(resource, resource.storage)!
  const missing = missingFields(object, schema).filter(([part]) => part === 'spec')
  const unconverted = savedFieldsOf(object)
  if (missing.length === 0 || unconverted.length === 0) return undefined
  return `it lacks ${fieldName(missing[0]!)}, while ${unconverted[0]} is not converted; set its missing fields`
}
