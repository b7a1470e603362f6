import { generateKeyPairSync } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import type { RequestOptions } from 'node:https'
import { tmpdir } from 'node:os'
import { basename, delimiter, dirname, join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { FakeClock } from '@freshread/core/testing'
import { KubeConfig } from '@kubernetes/client-node'
import { Agent, MockAgent, getGlobalDispatcher, setGlobalDispatcher } from 'undici'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { type WebSocket, WebSocketServer } from 'ws'
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import {
  type ServingCertificate,
  authoritiesOf,
  makeCertificate,
} from '../../../../mock-server/src/hosts/node/certificate.ts'
import { clientNodeVersions } from '../../../test/support/client-node-versions.ts'
import { nodeScript, printToken } from '../../../test/support/credential-setup.ts'
import type { ConfigMap } from '../../../test/support/kube.ts'
import { startRecordingServer } from '../../../test/support/stubs/recording-server.ts'
import { type TlsServer, startTlsServer } from '../../../test/support/stubs/tls-server.ts'
import { makeApi } from '../../adapters/client-node/api-client.ts'
import type { KubeClient } from '../../api/kube-client.ts'
import { execInPod } from '../../workloads/exec/pod-exec.ts'
import { registerTerm } from '../../registries/terms.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import { CredentialCache } from '../../node/auth/credential-cache.ts'
import { connect } from '../../node/connect.ts'
import * as inCluster from '../../node/kubeconfig/in-cluster.ts'
import { isRefusalOfOther } from '../../operator/refusals.ts'
import { connectionOptions, makeKubeClient } from './connect.ts'

const serving = await makeCertificate(['127.0.0.1'])
const alice = await makeCertificate(['alice'])
const bob = await makeCertificate(['bob'])

let directory: string
let tls: TlsServer
beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'freshread-connect-'))
  tls = await startTlsServer(serving)
  write('ca.crt', authoritiesOf(serving.cert)!)
  // The tests must never find the developer's own cluster.
  for (const name of ['KUBECONFIG', 'KUBERNETES_SERVICE_HOST', 'POD_NAMESPACE', 'USERPROFILE', 'HOMEPATH'])
    vi.stubEnv(name, undefined)
  vi.stubEnv('HOME', directory)
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
  tls.close()
  rmSync(directory, { recursive: true })
})

function write(name: string, content: string | Buffer) {
  const file = join(directory, name)
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, content, { mode: 0o700 })
  return file
}

function writeKubeconfig(user: object | undefined, name = 'config', namespace = 'team') {
  return write(
    name,
    JSON.stringify({
      'current-context': namespace,
      clusters: [{ name: 'c', cluster: { server: tls.url, 'certificate-authority': join(directory, 'ca.crt') } }],
      users: user ? [{ name: 'u', user }] : [],
      contexts: [{ name: namespace, context: { cluster: 'c', user: user && 'u', namespace } }],
    }),
  )
}

const certificateUser = ({ cert, key }: ServingCertificate, name = 'tls') => ({
  'client-certificate': write(`${name}.crt`, cert),
  'client-key': write(`${name}.key`, key),
})

/** A plugin that prints `status`, and counts its runs. */
function execUser(status: object) {
  write('credential', JSON.stringify({ status: { expirationTimestamp: '2999-01-01T00:00:00Z', ...status } }))
  const script = 'process.chdir(process.argv[1]); fs.appendFileSync("runs", "x"); fs.readFileSync("credential", "utf8")'
  return { exec: { command: process.execPath, args: ['-p', script, directory] } }
}

const whoAmI = async (kube: KubeClient, name = 'a') =>
  (await kube.resource<ConfigMap>('v1', 'configmaps', { namespace: 'team' }).get(name)).data

const DAMAGES = {
  missing: (file: string) => rmSync(file),
  empty: (file: string) => writeFileSync(file, ''),
  'half written': (file: string) => writeFileSync(file, readFileSync(file, 'utf8').slice(0, -40)),
}
const MISMATCH = 'client certificate and key do not work together'
const INTERRUPTED_ROTATIONS = ['ca.crt', 'tls.crt', 'tls.key'].flatMap((name) =>
  Object.entries(DAMAGES).map(([state, damage]) => [name, state, damage] as const),
)

