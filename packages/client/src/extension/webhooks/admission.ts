import { base64OfText } from '../../lib/platform.ts'
import { copyJSON, deepEqual, parseJSON, stringifyJSON } from '@freshread/core/apiserver'
import type { KubeObject, Status } from '../../index.ts'
import { abortable } from '../../lib/deadline.ts'
import { describeSecret, isRecord } from '../../lib/validate.ts'
import { type UsedResource, declareUse } from '../../registries/resource-uses.ts'
import type { UserInfo } from '../../types.ts'
import {
  type AdmissionContext,
  type AdmissionProblem,
  type AdmissionSettings,
  type AdmissionTarget,
  type AdmissionWebhookOptions,
  OPERATIONS,
  resolveAdmissionSettings,
} from './admission-options.ts'
import { savedAnnotations, withAnnotations, withoutSavedFields } from './conversion.ts'
import { namesInVersions } from './default-name.ts'
import { jsonPatch } from './json-patch.ts'
import { type Rounded, roundLargeIntegers } from './large-integers.ts'
import { type ReviewContext, reviewHandler } from './review.ts'
import { type Objects, convert, inVersion, problemsHiddenBy, readBackProblems, schemaProblems } from './versions.ts'
import type { Webhook } from './webhook.ts'

interface AdmissionRequest {
  readonly uid: string
  readonly operation: AdmissionContext['operation']
  /** The kind that the client wrote, before any conversion. */
  readonly requestKind?: { readonly version: string }
  readonly subResource?: string
  readonly name?: string
  readonly namespace?: string
  readonly userInfo?: UserInfo
  readonly dryRun?: boolean
  readonly object?: KubeObject | null
  readonly oldObject?: KubeObject | null
}

/**
 * Creates a webhook that validates or mutates a resource. Serve it with `runOperator`, and register it with
 * `operatorManifests`.
 *
 * @example
 * ```ts
 * const requireTeam = admissionWebhook({
 *   for: { apiVersion: 'apps/v1', resource: 'deployments' },
 *   validate: ({ metadata }) => (metadata.labels?.team ? [] : [{ field: 'metadata.labels.team', message: 'is required' }]),
 * })
 * ```
 * @remarks
 * A function that throws, times out or returns the wrong type denies the request. The error goes to the operator's log,
 * and not to the client.
 *
 * An integer beyond 2^53 is rounded before your function sees it. If the function leaves that number unchanged, or only
 * moves it to another field, the exact value is restored afterwards.
 *
 * @throws TypeError for a missing, unknown or invalid option
 * @see {@link AdmissionWebhookOptions.for} for the checks of a defined resource
 */
export function admissionWebhook<
  const Target extends AdmissionTarget,
  Subresource extends string | undefined = undefined,
>(options: AdmissionWebhookOptions<Target, Subresource>): Webhook {
  const settings = resolveAdmissionSettings(options)
  const { webhook, mutate } = settings
  const defined = 'versions' in options.for ? (options.for as UsedResource) : undefined
  const otherNames = namesInVersions(mutate ? 'mutate' : 'validate', webhook, Object.keys(defined?.versions ?? {}))
  const result: Webhook = {
    path: `/${webhook.name}`,
    aliases: otherNames.map((name) => `/${name}`),
    registration: { type: mutate ? 'mutating' : 'validating', webhook },
    fetch: reviewHandler<AdmissionRequest>({
      apiVersion: 'admission.k8s.io/v1',
      kind: 'AdmissionReview',
      // The new and the old object may each have 3 MiB.
      maxMebibytes: 7,
      timeoutSeconds: webhook.timeoutSeconds,
      problemOf(request) {
        if (!OPERATIONS.includes(request.operation!)) return `request.operation must be one of ${OPERATIONS.join(', ')}`
        const field = request.operation === 'DELETE' ? 'oldObject' : 'object'
        return isRecord(request[field]) ? undefined : `request.${field} must be an object`
      },
      respond: (request, host) => abortable(respond({ ...settings, ...host, request }), host.signal),
      fail(_error, isTimeout) {
        const message = `the webhook ${isTimeout ? 'timed out' : 'failed'}; its log has the details`
        return { allowed: false, status: { code: 500, reason: 'InternalError', message } }
      },
    }),
  }
  if (defined) declareUse(result, defined)
  return result
}

interface Review extends AdmissionSettings, ReviewContext {
  readonly request: AdmissionRequest
}

async function respond(review: Review): Promise<object> {
  const { request, signal } = review
  const { kind, metadata } = (request.object ?? request.oldObject)!
  const warnings: string[] = []
  const context: AdmissionContext = {
    operation: request.operation,
    // The requests of a deleteCollection have no name.
    name: request.name || (metadata?.name ?? ''),
    namespace: request.namespace,
    oldObject: undefined,
    userInfo: request.userInfo ?? {},
    dryRun: request.dryRun ?? false,
    signal,
    // The API server drops a warning that has a line break.
    warn: (message) => void warnings.push(String(message).replace(/\p{Cc}+/gu, ' ')),
  }

  if (review.mutate && (!request.object || onlyRemovesFinalizers(request))) return { allowed: true }
  const { problems = [], patch = [] } = await (review.mutate ? runMutate : runValidate)(review, context)
  if (problems.length > 0) return { allowed: false, warnings, status: denial(problems, kind, context.name) }
  return {
    allowed: true,
    warnings,
    ...(patch.length > 0 && { patchType: 'JSONPatch', patch: base64OfText(stringifyJSON(patch)) }),
  }
}

