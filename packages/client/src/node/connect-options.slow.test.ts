// connect() with a kubeconfig or credentials in its options. The environment has another identity, which is never used.
import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { inspect } from 'node:util'
import { create } from 'axios'
import { Agent, getGlobalDispatcher, setGlobalDispatcher } from 'undici'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { stringify } from 'yaml'
import { authoritiesOf, makeCertificate } from '../../../mock-server/src/hosts/node/certificate.ts'
import { attachFreshRead } from '../axios.ts'
import { FreshReadSession, type KubeClient, mayHaveBeenApplied } from '../index.ts'
import { type ConnectOptions, connect } from '../node.ts'
import { nodeScript, printToken, temporaryFile, temporaryServer } from '../../test/support/credential-setup.ts'
import { kubeconfigFile } from '../../test/support/kubeconfig-file.ts'
import { type TlsServer, startTlsServer } from '../../test/support/stubs/tls-server.ts'

const serving = await makeCertificate(['127.0.0.1'])
const alice = await makeCertificate(['alice'])
const host = await makeCertificate(['host'])
const ca = authoritiesOf(serving.cert)!

let tls: TlsServer
beforeEach(async () => {
  tls = await startTlsServer(serving)
  vi.stubEnv(
    'KUBECONFIG',
    kubeconfigFile({ server: tls.url, 'certificate-authority-data': btoa(ca) }, { token: 'host' }),
  )
  vi.stubEnv('KUBERNETES_SERVICE_HOST', '127.0.0.1')
  vi.stubEnv('KUBERNETES_SERVICE_PORT', String(tls.port))
  vi.stubEnv('POD_NAMESPACE', 'host')
})
afterEach(() => {
  vi.unstubAllEnvs()
  tls.close()
})

const configWith = (user: object, cluster: object = {}) => ({
  'current-context': 'c',
  clusters: [{ name: 'c', cluster: { server: tls.url, 'certificate-authority-data': btoa(ca), ...cluster } }],
  users: [{ name: 'u', user }],
  contexts: [{ name: 'c', context: { cluster: 'c', user: 'u', namespace: 'team' } }],
})

async function whoAmI(kube: KubeClient): Promise<object> {
  return (await kube.request<{ data: object }>({ method: 'GET', path: '/api/v1/nodes/a' })).data
}

