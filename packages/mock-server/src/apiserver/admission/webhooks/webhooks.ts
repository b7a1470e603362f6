import type { KubeObject } from '@freshread/core'
import { goQuote, messageOf, newBadRequest, newForbidden, newInternalError } from '@freshread/core/apiserver'
import { onceForEach } from '../../../lib/memoize.ts'
import { ExpressionCompiler } from '../../expressions/compiler.ts'
import { decodeBase64 } from '../../../lib/go/base64.ts'
import { parseGoJson } from '../../../lib/go/json.ts'
import { checkOperations, patchJson } from '../../patch/json-patch.ts'
import type { AdmissionResource } from '../../resources/admission-objects.ts'
import { fieldsAt, listAt, numberAt, semanticEqual, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import type { Resource } from '../../resources/resource.ts'
import { newUid } from '../../resources/system-fields.ts'
import { withAuthorizer } from '../cel-authorizer.ts'
import { admissionRequest, attributesOf, type Attributes, type VersionedWrite } from '../attributes.ts'
import { compileConditions, conditionsHold } from '../conditions.ts'
import { matchesSelectors, matchRules } from '../matching.ts'
import type { AdmissionPlugin, AdmissionWrite } from '../plugin.ts'
import { Reinvocation, type PluginReinvocation } from '../reinvocation.ts'
import { variablesOf } from '../variables.ts'
import { ConversionError, unversioned, versioned, versionsOf, withPatched } from '../versioned-write.ts'
import { verifyAdmissionResponse, rejection, type Verdict } from './admission-response.ts'
import { callWebhook } from '../../webhook-client/call.ts'
import { WebhookFailure } from '../../webhook-client/network.ts'
import { annotateFailedOpen, annotateMutation } from './audit-annotations.ts'

/*
 * Calls the admission webhooks that match a write (`apiserver: pkg/admission/plugin/webhook`).
 */

/** Calls all matching validating webhooks in parallel. The first denial in configuration order becomes the response. */
export const validatingAdmissionWebhook: AdmissionPlugin = {
  validate: (write) =>
    hasWebhooks(write, 'validatingwebhookconfigurations')
      ? attributesOf(write).then(callValidatingWebhooks)
      : undefined,
}

/** Calls the matching mutating webhooks one after the other. */
export const mutatingAdmissionWebhook: AdmissionPlugin = {
  admit(write) {
    if (!hasWebhooks(write, 'mutatingwebhookconfigurations')) return undefined
    const invocations = (write.reinvocation ??= new Reinvocation()).of('MutatingAdmissionWebhook')
    return attributesOf(write).then(async (attributes) => {
      write.object = await callMutatingWebhooks(attributes, invocations)
    })
  },
}

/** Whether any webhook could apply to a write. Resources in `admissionregistration.k8s.io` are exempt. */
function hasWebhooks({ scope }: AdmissionWrite, configurations: AdmissionResource): boolean {
  const { host, resource } = scope
  if (host.webhooks === undefined || host.admissionObjects.of(configurations).size === 0) return false
  return resource.group !== 'admissionregistration.k8s.io'
}

interface Hook {
  /** `<configuration name>/<webhook name>`. */
  readonly id: string
  readonly configuration: string
  readonly fields: Fields
}

function hooksOf(configurations: ReadonlyMap<string, KubeObject>): readonly Hook[] {
  return [...configurations].flatMap(([name, configuration]) =>
    listAt(configuration, 'webhooks').map((fields) => ({
      id: `${name}/${stringAt(fields, 'name')}`,
      configuration: name,
      fields,
    })),
  )
}

/** Returns the write that is being admitted, converted to the API version of `resource`. */
type InVersion = (resource: Resource) => Promise<VersionedWrite>

async function callValidatingWebhooks(attributes: Attributes): Promise<void> {
  const hooks = hooksOf(attributes.scope.host.admissionObjects.of('validatingwebhookconfigurations'))
  const versions = versionsOf(attributes)
  const inVersion: InVersion = (resource) =>
    versions(resource).catch((error: unknown) => {
      throw error instanceof ConversionError ? newInternalError(error.message) : error
    })
  const wanted: { readonly hook: Hook; readonly write: VersionedWrite }[] = []
  for (const hook of hooks) {
    const resource = await matches(attributes, hook.fields, inVersion)
    if (resource !== undefined) wanted.push({ hook, write: await inVersion(resource) })
  }
  const calls = await Promise.allSettled(
    wanted.map(async ({ hook: { fields }, write }, index) => {
      const verdict = await callHook(attributes, fields, write, false)
      const call = { webhook: stringAt(fields, 'name'), round: 0, index }
      if (verdict === undefined) annotateFailedOpen(attributes.scope.audit, 'validating', call)
    }),
  )
  for (const call of calls) if (call.status === 'rejected') throw call.reason
}

/**
 * Calls the mutating webhooks in order, and returns the final object. Between calls, the object is converted only if the
 * next webhook needs a different version.
 */
async function callMutatingWebhooks(
  attributes: Attributes,
  invocations: PluginReinvocation,
): Promise<KubeObject | undefined> {
  const hooks = hooksOf(attributes.scope.host.admissionObjects.of('mutatingwebhookconfigurations'))
  let current = attributes
  let write: VersionedWrite | undefined
  const inVersion: InVersion = async (resource) => {
    if (write?.resource === resource) return write
    try {
      current = await unversioned(current, write)
      return (write = await versioned(current, resource))
    } catch (error) {
      // Upstream wraps a conversion error in an internal error twice, so the message has the prefix twice.
      throw error instanceof ConversionError ? newInternalError(newInternalError(error.message).message) : error
    }
  }
  invocations.begin(attributes.object)
  for (const [index, hook] of hooks.entries()) {
    const { id, fields } = hook
    const resource = await matches({ ...current, object: (write ?? current).object }, fields, inVersion)
    if (resource === undefined || invocations.skips(id)) continue
    const before = await inVersion(resource)
    write = await mutated(current, hook, before, { round: invocations.round, index })
    invocations.invoked(
      id,
      !semanticEqual(write.object, before.object),
      stringAt(fields, 'reinvocationPolicy') === 'IfNeeded',
    )
  }
  const { object } = await unversioned(current, write)
  invocations.end(object)
  return object
}

/** Calls one mutating webhook, and records the result in the audit log. */
async function mutated(
  attributes: Attributes,
  { configuration, fields }: Hook,
  before: VersionedWrite,
  place: { readonly round: number; readonly index: number },
): Promise<VersionedWrite> {
  const { audit } = attributes.scope
  const call = { configuration, webhook: stringAt(fields, 'name'), ...place }
  let write = before
  let patch: readonly Fields[] | undefined
  try {
    const verdict = await callHook(attributes, fields, before, true)
    if (verdict === undefined) annotateFailedOpen(audit, 'mutation', call)
    else {
      write = patched(attributes, fields, before, verdict)
      if (audit !== undefined) patch = operationsOf(fields, verdict)
    }
    return write
  } finally {
    if (audit !== undefined)
      annotateMutation(audit, call, { mutated: !semanticEqual(write.object, before.object), patch })
  }
}

/** If a webhook matches the write, returns the resource in the version that the webhook's rules name. */
async function matches(attributes: Attributes, hook: Fields, inVersion: InVersion): Promise<Resource | undefined> {
  if (!matchesSelectors(attributes, hook)) return undefined
  const resource = matchRules(attributes, listAt(hook, 'rules'), stringAt(hook, 'matchPolicy') === 'Exact')
  const conditions = listAt(hook, 'matchConditions')
  if (resource === undefined || conditions.length === 0) return resource
  const { scope, name } = attributes
  const write = await inVersion(resource)
  const { hold, error } = await withAuthorizer(scope.host, (authorizer) =>
    conditionsHold(compiledConditions(conditions), {
      values: variablesOf(attributes, write, undefined, authorizer),
      variables: new Map(),
    }),
  )
  if (error !== undefined && stringAt(hook, 'failurePolicy') !== 'Ignore')
    throw newForbidden(scope.resource, name, error)
  return hold ? resource : undefined
}

const compiledConditions = onceForEach((conditions: readonly Fields[]) =>
  compileConditions(conditions, new ExpressionCompiler({ params: false, composed: false })),
)

/**
 * Calls one webhook, and throws if it denies the request. Returns `undefined` if the call fails and the `failurePolicy`
 * is `Ignore`.
 */
async function callHook(
  attributes: Attributes,
  hook: Fields,
  write: VersionedWrite,
  mutating: boolean,
): Promise<Verdict | undefined> {
  const { scope, dryRun } = attributes
  const name = stringAt(hook, 'name')
  if (dryRun && !['None', 'NoneOnDryRun'].includes(stringAt(hook, 'sideEffects')))
    throw newBadRequest(`admission webhook ${goQuote(name)} does not support dry run`)
  const version = stringsAt(hook, 'admissionReviewVersions').find((known) => known === 'v1' || known === 'v1beta1')
  const uid = newUid()
  const request = {
    ...admissionRequest(attributes, write),
    uid,
    object: write.object ?? null,
    oldObject: write.current ?? null,
  }
  const review = { kind: 'AdmissionReview', apiVersion: `admission.k8s.io/${version}`, request }
  const call = { client: fieldsAt(hook, 'clientConfig'), seconds: numberAt(hook, 'timeoutSeconds') ?? 10, review }
  let verdict: Verdict
  let hasResponded = false
  try {
    const body = await callWebhook(scope.host, call)
    hasResponded = true
    verdict = verifyAdmissionResponse(body, version ?? 'v1', uid, mutating)
  } catch (error) {
    return failed(hook, error, hasResponded ? '' : 'failed to call webhook: ')
  }
  for (const [key, value] of Object.entries(verdict.auditAnnotations)) scope.audit?.annotate(`${name}/${key}`, value)
  for (const text of verdict.warnings) scope.warnings.add(text)
  if (!verdict.allowed) throw rejection(name, verdict.status)
  return verdict
}

/** Throws a 500 for a failed call, unless the webhook's `failurePolicy` is `Ignore`. */
function failed(hook: Fields, error: unknown, what = ''): undefined {
  if (!(error instanceof WebhookFailure)) throw error
  if (stringAt(hook, 'failurePolicy') === 'Ignore') return undefined
  throw newInternalError(`failed calling webhook ${goQuote(stringAt(hook, 'name'))}: ${what}${error.message}`)
}

/** Applies a webhook's patch. */
function patched({ scope }: Attributes, hook: Fields, write: VersionedWrite, verdict: Verdict): VersionedWrite {
  const operations = operationsOf(hook, verdict)
  if (operations === undefined || operations.length === 0) return write
  if (write.object === undefined) {
    const text = 'attempted to modify the object, which is not supported for this operation'
    throw newInternalError(`admission webhook ${goQuote(stringAt(hook, 'name'))} ${text}`)
  }
  if (verdict.patchType !== 'JSONPatch')
    return failed(hook, new WebhookFailure(`unsupported patch type ${goQuote(verdict.patchType)}`)) ?? write
  let value: unknown
  try {
    value = patchJson(write.object, operations)
  } catch (error) {
    throw newInternalError(messageOf(error))
  }
  return withPatched(scope, write, value, 'Ignore')
}

/** Decodes the JSON patch of a response; `undefined` if there is none. */
function operationsOf(hook: Fields, { patch }: Verdict): readonly Fields[] | undefined {
  if (patch === '') return undefined
  try {
    return checkOperations(parseGoJson(new TextDecoder().decode(decodeBase64(patch))), 'Ignore')
  } catch (error) {
    const text = `received undecodable patch in webhook response: ${messageOf(error)}`
    return failed(hook, new WebhookFailure(text))
  }
}
