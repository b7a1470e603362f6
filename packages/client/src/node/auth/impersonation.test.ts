import { expect, it } from 'vitest'
import type { User } from '../kubeconfig/types.ts'
import { kubeconfigImpersonation } from './impersonation.ts'

function impersonate(value: object): { headers: object; warnings: string[] } {
  const warnings: string[] = []
  const user = { name: 'me', file: 'config', value: value as User }
  return { headers: kubeconfigImpersonation(user, (message) => warnings.push(message)), warnings }
}

it('accepts numbers, padding and single values, as YAML gives them', () => {
  expect(impersonate({ as: 1000, 'as-uid': ' 7 ', 'as-groups': 'dev', 'as-user-extra': { scope: 'view' } })).toEqual({
    headers: {
      'impersonate-user': '1000',
      'impersonate-uid': '7',
      'impersonate-group': 'dev',
      'impersonate-extra-scope': 'view',
    },
    warnings: [],
  })
})

it.each([{ 'as-groups': ['dev'] }, { 'as-uid': '7' }, { 'as-user-extra': { scope: ['view'] } }])(
  'ignores %j without "as", and warns',
  (user) => {
    expect(impersonate(user)).toEqual({ headers: {}, warnings: [expect.stringContaining('user "me" has as-groups')] })
  },
)
