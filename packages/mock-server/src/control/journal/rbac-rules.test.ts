import { KubeCache, KubeClient, removeFinalizer, waitForDeletion, waitForJob } from '@freshread/client'
import type { PolicyRule } from '@freshread/client/types'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { send } from '../../../test/requests.ts'
import { createKubeServer, rbacRules, type KubeServerOptions } from '../../index.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const LEASES = '/apis/coordination.k8s.io/v1/namespaces/default/leases'
const EVENTS = '/api/v1/namespaces/default/events'
const APPLY = { 'content-type': 'application/apply-patch+yaml' }

const settings = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' } }
const owner = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', uid: 'u' }

async function start(options?: KubeServerOptions) {
  const server = createKubeServer(options)
  onTestFinished(() => server.close())
  await server.load({ ...settings, metadata: { name: 'settings', finalizers: ['example.com/a'] } })
  const admin = new KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch, namespace: 'default' })
  const kube = admin.with({ impersonate: { user: 'jane' } })
  return {
    server,
    admin,
    kube,
    maps: kube.resource('v1', 'configmaps', { namespace: 'default' }),
    asJane: (method: string, path: string, body?: unknown, headers?: Readonly<Record<string, string>>) =>
      send(server, method, path, body, { 'impersonate-user': 'jane', ...headers }),
    rules: (namespace?: string): PolicyRule[] =>
      rbacRules(server.journal, { user: 'jane', ...(namespace !== undefined && { namespace }) }),
  }
}

/** Each rule as `resources: verbs`. */
const brief = (rules: readonly PolicyRule[]): string =>
  rules
    .map(({ resources, nonResourceURLs, verbs }) => `${(resources ?? nonResourceURLs)!.join()}: ${verbs.join()}`)
    .join('; ')

