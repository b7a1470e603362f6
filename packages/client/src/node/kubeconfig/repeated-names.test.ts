import { expect, it } from 'vitest'
import { connect } from '../connect.ts'

const cluster = (name: string, host: string) => ({ name, cluster: { server: `https://${host}.test` } })
const user = (token: string) => ({ name: 'u', user: { token } })
const context = (namespace: string) => ({ name: 'c', context: { cluster: 'a', user: 'u', namespace } })
const BASE = {
  'current-context': 'c',
  clusters: [cluster('a', 'prod')],
  users: [user('hunter1')],
  contexts: [context('x')],
}
const open = (entries: object) => connect({ config: JSON.stringify({ ...BASE, ...entries }) })

it.each([
  { clusters: [cluster('a', 'prod'), cluster('a', 'staging')] },
  { users: [user('hunter1'), user('hunter2')] },
  { contexts: [context('x'), context('y')] },
])('refuses different entries with the name that the context uses: %j', (entries) => {
  expect(() => open(entries)).toThrow(
    expect.objectContaining({
      code: 'ERR_KUBECONFIG_INVALID',
      message: expect.stringMatching(/duplicate name "."; rename/),
    }),
  )
})

it.each([
  ['equal entries', [cluster('a', 'prod'), cluster('a', 'prod')]],
  ['a repeated name that the context does not use', [cluster('a', 'prod'), cluster('b', 'one'), cluster('b', 'two')]],
])('accepts %s', (_, clusters) => {
  expect(open({ clusters }).baseURL).toBe('https://prod.test')
})
