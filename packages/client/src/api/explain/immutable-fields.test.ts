import { expect, it } from 'vitest'
import type { Status } from '../../protocol/kube-types.ts'
import { KubeError } from '../kube-error.ts'
import { explainImmutableFields } from './immutable-fields.ts'

function messageFor(causes: unknown, message = 'rejected'): string {
  const error = new KubeError(422, { message, details: { causes } } as Status)
  return explainImmutableFields(error, { group: 'batch', resource: 'jobs', namespace: undefined }).message
}

it.each([
  ["Forbidden: updates to statefulset spec for fields other than 'replicas' are forbidden", 'spec is partly immutable'],
  ['Forbidden: updates to parameters are forbidden.', 'spec is immutable'],
  ['Invalid value: rbac.RoleRef{Kind:"Role", Name:"b"}: cannot change roleRef', 'spec is immutable'],
  ['Invalid value: null: field cannot be cleared once set', 'spec is immutable'],
  ['Forbidden: pod updates may not add or remove containers', 'spec is immutable'],
  ['Forbidden: field can not be less than previous value', 'rejected'],
  ['Forbidden: cannot be set on create', 'rejected'],
])('%j starts with %j', (message, lead) => {
  expect(messageFor([{ field: 'spec', message }]).split('.')[0]).toBe(lead)
})

it("shortens an older server's Go value", () => {
  const message = `Invalid value: core.PodTemplateSpec{${'Labels:map[string]string{"a":"b"}, '.repeat(50)}}: field is immutable`
  expect(messageFor([{ field: 'spec.template', message }], message)).toMatch(
    /\. Invalid value: core\.PodTemplateSpec\{.{39}…}: field is immutable$/,
  )
})

it.each([[undefined], ['text'], [[null, 1, { field: 'spec' }]], [[{ message: 'field is immutable' }]]])(
  'ignores the causes %j',
  (causes) => expect(messageFor(causes)).toBe('rejected'),
)
