import { FakeClock } from '@freshread/core/testing'
import { afterAll, afterEach, describe, expect, it } from 'vitest'
import { createKubeServer } from '../../server/kube-server.ts'
import type { Control } from '../control.ts'

const kube = createKubeServer()
afterEach(() => kube.control.clearFaults())
afterAll(() => kube.close())

const statusOf = async (path: string): Promise<number> => (await kube.fetch(`/api/v1/${path}`)).status

it('fail() fails every matching request until the returned function is called', async () => {
  const allowSecrets = kube.control.fail({ status: 403, match: { resource: 'secrets' } })
  kube.control.fail({ status: 500, match: { resource: 'pods' } })
  const paths = ['secrets', 'secrets?watch=true', 'secrets', 'services']
  expect(await Promise.all(paths.map(statusOf))).toEqual([403, 403, 403, 200])
  allowSecrets()
  allowSecrets()
  expect([await statusOf('secrets'), await statusOf('pods')]).toEqual([200, 500])
})

it.each(['clearFaults', 'reset'] as const)('a fault from the /_freshread/fail route lasts until %s()', async (end) => {
  const { signal } = new AbortController()
  const request = { method: 'POST', path: '/_freshread/fail', query: 'status=403&resource=pods', headers: {}, signal }
  expect((await kube.handleControl(request)).status).toBe(200)
  expect([await statusOf('pods'), await statusOf('pods')]).toEqual([403, 403])
  await kube.control[end]()
  expect(await statusOf('pods')).toBe(200)
})

it('names the invalid option of a persistent fault', () => {
  expect(() => kube.control.fail({ status: 403, times: 2 } as never)).toThrow('fail: unknown option "times"')
  expect(() => kube.control.fail({ status: 403, match: { resource: 'pod' } })).toThrow('fail: no such resource')
  expect(() => kube.control.failNext({ status: 403, times: Infinity })).toThrow('fail() has no limit')
})

describe('the reason of an injected Status', () => {
  const reasonOf = async (): Promise<string | undefined> => (await (await kube.fetch('/api/v1/pods')).json()).reason

  it.each([
    [400, 'BadRequest'],
    [401, 'Unauthorized'],
    [403, 'Forbidden'],
    [404, 'NotFound'],
    [405, 'MethodNotAllowed'],
    [406, 'NotAcceptable'],
    [409, 'Conflict'],
    [410, 'Expired'],
    [413, 'RequestEntityTooLarge'],
    [415, 'UnsupportedMediaType'],
    [422, 'Invalid'],
    [429, 'TooManyRequests'],
    [500, 'InternalError'],
    [502, undefined],
    [503, 'ServiceUnavailable'],
    [504, 'Timeout'],
  ])('for %i is %s', async (status, reason) => {
    kube.control.failNext({ status })
    expect(await reasonOf()).toBe(reason)
    kube.control.fail({ status })
    expect(await reasonOf()).toBe(reason)
  })

  it('can be set with the reason option', async () => {
    kube.control.failNext({ status: 409, reason: 'AlreadyExists' })
    expect(await reasonOf()).toBe('AlreadyExists')
  })
})