describe('rbacRules', () => {
  it('adds no rule for the diagnostic reads after waitForJob fails', async () => {
    const { server, admin, kube, rules } = await start()
    const jobs = admin.resource('batch/v1', 'jobs', { namespace: 'default' })
    const spec = { restartPolicy: 'Never', containers: [{ name: 'c', image: 'i' }] }
    await jobs.create({ metadata: { name: 'a' }, spec: { template: { spec } } })
    const conditions = ['FailureTarget', 'Failed'].map((type) => ({ type, status: 'True' }))
    await jobs.status.patch('a', { status: { conditions, startTime: '2026-01-01T00:00:00Z' } })
    await expect(waitForJob(await kube.kind('batch/v1', 'Job'), 'a')).rejects.toThrow('Job default/a failed')
    expect(server.journal.entries((entry) => entry.resource === 'pods')).toHaveLength(1)
    expect(brief(rules())).toBe('jobs: get')
  })

  it("limits the rule for a session's probe request to the name freshread-probe", async () => {
    const { server, rules } = await start()
    const kube = new KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch })
    const secrets = kube.with({ impersonate: { user: 'jane' } }).resource('v1', 'secrets', { namespace: 'default' })
    server.control.failNext({ status: 503 })
    await secrets.create({ metadata: { name: 'a' } }, { idempotent: true })
    expect(rules()).toStrictEqual([
      { apiGroups: [''], resources: ['secrets'], verbs: ['create'] },
      { apiGroups: [''], resources: ['secrets'], resourceNames: ['freshread-probe'], verbs: ['get'] },
    ])
  })

  it("limits the rule for a probe's list to the same name", async () => {
    const { asJane, rules } = await start()
    const exact = 'resourceVersion=1&resourceVersionMatch=Exact&fieldSelector=metadata.name%3Dfreshread-probe'
    await asJane('GET', `${MAPS}/freshread-probe`)
    await asJane('GET', `${MAPS}?${exact}`)
    expect(rules()).toStrictEqual([
      { apiGroups: [''], resources: ['configmaps'], resourceNames: ['freshread-probe'], verbs: ['get', 'list'] },
    ])
  })

  it('omits the rule for freshread-probe if a broader get rule covers that name', async () => {
    const { asJane, rules } = await start()
    await asJane('GET', `${MAPS}/freshread-probe`)
    await asJane('GET', '/api/v1/namespaces/other/configmaps/a')
    const get = { apiGroups: [''], resources: ['configmaps'], verbs: ['get'] }
    expect(rules()).toStrictEqual([get])
    expect(rules('default')).toStrictEqual([{ ...get, resourceNames: ['freshread-probe'] }])
  })

  it('merges and sorts the requests of one user', async () => {
    const { server, asJane, rules } = await start()
    for (const path of ['/metrics', '/apis/apps/v1/deployments', '/api/v1/secrets', MAPS, '/api/v1/pods', MAPS])
      await asJane('GET', path)
    await asJane('DELETE', '/api/v1/namespaces/default/pods/a')
    await send(server, 'GET', '/api/v1/nodes')
    expect(rules()).toEqual([
      { apiGroups: [''], resources: ['configmaps', 'secrets'], verbs: ['list'] },
      { apiGroups: [''], resources: ['pods'], verbs: ['delete', 'list'] },
      { apiGroups: ['apps'], resources: ['deployments'], verbs: ['list'] },
      { nonResourceURLs: ['/metrics'], verbs: ['get'] },
    ])
  })

  const owned = (reference: object): object => ({ metadata: { name: 'a', ownerReferences: [reference] } })
  const event = { metadata: { name: 'a' }, involvedObject: { namespace: 'default' } }
  const member = { metadata: { name: 'a', annotations: { 'replica.freshread.dev/a': '1' } } }
  it.each<[string, string, string, object?, Record<string, string>?]>([
    ['configmaps: get', 'GET', `${MAPS}/settings`],
    ['configmaps: create', 'POST', MAPS, { metadata: { name: 'a' } }],
    ['configmaps: update', 'PUT', `${MAPS}/settings`, settings],
    ['configmaps: patch', 'PATCH', `${MAPS}/settings`, { metadata: { finalizers: null } }],
    ['configmaps: deletecollection', 'DELETE', MAPS],
    ['configmaps: create,patch', 'PATCH', `${MAPS}/settings?fieldManager=a`, settings, APPLY],
    ['pods/status: patch', 'PATCH', '/api/v1/namespaces/default/pods/a/status?fieldManager=a', {}, APPLY],
    ['pods/log: get', 'GET', '/api/v1/namespaces/default/pods/a/log'],
    ['pods/exec: create,get', 'GET', '/api/v1/namespaces/default/pods/a/exec'],
    ['pods/eviction: create', 'POST', '/api/v1/namespaces/default/pods/a/eviction', {}],
    ['limitranges: create,update', 'PUT', '/api/v1/namespaces/default/limitranges/a', { metadata: { name: 'a' } }],
    ['events: create,patch', 'POST', EVENTS, event],
    ['events: list', 'GET', EVENTS],
    ['leases: create,get,update', 'POST', LEASES, { metadata: { name: 'a' } }],
    ['leases: create,get,patch,update', 'POST', LEASES, member],
    ['leases: get', 'GET', `${LEASES}/a`],
    ['configmaps: create', 'POST', MAPS, owned(owner)],
    ['configmaps: create; deployments/finalizers: update', 'POST', MAPS, owned({ ...owner, blockOwnerDeletion: true })],
    ['configmaps: delete,patch', 'PATCH', `${MAPS}/settings`, { metadata: { ownerReferences: [owner] } }],
    ['', 'GET', '/apis/apps/v1'],
    ['', 'GET', '/version'],
    ['', 'POST', '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', {}],
    ['subjectaccessreviews: create', 'POST', '/apis/authorization.k8s.io/v1/subjectaccessreviews', {}],
  ])('grants "%s" for %s %s', async (expected, ...request) => {
    const { asJane, rules } = await start()
    await asJane(...request)
    expect(brief(rules())).toBe(expected)
  })

  it('includes the get verb for a KubeCache view, which may fall back to a direct read', async () => {
    const { server, maps, rules } = await start()
    const cache = new KubeCache()
    await cache.of(maps).list()
    await expect.poll(() => server.journal.entries({ verb: 'watch' })).toHaveLength(1)
    await cache.close()
    expect(brief(rules())).toBe('configmaps: get,list,watch')
  })

  it('includes the update of a createOrUpdate that created its object', async () => {
    const { maps, rules } = await start()
    await maps.createOrUpdate({ metadata: { name: 'a' } }, () => undefined)
    expect(brief(rules())).toBe('configmaps: create,get,update')
  })

  it('includes the watch of a waitForDeletion whose object was already gone', async () => {
    const { admin, maps, rules } = await start()
    await admin.resource('v1', 'configmaps', { namespace: 'default' }).create({ metadata: { name: 'a' } })
    await maps.delete('a')
    await waitForDeletion(maps, 'a')
    expect(brief(rules())).toBe('configmaps: delete,get,list,watch')
  })

  it('includes the get that removeFinalizer sends after a conflict', async () => {
    const { admin, maps, rules } = await start()
    const stored = await admin.resource('v1', 'configmaps', { namespace: 'default' }).get('settings')
    await removeFinalizer(maps, stored, 'example.com/a')
    expect(brief(rules())).toBe('configmaps: get,patch')
  })

  it('counts a request that RBAC denied', async () => {
    const { asJane, rules } = await start({ authorize: 'rbac' })
    expect((await asJane('GET', MAPS)).status).toBe(403)
    expect(brief(rules())).toBe('configmaps: list')
  })

  it('records an impersonated request even if an injected fault rejects it before authentication', async () => {
    const user = vi.fn(() => ({ username: 'admin', groups: ['system:masters'] }))
    const { server, asJane, rules } = await start({ user })
    server.control.failNext({ status: 500 })
    await asJane('GET', MAPS)
    expect(brief(rules())).toBe('configmaps: list')
    expect(user).not.toHaveBeenCalled()
  })

  it.each([
    ['default', 'configmaps: list'],
    ['', 'nodes,pods: list'],
  ])('returns only the rules for requests in the namespace "%s"', async (namespace, expected) => {
    const { asJane, rules } = await start()
    for (const path of [MAPS, '/api/v1/nodes', '/api/v1/pods', '/api/v1/namespaces/a/secrets'])
      await asJane('GET', path)
    expect(brief(rules(namespace))).toBe(expected)
  })

  it('lists the recorded namespaces if the given namespace has no requests', async () => {
    const { asJane, rules } = await start()
    await asJane('GET', MAPS)
    expect(() => rules('ops')).toThrow(/no request in the namespace "ops".*: "default"\.$/)
  })

  it('lists the recorded users if the given user has no requests', async () => {
    const { server, rules } = await start()
    await send(server, 'GET', MAPS)
    expect(() => rules()).toThrow('no request by user "jane". Users seen: "admin".')
  })

  it('refuses a journal that has dropped entries', async () => {
    const { asJane, rules } = await start({ journalLimit: 1 })
    await asJane('GET', MAPS)
    await asJane('GET', EVENTS)
    expect(() => rules()).toThrow('dropped its oldest 1 requests')
  })

  it('refuses invalid arguments', async () => {
    const { server } = await start()
    expect(() => rbacRules(server as never, { user: 'jane' })).toThrow('must be server.journal')
    expect(() => rbacRules(server.journal, undefined as never)).toThrow("option user must be a user's name")
    expect(() => rbacRules(server.journal, { user: 'jane', ns: 'a' } as never)).toThrow('unknown option "ns"')
  })
})
