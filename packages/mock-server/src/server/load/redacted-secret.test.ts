import { describe, expect, it, onTestFinished } from 'vitest'
import { createKubeServer } from '../kube-server.ts'
import type { LoadInput } from './source.ts'

const PLACEHOLDER = btoa('placeholder')
const WHOLE = { uid: 'u', resourceVersion: '7', creationTimestamp: '2024-01-01T00:00:00Z' }
const TLS = 'kubernetes.io/tls'
const DOCKER = 'kubernetes.io/dockerconfigjson'

const secret = (type: string, fields: object, metadata: object = { uid: 'u' }) => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 's', ...metadata },
  type,
  ...fields,
})

function start() {
  const server = createKubeServer()
  onTestFinished(() => server.close())
  const warnings: string[] = []
  const load = async (input: LoadInput, strict = false) =>
    (await server.load(input, { strict, onWarning: (message) => warnings.push(message) }))[0]!['data']
  return { load, warnings }
}

describe.each([
  [TLS, { 'tls.crt': PLACEHOLDER, 'tls.key': PLACEHOLDER }],
  ['kubernetes.io/ssh-auth', { 'ssh-privatekey': PLACEHOLDER }],
  ['kubernetes.io/basic-auth', { username: PLACEHOLDER, password: PLACEHOLDER }],
  ['kubernetes.io/dockercfg', { '.dockercfg': btoa('{}') }],
  [DOCKER, { '.dockerconfigjson': btoa('{"auths":{}}') }],
])('a dumped Secret of type %s', (type, placeholders) => {
  const keys = Object.keys(placeholders)
  const each = (value: unknown) => Object.fromEntries(keys.map((key) => [key, value]))
  const values = [
    '***',
    '<redacted>',
    '[REDACTED]',
    ['REDACTED'],
    'LS0tLS1CRUdJTi...',
    'not base64!',
    `${'LS0tLS1CRUdJTi'.repeat(4)}...<truncated>`,
    `REDACTED-sha256:${'ab'.repeat(32)}`,
    '-----BEGIN PRIVATE KEY-----\nREDACTED\n-----END PRIVATE KEY-----',
    'ENC[AES256_GCM,data:a]',
    `${'LS0tLS1CRUdJTi'.repeat(4)}[REDACTED]`,
    { REDACTED: null },
  ]

  it.each([undefined, null, {}, '', 'REDACTED', 'removed for security', [], ...values.map(each)])(
    'with the missing or redacted data %j loads with placeholder values',
    async (data) => {
      const { load, warnings } = start()
      await expect(load(secret(type, { data }), true)).rejects.toMatchObject({ loaded: [] })
      expect(await load(secret(type, { data }))).toEqual(placeholders)
      expect(warnings).toEqual(
        keys.map((key) => `load Secret default/s: data[${key}] is missing or redacted, so a placeholder is used`),
      )
    },
  )

  it.each(['', null, 'REDACTED', btoa('REDACTED'), '++++++++'])(
    'loads with all of its keys if every value is %j',
    async (value) => {
      const { load, warnings } = start()
      expect(Object.keys((await load(secret(type, { data: each(value) }))) as object).sort()).toEqual(keys.toSorted())
      // A user name or password may be empty.
      expect(warnings).toHaveLength(type.endsWith('basic-auth') && !value ? 0 : keys.length)
    },
  )
})

it.each(['{"auths": REDACTED}', '{REDACTED}', '{"auths":{"a":{"auth":"dXN...'])(
  'replaces the redacted Docker configuration %s with an empty configuration',
  async (text) => {
    const data = await start().load(secret(DOCKER, { data: { '.dockerconfigjson': btoa(text) } }))
    expect(data).toEqual({ '.dockerconfigjson': btoa('{"auths":{}}') })
  },
)

describe('a complete dump, which loads even if it fails validation', () => {
  it('keeps an invalid value, with a warning', async () => {
    const { load, warnings } = start()
    const data = { '.dockerconfigjson': 'REDACTED' }
    expect(await load(secret(DOCKER, { data }, WHOLE))).toEqual(data)
    expect(warnings[0]).toContain('data[.dockerconfigjson]: Invalid value')
  })

  it.each([
    [TLS, undefined, { 'tls.crt': PLACEHOLDER, 'tls.key': PLACEHOLDER }],
    [TLS, { 'tls.crt': btoa('certificate') }, { 'tls.crt': btoa('certificate'), 'tls.key': PLACEHOLDER }],
    [DOCKER, {}, { '.dockerconfigjson': btoa('{"auths":{}}') }],
  ])('of type %s with the data %j gets placeholders for the missing keys', async (type, data, expected) => {
    const { load, warnings } = start()
    expect(await load(secret(type, { data }, WHOLE))).toEqual(expected)
    expect(warnings[0]).toContain('a placeholder is used')
  })

  it('gets placeholder values if its data is not valid base64', async () => {
    const data = await start().load(secret(TLS, { data: { 'tls.key': '***' } }, WHOLE))
    expect(data).toEqual({ 'tls.crt': PLACEHOLDER, 'tls.key': PLACEHOLDER })
  })
})

