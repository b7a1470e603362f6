// The user that an API server sees for each kind of identity. To include a real server, run `pnpm suite real-client`, or:
//   pnpm oracle start --rbac && KUBE_TLS_API=https://127.0.0.1:18081 vitest run identities
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { promisify } from 'node:util'
import { createKubeServer } from '@freshread/mock-server'
import { serve } from '@freshread/mock-server/http'
import { setupKubeServer } from '@freshread/mock-server/msw'
import { KubeConfig } from '@kubernetes/client-node'
import { Agent, getGlobalDispatcher, setGlobalDispatcher } from 'undici'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { parse } from 'yaml'
import { externalTool } from '../../../../../../test/support/external-tool.ts'
import { adminToken, users as tokens } from '../../../../../../test/support/real-server/users.ts'
import { type ReadAttributes, authorize } from '../../access/access-review.ts'
import { FreshReadSession, KubeClient, type KubeError } from '../../../index.ts'
import { makeKubeClient } from '../../../integrations/client-node/connect.ts'
import { type ConnectOptions, connect } from '../../../node.ts'
import { clientNodeVersions } from '../../../../test/support/client-node-versions.ts'
import { kubeconfigFile } from '../../../../test/support/kubeconfig-file.ts'

const realServer = process.env['KUBE_TLS_API']
const kubectl = realServer && externalTool('kubectl')
const SERVER_OPTIONS = { authorize: 'rbac', tokens } as const
const RBAC = 'rbac.authorization.k8s.io'

const JOSE = {
  user: 'josé',
  uid: 'üid',
  groups: ['cn=dev,ou=acme', 'a, b', '开发 🚀'],
  extra: { 'example.com/scopes': ['read,write', 'größe'], 'Schlüssel 100%': ['x'] },
}
const JOSE_INFO = {
  username: 'josé',
  uid: 'üid',
  groups: [...JOSE.groups, 'system:authenticated'],
  extra: { 'example.com/scopes': ['read,write', 'größe'], 'schlüssel 100%': ['x'] },
}

afterEach(() => vi.unstubAllEnvs())

async function whoAmI(kube: KubeClient): Promise<{ username: string; groups: string[] }> {
  const path = '/apis/authentication.k8s.io/v1/selfsubjectreviews'
  const body = { apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' }
  return (await kube.request<{ status: { userInfo: never } }>({ method: 'POST', path, body })).status.userInfo
}

/** Creates a ConfigMap in `default`, and grants the group "cn=dev,ou=acme" and the user "bob" some access. */
async function seed(kube: KubeClient): Promise<void> {
  const grant = (name: string, kind: string, subject: string, rules: object[]) => {
    const base = { apiVersion: `${RBAC}/v1`, metadata: { name, namespace: 'default' } }
    const roleRef = { apiGroup: RBAC, kind: 'Role', name }
    return [
      { ...base, kind: 'Role', rules },
      { ...base, kind: 'RoleBinding', roleRef, subjects: [{ apiGroup: RBAC, kind, name: subject }] },
    ]
  }
  const rule = { apiGroups: [''], resources: ['configmaps'], verbs: ['get', 'list', 'watch'] }
  const objects = [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'identities', namespace: 'default' } },
    ...grant('identities-dev', 'Group', JOSE.groups[0]!, [rule]),
    ...grant('identities-bob', 'User', 'bob', [
      { ...rule, resourceNames: ['identities'] },
      { ...rule, resources: ['namespaces'] },
    ]),
  ]
  await kube.apply(objects, { fieldManager: 'test' })
  const bob = kube.with({ token: 'bob' }).resource('v1', 'configmaps', { namespace: 'default' })
  await vi.waitFor(() => bob.get('identities'))
}

async function firstEvent(kube: KubeClient): Promise<unknown> {
  for await (const { type } of kube
    .resource('v1', 'configmaps', { namespace: 'default' })
    .watch({ resourceVersion: '0' }))
    return type
  return undefined
}

