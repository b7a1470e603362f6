import type { KubeObject } from '@freshread/core'
import { notSupported, required, type FieldError } from '@freshread/core/apiserver'
import { defaultTo, fieldsAt, listAt, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import { supported, validateNameNotReserved } from '../validation/admission-rules.ts'
import { checkPolicy, policyBindingCells, policyCells, validateBindingSpec } from './admission-policy.ts'
import { specChanged, specOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'

const GROUP = 'admissionregistration.k8s.io'
/**
 * The operations that a mutating policy can match. DELETE is excluded, because a delete request has no object to mutate.
 */
const OPERATIONS = ['*', 'CONNECT', 'CREATE', 'UPDATE']

/** MutatingAdmissionPolicies (`pkg/registry/admissionregistration/mutatingadmissionpolicy`). */
export const mutatingAdmissionPolicy: KindRecord = {
  group: GROUP,
  resource: 'mutatingadmissionpolicies',
  plainMetadata: true,
  defaults: {
    'api.admissionregistration.v1.MutatingAdmissionPolicySpec': (spec) => defaultTo(spec, 'failurePolicy', 'Fail'),
  },
  table: { cells: policyCells('mutations') },
  generation: specChanged,
  allowUnconditionalUpdate: false,
  validate: (object) => [...validatePolicy(object), ...validateNameNotReserved(object)],
  validateUpdate: validatePolicy,
}

export const mutatingAdmissionPolicyBinding: KindRecord = {
  group: GROUP,
  resource: 'mutatingadmissionpolicybindings',
  plainMetadata: true,
  table: { cells: policyBindingCells },
  generation: specChanged,
  allowUnconditionalUpdate: false,
  validate: (object) => [...validateBinding(object), ...validateNameNotReserved(object)],
  validateUpdate: validateBinding,
}

function validatePolicy(object: KubeObject, current?: KubeObject): FieldError[] {
  const spec = specOf(object)
  const { errors, expressions } = checkPolicy(object, current, {
    composed: true,
    matching: (match) => validateOperations('spec.matchConstraints', match),
  })
  const mutations = listAt(spec, 'mutations')
  if (mutations.length === 0) errors.push(required('spec.mutations', 'mutations must contain at least one item'))
  mutations.forEach((mutation, i) => errors.push(...expressions.mutation(`spec.mutations[${i}]`, mutation)))
  if (stringAt(spec, 'reinvocationPolicy') === '') return [...errors, required('spec.reinvocationPolicy', '')]
  return [...errors, ...supported('spec', spec, 'reinvocationPolicy', ['IfNeeded', 'Never'])]
}

function validateBinding(object: KubeObject): FieldError[] {
  const spec = specOf(object)
  return [...validateBindingSpec(spec), ...validateOperations('spec.matchResources', fieldsAt(spec, 'matchResources'))]
}

function validateOperations(path: string, match: Fields | undefined): FieldError[] {
  return listAt(match, 'resourceRules')
    .flatMap((rule) => stringsAt(rule, 'operations'))
    .filter((operation) => !OPERATIONS.includes(operation))
    .map((operation) => notSupported(`${path}.resourceRules.operations`, operation, OPERATIONS))
}