describe('config', () => {
  it.each([
    ['an object', (config: object) => config],
    ['JSON', (config: object) => JSON.stringify(config)],
    ['YAML', (config: object) => stringify(config)],
    ['YAML from Windows', (config: object) => `\ufeff${stringify(config).replaceAll('\n', '\r\n')}`],
    ['bytes', (config: object) => new TextEncoder().encode(stringify(config))],
  ])('can be %s', async (_, encode) => {
    const user = { token: 't', 'client-certificate-data': btoa(alice.cert), 'client-key-data': btoa(alice.key) }
    const kube = connect({ config: encode(configWith(user)) })
    expect(kube.namespace).toBe('team')
    expect(await whoAmI(kube)).toEqual({ token: 't', client: 'alice' })
  })

  it('is copied, so that a later change has no effect even after a 401', async () => {
    const user = { token: 't' }
    const kube = connect({ config: configWith(user) })
    Object.assign(user, { tokenFile: temporaryFile('token', 'file') })
    tls.revoked.add('t')
    await expect(whoAmI(kube)).rejects.toMatchObject({ code: 401 })
    expect(tls.tokens).toEqual(['t', 't'])
  })

  it.each([
    ['', /it is empty/],
    ['/home/jane/.kube/config', /pass a path as "kubeconfig"/],
    [btoa('current-context: secret'), /decode it if it is base64/],
    ['users: [secret', /invalid YAML at line 1/],
    [{}, /no current-context in the option "config"/],
    [{ currentContext: 'c' }, /exportConfig/],
    [{ 'current-context': 'c', contexts: [{ name: 'c', context: {} }] }, /has no cluster/],
    [`a: &a [secret]\nb: [${'*a,'.repeat(200)}]`, /alias/],
    ['a: &a []\nb: &b [*a, *a]\nc: [*b, *b]', /nested YAML aliases/],
  ])("rejects %j instead of using the pod's account", (config, message) => {
    expect(() => connect({ config })).toThrow(message)
    expect(() => connect({ config })).toThrow(expect.objectContaining({ code: 'ERR_KUBECONFIG_INVALID' }))
    expect(() => connect({ config })).not.toThrow(/secret/)
  })

  it.each([
    ['exec', { command: 'login' }],
    ['auth-provider', { name: 'gcp', config: { 'cmd-path': 'login' } }],
    ['auth-provider', { name: 'oidc' }],
    ['auth-provider', { config: { tokenFile: 'token' } }],
    ['tokenFile', 'token'],
    ['token-file', 'token'],
    ['client-certificate', 'tls.crt'],
    ['client-key', ['tls.key']],
    ['certificate-authority', 'ca.crt'],
  ])('needs "trusted" for %s: %j', (field, value) => {
    const fields = { [field]: value }
    const config = field === 'certificate-authority' ? configWith({}, fields) : configWith({ token: 't', ...fields })
    expect(() => connect({ config })).toThrow(new RegExp(`"${field}" .* "trusted: true"`))
    expect(() => connect({ config: stringify(config), trusted: false })).toThrow('"trusted: true"')
  })

  it('needs "trusted" for a plugin that a merge key adds', () => {
    const config = `x: &x { exec: { command: login } }\n${stringify(configWith({ token: 't' }))}`
    expect(() => connect({ config: config.replace('token: t', '<<: *x') })).toThrow('"trusted: true"')
  })

  it('may have a plugin in a context that is not selected', async () => {
    const config = configWith({ token: 't' })
    config.users.push({ name: 'other', user: { exec: { command: 'login' } } })
    config.contexts.push({ name: 'other', context: { cluster: 'c', user: 'other', namespace: '' } })
    expect(await whoAmI(connect({ config }))).toEqual({ token: 't' })
    expect(() => connect({ config, context: 'other' })).toThrow('"trusted: true"')
  })

  it('runs a plugin and reads files only if it is trusted', async () => {
    const ran = join(dirname(temporaryFile('empty', '')), 'ran')
    const command = nodeScript(`fs.writeFileSync(${JSON.stringify(ran)}, ''); ${printToken("'plugin'")}`)
    const config = configWith({ exec: { command } }, { 'certificate-authority': temporaryFile('ca', ca) })
    expect(() => connect({ config })).toThrow('"trusted: true"')
    expect(existsSync(ran)).toBe(false)
    expect(await whoAmI(connect({ config, trusted: true }))).toEqual({ token: 'plugin' })
  })

  it('uses the proxy of the environment only if it is trusted', async () => {
    const [server, proxy] = [await temporaryServer(), await temporaryServer()]
    vi.stubEnv('HTTP_PROXY', proxy.url)
    for (const name of ['NO_PROXY', 'no_proxy']) vi.stubEnv(name, undefined)
    // The proxy variables do not apply to 127.0.0.1.
    const config = configWith({}, { server: server.url.replace('127.0.0.1', '[::ffff:127.0.0.1]') })
    await whoAmI(connect({ config }))
    expect(proxy.requests).toHaveLength(0)
    await whoAmI(connect({ config, trusted: true }))
    expect(proxy.requests).toHaveLength(1)
  })
})

describe("axios's proxy: false", () => {
  async function send(host: string, noProxy?: string) {
    const [server, proxy] = [await temporaryServer(), await temporaryServer()]
    vi.stubEnv('HTTP_PROXY', proxy.url)
    for (const name of ['NO_PROXY', 'no_proxy']) vi.stubEnv(name, noProxy)
    await using kube = connect({
      config: configWith({}, { server: server.url.replace('127.0.0.1', host) }),
      trusted: true,
    })
    const http = create({ proxy: false })
    attachFreshRead(http, kube)
    const result = await http.post('/api/v1/namespaces', {}).catch((error: unknown) => error)
    expect(proxy.requests).toEqual([])
    return result
  }

  it('fails a request that HTTP_PROXY would receive', async () => {
    const error = await send('[::ffff:127.0.0.1]')
    expect(String(error)).toMatch(/cannot skip HTTP_PROXY.* to NO_PROXY/)
    expect(mayHaveBeenApplied(error)).toBe(false)
  })

  it.each([
    ['127.0.0.1', undefined],
    ['[::ffff:127.0.0.1]', '*'],
  ])('sends a request for %s with a NO_PROXY of %s', async (host, noProxy) => {
    expect(await send(host, noProxy)).toMatchObject({ status: 200 })
  })
})