async function expectRotationWithoutFailure(
  open: (user: object, session: FreshReadSession) => KubeClient,
  name: string,
  damage: (file: string) => void,
) {
  const warn = vi.fn()
  const kube = open(certificateUser(alice), new FreshReadSession({ warn }))
  await whoAmI(kube)
  damage(join(directory, name))
  expect(await whoAmI(kube)).toEqual({ client: 'alice' })
  expect(tls.connections).toHaveLength(1)
  expect(await whoAmI(kube.with({ token: 't' }))).toEqual({ token: 't' })
  expect(warn.mock.calls).toEqual([[expect.stringContaining(`${name} is unreadable, empty or incomplete`)]])
  write('ca.crt', authoritiesOf(serving.cert)!)
  certificateUser(bob)
  expect(await whoAmI(kube)).toEqual({ client: 'bob' })
}

async function expectRecoveryFromDeadConnection(config: KubeConfig) {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const clock = new FakeClock()
  const kube = makeKubeClient(config, { session: new FreshReadSession({ clock }) })
  await whoAmI(kube)
  // Node returns an HTTP/1.1 connection to its pool in the next turn.
  await setImmediate()
  const dropped = tls.dropTraffic()
  const waiting = new Promise((resolve) => kube.session.once('wait', resolve))
  const read = whoAmI(kube)
  await dropped
  // The HTTP/1.1 timeout uses the session's clock; HTTP/2 pings use the global timers.
  await clock.step(25_000)
  await vi.advanceTimersByTimeAsync(30_000)
  await waiting
  await clock.step(1000)
  expect(await read).toEqual({ token: 't' })
  expect(tls.connections).toHaveLength(2)
}

it('replaces a dead connection to a cluster whose kubeconfig has no CA', async () => {
  const previous = getGlobalDispatcher()
  onTestFinished(() => setGlobalDispatcher(previous))
  setGlobalDispatcher(new Agent({ connect: { ca: serving.cert } }))
  const config = new KubeConfig()
  config.loadFromClusterAndUser({ name: 'c', server: tls.url, skipTLSVerify: false }, { name: 'u', token: 't' })
  await expectRecoveryFromDeadConnection(config)
})

it("sends through the application's global dispatcher if the kubeconfig has no TLS settings", async () => {
  const previous = getGlobalDispatcher()
  onTestFinished(() => setGlobalDispatcher(previous))
  const mock = new MockAgent()
  mock
    .get(tls.url)
    .intercept({ path: /configmaps/ })
    .reply(200, { data: { from: 'mock' } })
  setGlobalDispatcher(mock)
  const text = readFileSync(writeKubeconfig({}), 'utf8').replace('certificate-authority', 'unused')
  expect(await whoAmI(connect({ kubeconfig: write('config', text) }))).toEqual({ from: 'mock' })
})

