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
import { withAuthorizer } from '../asking.ts'
import { admissionRequest, attributesOf, type Attributes, type VersionedWrite } from '../attributes.ts'
import { compileConditions, conditionsHold } from '../conditions.ts'
import { matchesSelectors, matchRules } from '../matching.ts'
import type { AdmissionPlugin, AdmissionWrite } from '../plugin.ts'
import { Reinvocation, type Askers } from '../reinvocation.ts'
import { variablesOf } from '../variables.ts'
import { ConversionError, unversioned, versioned, versionsOf, withPatched } from '../versioned-write.ts'
import { readAnswer, rejection, type Verdict } from './answer.ts'
import { callWebhook } from '../../webhook-client/call.ts'
import { WebhookFailure } from '../../webhook-client/network.ts'
import { noteFailedOpen, noteMutation } from './webhook-notes.ts'

/*
 * Calls the webhooks that want to see a write (`apiserver: pkg/admission/plugin/webhook`).
 */

/** Asks all validating webhooks at once; the first that refuses has its say. */
export const validatingAdmissionWebhook: AdmissionPlugin = {
  validate: (write) =>
    isSeen(write, 'validatingwebhookconfigurations') ? attributesOf(write).then(callValidatingWebhooks) : undefined,
}

/** Lets mutating webhooks change an object, one after the other. */
export const mutatingAdmissionWebhook: AdmissionPlugin = {
  admit(write) {
    if (!isSeen(write, 'mutatingwebhookconfigurations')) return undefined
    const askers = (write.reinvocation ??= new Reinvocation()).of('MutatingAdmissionWebhook')
    return attributesOf(write).then(async (attributes) => {
      write.object = await callMutatingWebhooks(attributes, askers)
    })
  },
}

/** Whether there are webhooks, and they may see a write: those of their own configuration they do not. */
function isSeen({ scope }: AdmissionWrite, configurations: AdmissionResource): boolean {
  const { host, resource } = scope
  if (host.webhooks === undefined || host.admissionObjects.of(configurations).size === 0) return false
  return resource.group !== 'admissionregistration.k8s.io'
}

interface Hook {
  /** Of its configuration, and its own. */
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

/** Converts the write to a version of its resource. */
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
      const verdict = await ask(attributes, fields, write, false)
      const call = { webhook: stringAt(fields, 'name'), round: 0, index }
      if (verdict === undefined) noteFailedOpen(attributes.scope.audit, 'validating', call)
    }),
  )
  for (const call of calls) if (call.status === 'rejected') throw call.reason
}

/** Returns the object after all mutations. It stays in one version for as long as consecutive webhooks want that one. */
async function callMutatingWebhooks(attributes: Attributes, askers: Askers): Promise<KubeObject | undefined> {
  const hooks = hooksOf(attributes.scope.host.admissionObjects.of('mutatingwebhookconfigurations'))
  let current = attributes
  let write: VersionedWrite | undefined
  const inVersion: InVersion = async (resource) => {
    if (write?.resource === resource) return write
    try {
      current = await unversioned(current, write)
      return (write = await versioned(current, resource))
    } catch (error) {
      // Upstream wraps this error twice.
      throw error instanceof ConversionError ? newInternalError(newInternalError(error.message).message) : error
    }
  }
  askers.begin(attributes.object)
  for (const [index, hook] of hooks.entries()) {
    const { id, fields } = hook
    const resource = await matches({ ...current, object: (write ?? current).object }, fields, inVersion)
    if (resource === undefined || askers.skips(id)) continue
    const before = await inVersion(resource)
    write = await mutated(current, hook, before, { round: askers.round, index })
    askers.asked(id, !semanticEqual(write.object, before.object), stringAt(fields, 'reinvocationPolicy') === 'IfNeeded')
  }
  const { object } = await unversioned(current, write)
  askers.end(object)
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
    const verdict = await ask(attributes, fields, before, true)
    if (verdict === undefined) noteFailedOpen(audit, 'mutation', call)
    else {
      write = patched(attributes, fields, before, verdict)
      if (audit !== undefined) patch = operationsOf(fields, verdict)
    }
    return write
  } finally {
    if (audit !== undefined) noteMutation(audit, call, { mutated: !semanticEqual(write.object, before.object), patch })
  }
}

/** The resource, in the version that a webhook wants, when it wants to see the write. */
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

/** Asks one webhook; `undefined` when it could not be asked and does not have to be. Throws what it refuses with. */
async function ask(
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
  let asked = false
  try {
    const answer = await callWebhook(scope.host, call)
    asked = true
    verdict = readAnswer(answer, version ?? 'v1', uid, mutating)
  } catch (error) {
    return failed(hook, error, asked ? '' : 'failed to call webhook: ')
  }
  for (const [key, value] of Object.entries(verdict.auditAnnotations)) scope.audit?.annotate(`${name}/${key}`, value)
  for (const text of verdict.warnings) scope.warnings.add(text)
  if (!verdict.allowed) throw rejection(name, verdict.status)
  return verdict
}

/** A webhook that fails refuses, unless its configuration says that it does not matter. */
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

/** What a patch does; `undefined` for none. */
function operationsOf(hook: Fields, { patch }: Verdict): readonly Fields[] | undefined {
  if (patch === '') return undefined
  try {
    return checkOperations(parseGoJson(new TextDecoder().decode(decodeBase64(patch))), 'Ignore')
  } catch (error) {
    const text = `received undecodable patch in webhook response: ${messageOf(error)}`
    return failed(hook, new WebhookFailure(text))
  }
}
