// Every secret in these tests contains one marker, which no error, warning or log may show.
import { mkdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { TLSSocket } from 'node:tls'
import { inspect } from 'node:util'
import { KubeConfig } from '@kubernetes/client-node'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { makeCertificate } from '../../../mock-server/src/hosts/node/certificate.ts'
import { nodeScript, printToken, read, temporaryFile, temporaryServer } from '../../test/support/credential-setup.ts'
import { kubeconfigFile } from '../../test/support/kubeconfig-file.ts'
import { type RecordingServer, reply, truncated } from '../../test/support/stubs/recording-server.ts'
import { startTlsServer } from '../../test/support/stubs/tls-server.ts'
import { KubeClient } from '../api/kube-client.ts'
import { makeKubeClient } from '../integrations/client-node/connect.ts'
import { attachDebugLog } from '../integrations/debug-log.ts'
import { FreshReadSession, triesOf } from '../index.ts'
import { connect } from './connect.ts'

const SECRET = 'hunter2hunter2'
const serving = await makeCertificate(['127.0.0.1'])
const alice = await makeCertificate(['alice'])

/** The start of the marker, its base64 at each alignment, and parts of the private key. */
const FORMS = [
  SECRET.slice(0, 7),
  ...[0, 1, 2].map((offset) => btoa(SECRET.slice(offset)).slice(0, 12)),
  alice.key.split('\n')[2]!.slice(0, 20),
  btoa(alice.key).slice(120, 140),
]

let server: RecordingServer
beforeEach(async () => void (server = await temporaryServer()))
afterEach(() => void vi.unstubAllEnvs())

/** Expects a request and a WebSocket to fail without showing a secret. */
async function expectNoLeak(create: (session: FreshReadSession) => KubeClient): Promise<void> {
  const output: string[] = []
  const session = new FreshReadSession({ maxWaitMs: 0, warn: (message) => output.push(message) })
  attachDebugLog(session, (line) => output.push(line))
  const upgrade = (kube: KubeClient) => kube.upgrade({ method: 'GET', path: '/api/v1/nodes/a/proxy' }, [])
  for (const use of [read, upgrade]) {
    const [result] = await Promise.allSettled([(async () => use(create(session)))()])
    expect(result.status).toBe('rejected')
    const error: unknown = (result as PromiseRejectedResult).reason
    const everything = { depth: Infinity, showHidden: true, maxStringLength: Infinity, maxArrayLength: Infinity }
    output.push(inspect([error, triesOf(error)], everything), JSON.stringify(error))
  }
  for (const form of FORMS) expect(output.join('\n')).not.toContain(form)
}

const expectNoLeakFrom = (kubeconfig: string) => expectNoLeak((session) => connect({ kubeconfig, session }))
const withUser = (user: object) => kubeconfigFile({ server: server.url }, user)
const secretArguments = { args: [`--oidc-client-secret=${SECRET}`], env: [{ name: 'KEY', value: SECRET }] }

describe('a failing plugin', () => {
  it.each([
    ['is missing', () => ({ command: 'missing-plugin' })],
    ['is a directory', () => ({ command: '/' })],
    ['lacks its interpreter', () => ({ command: temporaryFile('login', '#!/missing') })],
    ['has arguments in its command', () => ({ command: `missing-plugin --secret ${SECRET}` })],
    ['has a plain argument in its command', () => ({ command: `missing-plugin token ${SECRET} --verbose` })],
    ['has a path as an argument in its command', () => ({ command: `/missing/plugin\t${SECRET}/a` })],
    ['has a variable in its command', () => ({ command: `KEY="a ${SECRET}" missing-plugin` })],
    ['has a variable with a slash in its command', () => ({ command: `KEY=${SECRET}/a missing-plugin` })],
    ['has a list as its command', () => ({ command: ['missing-plugin', SECRET] })],
    ['has an invalid argument', () => ({ command: process.execPath, args: [`${SECRET}\0`] })],
    ['has an invalid variable', () => ({ command: process.execPath, env: [{ name: 'A', value: `${SECRET}\0` }] })],
    [
      'prints its secrets and exits',
      () => ({ command: nodeScript('console.log(args[0], process.env.KEY); process.exitCode = 1') }),
    ],
    ['prints a bare token', () => ({ command: nodeScript('console.log(process.env.KEY)') })],
    ['prints broken JSON', () => ({ command: nodeScript(`console.log('{"status":{"token":"' + process.env.KEY)`) })],
    ['prints a YAML alias', () => ({ command: nodeScript(`console.log('token: *' + process.env.KEY)`) })],
    ['prints an invalid token', () => ({ command: nodeScript(printToken(`process.env.KEY + '\\na'`)) })],
  ])('shows no secret if it %s', (_, exec) => expectNoLeakFrom(withUser({ exec: { ...secretArguments, ...exec() } })))

  it('is named by its program, also in a directory with a space', async () => {
    const program = join(dirname(temporaryFile('a', '')), 'my tools', 'login')
    mkdirSync(dirname(program))
    const kube = connect({ kubeconfig: withUser({ exec: { command: `${program} ${SECRET}` } }) })
    await expect(read(kube)).rejects.toThrow(`"${program} …"`)
  })

  it.each(['console.log(args[0]); process.exitCode = 1', 'console.log(args[0])'])(
    'of a cloud provider shows no secret after %s',
    (script) => {
      const config = { 'access-token': SECRET, 'expires-on': '1', 'cmd-path': nodeScript(script), 'cmd-args': SECRET }
      return expectNoLeakFrom(withUser({ 'auth-provider': { name: 'gcp', config } }))
    },
  )

  it.each([
    ['is missing', () => ({ exec: { command: 'missing-plugin', ...secretArguments } })],
    [
      'prints a bare token',
      () => ({ exec: { ...secretArguments, command: process.execPath, args: ['-p', 'process.env.KEY'] } }),
    ],
    ['is replaced by an invalid token', () => ({ token: `${SECRET}\na` })],
  ])("of client-node's KubeConfig shows no secret if it %s", (_, user) => {
    const config = new KubeConfig()
    config.loadFromFile(kubeconfigFile({ server: server.url, 'insecure-skip-tls-verify': true }, user()))
    return expectNoLeak((session) => makeKubeClient(config, { session }))
  })
})

it.each([
  ['rejects and quotes the secrets', reply(400, { error: 'invalid', error_description: `${SECRET}1 ${SECRET}2` })],
  ['returns no id_token', reply(200, { access_token: SECRET, refresh_token: SECRET })],
  ['returns broken JSON', reply(200, `{"id_token":"${SECRET}`)],
  ['closes the connection', truncated],
])('shows no secret if an OIDC provider %s', async (_, response) => {
  const discovery = reply(200, { token_endpoint: `${server.url}/token` })
  server.replies.push(
    ...Array<typeof response>(40).fill((res, request) =>
      (request.method === 'GET' ? discovery : response)(res, request),
    ),
  )
  const issuer = server.url.replace('//', `//a:${SECRET}@`)
  const secrets = { 'id-token': SECRET, 'refresh-token': `${SECRET}1`, 'client-secret': `${SECRET}2` }
  const config = { 'idp-issuer-url': issuer, 'client-id': 'a', ...secrets }
  await expectNoLeakFrom(withUser({ 'auth-provider': { name: 'oidc', config } }))
})

it.each([
  `token: *${SECRET}`,
  `token: "${SECRET}`,
  `token: ${SECRET}\n  a: b`,
  `token: !!int ${SECRET}\n\ta`,
  `{"token": "${SECRET}",,}`,
])('shows no secret from the file %j', (text) => expectNoLeakFrom(temporaryFile('config', text)))

it.each([`users:\n- user:\n    token: ${SECRET}`, `{"token":"${SECRET}"}`, btoa(`token: ${SECRET.repeat(9)}`)])(
  'shows no secret if it gets the content %j instead of a path',
  async (content) => {
    await expectNoLeakFrom(content)
    vi.stubEnv('KUBECONFIG', content)
    vi.stubEnv('KUBERNETES_SERVICE_HOST', undefined)
    await expectNoLeak((session) => connect({ session }))
  },
)

describe('with every static secret', () => {
  const user = {
    token: SECRET,
    username: 'a',
    password: SECRET,
    'client-certificate-data': btoa(alice.cert),
    'client-key-data': btoa(alice.key),
  }
  const withPassword = (url: string) => url.replace('//', `//a:${SECRET}@`)

  it.each([
    ['a token with a line break', { token: `${SECRET}\na` }],
    ['a token outside Latin-1', { token: `${SECRET}…` }],
    ['a token as tokenFile', { token: undefined, tokenFile: `eyJ.${SECRET.repeat(9)}.a` }],
    ['a key as its path', { 'client-key': alice.key }],
    ['an encoded key as its path', { 'client-key': btoa(alice.key) }],
    ['a key that is not encoded', { 'client-key-data': alice.key }],
    ['a key as the certificate', { 'client-certificate-data': btoa(alice.key) }],
    ['a 401', {}],
  ])('shows none after %s', async (_, fields) => {
    const tls = await startTlsServer(serving)
    onTestFinished(() => tls.close())
    tls.server.removeAllListeners('request').on('request', (_request, response) => response.writeHead(401).end())
    const cluster = { server: withPassword(tls.url), 'certificate-authority-data': btoa(serving.cert) }
    await expectNoLeakFrom(kubeconfigFile(cluster, { ...user, ...fields }))
  })

  it.each([
    ['an invalid server', (url: string) => ({ server: `${withPassword(url)}x` })],
    ['TLS to a plain port', (url: string) => ({ server: withPassword(url).replace('http', 'https') })],
    ['an invalid proxy', (url: string) => ({ server: url, 'proxy-url': withPassword(url).replace('http', 'ftp') })],
    ['a failed tunnel', (url: string) => ({ server: url.replace('http', 'https'), 'proxy-url': withPassword(url) })],
    [
      'a failed SOCKS proxy',
      (url: string) => ({ server: url, 'proxy-url': withPassword(url).replace('http', 'socks5') }),
    ],
  ])('shows none after %s', (_, cluster) => expectNoLeakFrom(kubeconfigFile(cluster(server.url), user)))

  it.each([
    ['a truncated response', truncated],
    ['a 503', reply(503)],
    ['endless redirects', reply(307, '', { location: '/' })],
  ])('shows none after %s', (_, response) => {
    server.replies.push(...Array<typeof response>(100).fill(response))
    return expectNoLeakFrom(kubeconfigFile({ server: withPassword(server.url) }, user))
  })

  it('sends none after a redirect to another origin, even if that redirects back', async () => {
    const [first, second] = [await startTlsServer(serving), await startTlsServer(serving)]
    const received: object[] = []
    for (const [{ server: listener, close }, next] of [
      [first, second],
      [second, first],
    ] as const) {
      onTestFinished(close)
      listener.removeAllListeners('request').on('request', ({ headers, socket }, response) => {
        const { subjectaltname } = (socket as TLSSocket).getPeerCertificate()
        received.push([headers.authorization, headers['x-client-key-data'], subjectaltname].filter(Boolean))
        response.writeHead(received.length < 3 ? 307 : 200, { location: next.url }).end('{}')
      })
    }
    const kubeconfig = kubeconfigFile({ server: first.url, 'certificate-authority-data': btoa(serving.cert) }, user)
    await read(connect({ kubeconfig, headers: { 'x-client-key-data': SECRET } }))
    expect(received).toEqual([[`Bearer ${SECRET}`, SECRET, 'DNS:alice'], [], []])
  })
})

it.each([
  ['a string as headers', () => ({ headers: `Bearer ${SECRET}` as never })],
  ['an invalid header', () => ({ headers: { authorization: `Bearer ${SECRET}\na` } })],
  [
    'a password in baseURL',
    () => ({
      baseURL: server.url.replace('//', `//a:${SECRET}@`),
      fetch: async () => new Response('', { status: 500 }),
    }),
  ],
])('shows no secret for a KubeClient with %s', (_, options) =>
  expectNoLeak((session) => new KubeClient({ baseURL: server.url, session, ...options() })),
)

it.each([SECRET as never, { token: `${SECRET}\na` }])('shows no secret for with(%j)', (options) =>
  expectNoLeak((session) => new KubeClient({ baseURL: server.url, session }).with(options)),
)