describe.each(clientNodeVersions)('over TLS with client-node %s', (_, k8s) => {
  function configFor(user: object) {
    const config = new k8s.KubeConfig()
    config.loadFromFile(writeKubeconfig(user))
    return config
  }

  it.each(INTERRUPTED_ROTATIONS)('keeps working while %s is %s', (name, _, damage) =>
    expectRotationWithoutFailure((user, session) => makeKubeClient(configFor(user), { session }), name, damage),
  )

  it('reuses its connection until both the certificate and the key have been rotated', async () => {
    const kube = makeKubeClient(configFor(certificateUser(alice)))
    expect(await whoAmI(kube)).toEqual({ client: 'alice' })
    write('tls.crt', bob.cert)
    expectWarning(MISMATCH)
    expect(await whoAmI(kube)).toEqual({ client: 'alice' })
    expect(tls.connections).toHaveLength(1)
    const oldConnectionClosed = once(tls.connections[0]!, 'close')
    write('tls.key', bob.key)
    expect(await whoAmI(kube)).toEqual({ client: 'bob' })
    await oldConnectionClosed
  })

  it('keeps its certificate while a plugin returns one without the matching key', async () => {
    const login = (cert: string, key: string) =>
      execUser({ clientCertificateData: cert, clientKeyData: key, expirationTimestamp: '2000-01-01T00:00:00Z' })
    const kube = makeKubeClient(configFor(login(alice.cert, alice.key)))
    await whoAmI(kube)
    login(bob.cert, alice.key)
    expectWarning(MISMATCH)
    expect(await whoAmI(kube)).toEqual({ client: 'alice' })
  })

  it('keeps its certificate while the key has already changed to another type', async () => {
    const kube = makeKubeClient(configFor(certificateUser(alice)))
    await whoAmI(kube)
    write('tls.key', generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }))
    expectWarning(MISMATCH)
    expect(await whoAmI(kube)).toEqual({ client: 'alice' })
  })

  it('passes the original user to a custom authenticator', async () => {
    const config = configFor(certificateUser(alice))
    const applyAuthentication = vi.fn(async (_user: object) => {})
    config.addAuthenticator({ isAuthProvider: () => true, applyAuthentication })
    await whoAmI(makeKubeClient(config))
    expect(applyAuthentication.mock.calls[0]![0]).toBe(config.getCurrentUser())
  })

  it('accepts a subclass of KubeConfig with private fields', async () => {
    class WithToken extends k8s.KubeConfig {
      #token = 'private'
      override async applyToHTTPSOptions(options: RequestOptions) {
        await super.applyToHTTPSOptions(options)
        options.headers = { authorization: `Bearer ${this.#token}` }
      }
    }
    const config = new WithToken()
    config.loadFromFile(writeKubeconfig({}))
    expect(await whoAmI(makeKubeClient(config))).toEqual({ token: 'private' })
  })

  it('rejects an untrusted server without retrying, and picks up a rotated CA', async () => {
    write('ca.crt', authoritiesOf(alice.cert)!)
    const kube = makeKubeClient(configFor({ token: 't' }))
    await expect(whoAmI(kube)).rejects.toThrow()
    expect(tls.connections).toHaveLength(1)
    write('ca.crt', authoritiesOf(serving.cert)!)
    expect(await whoAmI(kube)).toEqual({ token: 't' })
  })

  it('rereads a token file after a 401, and retries only once', async () => {
    const kube = makeKubeClient(configFor({ 'auth-provider': { config: { tokenFile: write('token', 'old\n') } } }))
    await whoAmI(kube)
    tls.revoked.add('old')
    await expect(whoAmI(kube)).rejects.toMatchObject({ code: 401 })
    write('token', 'new\n')
    await whoAmI(kube)
    expect(tls.tokens).toEqual(['old', 'old', 'old', 'old', 'new'])
  })

  it('runs an exec plugin once for concurrent requests, and again after a 401', async () => {
    const kube = makeKubeClient(
      configFor(execUser({ token: 'old', clientCertificateData: alice.cert, clientKeyData: alice.key })),
    )
    await Promise.all(['a', 'b', 'c'].map((name) => whoAmI(kube, name)))
    tls.revoked.add('old')
    execUser({ token: 'new', clientCertificateData: bob.cert, clientKeyData: bob.key })
    expect(await whoAmI(kube)).toEqual({ token: 'new', client: 'bob' })
    expect(readFileSync(join(directory, 'runs'), 'utf8')).toBe('xx')
  })

  it('replaces a dead connection within 30 seconds', () => expectRecoveryFromDeadConnection(configFor({ token: 't' })))

  describe('without HTTP/2', () => {
    beforeEach(async () => {
      tls.close()
      tls = await startTlsServer(serving, { http2: false })
    })

    it('replaces a dead connection', () => expectRecoveryFromDeadConnection(configFor({ token: 't' })))

    it('fails a write on a dead connection after 40 seconds, without repeating it', async () => {
      const clock = new FakeClock()
      const kube = makeKubeClient(configFor({ token: 't' }), { session: new FreshReadSession({ clock }) })
      await whoAmI(kube)
      await setImmediate()
      const dropped = tls.dropTraffic()
      const failure = kube
        .resource('v1', 'nodes')
        .delete('a')
        .catch((error) => error.cause ?? error)
      await dropped
      await clock.step(40_000)
      expect(await failure).toMatchObject({ code: 'ETIMEDOUT', message: expect.stringContaining('40000 ms') })
      expect(tls.connections).toHaveLength(1)
    })

    it('gives a request on a new connection no time limit of its own', async () => {
      const clock = new FakeClock()
      let timers
      tls.server.on('request', () => (timers = clock.pendingTimers))
      await whoAmI(
        makeKubeClient(configFor({ token: 't' }), { session: new FreshReadSession({ clock }), timeoutMs: Infinity }),
      )
      expect(timers).toBe(0)
    })
  })

  it('shares reads only between callers with the same certificate', async () => {
    const session = new FreshReadSession()
    const users = [certificateUser(alice), certificateUser(alice), certificateUser(bob, 'bob')]
    const reads = users.map((user) =>
      makeApi(configFor(user), k8s.CoreV1Api, session).readNamespacedConfigMap({ namespace: 'team', name: 'a' }),
    )
    expect((await Promise.all(reads)).map(({ data }) => data!['client'])).toEqual(['alice', 'alice', 'bob'])
    expect(tls.tokens).toHaveLength(2)
  })

  it('opens WebSockets with the current credentials', async () => {
    const sockets = new WebSocketServer({ server: tls.server as never })
    const { webSocket } = connectionOptions(configFor({ token: 't', ...certificateUser(alice) }), {})
    for (const name of ['alice', 'bob']) {
      const socket = (await webSocket!(tls.url.replace('https', 'wss'), ['v5.channel.k8s.io'], {
        a: '1',
      })) as unknown as WebSocket
      const [[, request]] = await Promise.all([once(sockets, 'connection'), once(socket, 'open')])
      expect(request.headers).toMatchObject({
        authorization: 'Bearer t',
        a: '1',
        'sec-websocket-protocol': 'v5.channel.k8s.io',
      })
      expect(request.socket.getPeerCertificate().subjectaltname).toBe(`DNS:${name}`)
      socket.terminate()
      certificateUser(bob)
    }
  })
})

