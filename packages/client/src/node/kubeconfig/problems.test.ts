import { X509Certificate, createPrivateKey } from 'node:crypto'
import nodeTls from 'node:tls'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { makeCertificate } from '../../../../mock-server/src/hosts/node/certificate.ts'
import { connectTo, read, temporaryFile } from '../../../test/support/credential-setup.ts'
import { kubeconfigFile } from '../../../test/support/kubeconfig-file.ts'
import { idToken } from '../../../test/kubeconfig/identity-provider.ts'
import { type TlsServer, startTlsServer } from '../../../test/support/stubs/tls-server.ts'
import { connect } from '../connect.ts'

const serving = await makeCertificate(['127.0.0.1'])
const alice = await makeCertificate(['alice'])
const encrypted = createPrivateKey(alice.key).export({
  format: 'pem',
  type: 'pkcs8',
  cipher: 'aes-128-cbc',
  passphrase: 'p',
})
const pair = { 'client-certificate-data': btoa(alice.cert), 'client-key-data': btoa(alice.key) }

let tls: TlsServer
beforeEach(async () => {
  tls = await startTlsServer(serving)
  onTestFinished(() => tls.close())
})
afterEach(() => void vi.useRealTimers())

function clientWith(cluster: object, user: object, warnings?: string[]) {
  const trusting = { server: tls.url, 'certificate-authority-data': btoa(serving.cert) }
  return connectTo(kubeconfigFile({ ...trusting, ...cluster }, user), warnings)
}

const invalid = (message: RegExp) => ({ code: 'ERR_KUBECONFIG_INVALID', message: expect.stringMatching(message) })

it.each([
  ['a placeholder', 'DATA+OMITTED', /is a placeholder.*--raw/],
  ['not encoded', serving.cert, /is PEM text/],
  ['encoded twice', btoa(btoa(serving.cert)), /has no valid certificate/],
  ['a key', btoa(alice.key), /has no valid certificate/],
  ['truncated', btoa(serving.cert).slice(0, 200), /is damaged/],
])('names certificate-authority-data that is %s', async (_, data, problem) => {
  const message = new RegExp(`^Invalid cluster "c" in .*config: .*"certificate-authority-data" ${problem.source}`)
  await expect(read(clientWith({ 'certificate-authority-data': data }, {}))).rejects.toMatchObject(invalid(message))
})

it.each([
  ['empty', ''],
  ['DER', new X509Certificate(serving.cert).raw],
])('names a certificate-authority file that is %s', async (_, content) => {
  const kube = clientWith({ 'certificate-authority': temporaryFile('ca.crt', content) }, {})
  await expect(read(kube)).rejects.toMatchObject(invalid(/"certificate-authority" \(.*ca.crt\).*PEM format/))
})

it('reads a CA file and a token file that PowerShell has written', async () => {
  const utf16 = (name: string, text: string) => temporaryFile(name, Buffer.from(`\uFEFF${text}\r\n`, 'utf16le'))
  const cluster = { 'certificate-authority-data': undefined, 'certificate-authority': utf16('ca.crt', serving.cert) }
  expect(await read(clientWith(cluster, { tokenFile: utf16('token', 't') }))).toMatchObject({ data: { token: 't' } })
})

it('ignores an invalid CA that is not used, and does not blame a valid one', async () => {
  const unused = { 'certificate-authority-data': 'DATA+OMITTED', 'insecure-skip-tls-verify': true }
  expect(await read(clientWith(unused, { token: 't' }))).toMatchObject({ data: { token: 't' } })
  const wrong = clientWith({ 'certificate-authority-data': btoa(alice.cert) }, pair)
  await expect(read(wrong)).rejects.toThrow('to the CA of this server')
})

it('does not blame a harmless flaw for another failure', async () => {
  const bundle = { 'certificate-authority-data': btoa(`${serving.cert}\n${alice.cert.slice(0, 100)}`) }
  const keyless = { 'client-certificate-data': btoa(alice.cert) }
  expect(await read(clientWith(bundle, { ...keyless, token: 't' }))).toMatchObject({ data: { token: 't' } })
  const failures = [
    clientWith({ ...bundle, 'tls-server-name': 'other' }, keyless),
    clientWith(bundle, { ...keyless, token: 't'.repeat(2 ** 20) }),
    clientWith({ 'certificate-authority-data': btoa(alice.cert) }, keyless),
  ].map((kube) => read(kube).catch(({ code }) => code))
  expect(await Promise.all(failures)).toEqual([
    'ERR_TLS_CERT_ALTNAME_INVALID',
    'HEADERS_TOO_LARGE',
    'SELF_SIGNED_CERT_IN_CHAIN',
  ])
})

it.each([
  [/"client-certificate-data" is a placeholder/, { ...pair, 'client-certificate-data': 'DATA+OMITTED' }],
  [/"client-key-data" is a placeholder/, { ...pair, 'client-key-data': 'REDACTED' }],
  [/"client-key-data" has no valid private key/, { ...pair, 'client-key-data': btoa(alice.cert) }],
  [/"client-key-data" is encrypted/, { ...pair, 'client-key-data': btoa(String(encrypted)) }],
  [/"client-certificate-data" and "client-key-data" do not belong/, { ...pair, 'client-key-data': btoa(serving.key) }],
  [/"token" cannot be sent/, { token: 'a\nb' }],
  [/"token" cannot be sent/, { token: 'a…' }],
])('rejects with %s', async (message, user) => {
  await expect(read(clientWith({}, user))).rejects.toMatchObject(invalid(message))
})

