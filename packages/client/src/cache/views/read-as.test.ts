import { describe, expect, it } from 'vitest'
import { labelled, namesOf, setUpCache } from '../../../test/support/clusters/cache-setup.ts'
import type { ConfigMap } from '../../../test/support/kube.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { ALLOW_TTL_MS } from '../../api/access/decision-cache.ts'
import { type CachedReadOptions, FreshReadSession } from '../../index.ts'
import { decodeToken } from '../../session/token/token.ts'

const RBAC = 'rbac.authorization.k8s.io'
const FORBIDDEN = { name: 'KubeError', code: 403 }
const indexes = { app: ({ metadata }: ConfigMap) => [metadata.labels?.['app'] ?? ''] }

/** The namespaces `a` and `b` each have a ConfigMap named `in-<namespace>`. Jane may read those of `a`. */
async function setUp() {
  const setup = await setUpCache({ authorize: 'rbac' })
  const { kube, cache, maps, cluster, run } = setup
  const grant = async (user: string, namespace: string, rule: object = {}) => {
    const base = { apiVersion: `${RBAC}/v1`, metadata: { name: user, namespace } }
    const rules = [{ apiGroups: [''], resources: ['configmaps'], verbs: ['get', 'list'], ...rule }]
    const roleRef = { apiGroup: RBAC, kind: 'Role', name: user }
    const subjects = [{ apiGroup: RBAC, kind: 'User', name: user }]
    const objects = [
      { ...base, kind: 'Role', rules },
      { ...base, kind: 'RoleBinding', roleRef, subjects },
    ]
    await run(kube.apply(objects, { fieldManager: 'test' }))
  }
  const clientOf = (user: string) =>
    kube.with({ impersonate: { user }, session: new FreshReadSession({ clock: cluster.clock }) })
  for (const name of ['a', 'b']) {
    await run(kube.resource('v1', 'namespaces').create({ metadata: { name } }))
    await run(maps.in(name).create(labelled(`in-${name}`)))
  }
  await grant('jane', 'a')
  return { ...setup, grant, clientOf, jane: clientOf('jane'), view: cache.of(maps.in(''), { indexes }) }
}

type View = Awaited<ReturnType<typeof setUp>>['view']

const READS: Record<string, (view: View, options: CachedReadOptions) => Promise<ConfigMap[]>> = {
  get: async (view, options) => [(await view.get(`in-${options.namespace}`, options)) ?? []].flat(),
  list: (view, options) => view.list(options),
  byIndex: (view, options) => view.byIndex('app', 'web', options),
}

describe.each(Object.entries(READS))('%s with "as"', (_, read) => {
  it('returns only what the user may read, whoever read it before', async () => {
    const { view, jane, clientOf, run } = await setUp()
    expect(namesOf(await run(read(view, { namespace: 'b' })))).toEqual(['in-b'])
    expect(namesOf(await run(read(view, { namespace: 'a', as: jane })))).toEqual(['in-a'])
    await expect(run(read(view, { namespace: 'b', as: jane }))).rejects.toMatchObject(FORBIDDEN)
    await expect(run(read(view, { namespace: 'a', as: clientOf('bob') }))).rejects.toMatchObject(FORBIDDEN)
  })

  it('denies if the review fails, and reviews again', async () => {
    const { view, jane, cluster, run } = await setUp()
    await run(view.list())
    cluster.instead.push(() => statusResponse(400))
    const options = { namespace: 'a', as: jane }
    await expect(run(read(view, options))).rejects.toMatchObject({ ...FORBIDDEN, cause: { code: 400 } })
    expect(namesOf(await run(read(view, options)))).toEqual(['in-a'])
  })

  it('throws if "as" is undefined', async () => {
    const { view } = await setUp()
    await expect(read(view, { namespace: 'a', as: undefined as never })).rejects.toThrow('option "as" is undefined')
  })

  it("is as fresh as the client's session", async () => {
    const { view, grant, clientOf, cluster, control, run } = await setUp()
    await grant('bob', 'a', { verbs: ['get', 'list', 'patch'] })
    const bob = clientOf('bob')
    const dataFor = async (as: typeof bob) => (await run(read(view, { namespace: 'a', as })))[0]?.data
    await dataFor(bob)
    control.freeze()
    await run(bob.resource('v1', 'configmaps', { namespace: 'a' }).patch('in-a', { data: { by: 'bob' } }))
    expect(await dataFor(clientOf('bob'))).toBeUndefined()
    const fresh = read(view, { namespace: 'a', as: bob })
    await cluster.clock.step(50)
    control.thaw()
    expect(await run(fresh)).toMatchObject([{ data: { by: 'bob' } }])
  })
})