/** The mock server, with an admin's client certificate. */
async function serveWithCertificate(): Promise<{ cluster: { server: string }; user: Record<string, string> }> {
  const served = await serve({ ...SERVER_OPTIONS, port: 0, tls: true, clientCertificate: true })
  onTestFinished(() => served.close())
  const { clusters, users } = parse(served.kubeconfig)
  return { cluster: clusters[0].cluster, user: users[0].user }
}

const adminOf = (server: string): string =>
  kubeconfigFile({ server, 'insecure-skip-tls-verify': true }, { token: adminToken })

const HOSTS: Record<string, () => Promise<string>> = {
  async 'the mock server'() {
    const { cluster, user } = await serveWithCertificate()
    return kubeconfigFile(cluster, user)
  },
  async MSW() {
    const kube = await setupKubeServer(SERVER_OPTIONS)
    onTestFinished(() => kube.close())
    return adminOf('https://kube.test')
  },
  ...(realServer && { 'a real server': async () => adminOf(realServer) }),
}

describe.each(Object.keys(HOSTS))('on %s', (host) => {
  it.each(['HTTP/2', 'HTTP/1.1'])('each client has its own identity, with %s preferred', async (protocol) => {
    if (protocol === 'HTTP/1.1') vi.stubEnv('DISABLE_HTTP2', '1')
    const kube = connect({ kubeconfig: await HOSTS[host]!() })
    const admin = await whoAmI(kube)
    expect(admin.groups).toContain('system:masters')
    expect(await whoAmI(kube.with({ impersonate: JOSE }))).toEqual(JOSE_INFO)
    expect(await whoAmI(kube.with({ token: 'jane' }))).toMatchObject({ username: 'jane' })
    await expect(whoAmI(kube.with({ token: 'nonsense' }))).rejects.toMatchObject({ code: 401 })
    await expect(whoAmI(kube.with({ token: 'jane', impersonate: JOSE }))).rejects.toMatchObject({ code: 403 })
    expect(await whoAmI(kube)).toEqual(admin)
  })

  it('a WebSocket has the identity of its client', async () => {
    const kube = connect({ kubeconfig: await HOSTS[host]!(), watchTransport: 'websocket' })
    await seed(kube)
    const groups = JOSE.groups.toReversed()
    expect(await firstEvent(kube.with({ impersonate: { ...JOSE, groups } }))).toBe('ADDED')
    await expect(firstEvent(kube.with({ impersonate: { user: 'josé' } }))).rejects.toThrow('User "josé" cannot watch')
    await expect(firstEvent(kube.with({ token: 'jane' }))).rejects.toThrow('User "jane" cannot watch')
    await expect(firstEvent(kube.with({ token: 'nonsense' }))).rejects.toMatchObject({ code: 401 })
  })

  it.each(['connect', 'makeKubeClient'])(
    "an Authorization header keeps the kubeconfig's impersonation, with %s",
    async (entry) => {
      const admin = await HOSTS[host]!()
      await seed(connect({ kubeconfig: admin }))
      const { cluster } = JSON.parse(readFileSync(admin, 'utf8')).clusters[0]
      const kubeconfig = kubeconfigFile(cluster, { token: 'nonsense', as: 'viewer' })
      const config = new KubeConfig()
      config.loadFromFile(kubeconfig)
      const open = (options: ConnectOptions): KubeClient =>
        entry === 'makeKubeClient' ? makeKubeClient(config, options) : connect({ kubeconfig, ...options })
      const authorization = `Bearer ${adminToken}`
      for (const headers of [{ authorization }, () => ({ authorization })]) {
        const kube = open({ headers, watchTransport: 'websocket' })
        expect(await whoAmI(kube)).toMatchObject({ username: 'viewer' })
        await expect(firstEvent(kube)).rejects.toThrow('User "viewer" cannot watch')
        expect(await whoAmI(kube.with({ impersonate: { user: 'bob' } }))).toMatchObject({ username: 'bob' })
        expect(await whoAmI(kube.with({ token: 'jane' }))).toMatchObject({ username: 'jane' })
        expect(await firstEvent(kube.with({ token: adminToken }))).toBe('ADDED')
      }
      const bob = open({ headers: { authorization, 'Impersonate-User': 'bob' } })
      expect(await whoAmI(bob)).toMatchObject({ username: 'bob' })
    },
  )

  it("an Authorization header keeps the kubeconfig's impersonated groups", async () => {
    const { cluster } = JSON.parse(readFileSync(await HOSTS[host]!(), 'utf8')).clusters[0]
    const { user, uid, groups, extra } = JOSE
    const kubeconfig = kubeconfigFile(cluster, { as: user, 'as-uid': uid, 'as-groups': groups, 'as-user-extra': extra })
    expect(await whoAmI(connect({ kubeconfig, headers: { authorization: `Bearer ${adminToken}` } }))).toEqual(JOSE_INFO)
  })

  it('the headers option repeats groups and encodes names', async () => {
    const kubeconfig = await HOSTS[host]!()
    for (const user of ['josé', Buffer.from('josé').toString('latin1')]) {
      const headers = [
        ['Impersonate-User', user] as const,
        ...JOSE.groups.map((one) => ['Impersonate-Group', one] as const),
      ]
      expect(await whoAmI(connect({ kubeconfig, headers }))).toEqual({ username: 'josé', groups: JOSE_INFO.groups })
    }
  })

  it('an access review agrees with the read itself', async () => {
    const kube = connect({ kubeconfig: await HOSTS[host]!() })
    await seed(kube)
    const maps = { group: '', version: 'v1', resource: 'configmaps', namespace: 'default' }
    const reads: ReadAttributes[] = [
      { ...maps, verb: 'list', labelSelector: 'app in (a,b)' },
      { ...maps, verb: 'list', namespace: '' },
      { ...maps, verb: 'list', fieldSelector: 'metadata.namespace=default,metadata.name==identities' },
      { ...maps, verb: 'list', fieldSelector: 'metadata.name!=identities' },
      { ...maps, verb: 'get', name: 'identities' },
      { ...maps, verb: 'get', name: 'other' },
      { ...maps, verb: 'get', resource: 'namespaces', namespace: '', name: 'default' },
    ]
    const isAllowed = (result: Promise<unknown>) =>
      result.then(
        () => 1,
        (error: KubeError) => Number(error.code !== 403),
      )
    const table = []
    for (const user of [kube.with({ impersonate: JOSE }), kube.with({ token: 'bob' }), kube.with({ token: 'jane' })]) {
      const row = []
      for (const read of reads) {
        const { resource, namespace, name, labelSelector, fieldSelector } = read
        const path = ['/api/v1', namespace && `namespaces/${namespace}`, resource, name].filter(Boolean).join('/')
        const direct = await isAllowed(user.request({ method: 'GET', path, query: { labelSelector, fieldSelector } }))
        expect(await isAllowed(authorize(user, kube, read))).toBe(direct)
        row.push(direct)
      }
      table.push(row.join(''))
    }
    expect(table).toEqual(['1011110', '0010101', '0000000'])
  })
})