it.each([{ uid: 'u' }, { resourceVersion: '7' }, { creationTimestamp: WHOLE.creationTimestamp }])(
  'adds a placeholder only for the missing key of a Secret with the metadata %j',
  async (metadata) => {
    const data = { 'tls.crt': btoa('certificate'), 'ca.crt': '' }
    expect(await start().load(secret(TLS, { data }, metadata))).toEqual({ ...data, 'tls.key': PLACEHOLDER })
  },
)

it('does not change a valid Secret that looks redacted, and accepts it under strict', async () => {
  const { load, warnings } = start()
  const data = { 'tls.crt': '', 'tls.key': 'REDACTED' }
  expect(await load(secret(TLS, { data }))).toEqual(data)
  expect(warnings[0]).toBe('load Secret default/s: data[tls.crt] looks redacted')
  expect(await load(secret(TLS, { data }), true)).toEqual(data)
})

it.each([
  [{ stringData: { password: null } }, { password: '' }],
  [{ data: { removed: undefined, kept: 'YQ==' } }, { kept: 'YQ==' }],
  [{ stringData: { page: '<html>', text: 'Loading...' } }, { page: btoa('<html>'), text: btoa('Loading...') }],
])('loads the valid %j without a change or a warning', async (fields, data) => {
  const { load, warnings } = start()
  expect(await load(secret('Opaque', fields))).toEqual(data)
  expect(warnings).toEqual([])
})

it.each([{ type: 5 }, { type: 'kubernetes.io/service-account-token', metadata: { name: 's', annotations: 5 } }])(
  'rejects a Secret with the wrongly typed fields %j with the usual decoding error',
  async (fields) => {
    await expect(start().load(secret(TLS, fields))).rejects.toThrow('cannot unmarshal number')
  },
)

it('rejects a Secret with a numeric name with the usual decoding error', async () => {
  await expect(start().load(secret(TLS, {}, { name: 5 }))).rejects.toThrow('cannot unmarshal number')
})

it('adds no placeholder for a key that stringData provides', async () => {
  const { load } = start()
  expect(await load(secret(TLS, { stringData: { 'tls.key': 'key' } }))).toEqual({
    'tls.crt': PLACEHOLDER,
    'tls.key': btoa('key'),
  })
})

it("keeps a stored Secret's values when a redacted copy is loaded", async () => {
  const { load, warnings } = start()
  const data = { 'tls.crt': btoa('certificate'), 'tls.key': btoa('key') }
  await load(secret(TLS, { data }))
  expect(await load(secret(TLS, {}))).toEqual(data)
  expect(warnings[0]).toContain('the stored value is used')
})

it.each([
  ['Opaque', { key: '-----BEGIN PRIVATE KEY-----\nMIIEvQIBADANBgkqhkiG9w0BAQEFAASC' }],
  ['Opaque', { key: 'aHVudGVyMg' }],
  ['Opaque', { key: 1234 }],
  ['Opaque', { key: { user: 'jane', note: 'removed' } }],
  [DOCKER, { '.dockerconfigjson': '{"auths":{}}' }],
  [DOCKER, { '.dockerconfigjson': btoa('{"auths":') }],
])('rejects wrongly encoded real data of type %s: %j', async (type, data) => {
  await expect(start().load(secret(type, { data }))).rejects.toMatchObject({ loaded: [] })
})

it('in a manifest, replaces a marker such as *** with a placeholder, but rejects missing or invalid data', async () => {
  const { load } = start()
  await expect(load(secret(TLS, {}, {}))).rejects.toThrow('data[tls.crt]: Required value')
  await expect(load(secret('Opaque', { data: { key: 'hunter2!' } }, {}))).rejects.toThrow('illegal base64')
  expect(await load(secret('Opaque', { data: { key: '***' } }, {}))).toEqual({ key: PLACEHOLDER })
})

it('explains that YAML needs quotes around asterisks', async () => {
  await expect(start().load('kind: Secret\ndata:\n  key: ***\n')).rejects.toThrow('put quotes around a redacted value')
})