describe('a responder', () => {
  const headers = { 'Content-Type': 'text/html' }

  it.each([
    ['a string', { status: 502, headers, body: '<p>é' }],
    ['bytes', { status: 502, headers, body: new TextEncoder().encode('<p>é') }],
    ['an ArrayBuffer', { status: 502, headers, body: new TextEncoder().encode('<p>é').buffer } as never],
    ['a Headers object', { status: 502, headers: new Headers(headers), body: '<p>é' }],
    ['a fetch Response', new Response('<p>é', { status: 502, headers })],
  ])('can return %s', async (_, given) => {
    kube.control.failNext(() => given)
    const response = await kube.fetch('/api/v1/pods')
    expect(response.status).toBe(502)
    expect(response.headers.get('content-type')).toBe('text/html')
    expect(await response.text()).toBe('<p>é')
  })

  it('can return an object as JSON, without headers', async () => {
    kube.control.failNext(() => ({ status: 500, body: { message: 'down' } }))
    const response = await kube.fetch('/api/v1/pods')
    expect(response.headers.get('content-type')).toBe('application/json')
    expect(await response.json()).toEqual({ message: 'down' })
  })

  it.each([{}, 'down', 503])('that returns %o causes a 500 with the remedy', async (given) => {
    kube.control.failNext(() => given as never)
    const status = await (await kube.fetch('/api/v1/pods')).json()
    expect(status).toMatchObject({ code: 500, message: expect.stringContaining('failNext: a responder must return') })
  })

  it('can store a write and then report a failure', async () => {
    kube.control.failNext(async (request) => {
      await kube.handle(request)
      return { status: 504, body: 'upstream timed out' }
    })
    const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{"metadata":{"name":"a"}}' }
    expect((await kube.fetch('/api/v1/namespaces/default/secrets', init)).status).toBe(504)
    expect(await statusOf('namespaces/default/secrets/a')).toBe(200)
  })

  it('can hold a request and release it', async () => {
    let release!: (value: undefined) => void
    kube.control.failNext(() => new Promise((resolve) => (release = resolve)))
    const held = statusOf('secrets')
    expect(await Promise.race([held, statusOf('pods').then(() => 'overtaken')])).toBe('overtaken')
    release(undefined)
    expect(await held).toBe(200)
  })
})

it.each<[string, (control: Control) => void]>([
  ['latency', (control) => control.latency(20_000)],
  ['a slow schedule', (control) => control.schedule('1 slow 20000 ms')],
])('close() ends a request that %s holds', async (_, hold) => {
  const clock = new FakeClock()
  const server = createKubeServer({ clock })
  await server.ready()
  hold(server.control)
  const held = server.fetch('/api/v1/pods')
  await clock.step(1)
  await server.close()
  expect(await (await held).json()).toMatchObject({ code: 500, message: 'the server is closed' })
  expect(clock.pendingTimers).toBe(0)
})

it('close() lets a pending responder function still send its response', async () => {
  const server = createKubeServer()
  const [isHeld, release] = [Promise.withResolvers<void>(), Promise.withResolvers<{ status: number }>()]
  server.control.failNext(() => (isHeld.resolve(), release.promise))
  const held = server.fetch('/api/v1/pods')
  await isHeld.promise
  await server.close()
  release.resolve({ status: 418 })
  expect((await held).status).toBe(418)
})

it('a responder can return inherited fields, an unset header or a lost response', async () => {
  const send = (response: object): Promise<Response> => {
    kube.control.failNext(() => response as never)
    return kube.fetch('/api/v1/pods')
  }
  const withGetter = Object.create({ status: 503, headers: {} })
  expect((await send(withGetter)).status).toBe(503)
  expect(await (await send({ status: '503' })).json()).toHaveProperty(
    'message',
    expect.stringContaining('its status is "503"'),
  )
  expect((await send({ status: 503, headers: { 'x-a': undefined } })).headers.has('x-a')).toBe(false)
  await expect(send({ status: 0, headers: {}, isLost: true })).rejects.toThrow(TypeError)
})

it('failNext calls a responder function for the next request that matches the filter', async () => {
  kube.control.failNext(() => ({ status: 418 }), { resource: 'pods' })
  expect(await statusOf('secrets')).toBe(200)
  expect(await statusOf('pods')).toBe(418)
  expect(() => kube.control.failNext(() => undefined, { match: {} } as never)).toThrow('match')
})

it.each(['failNext', 'fail', 'disruptNext'] as const)(
  '%s refuses a filter beside a fault, and injects nothing',
  async (method) => {
    const inject = kube.control[method] as (fault: object, extra?: unknown) => unknown
    expect(() => inject({ status: 418 }, { resource: 'pods' })).toThrow(
      `${method}: unknown option "resource"; pass a filter inside the first argument, as { match: … }`,
    )
    expect(() => inject({ status: 418 }, () => true)).toThrow('as { match: … }')
    expect(() => inject({ status: 418, resource: 'pods' })).toThrow('pass it as { match: { resource: … } }')
    expect(await statusOf('pods')).toBe(200)
  },
)
