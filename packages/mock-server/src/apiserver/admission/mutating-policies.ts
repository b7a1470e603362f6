import { StatusError, type KubeObject } from '@freshread/core'
import { messageOf, newForbidden, newInternalError, newServiceUnavailable } from '@freshread/core/apiserver'
import { onceForEach } from '../../lib/memoize.ts'
import { groupVersion } from '../resources/group-version.ts'
import { fieldsAt, semanticEqual, stringAt } from '../resources/fields.ts'
import type { Resource } from '../resources/resource.ts'
import { withAuthorizer } from './cel-authorizer.ts'
import { attributesOf, type Attributes, type VersionedWrite } from './attributes.ts'
import { boundPolicies, type BoundPolicy } from './bound-policies.ts'
import { isExempt } from './matching.ts'
import { CompiledMutations, MutationError } from './mutation.ts'
import type { AdmissionPlugin } from './plugin.ts'
import { Reinvocation, type PluginReinvocation } from './reinvocation.ts'
import { variablesOf } from './variables.ts'
import { ConversionError, unversioned, versioned, withPatched } from './versioned-write.ts'

const KINDS = { policies: 'mutatingadmissionpolicies', bindings: 'mutatingadmissionpolicybindings' } as const

const compiled = onceForEach((policy: KubeObject) => new CompiledMutations(policy))

/** Applies MutatingAdmissionPolicies (`apiserver: pkg/admission/plugin/policy/mutating: dispatcher.go`). */
export const mutatingAdmissionPolicy: AdmissionPlugin = {
  operations: ['CREATE', 'UPDATE', 'CONNECT'],
  admit(write) {
    const { host, resource } = write.scope
    if (host.admissionObjects.of(KINDS.bindings).size === 0 || isExempt(resource)) return undefined
    const invocations = (write.reinvocation ??= new Reinvocation()).of('MutatingAdmissionPolicy')
    return attributesOf(write).then(async (attributes) => {
      write.object = await mutate(attributes, invocations)
    })
  },
}

/** An error from configuring or evaluating a policy. */
interface Problem {
  readonly policy: KubeObject
  readonly binding: KubeObject | undefined
  readonly message: string
  readonly reason: string
}

async function mutate(attributes: Attributes, invocations: PluginReinvocation): Promise<KubeObject | undefined> {
  const problems: Problem[] = []
  // Policies can match different API versions. As upstream does, keep a separate copy of the object for each version.
  // The result is the output of the last policy that applies, so changes to the other versions' copies are lost.
  const writes = new Map<Resource, VersionedWrite>()
  let last: VersionedWrite | undefined
  invocations.begin(attributes.object)
  for (const bound of await boundPolicies(attributes, KINDS)) {
    if ('problem' in bound) {
      problems.push({ ...bound, message: bound.problem, reason: '' })
      continue
    }
    try {
      const write = writes.get(bound.resource) ?? (await versioned(attributes, bound.resource))
      const fail = (message: string): void => void problems.push({ ...bound, message, reason: 'Invalid' })
      const mutated = await mutateBy(attributes, write, bound, { invocations, fail })
      writes.set(bound.resource, mutated ?? write)
      last = mutated ?? last
    } catch (error) {
      if (!(error instanceof ConversionError)) throw error
      const message = `failed to configure policy: ${error.message}`
      problems.push({ policy: bound.policy, binding: undefined, message, reason: '' })
    }
  }
  const { object } = await unversioned(attributes, last).catch((error: unknown) => {
    throw newInternalError(`failed to convert object: ${messageOf(error)}`)
  })
  // If the policies changed the object, schedule a second pass. It reinvokes every `IfNeeded` policy that ran, including
  // the policy that made the change.
  if (!semanticEqual(attributes.object, object)) invocations.changed()
  invocations.end(object)
  const serious = problems.filter(({ policy }) => stringAt(fieldsAt(policy, 'spec'), 'failurePolicy') !== 'Ignore')
  if (serious.length > 0) throw refused(attributes, serious)
  return object
}

/** Returns the write after one policy's mutations, or `undefined` if the policy does not apply. */
async function mutateBy(
  attributes: Attributes,
  before: VersionedWrite,
  { policy, binding, resource, param }: BoundPolicy,
  { invocations, fail }: { readonly invocations: PluginReinvocation; readonly fail: (message: string) => void },
): Promise<VersionedWrite | undefined> {
  const { scope } = attributes
  const compiledPolicy = compiled(policy)
  let write = before
  const evaluate = <T>(run: (values: ReturnType<typeof variablesOf>) => T): Promise<T> =>
    withAuthorizer(scope.host, (authorizer) => run(variablesOf(attributes, write, param, authorizer)))
  const { hold, error } = await evaluate((values) => compiledPolicy.matches(values))
  if (error !== undefined) fail(error)
  const names = [policy, binding, param].map((one) => `${one?.metadata.namespace ?? ''}/${one?.metadata.name ?? ''}`)
  const name = names.join(' ')
  if (!hold || invocations.skips(name)) return undefined
  for (const mutation of compiledPolicy.mutations) {
    const { object } = write
    if (object === undefined) break
    checkServed(attributes, write)
    try {
      const value = await evaluate((values) => compiledPolicy.mutate(mutation, { object, resource, values }))
      checkConvertible(attributes, write)
      write = withPatched(scope, write, value, 'Strict')
    } catch (error) {
      if (!(error instanceof MutationError)) throw error
      fail(error.message)
    }
  }
  const isReinvocable = stringAt(fieldsAt(policy, 'spec'), 'reinvocationPolicy') === 'IfNeeded'
  invocations.invoked(name, !semanticEqual(before.object, write.object), isReinvocable)
  return write
}

/** Throws a 503 if the write's API version is not served, because a mutation needs that version's OpenAPI schema. */
function checkServed({ scope }: Attributes, { resource: { group, version, kind } }: VersionedWrite): void {
  if (scope.host.registry.findKind(group, version, kind) !== undefined) return
  throw newServiceUnavailable(
    `Resource kind ${group}/${version}, Kind=${kind} not found. There can be a delay between when CustomResourceDefinitions are created and when they are available.`,
  )
}

/**
 * Throws if a policy mutated a built-in object in an API version other than the request's. Upstream attempts a direct
 * conversion between the two versions, which always fails.
 */
function checkConvertible({ scope: { resource: requested } }: Attributes, { resource }: VersionedWrite): void {
  if (!resource.builtIn || resource === requested) return
  const [from, to] = [resource, requested].map(({ version, kind }) => `${version}.${kind}`)
  if (resource.group === requested.group) throw new MutationError(`converting (${from}) to (${to}): unknown conversion`)
  throw new MutationError(
    `${from} is not suitable for converting to "${groupVersion(requested)}" in scheme "pkg/runtime/scheme.go:110"`,
  )
}

function refused({ scope, name }: Attributes, problems: readonly Problem[]): StatusError {
  const texts = problems.map(({ policy, binding, message }) => {
    const by = `'${policy.metadata.name}'`
    if (binding === undefined) return `policy ${by.replaceAll("'", '"')} denied request: ${message}`
    return `policy ${by} with binding '${binding.metadata.name}' denied request: ${message}`
  })
  const { status } = newForbidden(scope.resource, name === '' ? 'Unknown' : name, '')
  return new StatusError({
    ...status,
    message: texts[0]!,
    reason: problems[0]!.reason || status.reason!,
    details: { ...status.details, causes: texts.map((message) => ({ message })) },
  })
}