interface Outcome {
  readonly problems?: readonly AdmissionProblem[]
  readonly patch?: readonly object[]
}

async function runValidate(review: Review, given: AdmissionContext): Promise<Outcome> {
  const { validate, request } = review
  const unreadable = await readBackProblems(review)
  // The schemas explain a problem better, but checking them may need the conversion that has just failed.
  const invalid = await schemaProblems(review).catch((error: Error) =>
    unreadable.length > 0 ? [] : Promise.reject(error),
  )
  const invalidFields = invalid.length > 0 ? invalid : unreadable
  // Skip `validate` if the schemas reject the object, because it may assume valid input.
  if (invalidFields.length > 0 || !validate) return { problems: invalidFields }
  const { object, oldObject } = argumentsOf(await inVersion(review, review.defined?.storage)).value
  const context = { ...given, oldObject }
  const problems = checkProblems(await validate(object ?? oldObject!, context))
  if (problems.length === 0 || !onlyRemovesFinalizers(request)) return { problems }
  const oldProblems = checkProblems(await validate(copyJSON(oldObject!), { ...context, warn: () => {} }))
  // The update only removes finalizers, so ignore invalid fields that were already invalid in the old object. Keep the
  // problems that name no field, because they may be about the requesting user.
  return {
    problems: problems.filter((problem) => !problem.field || !oldProblems.some((old) => deepEqual(old, problem))),
  }
}

async function runMutate(review: Review, context: AdmissionContext): Promise<Outcome> {
  const { mutate, request } = review
  // Record denials here, so that they apply even if `mutate` catches the error that `deny` throws.
  const denials: AdmissionProblem[] = []
  const deny = (message: string): never => {
    if (typeof message !== 'string')
      throw new TypeError(`admissionWebhook: deny() takes a string, got ${describeSecret(message)}`)
    denials.push({ message })
    throw new Error(`The request was denied: ${message}`)
  }
  try {
    const stored = await inVersion(review, review.defined?.storage)
    const { value, restore } = argumentsOf(stored)
    const result = await mutate!(value.object!, { ...context, oldObject: value.oldObject, deny })
    if (denials.length > 0) return { problems: denials }
    if (result !== undefined && result !== value.object) {
      throw new TypeError(
        `admissionWebhook: "mutate" must edit the object in place and return nothing, got ${describeSecret(result)}`,
      )
    }
    const json = restore(parseJSON(stringifyJSON(value.object))) as KubeObject
    const edited = withAnnotations(json, savedAnnotations(stored.object!))
    if (deepEqual(edited, stored.object)) return {}
    const patched = await convert(review, edited, request.object!.apiVersion)
    return { problems: await problemsHiddenBy(review, patched), patch: jsonPatch(request.object, patched) }
  } catch (error) {
    // `mutate` may have thrown because the object is invalid: the API server has not validated it yet. If so, report
    // the invalid fields instead of the error.
    const problems = denials.length > 0 ? denials : await schemaProblems(review)
    if (problems.length === 0) throw error
    return { problems }
  }
}

/**
 * Copies the objects for `validate` or `mutate`, without the conversion annotations. A user's function might otherwise
 * reject or remove those annotations.
 */
function argumentsOf({ object, oldObject }: Objects): Rounded<Objects> {
  return roundLargeIntegers({
    object: object && withoutSavedFields(object),
    oldObject: oldObject && withoutSavedFields(oldObject),
  })
}

function checkProblems(result: unknown = []): readonly AdmissionProblem[] {
  const expected = 'admissionWebhook: "validate" must return nothing or an array of { field, message }'
  if (!Array.isArray(result)) throw new TypeError(`${expected}, got ${describeSecret(result)}`)
  for (const [index, item] of (result as unknown[]).entries()) {
    const { field = '', message } = Object(item) as Partial<AdmissionProblem>
    if (typeof field === 'string' && typeof message === 'string') continue
    throw new TypeError(`${expected} with string values; item ${index} is ${describeSecret(item)}`)
  }
  return result as AdmissionProblem[]
}

/**
 * Whether an update only removes finalizers from an object that is being deleted. Any change to its finalizers is a
 * removal, because the API server forbids adding one.
 */
function onlyRemovesFinalizers({ object, oldObject }: AdmissionRequest): boolean {
  if (!object || !oldObject?.metadata?.deletionTimestamp) return false
  return jsonPatch(oldObject, object).every(({ path }) => /^\/metadata\/(finalizers|managedFields)(\/|$)/.test(path))
}

/**
 * Builds the Status of a denied request: 422 if every problem names a field, and otherwise 403. For a 422, kubectl
 * prints only the per-field causes, so that status does not suit a problem without a field.
 */
function denial(problems: readonly AdmissionProblem[], kind: string | undefined, name: string): Status {
  const message = problems.map((problem) => [problem.field, problem.message].filter(Boolean).join(': ')).join('; ')
  if (!problems.every(({ field }) => field)) return { code: 403, reason: 'Forbidden', message }
  const causes = problems.map((problem) => ({
    reason: 'FieldValueInvalid',
    field: problem.field!,
    message: problem.message,
  }))
  return { code: 422, reason: 'Invalid', message, details: { kind: kind ?? '', name, causes } }
}
