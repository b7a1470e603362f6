/*
 * Reviews an object of a defined resource as its client wrote it.
 *
 * A webhook's rules list only the storage version, because older replicas in a rollout may not know the other versions.
 * The API server therefore converts each write to the storage version, before validating it. This file converts the
 * object back, and checks it against the schemas of the client's version. If the conversion is lossless, that is
 * exactly the object that the client wrote.
 *
 * After the storage version has changed, the deployed rules may list another one. An object of any defined version is
 * therefore converted here for the user's function, and the changes of `mutate` are converted back.
 */
import { deepEqual } from '@freshread/core/apiserver'
import type { KubeObject } from '../../index.ts'
import { messageOf } from '../../lib/platform.ts'
import { fieldsOf } from '../../lib/thrown.ts'
import type { AdmissionProblem, AdmissionSettings } from './admission-options.ts'
import {
  KEPT_VALUES,
  PACKED,
  type ResourceConversion,
  hasConversion,
  savedAnnotations,
  versionsWithSavedFields,
  withAnnotations,
  withoutSavedFields,
} from './conversion.ts'
import { refinementProblems } from './refinements.ts'
import type { ReviewContext } from './review.ts'

interface Review extends Pick<AdmissionSettings, 'defined'>, Pick<ReviewContext, 'onError' | 'session'> {
  readonly request: {
    readonly requestKind?: { readonly version: string }
    readonly object?: KubeObject | null
    readonly oldObject?: KubeObject | null
  }
}

export interface Objects {
  readonly object: KubeObject | undefined
  readonly oldObject: KubeObject | undefined
}

type Problems = readonly AdmissionProblem[]
type Method = 'convert' | 'convertAsWritten'

/** Converts the request's `object` and `oldObject` to `version`. Returns them unchanged if `version` is undefined. */
export async function inVersion(
  review: Review,
  version: string | undefined,
  method: Method = 'convert',
): Promise<Objects> {
  const one = async (object: KubeObject | null | undefined): Promise<KubeObject | undefined> =>
    object && version ? convert(review, object, `${review.defined!.group}/${version}`, method) : (object ?? undefined)
  return { object: await one(review.request.object), oldObject: await one(review.request.oldObject) }
}

/** Converts an object in process. An object without an apiVersion, as in a unit test, is returned unchanged. */
export async function convert(
  review: Review,
  object: KubeObject,
  apiVersion: string | undefined,
  method: Method = 'convert',
): Promise<KubeObject> {
  if (!review.defined || !apiVersion || (object.apiVersion ?? apiVersion) === apiVersion) return object
  return (
    conversionOf(review)?.[method](object, apiVersion, review.onError, review.session) ?? {
      ...object,
      apiVersion,
    }
  )
}

/**
 * Validates the object against the resource's schemas. The version that the client wrote is checked first, because the
 * user knows its field paths, and `toStorage` may assume valid input.
 */
export async function schemaProblems(review: Review): Promise<Problems> {
  const { defined, request } = review
  if (!defined || !request.object) return []
  // Also check the versions with saved fields, because a client can set those fields by editing the annotations.
  const isEdited = !deepEqual(savedAnnotations(request.object), savedAnnotations(request.oldObject ?? {}))
  const isDirect = (request.requestKind?.version ?? defined.storage) === defined.storage
  const edited = isEdited && isDirect ? versionsWithSavedFields(request.object) : []
  // During an upgrade, the CRD may have a version that this replica does not know.
  const isKnown = (name: string): boolean =>
    Object.hasOwn(defined.versions, name) && (!!conversionOf(review) || !hasConversion(defined.versions[name]))
  for (const name of new Set([request.requestKind?.version ?? '', defined.storage, ...edited].filter(isKnown))) {
    const problems = await refinementProblems(defined, name, await inVersion(review, name, 'convertAsWritten'))
    if (problems.length > 0) return problems
  }
  return keptValueProblems(review, request.object)
}

/** Refuses a change that a served version could not read, because the object would fail every list of that version. */
export async function readBackProblems(review: Review): Promise<Problems> {
  const { defined, request } = review
  const [after, before] = [fieldsOf(request.object), fieldsOf(request.oldObject)]
  const field = ['spec', 'status'].find((part) => !deepEqual(after[part], before[part]))
  // During an upgrade, the object may have a version that this replica does not know.
  const isKnown = Object.hasOwn(defined?.versions ?? {}, String(after.apiVersion).split('/')[1] ?? '')
  if (!defined || !request.object || !field || !isKnown) return []
  for (const [name, version] of Object.entries(defined.versions)) {
    if (!hasConversion(version) || fieldsOf(version).served === false) continue
    try {
      await convert(review, request.object, `${defined.group}/${name}`, 'convertAsWritten')
    } catch (error) {
      return [{ field, message: `cannot be read as ${name}: ${messageOf(error)}` }]
    }
  }
  return []
}

/** Validates edits to `kept` annotations. A kept value may belong to any version, so every version is checked. */
async function keptValueProblems(review: Review, object: KubeObject): Promise<Problems> {
  const { defined, request } = review
  const [before, after] = [savedAnnotations(request.oldObject ?? {}), savedAnnotations(object)]
  const edited = Object.keys(after).filter(
    (key) => (key.startsWith(KEPT_VALUES) || key === PACKED) && after[key] !== before[key],
  )
  if (edited.length === 0 || !conversionOf(review)) return []
  const oldObject = withAnnotations(object, Object.fromEntries(edited.map((key) => [key, before[key]])))
  const edit = { ...review, request: { object, oldObject } }
  for (const name of Object.keys(defined!.versions)) {
    const problems = await refinementProblems(defined!, name, await inVersion(edit, name, 'convertAsWritten'))
    if (problems.length > 0) return problems
  }
  return []
}

/**
 * Returns the schema violations in the client's object that a mutation would hide. They must be reported now, because
 * validating webhooks see only `patched`, the result of `mutate`. Violations that remain visible are not returned,
 * because a later webhook may fix them.
 */
export async function problemsHiddenBy(review: Review, patched: KubeObject): Promise<Problems> {
  const { request } = review
  const conversion = conversionOf(review)
  const version = request.requestKind?.version
  if (!conversion || !version || patched.apiVersion?.endsWith(`/${version}`)) return []
  const onlyIn = async (object: KubeObject, other: KubeObject): Promise<Problems> => {
    if (deepEqual(object, other)) return []
    const problems = await schemaProblems({ ...review, request: { ...request, object } })
    const remaining =
      problems.length > 0 ? await schemaProblems({ ...review, request: { ...request, object: other } }) : []
    return problems.filter(({ field }) => !remaining.some((one) => one.field === field))
  }
  // Report invalid values that the conversion replaced. `mutate` never saw them, so it cannot have meant to fix them.
  const replaced = await onlyIn(request.object!, withoutSavedFields(request.object!))
  // Otherwise, report required fields that the client omitted, if the defaults of `patched` would hide the omission.
  return replaced.length > 0 ? replaced : onlyIn(patched, conversion.withDefaults(patched))
}

function conversionOf({ defined }: Review): ResourceConversion | undefined {
  const webhook = (defined as { conversionWebhook?: object } | undefined)?.conversionWebhook
  return webhook && 'convert' in webhook ? (webhook as ResourceConversion) : undefined
}