describe('connect', () => {
  it("reads ~/.kube/config, with the context's namespace", async () => {
    writeKubeconfig({ token: 'home' }, '.kube/config')
    expect([connect().namespace, await whoAmI(connect())]).toEqual(['team', { token: 'home' }])
    expect(connect({ namespace: 'other' }).namespace).toBe('other')
  })

  it('merges KUBECONFIG as kubectl does: the first file wins, and missing or empty ones are skipped', async () => {
    const files = ['first', 'second'].map((name) => writeKubeconfig({ token: name }, name, name))
    vi.stubEnv('KUBECONFIG', [join(directory, 'missing'), write('empty', ''), ...files].join(delimiter))
    expect([connect().namespace, await whoAmI(connect())]).toEqual(['first', { token: 'first' }])
    expect(connect({ context: 'second' }).namespace).toBe('second')
  })

  it("uses the pod's service account", async () => {
    const { inClusterKubeconfig } = inCluster
    vi.spyOn(inCluster, 'inClusterKubeconfig').mockImplementation(() => inClusterKubeconfig(directory))
    for (const [name, content] of Object.entries({ token: 'pod', namespace: 'apps\n', 'ca.crt': serving.cert })) {
      write(name, content)
    }
    vi.stubEnv('KUBERNETES_SERVICE_HOST', '127.0.0.1')
    vi.stubEnv('KUBERNETES_SERVICE_PORT', new URL(tls.url).port)
    expect([connect().namespace, await whoAmI(connect())]).toEqual(['apps', { token: 'pod' }])
    write('.kube/config', '')
    vi.stubEnv('POD_NAMESPACE', 'override')
    expect([connect().namespace, await whoAmI(connect())]).toEqual(['override', { token: 'pod' }])
  })

  it('rereads a relative tokenFile after a minute', async () => {
    vi.useFakeTimers({ toFake: ['Date'] })
    const kube = connect({ kubeconfig: writeKubeconfig({ tokenFile: 'token' }) })
    for (const token of ['old', 'new']) {
      write('token', token)
      expect(await whoAmI(kube)).toEqual({ token })
      vi.advanceTimersByTime(61_000)
    }
  })

  it('rereads the kubeconfig after a 401', async () => {
    const kube = connect({ kubeconfig: writeKubeconfig({ token: 'old' }) })
    tls.revoked.add('old')
    writeKubeconfig({ token: 'new' })
    expect(await whoAmI(kube)).toEqual({ token: 'new' })
  })

  it('resolves an exec command against the kubeconfig', async () => {
    const command = nodeScript(printToken("'t'"))
    write(`bin/${basename(command)}`, readFileSync(command, 'utf8'))
    expect(await whoAmI(connect({ kubeconfig: writeKubeconfig({ exec: { command: './bin/login' } }) }))).toEqual({
      token: 't',
    })
  })

  it('runs a plugin once for concurrent requests, once after their 401s, and again on expiry', async () => {
    vi.useFakeTimers({ toFake: ['Date'] })
    const kube = connect({ kubeconfig: writeKubeconfig(execUser({ token: 'old' })) })
    const readAll = () => Promise.all(['a', 'b', 'c'].map(async (name) => (await whoAmI(kube, name))!['token']))
    await readAll()
    tls.revoked.add('old')
    execUser({ token: 'new' })
    expect(await readAll()).toEqual(['new', 'new', 'new'])
    vi.setSystemTime('3000-01-01')
    await whoAmI(kube)
    expect(readFileSync(join(directory, 'runs'), 'utf8')).toBe('xxx')
    // The 401s replace the connection, but the expiry does not.
    expect(tls.connections).toHaveLength(2)
  })

  it.each(INTERRUPTED_ROTATIONS)('keeps working while %s is %s', (name, _, damage) =>
    expectRotationWithoutFailure(
      (user, session) => connect({ kubeconfig: writeKubeconfig(user), session }),
      name,
      damage,
    ),
  )

  it.each([
    ['an empty user', {}],
    ['no user', undefined],
    ['an empty token', { token: '', as: 'jane' }],
  ])('picks up a login after a logout has left %s', async (_, loggedOut) => {
    const kube = connect({ kubeconfig: writeKubeconfig({ token: 'old' }) })
    await whoAmI(kube)
    tls.revoked.add('old')
    writeKubeconfig(loggedOut)
    expect(await whoAmI(kube)).toEqual({})
    expect(await whoAmI(kube)).toEqual({})
    writeKubeconfig(certificateUser(bob))
    expect(await whoAmI(kube)).toEqual({ client: 'bob' })
  })

  it('picks up the first login, unless it is for another server', async () => {
    const kube = connect({ kubeconfig: writeKubeconfig({}) })
    write('config', readFileSync(writeKubeconfig({ token: 'other' }), 'utf8').replace(tls.url, `${tls.url}/other`))
    expect(await whoAmI(kube)).toEqual({})
    writeKubeconfig({ token: 'new' })
    expect(await whoAmI(kube)).toEqual({ token: 'new' })
  })

  it('picks up a rotated certificate once its key has been written', async () => {
    const kube = connect({ kubeconfig: writeKubeconfig(certificateUser(alice)) })
    await whoAmI(kube)
    write('tls.crt', bob.cert)
    expectWarning(MISMATCH)
    expect(await whoAmI(kube)).toEqual({ client: 'alice' })
    write('tls.key', bob.key)
    expect(await whoAmI(kube)).toEqual({ client: 'bob' })
  })

  it('warns once each time that the certificate stops matching its key', async () => {
    const warn = vi.fn()
    const kubeconfig = writeKubeconfig(certificateUser(alice))
    const kube = connect({ kubeconfig, session: new FreshReadSession({ warn }) })
    for (const { cert } of [alice, bob, bob, alice, bob]) {
      write('tls.crt', cert)
      await whoAmI(kube)
    }
    expect(warn.mock.calls).toEqual([[expect.stringContaining(MISMATCH)], [expect.stringContaining(MISMATCH)]])
  })

  it('sends each of as-groups, unless the caller impersonates someone else', async () => {
    const kubeconfig = writeKubeconfig({ as: 'alice', 'as-groups': ['a', 'b'] })
    const received: string[][] = []
    tls.server.on('request', ({ rawHeaders }) =>
      received.push(rawHeaders.filter((_, index) => rawHeaders[index - 1]?.startsWith('impersonate'))),
    )
    await whoAmI(connect({ kubeconfig }))
    await whoAmI(connect({ kubeconfig, headers: { 'Impersonate-User': 'bob' } }))
    expect(received).toEqual([['alice', 'a', 'b'], ['bob']])
  })

  it('warns that a context whose user is not defined connects anonymously', async () => {
    const warn = vi.fn()
    const text = readFileSync(writeKubeconfig({ token: 't' }), 'utf8').replace('"user":"u"', '"user":"typo"')
    const kube = connect({ kubeconfig: write('config', text), session: new FreshReadSession({ warn }) })
    expect(await whoAmI(kube)).toEqual({})
    expect(warn.mock.calls).toEqual([[expect.stringMatching(/"team".*"typo".*set-context --user/)]])
  })

  it('sends a token over plain HTTP only if the server is written with http://', async () => {
    const { url, requests, close } = await startRecordingServer()
    onTestFinished(close)
    const config = JSON.parse(readFileSync(writeKubeconfig({ token: 't' }), 'utf8'))
    for (const server of [url, new URL(url).host]) {
      config.clusters[0].cluster = { server, 'insecure-skip-tls-verify': true }
      await whoAmI(connect({ kubeconfig: write('config', JSON.stringify(config)) }))
    }
    expect(requests.map(({ headers }) => headers.authorization)).toEqual(['Bearer t', undefined])
  })

  it('picks up a login within a minute, although anonymous requests get no 401', async () => {
    vi.useFakeTimers({ toFake: ['Date'] })
    const logIn = (token: string) =>
      writeKubeconfig({ 'auth-provider': { name: 'oidc', config: { 'id-token': token } } })
    const kube = connect({ kubeconfig: logIn(''), session: new FreshReadSession({ warn: () => {} }) })
    expect(await whoAmI(kube)).toEqual({})
    const token = `a.${Buffer.from('{"exp":99999999999}').toString('base64url')}.c`
    logIn(token)
    vi.advanceTimersByTime(60_000)
    expect(await whoAmI(kube)).toEqual({ token })
  })

  it('stops waiting for a login, which keeps the process alive, when exec is aborted', async () => {
    const get = vi.spyOn(CredentialCache.prototype, 'get')
    const pods = connect({ kubeconfig: writeKubeconfig(execUser({ token: 't' })) }).resource('v1', 'pods')
    const controller = new AbortController()
    const result = execInPod(pods.in('team'), 'p', ['ls'], { signal: controller.signal })
    await setImmediate()
    controller.abort('reason')
    await expect(result).rejects.toBe('reason')
    await expect(get.mock.results[0]!.value).rejects.toBe('reason')
    expect(await whoAmI(pods.client as KubeClient)).toEqual({ token: 't' })
  })

  it('trusts the CA of a context without a user', async () => {
    expect(await whoAmI(connect({ kubeconfig: writeKubeconfig(undefined) }))).toEqual({})
  })

  it.each(['utf8', 'utf16le'] as const)('reads %s with a byte order mark', (encoding) => {
    const bytes = Buffer.from(`\uFEFF${readFileSync(writeKubeconfig({}), 'utf8')}`, encoding)
    expect(connect({ kubeconfig: write('encoded', bytes) }).namespace).toBe('team')
  })

  it('explains what is wrong with a configuration, without quoting credentials', () => {
    expect(() => connect()).toThrow(/no kubeconfig at .*config.*set KUBECONFIG/)
    expect(() => connect({ kubeconfig: join(directory, 'missing') })).toThrow(/cannot load .*missing: ENOENT/)
    expect(() => connect({ kubeconfig: writeKubeconfig({}), context: 'prod' })).toThrow(
      /no context "prod".*one of: team/,
    )
    expect(() => connect({ kubeconfig: write('broken', 'token: secret\n a: [') })).toThrow(
      /^(?![^]*secret).*broken: .*line 1/,
    )
    expect(() => connect({ contex: 'a' } as never)).toThrow('did you mean "context"?')
    expect(() => connect('config' as never)).toThrow('{ kubeconfig: path }')
    expect(() => connect({ baseURL: tls.url } as never)).toThrow('unknown option "baseURL"')
  })
})

it.each([
  ['the same', false, 'revoked'],
  ['other', true, 'valid'],
])("an operator counts a second client with %s credentials as another's: %s", async (_, isOther, token) => {
  tls.revoked.add('revoked')
  const error = await whoAmI(connect({ kubeconfig: writeKubeconfig({ token: 'revoked' }) })).catch((thrown) => thrown)
  expect(isRefusalOfOther(error, connect({ kubeconfig: writeKubeconfig({ token }) }))).toBe(isOther)
})

it('does not send a write whose term has ended while its credentials loaded', async () => {
  const term = new AbortController()
  let isExpired = false
  onTestFinished(registerTerm(() => isExpired && term.abort(new Error('lost'))))
  const token = () => {
    isExpired = true
    return 't'
  }
  const kube = connect({ server: tls.url, ca: serving.cert, token })
  const write = kube.resource('v1', 'namespaces').create({ metadata: { name: 'a' } }, { signal: term.signal })
  await expect(write).rejects.toThrow('lost')
  expect(tls.tokens).toEqual([])
})