describe('server', () => {
  it('connects with a token, a certificate, both or neither', async () => {
    const base = { server: `${tls.url}/`, ca }
    const pair = { cert: Buffer.from(alice.cert), key: alice.key }
    expect(await whoAmI(connect({ ...base, token: 't\n', cert: undefined }))).toEqual({ token: 't' })
    expect(await whoAmI(connect({ ...base, ...pair, token: undefined }))).toEqual({ client: 'alice' })
    expect(await whoAmI(connect({ ...base, ...pair, token: () => 't' }))).toEqual({ token: 't', client: 'alice' })
    expect(await whoAmI(connect({ ...base, ...pair }).with({ token: 'other' }))).toEqual({ token: 'other' })
    expect(await whoAmI(connect(base))).toEqual({})
    expect(connect(base).namespace).toBe('default')
  })

  it.each(['utf8', 'utf16le'] as const)('reads the bytes of a CA in %s with a byte order mark', async (encoding) => {
    const kube = connect({ server: tls.url, ca: Buffer.from(`\ufeff${ca}`, encoding), token: 't' })
    expect(await whoAmI(kube)).toEqual({ token: 't' })
  })

  it("verifies the server's certificate", async () => {
    await expect(whoAmI(connect({ server: tls.url, ca: host.cert, token: 't' }))).rejects.toThrow(/certificate/)
    expect(tls.tokens).toEqual([])
  })

  it('calls a token function for each request, and refreshes once for concurrent 401s', async () => {
    let version = 1
    const token: ConnectOptions['token'] = async ({ refresh }) => `v${refresh ? ++version : version}`
    const kube = connect({ server: tls.url, ca, token })
    expect(await whoAmI(kube)).toEqual({ token: 'v1' })
    version++
    expect(await whoAmI(kube)).toEqual({ token: 'v2' })
    tls.revoked.add('v2')
    expect(await Promise.all([whoAmI(kube), whoAmI(kube)])).toEqual([{ token: 'v3' }, { token: 'v3' }])
  })

  it('sends nothing if a token function returns no token', async () => {
    const kube = connect({ server: tls.url, ca, token: () => undefined as never })
    await expect(whoAmI(kube)).rejects.toThrow('option "token" must return a bearer token')
    expect(tls.tokens).toEqual([])
  })
})

it("neither option uses the global dispatcher's client certificate", async () => {
  const previous = getGlobalDispatcher()
  onTestFinished(() => setGlobalDispatcher(previous))
  setGlobalDispatcher(new Agent({ connect: { ...host, ca } }))
  const config = configWith({ token: 't' }, { 'certificate-authority-data': null })
  for (const options of [{ config }, { server: tls.url, token: 't' }]) {
    const session = new FreshReadSession({ maxWaitMs: 0 })
    await expect(whoAmI(connect({ ...options, session }))).rejects.toThrow(/certificate/)
  }
})

const server = 'https://127.0.0.1'

it.each<[ConnectOptions, string]>([
  [{ config: undefined }, '"config" is undefined'],
  [{ config: undefined, kubeconfig: '' }, '"config" is undefined'],
  [{ config: null as never }, '"config" must be'],
  [{ config: Promise.resolve('') }, '"config" must be'],
  [{ server: undefined, token: undefined }, '"server" is undefined'],
  [{ token: undefined }, '"token" is undefined'],
  [{ token: 'secret' }, '"token" needs "server"'],
  [{ token: 'secret', config: {} }, '"token" needs "server"'],
  [{ ca }, '"ca" needs "server"'],
  [{ trusted: true }, '"trusted" needs "config"'],
  [{ trusted: false, kubeconfig: 'upload' }, '"trusted" needs "config"'],
  [{ trusted: 'false' as never, config: {} }, '"trusted" must be a boolean'],
  [{ config: {}, kubeconfig: 'file' }, '"config" and "kubeconfig" conflict'],
  [{ config: {}, server }, '"config" and "server" conflict'],
  [{ server, context: 'c' }, '"context" needs a kubeconfig'],
  [{ server: '' }, '"server" must be a URL'],
  [{ server: 'localhost:6443' }, '"server" must be a URL'],
  [{ server: 'https://jane:secret@127.0.0.1' }, '"server" must be a URL'],
  [{ server, token: undefined }, '"token" is undefined'],
  [{ server, token: '' }, '"token" must be a bearer token'],
  [{ server, token: 'Bearer secret' }, 'without the "Bearer" prefix'],
  [{ server, ca: '' }, '"ca" is empty'],
  [{ server, ca: btoa(ca) }, 'decode its base64'],
  [{ server, ca: '/secret/ca.crt' }, '"ca" has no valid certificate'],
  [{ server, cert: alice.cert }, '"key" is missing'],
  [{ server, key: alice.key }, '"cert" is missing'],
  [{ server, cert: alice.cert, key: host.key }, 'do not belong together'],
  [{ server: 'http://127.0.0.1', cert: alice.cert, key: alice.key }, 'plain HTTP'],
])('refuses invalid options (%#)', async (options, message) => {
  const error: unknown = await (async () => connect(options))().catch((thrown: unknown) => thrown)
  expect(error).toMatchObject({ name: 'TypeError', message: expect.stringContaining(message) })
  expect(inspect(error)).not.toContain('secret')
})

it('ignores undefined options that cannot change the identity', async () => {
  const kubeconfig = process.env['KUBECONFIG']
  for (const options of [
    { kubeconfig: undefined, context: undefined, trusted: undefined },
    { kubeconfig, config: undefined, server: undefined, token: undefined },
  ]) {
    expect(await whoAmI(connect(options))).toEqual({ token: 'host' })
  }
})
