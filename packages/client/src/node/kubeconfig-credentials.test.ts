import { expect, it } from 'vitest'
import { KubeconfigCredentials } from './kubeconfig-credentials.ts'
import type { ResolvedContext } from './kubeconfig/types.ts'
import { KUBECTL_PROFILE } from './profile.ts'

const PROXY = { 'proxy-url': 'http://127.0.0.1:3128' }

/** Loads a token's headers for a cluster. It opens no connection. */
function credentialsFor(server: string, settings: object) {
  const warnings: string[] = []
  const context = {
    url: new URL(server),
    cluster: { server, ...settings },
    clusterSource: { name: 'prod', file: 'config' },
    user: { name: 'me', file: 'config', value: { token: 't' } },
  } as ResolvedContext
  const source = new KubeconfigCredentials({ context, profile: KUBECTL_PROFILE }, (text) => warnings.push(text))
  return { warnings, load: () => source.load(undefined, new AbortController().signal) }
}

it.each([
  ['http://cluster.test', PROXY, undefined],
  ['http://cluster.test', { ...PROXY, 'insecure-skip-tls-verify': true }, 'Bearer t'],
  ['http://127.0.0.1:8001', PROXY, 'Bearer t'],
  ['https://cluster.test', PROXY, 'Bearer t'],
])('the server %s with %j receives the authorization %s', async (server, settings, expected) => {
  const { headers } = await credentialsFor(server, settings).load()
  expect(headers['authorization']).toBe(expected)
})

it('explains a 401 that follows a withheld token', async () => {
  const { load, warnings } = credentialsFor('http://cluster.test', PROXY)
  const { invalidate } = await load()
  expect(warnings).toEqual([])
  invalidate?.()
  await load()
  expect(warnings).toEqual([expect.stringMatching(/cluster "prod" .* plain HTTP; start "server" with https:/)])
})
