// Every route that takes a client key accepts the labels that kubectl accepts.
import { createPrivateKey } from 'node:crypto'
import { KubeConfig } from '@kubernetes/client-node'
import { afterAll, describe, expect, it } from 'vitest'
import { authoritiesOf, makeCertificate } from '../../../../mock-server/src/hosts/node/certificate.ts'
import type { KubeClient } from '../../index.ts'
import { makeKubeClient } from '../../integrations/client-node/connect.ts'
import { connect } from '../../node.ts'
import { ServingCertificate } from '../../operator/serving-certificate.ts'
import { nodeScript, temporaryFile } from '../../../test/support/credential-setup.ts'
import { kubeconfigFile } from '../../../test/support/kubeconfig-file.ts'
import { startTlsServer } from '../../../test/support/stubs/tls-server.ts'

const [serving, alice] = await Promise.all([makeCertificate(['127.0.0.1']), makeCertificate(['alice'])])
const { cert } = alice
const ca = authoritiesOf(serving.cert)!
const tls = await startTlsServer(serving)
afterAll(() => tls.close())

const fileFor = (user: object) => kubeconfigFile({ server: tls.url, 'certificate-authority-data': btoa(ca) }, user)
const inline = (key: string) => ({ 'client-certificate-data': btoa(cert), 'client-key-data': btoa(key) })
const labelled = (key: string, type: 'sec1' | 'pkcs8', label: string) =>
  String(createPrivateKey(key).export({ type, format: 'pem' })).replaceAll(/(EC )?PRIVATE KEY/g, label)

const ROUTES: Record<string, (key: string) => KubeClient> = {
  'the option "key"': (key) => connect({ server: tls.url, ca, cert, key }),
  'client-key-data': (key) => connect({ kubeconfig: fileFor(inline(key)) }),
  'client-key': (key) =>
    connect({
      kubeconfig: fileFor({ 'client-certificate-data': btoa(cert), 'client-key': temporaryFile('key', key) }),
    }),
  'a credential plugin': (key) => {
    const output = JSON.stringify({ status: { clientCertificateData: cert, clientKeyData: key } })
    const exec = { command: nodeScript(`console.log(${JSON.stringify(output)})`) }
    return connect({ kubeconfig: fileFor({ exec }) })
  },
  "client-node's KubeConfig": (key) => {
    const kubeConfig = new KubeConfig()
    kubeConfig.loadFromFile(fileFor(inline(key)))
    return makeKubeClient(kubeConfig)
  },
}

describe.each([
  ['sec1', 'PRIVATE KEY'],
  ['pkcs8', 'RSA PRIVATE KEY'],
] as const)('an EC key in %s that is labelled %s', (type, label) => {
  const key = labelled(alice.key, type, label)

  it.each(Object.keys(ROUTES))('authenticates through %s', async (route) => {
    const response = await ROUTES[route]!(key).request({ method: 'GET', path: '/api/v1/nodes/a' })
    expect(response).toMatchObject({ data: { client: 'alice' } })
  })

  it("can serve an operator's webhooks", () => {
    const files = { certFile: temporaryFile('tls.crt', cert), keyFile: temporaryFile('tls.key', key) }
    const { pair } = new ServingCertificate(files, () => {})
    expect(createPrivateKey(pair.key).equals(createPrivateKey(alice.key))).toBe(true)
  })

  it('is reported if it belongs to another certificate', () => {
    const other = labelled(serving.key, type, label)
    expect(() => connect({ server: tls.url, cert, key: other })).toThrow('do not belong together')
  })
})
