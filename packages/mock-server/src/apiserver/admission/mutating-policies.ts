import { StatusError, type KubeObject } from '@freshread/core'
import { newForbidden, newInternalError } from '@freshread/core/apiserver'
import { onceForEach } from '../../lib/memoize.ts'
import { fieldsAt, semanticEqual, stringAt } from '../resources/fields.ts'
import { strictDecodingMessage } from '../endpoints/wire/decode-body.ts'
import { decodeAs, defaulted } from '../endpoints/wire/decode-as.ts'
import { withAuthorizer } from './asking.ts'
import { attributesOf, versioned, type Attributes } from './attributes.ts'
import { boundPolicies, type BoundPolicy } from './bound-policies.ts'
import { isExempt } from './matching.ts'
import { CompiledMutations, MutationError } from './mutation.ts'
import type { AdmissionPlugin } from './plugin.ts'
import { Reinvocation, type Askers } from './reinvocation.ts'
import { variablesOf } from './variables.ts'

const KINDS = { policies: 'mutatingadmissionpolicies', bindings: 'mutatingadmissionpolicybindings' } as const

const compiled = onceForEach((policy: KubeObject) => new CompiledMutations(policy))

/** Lets MutatingAdmissionPolicies change objects (`apiserver: pkg/admission/plugin/policy/mutating: dispatcher.go`). */
export const mutatingAdmissionPolicy: AdmissionPlugin = {
  operations: ['CREATE', 'UPDATE'],
  admit(write) {
    const { host, resource } = write.scope
    if (host.admissionObjects.of(KINDS.bindings).size === 0 || isExempt(resource)) return undefined
    const askers = (write.reinvocation ??= new Reinvocation()).of('MutatingAdmissionPolicy')
    return attributesOf(write).then(async (attributes) => {
      write.object = await mutate(attributes, askers)
    })
  },
}

/** What a policy has against a write. */
interface Problem {
  readonly policy: KubeObject
  readonly binding: KubeObject | undefined
  readonly message: string
  readonly reason: string
}

async function mutate(attributes: Attributes, askers: Askers): Promise<KubeObject | undefined> {
  const problems: Problem[] = []
  let current = attributes
  askers.begin(attributes.object)
  for (const bound of await boundPolicies(attributes, KINDS)) {
    if ('problem' in bound) problems.push({ ...bound, message: bound.problem, reason: '' })
    else {
      const object = await mutateBy(current, bound, askers, (message) =>
        problems.push({ ...bound, message, reason: 'Invalid' }),
      )
      current = { ...current, object }
    }
  }
  // Those that changed it themselves want to see the whole, too.
  if (!semanticEqual(attributes.object, current.object)) askers.changed()
  askers.end(current.object)
  const serious = problems.filter(({ policy }) => stringAt(fieldsAt(policy, 'spec'), 'failurePolicy') !== 'Ignore')
  if (serious.length > 0) throw refused(attributes, serious)
  return current.object
}

async function mutateBy(
  attributes: Attributes,
  { policy, binding, resource, param }: BoundPolicy,
  askers: Askers,
  fail: (message: string) => void,
): Promise<KubeObject | undefined> {
  const { scope } = attributes
  const judge = compiled(policy)
  const evaluate = <T>(of: Attributes, run: (values: ReturnType<typeof variablesOf>) => T): Promise<T> =>
    withAuthorizer(scope.host, (authorizer) => run(variablesOf(of, resource, param, authorizer)))
  const { hold, error } = await evaluate(attributes, (values) => judge.matches(values))
  if (error !== undefined) fail(error)
  const names = [policy, binding, param].map((one) => `${one?.metadata.namespace ?? ''}/${one?.metadata.name ?? ''}`)
  const name = names.join(' ')
  if (!hold || askers.skips(name)) return attributes.object
  let current = attributes
  for (const mutation of judge.mutations) {
    const { object } = versioned(current, resource)
    if (object === undefined) break
    try {
      const made = await evaluate(current, (values) => judge.mutate(mutation, { object, resource, values }))
      current = { ...current, object: decoded(current, resource, made) }
    } catch (error) {
      if (!(error instanceof MutationError)) throw error
      fail(error.message)
    }
  }
  const curious = stringAt(fieldsAt(policy, 'spec'), 'reinvocationPolicy') === 'IfNeeded'
  askers.asked(name, !semanticEqual(attributes.object, current.object), curious)
  return current.object
}

/** The object as it is stored. What its kind does not know is an error of the policy. */
function decoded({ scope }: Attributes, matched: BoundPolicy['resource'], value: unknown): KubeObject {
  const resource = typeof scope.admission === 'object' ? scope.admission.resource : matched
  const { object, strict, error } = decodeAs(resource, value, { mode: 'Strict' })
  if (error !== undefined) throw newInternalError(error)
  if (strict.length > 0 && resource.builtIn) throw newInternalError(strictDecodingMessage(strict))
  return defaulted(resource, object, scope.host.clock)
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
