import { type KeyObject, createPublicKey, generateKeyPairSync, verify } from 'node:crypto'
import { MemoryKV } from '@freshread/core'
import { expect, it, onTestFinished } from 'vitest'
import { type KubeServerOptions, createKubeServer } from '../../index.ts'

const ACCOUNTS = '/api/v1/namespaces/default/serviceaccounts'
const pemOf = ({ privateKey }: { privateKey: KeyObject }) => String(privateKey.export({ type: 'pkcs8', format: 'pem' }))
const ecKey = (namedCurve: string) => pemOf(generateKeyPairSync('ec', { namedCurve }))

function start(options: KubeServerOptions) {
  const server = createKubeServer({ tokens: {}, ...options })
  onTestFinished(() => server.close())
  return async (path: string, body?: object, token = server.adminToken) => {
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
    return (await server.fetch(path, { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) })).json()
  }
}

it.each([
  ['RS256', 'sha256', pemOf(generateKeyPairSync('rsa', { modulusLength: 2048 }))],
  ['ES256', 'sha256', ecKey('P-256')],
  ['ES384', 'sha384', ecKey('P-384')],
  ['ES512', 'sha512', ecKey('P-521')],
])('only replicas with the same %s key accept a token', async (alg, hash, serviceAccountSigningKey) => {
  const storage = new MemoryKV()
  onTestFinished(() => storage.close())
  const issuer = start({ storage, serviceAccountSigningKey })
  await issuer(ACCOUNTS, { metadata: { name: 'app' } })
  const { token } = (await issuer(`${ACCOUNTS}/app/token`, { spec: {} })).status

  expect(await start({ storage, serviceAccountSigningKey })('/api', undefined, token)).toHaveProperty('versions')
  expect(await start({ storage })('/api', undefined, token)).toMatchObject({ code: 401 })

  expect((await issuer('/.well-known/openid-configuration')).id_token_signing_alg_values_supported).toEqual([alg])
  const [jwk] = (await issuer('/openid/v1/jwks')).keys
  const [header, claims, signature] = token.split('.')
  const key = { key: createPublicKey({ key: jwk, format: 'jwk' }), dsaEncoding: 'ieee-p1363' } as const
  expect(verify(hash, Buffer.from(`${header}.${claims}`), key, Buffer.from(signature, 'base64url'))).toBe(true)
})

it.each([
  ['a path', 'sa.key'],
  ['base64', btoa(ecKey('P-256'))],
  ['an Ed25519 key', pemOf(generateKeyPairSync('ed25519'))],
])('rejects %s without quoting it', (_, serviceAccountSigningKey) => {
  expect(() => createKubeServer({ serviceAccountSigningKey })).toThrow(
    /private key in PEM, not a path. Browsers cannot use it$/,
  )
})
