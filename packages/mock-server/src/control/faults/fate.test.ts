import type { WebSocketLike } from '@freshread/client'
import { yieldMacrotask } from '@freshread/core/apiserver'
import { afterEach, beforeEach, expect, expectTypeOf, it, vi } from 'vitest'
import { send } from '../../../test/requests.ts'
import { createKubeServer, FakeClock, type Control, type KubeServer } from '../../index.ts'

const PATH = '/api/v1/namespaces/default/secrets'
const secret = { metadata: { name: 'a' } }

let server: KubeServer
let clock: FakeClock
beforeEach(() => {
  clock = new FakeClock()
  server = createKubeServer({ clock, authorize: 'rbac' })
  return server.ready()
})
afterEach(() => server.close())

const create = async () => (await send(server, 'POST', PATH, secret)).status
const stored = async () => (await server.dump('secrets')).length

it.each([
  [{ effect: 'late' }, 'effect must be one of none, now, later, twice, got late'],
  [{ connection: 'lost' }, 'connection must be one of broken, silent, got lost'],
  [{ effect: 'none' }, 'add a status or a connection'],
  [{ effect: 'now', reason: 'Timeout' }, 'reason needs a status'],
  [{ status: 504, connection: 'broken' }, 'remove one of the two'],
  [{ effect: 'now', match: { verb: 'list' } }, 'match selects only reads (list)'],
  [{ effect: 'now', match: { method: 'GET' } }, 'match selects only reads (GET)'],
  [{}, 'status must be an HTTP status'],
])('rejects the fault %j', (fault, message) => {
  expect(() => server.control.disruptNext(fault as never)).toThrow(message)
})

it('a request with the effect "twice" returns and records the second response', async () => {
  server.control.disruptNext({ effect: 'twice' })
  expect(await create()).toBe(409)
  expect(server.journal.writes()).toMatchObject([{ status: 409, reason: 'AlreadyExists' }])
})

it.each([
  ['clearFaults', 1],
  ['reset', 0],
])('after the route %s, %i delayed writes remain', async (route, count) => {
  const post = (path: string) => server.fetch(`/_freshread/${path}`, { method: 'POST' })
  await post('failNext?effect=later&status=504')
  expect(await create()).toBe(504)
  await post(route)
  expect(await (await post('applyDelayedWrites')).json()).toEqual({ count })
  expect(await stored()).toBe(count)
})

it.each(['now', 'later', 'twice'] as const)(
  'a fault with the effect "%s" does not store a forbidden write',
  async (effect) => {
    server.control.failNext({ effect, status: 504 })
    const headers = { 'content-type': 'application/json', 'impersonate-user': 'jane' }
    await server.fetch(PATH, { method: 'POST', headers, body: JSON.stringify(secret) })
    await server.control.applyDelayedWrites()
    expect(await stored()).toBe(0)
  },
)

it('a fault that sets `effect` skips reads, and applies to the next write', async () => {
  server.control.failNext({ effect: 'later', status: 504 })
  expect((await server.fetch(PATH)).status).toBe(200)
  expect(await create()).toBe(504)
})

it('injected latency also delays the response of a fault that sets `effect`', async () => {
  server.control.latency(5000)
  server.control.failNext({ effect: 'now', status: 504 })
  const result = create()
  await clock.step(4999)
  expect(server.journal.format()).toContain('pending')
  await clock.step(5000)
  expect(await result).toBe(504)
})

it.each([
  ['reset', true],
  ['restore', true],
  ['restore', false],
] as const)('%s drops delayed writes (already being applied: %s)', async (method, isApplying) => {
  const { control } = server
  const snapshot = control.snapshot()
  control.fail({ effect: 'later', status: 504 })
  await Promise.all([create(), create(), create()])
  await Promise.all([isApplying && control.applyDelayedWrites(), control[method](snapshot)])
  expect(await control.applyDelayedWrites()).toBe(0)
  expect(await stored()).toBe(0)
})

it.each([
  ['now', 'handled now: 201'],
  ['later', 'handled later: 201'],
  ['twice', 'handled twice: 201 then 409'],
] as const)('the printed journal shows the effect %s', async (effect, text) => {
  server.control.failNext({ effect, status: 504 })
  await create()
  await server.control.applyDelayedWrites()
  expect(server.journal.format()).toContain(text)
})

it('server.fetch rejects and cancels an upload that is aborted while it stalls', async () => {
  const cancel = vi.fn<() => void>()
  const init = { method: 'POST', body: new ReadableStream({ cancel }), duplex: 'half', signal: AbortSignal.timeout(1) }
  await expect(server.fetch(PATH, init)).rejects.toMatchObject({ name: 'TimeoutError' })
  expect(cancel).toHaveBeenCalledOnce()
  expect(server.journal.entries()).toEqual([])
})

it.each([
  ['close()', () => server.close()],
  ['an outage', () => server.control.outage()],
])('%s rejects a request that hangs because of connection: "silent"', async (_, end) => {
  server.control.disruptNext({ connection: 'silent' })
  const result = create().catch((error: unknown) => error)
  await yieldMacrotask()
  await end()
  expect(await result).toBeInstanceOf(TypeError)
})

it('a scheduled delayedWrite is stored at the "arrive" event, and repeatedWrite repeats a DELETE but not a POST', async () => {
  server.control.schedule('1 delayedWrite, 3 arrive, 4 repeatedWrite, 5 repeatedWrite')
  expect(await create()).toBe(504)
  expect((await server.fetch(`${PATH}/a`)).status).toBe(404)
  expect((await server.fetch(`${PATH}/a`)).status).toBe(200)
  expect((await server.fetch(`${PATH}/a`, { method: 'DELETE' })).status).toBe(404)
  expect(await create()).toBe(201)
})

it.each([
  ['silent', 1],
  ['silent dropped', 0],
])(
  'the schedule event "%s" makes a request hang for over two minutes, then breaks the connection',
  async (event, count) => {
    server.control.schedule(`1 ${event}`)
    const result = create().catch((error: unknown) => error)
    await yieldMacrotask()
    await clock.step(121_000)
    expect(server.journal.format()).toContain('pending')
    await clock.step(4000)
    expect(await result).toBeInstanceOf(TypeError)
    expect(await stored()).toBe(count)
  },
)

it.each(['', '1 slow 5 ms', '1 unanswered'])(
  'server.fetch drops a write that is aborted during latency: %j',
  async (schedule) => {
    server.control.schedule(schedule)
    server.control.latency(5000)
    const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(secret) }
    const result = server.fetch(PATH, { ...init, signal: AbortSignal.timeout(1) })
    await expect(result).rejects.toMatchObject({ name: 'TimeoutError' })
    await clock.step(5000)
    expect(await stored()).toBe(0)
  },
)

it('server.fetch sends nothing with a signal that has already aborted', async () => {
  const request = new Request(`https://cluster.test${PATH}`, { signal: AbortSignal.abort('early') })
  await expect(server.fetch(request)).rejects.toBe('early')
  expect(server.journal.entries()).toEqual([])
})

it('the types require `status` in fail(), and allow a WebSocketLike stub', () => {
  expectTypeOf<Parameters<Control['fail']>[0]['status']>().toEqualTypeOf<number>()
  expectTypeOf<WebSocketLike>().toExtend<ReturnType<KubeServer['webSocket']>>()
})
