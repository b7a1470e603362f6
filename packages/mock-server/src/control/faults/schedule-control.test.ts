import { FakeClock } from '@freshread/core/testing'
import { expect, it, onTestFinished } from 'vitest'
import { createKubeServer, type KubeServerOptions } from '../../server/kube-server.ts'

const PATH = '/api/v1/namespaces/default/configmaps'

function start(options: KubeServerOptions = {}) {
  const server = createKubeServer(options)
  onTestFinished(() => server.close())
  const headers = { 'content-type': 'application/json', authorization: 'Bearer nobody' }
  return {
    server,
    get: () => server.fetch(PATH, { headers }),
    create: () => server.fetch(PATH, { method: 'POST', headers, body: '{"metadata":{"name":"a"}}' }),
  }
}

const RBAC = { authorize: 'rbac', tokens: { nobody: { username: 'nobody', groups: [] } } } as const

it.each(['slow 1 ms', 'replica 1'])('a forbidden read still gets 403 with the scheduled fault "%s"', async (event) => {
  const { server, get } = start(RBAC)
  server.control.schedule(`1 ${event}`)
  expect((await get()).status).toBe(403)
})

it('a forbidden write is not stored with the scheduled fault "unanswered"', async () => {
  const { server, create } = start(RBAC)
  server.control.schedule('1 unanswered')
  await expect(create()).rejects.toThrow('breaks')
  expect((await server.dump('configmaps')).map(({ metadata }) => metadata.name)).not.toContain('a')
})

it.each([
  ['unavailable', 503],
  ['notYet', 429],
  ['tooOld', 410],
  ['conflict', 409],
])('the scheduled fault "%s" fails a create with %i', async (event, status) => {
  const { server, create } = start()
  server.control.schedule(`1 ${event}`)
  expect((await create()).status).toBe(status)
})

it.each(['configmaps', 'events'])(
  'the scheduled fault "tooOld" sends a 410 ERROR as the first event of a watch of %s',
  async (resource) => {
    const { server } = start()
    server.control.schedule('1 tooOld')
    const response = await server.fetch(`/api/v1/${resource}?watch=true&timeoutSeconds=1`)
    expect(await response.json()).toMatchObject({ type: 'ERROR', object: { code: 410 } })
  },
)

it.each([
  ['of an unknown resource', {}, 'widgets', 404],
  ['without permission', RBAC, 'configmaps', 403],
])(
  'a watch %s gets its usual error instead of 410 from the scheduled fault "tooOld"',
  async (_, options, resource, status) => {
    const { server } = start(options)
    server.control.schedule('1 tooOld')
    const response = await server.fetch(`/api/v1/${resource}?watch=true`, {
      headers: { authorization: 'Bearer nobody' },
    })
    expect(response.status).toBe(status)
  },
)

it('the scheduled fault "tooOld" sends 410 to a watch without waiting for a frozen cache', async () => {
  const { server, create } = start({ clock: new FakeClock() })
  await server.control.freeze()
  await create()
  server.control.schedule('1 tooOld')
  const response = await server.fetch(`${PATH}?watch=true`)
  expect(await response.json()).toMatchObject({ type: 'ERROR', object: { code: 410 } })
})

it('the server closes a watch that the scheduled fault "tooOld" has expired', async () => {
  const { server } = start()
  server.control.schedule('1 tooOld')
  await (await server.fetch(`${PATH}?watch=true`)).text()
  expect((await server.control.state()).watches).toBe(0)
})
