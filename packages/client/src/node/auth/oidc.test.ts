import { readFileSync, writeFileSync } from 'node:fs'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { connectTo, queueRefresh, read, temporaryServer, tokensOf } from '../../../test/support/credential-setup.ts'
import { kubeconfigFile } from '../../../test/support/kubeconfig-file.ts'
import { idToken } from '../../../test/kubeconfig/identity-provider.ts'
import { type RecordingServer, type Reply, reply } from '../../../test/support/stubs/recording-server.ts'
import { connect } from '../connect.ts'

const [EXPIRED, VALID, LATER] = ['2000-01-01', '2100-01-01', '2200-01-01'].map(idToken) as [string, string, string]

let server: RecordingServer
let provider: RecordingServer
beforeEach(async () => {
  server = await temporaryServer()
  provider = await temporaryServer()
})
afterEach(() => void vi.useRealTimers())

function configWith(fields: object = {}): string {
  const config = {
    'idp-issuer-url': provider.url,
    'client-id': 'id',
    'id-token': EXPIRED,
    'refresh-token': 'first',
    ...fields,
  }
  return kubeconfigFile({ server: server.url }, { 'auth-provider': { name: 'oidc', config } })
}

const tokens = (id_token: string, refresh_token?: string) => reply(200, { id_token, refresh_token })
const redeemed = () => provider.requests.flatMap(({ body }) => new URLSearchParams(body).get('refresh_token') ?? [])

it("keeps the refreshed tokens of an inline kubeconfig in memory, apart from another's", async () => {
  const respond: Reply = (response, request) => {
    const body = request.method === 'GET' ? { token_endpoint: `${provider.url}/token` } : { id_token: issued.shift() }
    reply(200, body)(response, request)
  }
  const issued = [VALID, LATER]
  provider.replies.push(respond, respond, respond, respond)
  const configs = ['first', 'second'].map((token) => readFileSync(configWith({ 'refresh-token': token })))
  await Promise.all(configs.map((config) => read(connect({ config, trusted: true }))))
  expect(new Set(tokensOf(server))).toEqual(new Set([VALID, LATER]))
})

it('uses a valid token until ten seconds before it expires', async () => {
  vi.useFakeTimers({ toFake: ['Date'] })
  queueRefresh(provider, tokens(LATER))
  const kube = connectTo(configWith({ 'id-token': VALID }))
  for (const marginMs of [10_001, 10_000]) {
    vi.setSystemTime(Date.parse('2100-01-01') - marginMs)
    await read(kube)
  }
  expect(tokensOf(server)).toEqual([VALID, LATER])
})

it.each([
  ['second', 'second'],
  [undefined, 'first'],
])('refreshes once for concurrent clients, and saves the refresh token %s as %s', async (returned, saved) => {
  queueRefresh(provider, tokens(VALID, returned))
  const file = configWith()
  const before = readFileSync(file, 'utf8')
  await Promise.all([1, 2, 3].map(() => read(connectTo(file))))
  expect([tokensOf(server), redeemed()]).toEqual([[VALID, VALID, VALID], ['first']])
  expect(readFileSync(file, 'utf8')).toBe(before.replace(EXPIRED, VALID).replace('"first"', `"${saved}"`))
})

it('warns if it cannot save, and gives the unsaved tokens to later clients', async () => {
  vi.useFakeTimers({ toFake: ['Date'] })
  const [file, warnings] = [configWith(), [] as string[]]
  writeFileSync(`${file}.lock`, '')
  queueRefresh(provider, tokens(VALID, 'second'))
  queueRefresh(provider, tokens(LATER, 'third'))
  await read(connectTo(file, warnings))
  expect(warnings).toEqual([expect.stringContaining('cannot save the new OIDC tokens')])
  await read(connectTo(file))
  vi.setSystemTime('2150-01-01')
  await read(connectTo(file))
  expect([tokensOf(server), redeemed()]).toEqual([
    [VALID, VALID, LATER],
    ['first', 'second'],
  ])
})

it.each([
  ['uses', {}, [VALID], []],
  ["ignores another client's", { 'client-id': 'other' }, [LATER], ['first']],
])('%s tokens that another process has saved', async (_, fields, sent, refreshes) => {
  queueRefresh(provider, tokens(LATER))
  const file = configWith()
  const kube = connectTo(file)
  writeFileSync(file, readFileSync(configWith({ 'id-token': VALID, ...fields })))
  await read(kube)
  expect([tokensOf(server), redeemed()]).toEqual([sent, refreshes])
})

it('sends the client secret in a header, and then in the body', async () => {
  queueRefresh(provider, reply(401, { error: 'invalid_client' }), tokens(VALID))
  await read(connectTo(configWith({ 'client-secret': 'secret' })))
  expect(provider.requests.slice(1)).toMatchObject([
    { headers: { authorization: `Basic ${btoa('id:secret')}` } },
    { body: expect.stringContaining('client_secret=secret') },
  ])
})

it('follows a redirect of the token request within the provider, but not to another origin', async () => {
  queueRefresh(provider, reply(307, '', { location: '/token/' }), tokens(VALID))
  await read(connectTo(configWith()))
  queueRefresh(provider, reply(307, '', { location: server.url }))
  await expect(read(connectTo(configWith()))).rejects.toThrow(`redirected to ${server.url}`)
  expect(tokensOf(server)).toEqual([VALID])
})

it.each([
  [reply(400, { error: 'invalid_grant', error_description: 'Expired' }), '400 invalid_grant Expired; log in again'],
  [reply(200, { access_token: 'a' }), 'no id_token'],
  [reply(502, '<html>'), 'responded with 502'],
])('explains failed refresh %#, and leaves the file alone', async (response, message) => {
  queueRefresh(provider, response)
  const file = configWith()
  await expect(read(connectTo(file))).rejects.toMatchObject({
    code: 'ERR_TOKEN_REFRESH',
    message: expect.stringContaining(message),
  })
  expect(readFileSync(file, 'utf8')).toContain(EXPIRED)
})

it('names an issuer that is not a URL, or has no discovery document', async () => {
  provider.replies.push(reply(404))
  for (const issuer of ['example', provider.url]) {
    await expect(read(connectTo(configWith({ 'idp-issuer-url': issuer })))).rejects.toThrow('"idp-issuer-url"')
  }
})

it('warns and sends no token if it has expired and cannot be refreshed', async () => {
  const warnings: string[] = []
  await read(connectTo(configWith({ 'refresh-token': undefined }), warnings))
  expect([tokensOf(server), warnings]).toEqual([[undefined], [expect.stringContaining('no valid id-token')]])
})
