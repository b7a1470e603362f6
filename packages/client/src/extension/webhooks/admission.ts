/*
 * Responds to admission reviews.
 *
 * The rules list only the storage version of a defined resource, because during a rollout they also apply to replicas that
 * know no other. The API server therefore converts a write before it has validated it. A round trip is exact, so converting
 * back gives the object as the client wrote it, and that object is checked against the schemas of its version.
 *
 * After the storage version has changed, the deployed rules may list another one. An object of any defined version is
 * therefore converted here for the user's function, and the changes of `mutate` are converted back.
 */
import { copyJSON, deepEqual, parseJSON, stringifyJSON } from '@freshread/core/apiserver'
import type { KubeObject, Status } from '../../index.ts'
import { abortable } from '../../lib/deadline.ts'
import { type UsedResource, declareUse } from '../../lib/resource-uses.ts'
import { describeValue, isRecord } from '../../lib/validate.ts'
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
import { type ResourceConversion, SAVED_FIELDS, withAnnotations } from './conversion.ts'
import { namesInVersions } from './default-name.ts'
import { jsonPatch } from './json-patch.ts'
import { type Rounded, roundLargeIntegers } from './large-integers.ts'
import { refinementProblems } from './refinements.ts'
import { type ReviewContext, reviewHandler } from './review.ts'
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
 * For a defined resource, a webhook without `mutate` first runs the schemas, which enforces their refinements. It
 * checks a spec only if the request changes it. To check the status, add a webhook with `subresource: 'status'`. A
 * write to the `scale` subresource has no spec to check, so only the CRD's own rules apply to it.
 *
 * A function that throws, times out or returns the wrong type denies the request. The error goes to the operator's log,
 * and not to the client. An integer beyond 2^53 reaches the function as a nearby number, and keeps its exact value if the
 * function leaves or moves it. A review may have up to 7 MiB.
 *
 * @throws TypeError for a missing, unknown or invalid option
 * @example
 * ```ts
 * const requireTeam = admissionWebhook({
 *   for: { apiVersion: 'apps/v1', resource: 'deployments' },
 *   validate: ({ metadata }) => (metadata.labels?.team ? [] : [{ field: 'metadata.labels.team', message: 'is required' }]),
 * })
 * ```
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
    ...(patch.length > 0 && { patchType: 'JSONPatch', patch: base64(stringifyJSON(patch)) }),
  }
}

interface Outcome {
  readonly problems?: readonly AdmissionProblem[]
  readonly patch?: readonly object[]
}

async function runValidate(review: Review, given: AdmissionContext): Promise<Outcome> {
  const { validate, request } = review
  const invalidFields = await schemaProblems(review)
  // The function may rely on the schemas.
  if (invalidFields.length > 0 || !validate) return { problems: invalidFields }
  const { object, oldObject } = argumentsOf(await inVersion(review, review.defined?.storage)).value
  const context = { ...given, oldObject }
  const problems = checkProblems(await validate(object ?? oldObject!, context))
  if (problems.length === 0 || !onlyRemovesFinalizers(request)) return { problems }
  const oldProblems = checkProblems(await validate(copyJSON(oldObject!), { ...context, warn: () => {} }))
  // A problem without a field may concern the user instead of the object.
  return {
    problems: problems.filter((problem) => !problem.field || !oldProblems.some((old) => deepEqual(old, problem))),
  }
}

async function runMutate(review: Review, context: AdmissionContext): Promise<Outcome> {
  const { mutate, request } = review
  // A denial holds even if the function catches its error.
  const denials: AdmissionProblem[] = []
  const deny = (message: string): never => {
    denials.push({ message: String(message) })
    throw new Error(`The request was denied: ${message}`)
  }
  try {
    const stored = await inVersion(review, review.defined?.storage)
    const { value, restore } = argumentsOf(stored)
    const result = await mutate!(value.object!, { ...context, oldObject: value.oldObject, deny })
    if (denials.length > 0) return { problems: denials }
    if (result !== undefined && result !== value.object) {
      throw new TypeError(
        `admissionWebhook: "mutate" must edit the object in place and return nothing, got ${describeValue(result)}`,
      )
    }
    const json = restore(parseJSON(stringifyJSON(value.object))) as KubeObject
    const edited = withAnnotations(json, savedAnnotations(stored.object!))
    if (deepEqual(edited, stored.object)) return {}
    const patched = await convert(review, edited, request.object!.apiVersion!)
    return { problems: await problemsHiddenByDefaults(review, patched), patch: jsonPatch(request.object, patched) }
  } catch (error) {
    // The API server validates after it mutates, so a function may have failed because the object is invalid.
    const problems = denials.length > 0 ? denials : await schemaProblems(review)
    if (problems.length === 0) throw error
    return { problems }
  }
}