it.runIf(kubectl)('agrees with kubectl auth whoami on a real server', async () => {
  const kubeconfig = adminOf(realServer!)
  const kube = connect({ kubeconfig })
  const { user, uid, groups, extra } = JOSE
  const as = { token: adminToken, as: user, 'as-uid': uid, 'as-groups': groups, 'as-user-extra': extra }
  const account = 'system:serviceaccount:default:builder'
  for (const [options, kubectlUser] of [
    [{}, { token: adminToken }],
    [{ token: 'jane' }, { token: 'jane' }],
    [{ impersonate: JOSE }, as],
    [{ impersonate: { user: account } }, { token: adminToken, as: account }],
  ] as const) {
    const file = kubeconfigFile({ server: realServer, 'insecure-skip-tls-verify': true }, kubectlUser)
    const args = ['--kubeconfig', file, 'auth', 'whoami', '--output=json']
    const { userInfo } = JSON.parse((await promisify(execFile)(kubectl!, args)).stdout).status
    expect(await whoAmI(kube.with(options))).toEqual(userInfo)
    expect(await whoAmI(connect({ kubeconfig: file }))).toEqual(userInfo)
  }
})

it('the mock server reads joined groups as one, as a real server does', async () => {
  const server = createKubeServer()
  onTestFinished(() => server.close())
  const headers = { 'impersonate-user': 'jane', 'impersonate-group': 'a, b' }
  const kube = new KubeClient({ baseURL: 'http://kube.test', fetch: server.fetch, headers })
  expect((await whoAmI(kube)).groups).toEqual(['a, b', 'system:authenticated'])
})

