import { FakeClock } from '@freshread/core/testing'
import { afterEach, describe, expect, it } from 'vitest'
import { send as request } from '../../../test/requests.ts'
import { createKubeServer, type KubeServer, type KubeServerOptions } from '../../server/kube-server.ts'

const RBAC = '/apis/rbac.authorization.k8s.io/v1'
const PODS = '/api/v1/namespaces/default/pods'
const ACCOUNT = '/api/v1/namespaces/default/serviceaccounts/worker'

const tokens = {
  root: { username: 'root', groups: ['system:masters'] },
  jane: { username: 'jane', groups: ['dev'] },
}

let kube: KubeServer
afterEach(() => kube.close())

interface Call {
  readonly token?: string
  readonly body?: unknown
  readonly headers?: Readonly<Record<string, string>>
}

interface Answer {
  readonly status: number
  readonly body: { readonly message?: string; readonly status?: Record<string, unknown> }
}

async function send(call: string, { token, body, headers }: Call = {}): Promise<Answer> {
  const [method = '', path = ''] = call.split(' ')
  const response = await request(kube, method, path, body, {
    ...(token && { authorization: `Bearer ${token}` }),
    ...headers,
  })
  return { status: response.status, body: (await response.json()) as Answer['body'] }
}

async function start(options: KubeServerOptions = { tokens }): Promise<void> {
  kube = createKubeServer({ authorize: 'rbac', ...options })
  await kube.load(`
apiVersion: v1
kind: ServiceAccount
metadata: { name: worker, namespace: default }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: reader, namespace: default }
rules:
- { apiGroups: [''], resources: [pods, pods/log], verbs: [get, list] }
- { apiGroups: [''], resources: [configmaps], resourceNames: [mine], verbs: [update, patch] }
- { apiGroups: [rbac.authorization.k8s.io], resources: [roles], verbs: [create, update] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: readers, namespace: default }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader }
subjects: [{ kind: Group, name: dev, apiGroup: rbac.authorization.k8s.io }, { kind: ServiceAccount, name: worker }]
`)
}

describe('authentication', () => {
  it('accepts a known token, rejects an unknown token, and treats no token as anonymous', async () => {
    await start()
    expect((await send(`GET ${PODS}`, { token: 'jane' })).status).toBe(200)
    expect(await send(`GET ${PODS}`, { token: 'joe' })).toMatchObject({
      status: 401,
      body: { message: 'Unauthorized' },
    })
    expect((await send(`GET ${PODS}`)).body.message).toMatch('User "system:anonymous" cannot list')
  })

  it('is required if anonymousAuth is false', async () => {
    await start({ tokens, anonymousAuth: false })
    expect((await send(`GET ${PODS}`)).status).toBe(401)
  })

  it('accepts a service account token only while it is unexpired and its pod exists', async () => {
    const clock = new FakeClock(Date.UTC(2026, 0))
    await start({ tokens, clock })
    const pod = {
      metadata: { name: 'p' },
      spec: { serviceAccountName: 'worker', containers: [{ name: 'c', image: 'i' }] },
    }
    await send(`POST ${PODS}`, { token: 'root', body: pod })
    const boundObjectRef = { apiVersion: 'v1', kind: 'Pod', name: 'p' }
    const made = await send(`POST ${ACCOUNT}/token`, { token: 'root', body: { spec: { boundObjectRef } } })
    const token = made.body.status!['token'] as string
    expect((await send(`GET ${PODS}`, { token })).status).toBe(200)
    await clock.step(3_700_000)
    expect((await send(`GET ${PODS}`, { token })).status).toBe(401)
    const other = await send(`POST ${ACCOUNT}/token`, { token: 'root', body: { spec: { boundObjectRef } } })
    await send(`DELETE ${PODS}/p?gracePeriodSeconds=0`, { token: 'root' })
    expect((await send(`GET ${PODS}`, { token: other.body.status!['token'] as string })).status).toBe(401)
  })

  const allowAll = (): boolean => true
  it.each<[name: string, options: KubeServerOptions, withoutToken: number, wrongToken: number]>([
    ['no option', {}, 200, 200],
    ['tokens', { tokens }, 401, 401],
    ['tokens and anonymousAuth', { tokens, anonymousAuth: true }, 200, 401],
    ['tokens and user', { tokens, user: tokens.jane }, 200, 401],
    ['tokens and an authorize function', { tokens, authorize: allowAll }, 200, 401],
    ['an authorize function', { authorize: allowAll }, 200, 200],
    ['RBAC', { authorize: 'rbac' }, 200, 401],
    ['RBAC and user', { authorize: 'rbac', user: tokens.root }, 200, 401],
    ['RBAC and a user function', { authorize: 'rbac', user: () => tokens.jane }, 403, 403],
  ])('with %s, decides who reads Secrets without a valid token', async (_, options, withoutToken, wrongToken) => {
    kube = createKubeServer(options)
    expect((await send('GET /api/v1/secrets')).status).toBe(withoutToken)
    for (const token of ['wrong', 'eyes'])
      expect((await send('GET /api/v1/secrets', { token })).status).toBe(wrongToken)
  })

  it.each<KubeServerOptions>([{ tokens }, { authorize: 'rbac' }])('accepts adminToken with %o', async (options) => {
    kube = createKubeServer(options)
    for (const path of ['/api/v1/secrets', '/_freshread/replica/api/v1/secrets', '/_freshread/dump'])
      expect((await send(`GET ${path}`, { token: kube.adminToken })).status).toBe(200)
  })

  it('with tokens alone, keeps Secrets from an anonymous caller of the control routes too', async () => {
    kube = createKubeServer({ tokens })
    expect((await kube.fetch('/_freshread/dump?resource=secrets')).status).toBe(401)
  })

  it('verifies service account tokens without the tokens option', async () => {
    await start({})
    const { body } = await send(`POST ${ACCOUNT}/token`, { body: {} })
    const token = body.status!['token'] as string
    expect((await send('GET /api/v1/nodes', { token })).body.message).toMatch('system:serviceaccount:default:worker')
    const forged = `${token.slice(0, -8)}AAAAAAAA`
    expect((await send('GET /api/v1/nodes', { token: forged })).status).toBe(401)
  })
})