it('authenticates the user of a view without namespaces', async () => {
  const { cache, maps, jane, clientOf, cluster, run } = await setUp()
  const view = cache.of(maps, { namespaces: [] })
  expect(await run(view.list({ as: jane }))).toEqual([])
  cluster.instead.push(() => statusResponse(401))
  await expect(run(view.list({ as: clientOf('bob') }))).rejects.toMatchObject({ ...FORBIDDEN, cause: { code: 401 } })
})

describe.each(Object.entries(READS))("the user's token after %s", (_, read) => {
  const factsOf = ({ session }: { session: FreshReadSession }) =>
    decodeToken(session.toToken(), 0).flatMap(({ facts = [] }) => facts)

  it('does not count the objects of other namespaces', async () => {
    const { view, jane, run } = await setUp()
    await run(read(view, { namespace: 'a', as: jane }))
    expect(factsOf(jane)).toHaveLength(1)
    expect(factsOf(jane)[0]!.state).not.toHaveProperty('count', expect.any(Number))
  })

  it('does not describe an object whose write by the service got a 409', async () => {
    const { view, maps, jane, cluster, run } = await setUp()
    await run(view.list())
    cluster.instead.push(() => statusResponse(409))
    await expect(run(maps.in('a').patch('hidden', {}))).rejects.toMatchObject({ code: 409 })
    await run(read(view, { namespace: 'a', as: jane }))
    expect(factsOf(jane)).toHaveLength(1)
  })
})

it('does not let a permission to get one object allow another read', async () => {
  const { view, grant, clientOf, run } = await setUp()
  await grant('bob', 'a', { verbs: ['get'], resourceNames: ['in-a'] })
  const options = { namespace: 'a', as: clientOf('bob') }
  expect(await run(view.get('in-a', options))).toHaveProperty('metadata.name', 'in-a')
  await expect(run(view.get('missing', options))).rejects.toMatchObject(FORBIDDEN)
  await expect(run(view.list(options))).rejects.toMatchObject(FORBIDDEN)
  await expect(run(view.byIndex('app', 'web', options))).rejects.toMatchObject(FORBIDDEN)
})

it('needs a permission in each namespace that the read covers', async () => {
  const { cache, maps, view, jane, grant, cluster, run } = await setUp()
  const both = cache.of(maps, { namespaces: ['a', 'b'] })
  expect(namesOf(await run(both.list({ namespace: 'a', as: jane })))).toEqual(['in-a'])
  await expect(run(both.list({ as: jane }))).rejects.toThrow('in the namespace "b"')
  await grant('jane', 'b')
  await cluster.clock.step(ALLOW_TTL_MS)
  expect(namesOf(await run(both.list({ as: jane })))).toEqual(['in-a', 'in-b'])
  await expect(run(view.list({ as: jane }))).rejects.toThrow('at the cluster scope')
})

it('denies a revoked permission once its decision has expired', async () => {
  const { kube, view, jane, cluster, run } = await setUp()
  const list = () => run(view.list({ namespace: 'a', as: jane }))
  await list()
  await run(kube.resource(`${RBAC}/v1`, 'rolebindings', { namespace: 'a' }).delete('jane'))
  expect(namesOf(await list())).toEqual(['in-a'])
  await cluster.clock.step(ALLOW_TTL_MS)
  await expect(list()).rejects.toMatchObject(FORBIDDEN)
})