it("names a plugin's invalid key", async () => {
  const output = temporaryFile(
    'output',
    JSON.stringify({ status: { clientCertificateData: alice.cert, clientKeyData: 'a' } }),
  )
  const kube = clientWith(
    {},
    { exec: { command: process.execPath, args: ['-p', 'fs.readFileSync(process.argv[1], "utf8")', output] } },
  )
  await expect(read(kube)).rejects.toMatchObject(invalid(/the plugin's "clientKeyData" has no valid/))
})

it.each([
  [undefined, '"idp-certificate-authority" to its CA'],
  ['DATA+OMITTED', '"idp-certificate-authority-data" is a placeholder'],
])("names an OIDC provider's CA %s", async (data, message) => {
  const config = {
    'idp-issuer-url': tls.url,
    'client-id': 'a',
    'refresh-token': 'r',
    'idp-certificate-authority-data': data,
  }
  await expect(read(clientWith({}, { 'auth-provider': { name: 'oidc', config } }))).rejects.toThrow(message)
})

it("names an OIDC provider's CA that Bun refuses to load", async () => {
  const refusal = Object.assign(new Error('Invalid CA'), { code: 'ERR_BORINGSSL' })
  const connect = vi.spyOn(nodeTls, 'connect').mockImplementation(() => {
    throw refusal
  })
  onTestFinished(() => connect.mockRestore())
  const config = {
    'idp-issuer-url': tls.url,
    'client-id': 'a',
    'refresh-token': 'r',
    'idp-certificate-authority-data': 'DATA+OMITTED',
  }
  const kube = clientWith({}, { 'auth-provider': { name: 'oidc', config } })
  await expect(read(kube)).rejects.toThrow('"idp-certificate-authority-data" is a placeholder')
})

it.each([
  ['"token" is a placeholder', () => ({ token: 'REDACTED' })],
  ['"token" starts with "Bearer"', () => ({ token: 'Bearer t' })],
  ['"token" is still base64-encoded', () => ({ token: btoa('eyJhbGci.e30.c2ln') })],
  ['"token" is not a string', () => ({ token: { a: 'b' } })],
  ['token) expired at 2000-01-01', () => ({ tokenFile: temporaryFile('token', idToken('2000-01-01')) })],
  ['"password" is a placeholder', () => ({ username: 'a', password: 'REDACTED' })],
  ['"client-certificate-data" expired on', () => (vi.setSystemTime('2999-01-01'), pair)],
  ['"client-certificate-data" is not valid until', () => (vi.setSystemTime('2000-01-01'), pair)],
])('warns once after a 401 that %s', async (problem, user) => {
  vi.spyOn(tls.revoked, 'has').mockReturnValue(true)
  const warnings: string[] = []
  const kube = clientWith({}, user(), warnings)
  for (const _ of [1, 2]) await expect(read(kube)).rejects.toMatchObject({ code: 401 })
  expect(warnings).toEqual([expect.stringContaining(problem)])
})

it('does not blame valid credentials for a 401', async () => {
  vi.spyOn(tls.revoked, 'has').mockReturnValue(true)
  const warnings: string[] = []
  for (const token of ['opaque', idToken('2999-01-01')]) {
    await expect(read(clientWith({}, { ...pair, token }, warnings))).rejects.toMatchObject({ code: 401 })
  }
  expect(warnings).toEqual([])
})

it('warns of a certificate without a key, before any request', () => {
  const warnings: string[] = []
  clientWith({}, { 'client-certificate-data': btoa(alice.cert) }, warnings)
  expect(warnings).toEqual([expect.stringContaining('"client-certificate-data" has no key')])
})

it('names an invalid proxy-url', async () => {
  await expect(read(clientWith({ 'proxy-url': 'ftp://a' }, {}))).rejects.toMatchObject({ code: 'ERR_INVALID_URL' })
})

it('warns of an empty tokenFile', async () => {
  const warnings: string[] = []
  await read(clientWith({}, { tokenFile: temporaryFile('token', '\n') }, warnings))
  expect(warnings).toEqual([expect.stringMatching(/"tokenFile" .* is empty/)])
})

it.each(['12e4567', '0123', '0x1F', '1.0', '12345678901234567890'])(
  'reads the namespace %s as written',
  (namespace) => {
    const text = `{ current-context: c, clusters: [{ name: c, cluster: { server: "${tls.url}" } }], contexts: [{ name: c, context: { cluster: c, namespace: ${namespace} } }] }`
    expect(connectTo(temporaryFile('config', text)).namespace).toBe(namespace)
  },
)

it('explains that "~" in a path is not expanded', async () => {
  const remedy = 'only a shell expands "~"'
  expect(() => connectTo('~/.kube/freshread-missing')).toThrow(remedy)
  onTestFinished(() => void vi.unstubAllEnvs())
  vi.stubEnv('KUBECONFIG', '~/.kube/freshread-missing').stubEnv('KUBERNETES_SERVICE_HOST', '')
  expect(() => connect()).toThrow(remedy)
  for (const user of [
    { tokenFile: '~/token' },
    { exec: { command: '~/bin/login', apiVersion: 'client.authentication.k8s.io/v1beta1' } },
  ]) {
    await expect((async () => read(clientWith({}, user)))()).rejects.toThrow(remedy)
  }
})

it('distinguishes a missing kubeconfig from an invalid one', () => {
  const file = temporaryFile('config', 'a: [')
  expect(() => connectTo(`${file}.missing`)).toThrow(expect.objectContaining({ code: 'ERR_KUBECONFIG_NOT_FOUND' }))
  for (const path of [file, temporaryFile('empty', '')]) {
    expect(() => connectTo(path)).toThrow(expect.objectContaining({ code: 'ERR_KUBECONFIG_INVALID' }))
  }
})