describe('roles', () => {
  it.each([
    [`GET ${PODS}`, 200],
    [`GET ${PODS}/none`, 404],
    [`DELETE ${PODS}/none`, 403],
    [`GET ${PODS}/none/log`, 404],
    [`GET ${PODS}/none/status`, 403],
    ['GET /api/v1/pods', 403],
    ['PUT /api/v1/namespaces/default/configmaps/yours', 403],
    ['PUT /api/v1/namespaces/default/configmaps/mine', 404],
  ])("limit a user's access, so that %s returns %i", async (call, status) => {
    await start()
    const body = call.startsWith('PUT') ? { metadata: { name: call.split('/').at(-1) } } : undefined
    expect((await send(call, { token: 'jane', body })).status).toBe(status)
  })

  it('cannot grant permissions that their author lacks, except with the escalate verb', async () => {
    await start()
    const role = (...verbs: string[]): unknown => ({
      metadata: { name: 'r' },
      rules: [{ apiGroups: [''], resources: ['pods'], verbs }],
    })
    const refused = await send(`POST ${RBAC}/namespaces/default/roles`, { token: 'jane', body: role('get', 'delete') })
    expect(refused.status).toBe(403)
    expect(refused.body.message).toMatch(
      /attempting to grant RBAC permissions not currently held:\n\{APIGroups:\[""\], Resources:\["pods"\], Verbs:\["delete"\]\}$/,
    )
    const own = await send(`POST ${RBAC}/namespaces/default/roles`, { token: 'jane', body: role('get') })
    expect(own.status).toBe(201)
  })

  it('are rejected if they have too many combinations to check for escalation', async () => {
    await start()
    const many = Array.from({ length: 200 }, (_, i) => `x${i}`)
    const body = { metadata: { name: 'r' }, rules: [{ apiGroups: many, resources: many, verbs: many }] }
    const refused = await send(`POST ${RBAC}/namespaces/default/roles`, { token: 'jane', body })
    expect(refused).toMatchObject({ status: 403, body: { message: expect.stringMatching('too many combinations') } })
  })

  it('aggregate the rules of other roles', async () => {
    await start()
    const view = async (): Promise<unknown> => (await send(`GET ${RBAC}/clusterroles/view`, { token: 'root' })).body
    const rule = { apiGroups: ['shop.example'], resources: ['orders'], verbs: ['get'] }
    const labels = { 'rbac.authorization.k8s.io/aggregate-to-view': 'true' }
    const role = { metadata: { name: 'orders', labels }, rules: [rule] }
    expect(await view()).toMatchObject({ rules: expect.not.arrayContaining([rule]) })
    await send(`POST ${RBAC}/clusterroles`, { token: 'root', body: role })
    expect(await view()).toMatchObject({ rules: expect.arrayContaining([rule]) })
    await send(`DELETE ${RBAC}/clusterroles/orders`, { token: 'root' })
    expect(await view()).toMatchObject({ rules: expect.not.arrayContaining([rule]) })
  })

  it('determine who may impersonate, and what the impersonated user may do', async () => {
    await start()
    const headers = { 'impersonate-user': 'joe' }
    expect((await send(`GET ${PODS}`, { token: 'jane', headers })).status).toBe(403)
    expect((await send(`GET ${PODS}`, { token: 'root', headers })).body.message).toMatch('User "joe" cannot list')
    const asDev = { ...headers, 'impersonate-group': 'dev' }
    expect((await send(`GET ${PODS}`, { token: 'root', headers: asDev })).status).toBe(200)
  })
})