describe("a caller's Authorization header", () => {
  const nonsense = { authorization: 'Bearer nonsense' }

  it("replaces the kubeconfig's certificate and plugin", async () => {
    const { cluster, user } = await serveWithCertificate()
    const warn = vi.fn()
    const kubeconfig = kubeconfigFile(cluster, { ...user, exec: { command: 'no-such-plugin' } })
    const as = (headers: Record<string, string>) =>
      whoAmI(connect({ kubeconfig, headers: () => headers, session: new FreshReadSession({ warn }) }))
    await expect(as(nonsense)).rejects.toMatchObject({ code: 401 })
    expect(await as({ Authorization: 'Bearer jane' })).toMatchObject({ username: 'jane' })
    expect(warn).not.toHaveBeenCalled()
  })

  it.each(clientNodeVersions)('replaces the certificate of a KubeConfig of client-node %s', async (_, k8s) => {
    const { cluster, user } = await serveWithCertificate()
    const config = new k8s.KubeConfig()
    config.loadFromFile(kubeconfigFile(cluster, user))
    await expect(whoAmI(makeKubeClient(config, { headers: nonsense }))).rejects.toMatchObject({ code: 401 })
    const kube = makeKubeClient(config)
    expect((await whoAmI(kube)).groups).toContain('system:masters')
    expect(await whoAmI(kube.with({ token: 'jane' }))).toMatchObject({ username: 'jane' })
    expect(await whoAmI(kube.with({ impersonate: JOSE }))).toEqual(JOSE_INFO)
  })
})

describe('with a global dispatcher', () => {
  async function connectThrough(wrap: (agent: Agent) => ReturnType<typeof getGlobalDispatcher>): Promise<KubeClient> {
    const { cluster, user } = await serveWithCertificate()
    const [cert, key] = ['certificate', 'key'].map((name) => Buffer.from(user[`client-${name}-data`]!, 'base64'))
    const previous = getGlobalDispatcher()
    onTestFinished(() => setGlobalDispatcher(previous))
    setGlobalDispatcher(wrap(new Agent({ connect: { cert, key, rejectUnauthorized: false } })))
    return connect({ kubeconfig: kubeconfigFile({ server: cluster.server }, {}) })
  }

  it("a token replaces a plain Agent's client certificate", async () => {
    const kube = await connectThrough((agent) => agent)
    expect((await whoAmI(kube)).groups).toContain('system:masters')
    expect(await whoAmI(kube.with({ token: 'jane' }))).toMatchObject({ username: 'jane' })
  })

  it('groups stay separate, although undici joins them over HTTP/2', async () => {
    const kube = await connectThrough((agent) =>
      agent.compose((dispatch) => (options, handler) => dispatch(options, handler)),
    )
    await whoAmI(kube)
    expect(await whoAmI(kube.with({ impersonate: JOSE }))).toEqual(JOSE_INFO)
  })
})
