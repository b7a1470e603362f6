import 'reflect-metadata'
import { X509Certificate } from 'node:crypto'
import { FakeClock } from '@freshread/core/testing'
import * as x509 from '@peculiar/x509'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { expectWarning } from '../../../test/setup/warnings.ts'
import { makeAdminCertificate } from '../src/hosts/node/certificate.ts'
import { createKubeServer } from '../src/index.ts'
import { overTls, served, whoAmI } from './tls-requests.ts'

const REQUESTS = '/apis/certificates.k8s.io/v1/certificatesigningrequests'
const ECDSA = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }
const RSA = { name: 'RSASSA-PKCS1-v1_5', modulusLength: 2048, publicExponent: Uint8Array.of(1, 0, 1), hash: 'SHA-256' }

function cluster() {
  const server = createKubeServer({ cluster: true })
  onTestFinished(() => server.close())
  return server
}

/** Creates a CertificateSigningRequest for jane, and applies `decision`. Returns its status, certificate and key. */
async function submit(server, { spec = {}, decision = 'Approved', algorithm = ECDSA, ...contents } = {}) {
  const keys = await crypto.subtle.generateKey(algorithm, true, ['sign', 'verify'])
  const pkcs10 = await x509.Pkcs10CertificateRequestGenerator.create({
    name: 'CN=jane, O=developers, O=testers',
    keys,
    signingAlgorithm: algorithm,
    ...contents,
  })
  const send = async (method, path, body?) => {
    const init = { method, headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }
    const response = await server.fetch(path, init)
    expect(response.ok).toBe(true)
    return response.json()
  }
  const signerName = 'kubernetes.io/kube-apiserver-client'
  const created = await send('POST', REQUESTS, {
    metadata: { generateName: 'jane-' },
    spec: { request: btoa(pkcs10.toString('pem')), signerName, usages: ['client auth'], ...spec },
  })
  const path = `${REQUESTS}/${created.metadata.name}`
  const conditions = [{ type: decision, status: 'True' }]
  if (decision) await send('PUT', `${path}/approval`, { ...created, status: { conditions } })
  await server.cluster.settled()
  const { status } = await send('GET', path)
  const key = x509.PemConverter.encode(await crypto.subtle.exportKey('pkcs8', keys.privateKey), 'PRIVATE KEY')
  return { status, credentials: { cert: atob(status.certificate ?? ''), key } }
}

const JANE = { username: 'jane', groups: ['developers', 'testers', 'system:authenticated'] }

describe('an approved CertificateSigningRequest', () => {
  it.each([
    ['the preset', () => ({ preset: 'kind' })],
    ['a cluster with TLS', () => ({ cluster: true, tls: true })],
    ['an existing server', () => ({ server: cluster(), tls: true })],
    ['a fake clock years ago', () => ({ preset: 'kind', clock: new FakeClock(Date.UTC(2020, 0, 1)) })],
  ])('gets a certificate that authenticates, with %s', async (_, options) => {
    const port = await served(options())
    const { credentials } = await submit(port.server)
    expect(await whoAmI(port, credentials)).toMatchObject(JANE)
  })

  it.each([RSA, { name: 'Ed25519' }])('can have a $name key', async (algorithm) => {
    const port = await served({ preset: 'kind' })
    expect(await whoAmI(port, (await submit(port.server, { algorithm })).credentials)).toMatchObject(JANE)
  })

  it('authenticates without the usage digital signature, as on a real server', async () => {
    const port = await served({ preset: 'kind' })
    const { credentials } = await submit(port.server, { spec: { usages: ['client auth', 'key encipherment'] } })
    expect(await whoAmI(port, credentials)).toMatchObject(JANE)
  })

  it('causes a warning if a dump has redacted its request', async () => {
    expectWarning(/CertificateSigningRequest r gets no certificate, because its spec.request is not/)
    const server = cluster()
    const dumped = {
      apiVersion: 'certificates.k8s.io/v1',
      kind: 'CertificateSigningRequest',
      metadata: { name: 'r', uid: 'u', resourceVersion: '1', creationTimestamp: '2024-01-01T00:00:00Z' },
      spec: { request: 'REDACTED', signerName: 'kubernetes.io/kube-apiserver-client', usages: ['client auth'] },
      status: { conditions: [{ type: 'Approved', status: 'True' }] },
    }
    await server.load(dumped, { onWarning: () => {} })
    await server.cluster.settled()
    expect((await server.dump('certificatesigningrequests'))[0].status).not.toHaveProperty('certificate')
  })

  it('gives its user no permissions, and is issued after a reset too', async () => {
    const port = await served({ preset: 'kind' })
    await port.server.reset()
    expect((await overTls(port, '/api/v1/pods', (await submit(port.server)).credentials)).status).toBe(403)
  })

  it('does not authenticate at another server', async () => {
    const { credentials } = await submit(cluster())
    expect(await whoAmI(await served({ preset: 'kind' }), credentials)).toBe(401)
  })

  it.each([
    [600, 900],
    [86_400, 86_400],
    [2 ** 31 - 1, 365 * 86_400],
    [undefined, 365 * 86_400],
  ])('with expirationSeconds %s is valid for %d s, including the backdating', async (expirationSeconds, seconds) => {
    const { credentials } = await submit(cluster(), { spec: { expirationSeconds } })
    const { validFrom, validTo } = new X509Certificate(credentials.cert)
    expect(Date.parse(validTo) - Date.parse(validFrom)).toBe(seconds * 1000)
  })

  it('keeps its alternative names, but cannot become a CA', async () => {
    const extensions = [
      new x509.BasicConstraintsExtension(true),
      new x509.SubjectAlternativeNameExtension([
        { type: 'dns', value: 'jane.example' },
        { type: 'ip', value: '10.0.0.7' },
      ]),
    ]
    const certificate = new X509Certificate((await submit(cluster(), { extensions })).credentials.cert)
    expect(certificate.subjectAltName).toBe('DNS:jane.example, IP Address:10.0.0.7')
    expect(certificate.ca).toBe(false)
  })

  it.each([
    [['client auth', 'server auth'], 'invalid usage for client certificate: server auth'],
    [['digital signature'], 'missing required usage for client certificate: client auth'],
  ])('fails with the usages %j', async (usages, message) => {
    const { status } = await submit(cluster(), { spec: { usages } })
    expect(status.conditions[1]).toMatchObject({ type: 'Failed', reason: 'SignerValidationFailure', message })
    expect(status.certificate).toBeUndefined()
  })

  it.each(['kubernetes.io/kubelet-serving', 'example.com/mine'])('causes a warning for %s', async (signerName) => {
    expectWarning(new RegExp(`is approved, but the cluster has no signer ${signerName}`))
    expect((await submit(cluster(), { spec: { signerName } })).status.certificate).toBeUndefined()
  })
})

it.each(['Denied', ''])(
  'issues no certificate for a request that is not approved (decision: "%s")',
  async (decision) => {
    expect((await submit(cluster(), { decision })).status.certificate).toBeUndefined()
  },
)

it('loads without Node, because a bundler may evaluate the module in a browser', async () => {
  using getBuiltinModule = vi.spyOn(process, 'getBuiltinModule')
  await import(`${new URL('../src/lib/certificate-authority.ts', import.meta.url)}?again`)
  expect(getBuiltinModule).not.toHaveBeenCalled()
})

it('ignores a foreign client certificate on a port without a client CA', async () => {
  const port = await served({ cluster: true, tls: true })
  const foreign = await makeAdminCertificate({ commonName: 'jane' })
  expect(await whoAmI(port, foreign)).toMatchObject({ username: 'admin' })
})