/**
 * After a patch, the API server applies the defaults of the version that it sent, and then converts back. Such a default must
 * not supply a field that the written version requires. Other problems are left to validation, as a later webhook may fix them.
 */
async function problemsHiddenByDefaults(review: Review, patched: KubeObject): Promise<readonly AdmissionProblem[]> {
  const { request } = review
  const defaulted = conversionOf(review)?.withDefaults(patched) ?? patched
  if (patched.apiVersion?.endsWith(`/${request.requestKind?.version}`) || deepEqual(defaulted, patched)) return []
  const check = (object: KubeObject): Promise<readonly AdmissionProblem[]> =>
    schemaProblems({ ...review, request: { ...request, object } })
  const problems = await check(patched)
  const remaining = problems.length > 0 ? await check(defaulted) : []
  return problems.filter(({ field }) => !remaining.some((other) => other.field === field))
}

/** Checks the version that the client wrote first, because the user knows its field paths, and `toStorage` may rely on it. */
async function schemaProblems(review: Review): Promise<readonly AdmissionProblem[]> {
  const { defined, request } = review
  if (!defined || !request.object) return []
  // During an upgrade, the CRD may have a version that this replica does not know.
  const written = [request.requestKind?.version ?? ''].filter((name) => Object.hasOwn(defined.versions, name))
  for (const name of new Set([...written, defined.storage])) {
    const problems = await refinementProblems(defined, await inVersion(review, name))
    if (problems.length > 0) return problems
  }
  return []
}

interface Objects {
  readonly object: KubeObject | undefined
  readonly oldObject: KubeObject | undefined
}

/** The request's objects in a version of the defined resource. Without one, they stay as they are. */
async function inVersion(review: Review, version: string | undefined): Promise<Objects> {
  const one = async (object: KubeObject | null | undefined): Promise<KubeObject | undefined> =>
    object && version ? convert(review, object, `${review.defined!.group}/${version}`) : (object ?? undefined)
  return { object: await one(review.request.object), oldObject: await one(review.request.oldObject) }
}

async function convert(review: Review, object: KubeObject, apiVersion: string): Promise<KubeObject> {
  if (!review.defined || object.apiVersion === apiVersion) return object
  return conversionOf(review)?.convert(object, apiVersion, review.onError) ?? { ...object, apiVersion }
}

function conversionOf({ defined }: Review): ResourceConversion | undefined {
  return (defined as { conversionWebhook?: ResourceConversion } | undefined)?.conversionWebhook
}

/** Copies for a user's function. They lack the saved fields of other versions, which a function could reject or drop. */
function argumentsOf({ object, oldObject }: Objects): Rounded<Objects> {
  const visible = (one: KubeObject | undefined): KubeObject | undefined =>
    one && withAnnotations(one, Object.fromEntries(Object.keys(savedAnnotations(one)).map((key) => [key, undefined])))
  return roundLargeIntegers({ object: visible(object), oldObject: visible(oldObject) })
}

function savedAnnotations({ metadata }: KubeObject): Record<string, string> {
  return Object.fromEntries(Object.entries(metadata?.annotations ?? {}).filter(([key]) => key.includes(SAVED_FIELDS)))
}

function checkProblems(result: unknown = []): readonly AdmissionProblem[] {
  const expected = 'admissionWebhook: "validate" must return nothing or an array of { field, message }'
  if (!Array.isArray(result)) throw new TypeError(`${expected}, got ${describeValue(result)}`)
  for (const [index, item] of (result as unknown[]).entries()) {
    const { field = '', message } = Object(item) as Partial<AdmissionProblem>
    if (typeof field === 'string' && typeof message === 'string') continue
    throw new TypeError(`${expected} with string values; item ${index} is ${describeValue(item)}`)
  }
  return result as AdmissionProblem[]
}

/** The API server does not allow adding a finalizer to an object that is being deleted. */
function onlyRemovesFinalizers({ object, oldObject }: AdmissionRequest): boolean {
  if (!object || !oldObject?.metadata?.deletionTimestamp) return false
  return jsonPatch(oldObject, object).every(({ path }) => /^\/metadata\/(finalizers|managedFields)(\/|$)/.test(path))
}

/** For the reason Invalid, kubectl prints the causes instead of the message, and each of them needs a field. */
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

function base64(text: string): string {
  return btoa(Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(''))
}
