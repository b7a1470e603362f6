import { describe, expect, it } from 'vitest'
import { nodeScript } from '../../../test/support/credential-setup.ts'
import { cloudCredential } from './cloud-provider.ts'

const [PAST, FUTURE] = ['2000-01-01T00:00:00Z', '2100-01-01T00:00:00Z']

it.each([
  [{ expiry: FUTURE }, Date.parse(FUTURE)],
  [{ 'expires-on': '4102444800' }, Date.parse(FUTURE)],
  [{}, Infinity],
])('returns a stored token with %j', async (fields, expiresAt) => {
  expect(await cloudCredential('u', { 'access-token': 't', ...fields })).toEqual({ token: 't', expiresAt })
})

it.each([{ expiry: PAST }, { 'expires-on': '1' }])('rejects a token with %j and no command', async (fields) => {
  await expect(cloudCredential('u', { 'access-token': 't', ...fields })).rejects.toMatchObject({
    code: 'ERR_TOKEN_REFRESH',
    message: expect.stringMatching(/user "u".*no "cmd-path"/),
  })
})

describe('with a command', () => {
  it.each([
    [{ access_token: 'new', token_expiry: FUTURE }, {}, Date.parse(FUTURE)],
    [{ a: [{ t: 'new' }], e: FUTURE }, { 'token-key': "{.a[0]['t']}", 'expiry-key': '{.e}' }, Date.parse(FUTURE)],
    [{ access_token: 'new' }, {}, undefined],
  ])('replaces an expired token with the output %j', async (output, keys, expiresAt) => {
    const command = nodeScript('console.log(atob(args[1]))', 'Cloud SDK/gcloud')
    const config = {
      'access-token': 'old',
      expiry: PAST,
      'cmd-path': command,
      'cmd-args': `config "${btoa(JSON.stringify(output))}"`,
    }
    expect(await cloudCredential('u', { ...config, ...keys })).toEqual({ token: 'new', expiresAt })
  })

  it.each([
    ['process.exit(2)', 'exit code 2'],
    ["console.log('text')", 'no value at "token-key"'],
  ])('explains the failure of "%s"', async (script, message) => {
    await expect(cloudCredential('u', { 'cmd-path': nodeScript(script) })).rejects.toThrow(message)
  })
})
