import { beforeEach, describe, expect, it, vi } from 'vitest'
import { pod } from '../../../../test/support/objects.ts'
import { send } from '../../test/requests.ts'
import { encodeProtobuf } from '../apiserver/wire/protobuf/envelope.ts'
import { kubeMatchers } from '../hosts/matchers.ts'
import { createKubeServer, FakeClock, type FaultMatch, type JournalEntry, type KubeServer } from '../index.ts'

const PATH = '/api/v1/namespaces/default/configmaps'
const FOO = { verb: 'create', name: 'foo' }

let server: KubeServer
let clock: FakeClock
beforeEach(async () => {
  clock = new FakeClock()
  server = createKubeServer({ clock })
  await server.ready()
  return () => server.close()
})

const configMap = (name: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } })
const create = async (name: string) => (await send(server, 'POST', PATH, configMap(name))).status
const post = async (type: string, body: string | Uint8Array) =>
  (await server.fetch(PATH, { method: 'POST', headers: { 'content-type': type }, body: body as BodyInit })).status

describe.each([FOO, { method: 'POST', name: 'foo' }])('the filter %j', (match) => {
  it.each<[string, (name: string) => string | Uint8Array]>([
    ['application/json', (name) => JSON.stringify(configMap(name))],
    ['application/yaml', (name) => `metadata:\n  name: ${name}\n`],
    ['application/vnd.kubernetes.protobuf', (name) => encodeProtobuf(configMap(name))],
  ])('selects only the create of that object in %s', async (type, encode) => {
    server.control.fail({ status: 403, match })
    expect(await post(type, encode('bar'))).toBe(201)
    expect(await post(type, encode('foo'))).toBe(403)
    expect(server.journal.entries(match)).toMatchObject([{ status: 403, name: '' }])
  })

  it('works in the control routes', async () => {
    const query = new URLSearchParams(Object.entries(match))
    await server.fetch(`/_freshread/failNext?status=403&${query}`, { method: 'POST' })
    expect(await create('bar')).toBe(201)
    expect(await create('foo')).toBe(403)
    const journal = await server.fetch(`/_freshread/journal?${query}`)
    expect(await journal.json()).toMatchObject([{ status: 403, name: '' }])
  })
})

it('delays only the named create, which the journal finds while it is pending', async () => {
  server.control.latency(500, FOO)
  const delayed = create('foo')
  expect(await create('bar')).toBe(201)
  await vi.waitFor(() => expect(server.journal.writes(FOO)).toMatchObject([{ status: 0 }]))
  await clock.step(500)
  expect(await delayed).toBe(201)
  expect(server.journal.writes(FOO)).toMatchObject([{ durationMs: 500 }])
})

it('counts the named create in toHaveReceivedRequest', async () => {
  await create('foo')
  await create('bar')
  expect(kubeMatchers.toHaveReceivedRequest(server, FOO, { times: 1 }).pass).toBe(true)
})

it.each<[FaultMatch & Partial<JournalEntry>, boolean]>([
  [{ name: 'foo' }, false],
  [{ resource: 'configmaps', name: 'foo' }, false],
  [{ ...FOO, resource: 'secrets' }, false],
  [{ verb: 'create', name: '' }, true],
])('for the create of foo, %j matches: %s', async (match, matches) => {
  server.control.fail({ status: 403, match })
  expect(await create('foo')).toBe(matches ? 403 : 201)
  expect(server.journal.entries(match)).toHaveLength(matches ? 1 : 0)
})

it('passes an empty name to a function', async () => {
  server.control.fail({ status: 403, match: (_, { name }) => name === 'foo' })
  expect(await create('foo')).toBe(201)
  expect(server.journal.entries(({ name }) => name === 'foo')).toEqual([])
})

it('uses the name in the URL if there is one', async () => {
  await server.load(pod('bar'))
  server.control.fail({ status: 403, match: FOO })
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'foo' } }
  const response = await send(server, 'POST', '/api/v1/namespaces/default/pods/bar/eviction', eviction)
  expect(response.status).toBe(400)
  expect(server.journal.entries(FOO)).toEqual([])
})

it.each([
  ['application/json', '{"metadata":{"name":"foo"', 400],
  ['application/json', '{"metadata":{"name":["foo"]}}', 400],
  ['application/json', '{"metadata":{"generateName":"foo"}}', 201],
  ['application/json', 'null', 422],
  ['text/plain', '{"metadata":{"name":"foo"}}', 415],
])('leaves the %s body %s to the server', async (type, body, status) => {
  server.control.fail({ status: 403, match: FOO })
  expect(await post(type, body)).toBe(status)
  expect(server.journal.entries(FOO)).toEqual([])
})
