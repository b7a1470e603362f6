import { expect, onTestFinished, test } from 'vitest'
import { send } from '../../../test/requests.ts'
import { createKubeServer, type KubeServerOptions } from '../../server/kube-server.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'

function start(options: KubeServerOptions = {}) {
  const server = createKubeServer(options)
  onTestFinished(() => server.close())
  const get = async (route: string) => (await server.fetch(`/_freshread/dashboard/${route}`)).json()
  return { server, get }
}

test.each([
  [{}, {}],
  [{ controllers: ['garbagecollector'] }, { hasGarbageCollector: true }],
  [{ controllers: ['namespace'] }, { hasNamespaceController: true }],
  [{ cluster: true }, { hasCluster: true, hasGarbageCollector: true, hasNamespaceController: true }],
  [
    { tokens: {}, authorize: 'rbac' },
    { needsCredentials: true, isAnonymous: true },
  ],
] satisfies [KubeServerOptions, object][])(
  'the info route describes a server with the options %j',
  async (options, expected) => {
    expect(await start(options).get('info')).toEqual({
      serverId: expect.any(String),
      hasCluster: false,
      hasNamespaceController: false,
      hasGarbageCollector: false,
      needsCredentials: false,
      isAnonymous: false,
      ...expected,
    })
  },
)

test('the differences route lists the objects that differ between the cache and storage', async () => {
  const { server, get } = start()
  const create = (name: string) => send(server, 'POST', MAPS, { metadata: { name } })
  const update = (name: string) => send(server, 'PUT', `${MAPS}/${name}`, { metadata: { name }, data: { a: 'b' } })
  const remove = (name: string) => send(server, 'DELETE', `${MAPS}/${name}`)
  for (const name of ['same', 'updated', 'removed', 'replaced']) await create(name)
  await server.fetch(MAPS)
  server.control.freeze()
  await update('updated')
  await remove('removed')
  await remove('replaced')
  await create('replaced')
  await create('new')
  await update('new')
  await create('brief')
  await remove('brief')
  await send(server, 'POST', '/apis/scheduling.k8s.io/v1/priorityclasses', { metadata: { name: 'high' }, value: 1 })

  expect(await get('differences?resource=configmaps&resource=priorityclasses.scheduling.k8s.io&resource=no')).toEqual([
    [
      ['default/updated', 'changed'],
      ['default/removed', 'deleted'],
      ['default/replaced', 'changed'],
      ['default/new', 'created'],
    ],
    [['high', 'created']],
    [],
  ])
  server.control.thaw()
  expect(await get('differences?resource=configmaps')).toEqual([[]])
})

test('a request through the admin route is recorded in the journal, and is subject to injected faults', async () => {
  const { server } = start({ tokens: {}, authorize: 'rbac' })
  const create = () => send(server, 'POST', `/_freshread/dashboard/admin${MAPS}`, { metadata: { name: 'a' } })
  server.control.failNext({ status: 503 })
  await create()
  await create()
  expect(server.journal.entries()).toMatchObject([
    { url: MAPS, status: 503 },
    { url: MAPS, status: 201 },
  ])
})

test.each(['info', 'differences?resource=secrets', 'admin/api/v1/secrets'])(
  '%s needs credentials on a server without anonymous access',
  async (route) => {
    const { server } = start({ tokens: {}, anonymousAuth: false })
    expect((await server.fetch(`/_freshread/dashboard/${route}`)).status).toBe(401)
  },
)

test('the faults route lists each injected latency and fault, with its remaining number of requests', async () => {
  const { server, get } = start()
  server.control.failNext({ status: 500, times: 3, match: { verb: 'list' } })
  server.control.fail({ status: 403, match: () => false })
  server.control.failNext(() => undefined, { name: 'a' })
  server.control.latency(200, { resource: 'pods' })
  await server.fetch(MAPS)
  expect(await get('faults')).toEqual([
    { id: 4, effect: { latencyMs: 200 }, match: { resource: 'pods' } },
    { id: 1, effect: { status: 500 }, match: { verb: 'list' }, remaining: 2 },
    { id: 2, effect: { status: 403 }, match: 'predicate' },
    { id: 3, effect: 'responder', match: { name: 'a' }, remaining: 1 },
  ])
})

test.each([
  ['POST', 403],
  ['GET', 500],
])('the remove route removes only the given fault, and only for a POST (%s)', async (method, status) => {
  const { server } = start()
  server.control.fail({ status: 500 })
  server.control.fail({ status: 403 })
  await server.fetch('/_freshread/dashboard/faults/1/remove', { method })
  expect((await server.fetch(MAPS)).status).toBe(status)
})

test('the sample route is journaled, and leaves faults, schedules and throttles to other requests', async () => {
  const { server, get } = start()
  server.control.failNext({ status: 503 })
  server.control.schedule('1 unavailable')
  const removeThrottle = server.control.throttle({ concurrency: 0 })
  const faults: unknown = await get('faults')
  expect(await get(`sample${MAPS}`)).toMatchObject({ kind: 'ConfigMapList' })
  expect(server.journal.entries()).toMatchObject([{ url: MAPS, status: 200 }])
  expect(await get('faults')).toEqual(faults)
  removeThrottle()
  expect(await get(`admin${MAPS}`)).toMatchObject({ code: 503 })
})
