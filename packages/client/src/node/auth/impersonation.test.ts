import { expect, it } from 'vitest'
import type { User } from '../kubeconfig/types.ts'
import { kubeconfigImpersonation } from './impersonation.ts'

const impersonate = (value: object) => kubeconfigImpersonation({ name: 'me', file: 'config', value: value as User })

it('accepts numbers, padding and single values, as YAML gives them', () => {
  expect(impersonate({ as: 1000, 'as-uid': ' 7 ', 'as-groups': 'dev', 'as-user-extra': { scope: 'view' } })).toEqual({
    'impersonate-user': '1000',
    'impersonate-uid': '7',
    'impersonate-group': 'dev',
    'impersonate-extra-scope': 'view',
  })
})

it.each([{ 'as-groups': ['dev'] }, { 'as-uid': '7' }, { 'as-user-extra': { scope: ['view'] } }])(
  'rejects %j without "as"',
  (user) => {
    expect(() => impersonate(user)).toThrow(/^Invalid user "me" in config: .* need "as"/)
  },
)

it.each([{}, { 'as-groups': [] }, { 'as-groups': null, 'as-uid': '', 'as-user-extra': {} }])('accepts %j', (user) => {
  expect(impersonate(user)).toEqual({})
})
