import { readFileSync } from 'node:fs'
import { expect, it, onTestFinished } from 'vitest'
import { explore } from '../../explore/explore.ts'
import { createKubeServer, FakeClock, type KubeServerOptions, type ThrottleOptions } from '../../index.ts'

const PATH = '/api/v1/namespaces/default/configmaps'
const CREATE = {
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify({ metadata: { generateName: 'a-' } }),
}

async function setup(options: KubeServerOptions = {}) {
  const clock = new FakeClock()
  const server = createKubeServer({ clock, ...options })
  onTestFinished(() => server.close())
  await server.ready()
  const status = async (path = PATH, init?: RequestInit) => (await server.fetch(path, init)).status
  const statuses = () => server.journal.entries().map((entry) => entry.status)
  return { clock, server, control: server.control, status, statuses }
}

it('refuses with the recorded response of a real server', async () => {
  const file = new URL('../../../../../test/conformance/recorded-throttling.json', import.meta.url)
  const { server, control } = await setup()
  control.throttle({ concurrency: 0 })
  const response = await server.fetch(PATH)
  const headers = [...response.headers]
    .filter(([name]) => !['content-length', 'date'].includes(name))
    .map(([name, value]) => [name, value.replace(/^[\da-f-]{36}$/, 'UUID')])
  expect({ status: response.status, headers: Object.fromEntries(headers), body: await response.text() }).toEqual(
    JSON.parse(readFileSync(file, 'utf8')),
  )
  expect(server.journal.format()).toContain('-> 429 Throttled')
})

it.each([0, 7])('sends a retryAfterSeconds of %i', async (retryAfterSeconds) => {
  const { server, control } = await setup()
  control.throttle({ concurrency: 0, retryAfterSeconds })
  expect((await server.fetch(PATH)).headers.get('retry-after')).toBe(String(retryAfterSeconds))
})

it.each([
  ['stays below three refusals a second', { 0: 2, 1: 2, 2: 2 }, [1, 1, 1]],
  ['doubles once in each period', { 0: 9, 1: 9, 2: 9, 3: 9, 4: 1 }, [1, 2, 2, 4, 4]],
  ['falls by one for each rare refusal', { 0: 3, 1: 6, 3: 1, 100: 1, 200: 1, 300: 1, 400: 1 }, [1, 2, 4, 3, 2, 1, 1]],
  ['stops at 32', { 0: 3, 1: 6, 3: 12, 7: 24, 15: 48, 31: 96, 63: 1 }, [1, 2, 4, 8, 16, 32, 32]],
])('an adaptive Retry-After %s', async (_, refusalsBySecond, expected) => {
  const { clock, server, control } = await setup()
  control.throttle({ concurrency: 0, retryAfterSeconds: 'adaptive' })
  const start = clock.now()
  const values: number[] = []
  for (const [second, length] of Object.entries(refusalsBySecond)) {
    await clock.step(start + Number(second) * 1000 - clock.now())
    const responses = await Promise.all(Array.from({ length }, () => server.fetch(PATH)))
    values.push(...new Set(responses.map(({ headers }) => Number(headers.get('retry-after')))))
  }
  expect(values).toEqual(expected)
})

it('the route accepts an adaptive Retry-After', async () => {
  const { clock, server, status } = await setup()
  await status('/_freshread/throttle?concurrency=0&retryAfterSeconds=adaptive', { method: 'POST' })
  await Promise.all([status(), status(), status()])
  await clock.step(1000)
  expect((await server.fetch(PATH)).headers.get('retry-after')).toBe('2')
})

it('counts its refusals in the metric of flow control', async () => {
  const { server, control, status } = await setup()
  control.throttle({ concurrency: 0, match: { verb: 'list' } })
  const asJane = { headers: { 'impersonate-user': 'jane' } }
  await Promise.all([status(PATH, asJane), status(PATH, asJane)])
  expect(await (await server.fetch('/metrics')).text()).toContain(
    'apiserver_flowcontrol_rejected_requests_total{flow_schema="global-default",priority_level="global-default",reason="concurrency-limit"} 2',
  )
})

it('serves as many requests as it has seats, after 50 ms', async () => {
  const { clock, server, control, status, statuses } = await setup()
  control.throttle({ concurrency: 2 })
  for (const _ of ['first burst', 'second burst']) {
    server.journal.clear()
    const burst = [1, 2, 3].map(() => status(PATH, CREATE))
    await burst[2]
    await clock.step(49)
    expect(statuses()).toEqual([0, 0, 429])
    await clock.step(1)
    expect(await Promise.all(burst)).toEqual([201, 201, 429])
  }
  expect((await server.dump('configmaps')).filter(({ metadata }) => metadata?.generateName)).toHaveLength(4)
})

it.each([`${PATH}?watch=true`, `${PATH}/missing`])('frees the seat of %s with its headers', async (path) => {
  const { control, status } = await setup()
  control.throttle({ concurrency: 1, serviceMs: 0 })
  await status(path)
  expect(await status()).toBe(200)
})

it.each([
  ['/readyz', 200],
  ['/livez/ping', 200],
  ['/healthz', 200],
  ['/api/v1/namespaces/default/pods/missing/log', 404],
  [`${PATH}?watch=true`, 429],
  ['/version', 429],
])('without seats, responds to %s with %i', async (path, expected) => {
  const { control, status } = await setup()
  control.throttle({ concurrency: 0 })
  expect(await status(path)).toBe(expected)
})

it("exempts the simulated cluster's visible traffic", async () => {
  const { server, control, statuses } = await setup({ cluster: { visibleTraffic: true } })
  control.throttle({ concurrency: 0 })
  await server.load({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } })
  await expect.poll(statuses).toContain(201)
  expect(statuses()).not.toContain(429)
})

it('neither hides a fault nor uses it up', async () => {
  const { control, status } = await setup()
  control.throttle({ concurrency: 1, serviceMs: 0 })
  control.failNext({ status: 503 })
  control.throttle({ concurrency: 0, match: { verb: 'create' } })
  expect(await status(PATH, CREATE)).toBe(429)
  expect(await status()).toBe(503)
  expect(await status()).toBe(200)
})

it.each(['end', 'clearFaults', 'reset'] as const)('ends with %s()', async (method) => {
  const { control, status } = await setup()
  const end = control.throttle({ concurrency: 0 })
  expect(await status()).toBe(429)
  await { ...control, end }[method]()
  expect(await status()).toBe(200)
})

it('drops a write that was waiting during a reset', async () => {
  const { clock, server, control, status, statuses } = await setup()
  control.throttle({ concurrency: 1 })
  const result = status(PATH, CREATE).catch((error: unknown) => error)
  await expect.poll(statuses).toEqual([0])
  await server.reset()
  await clock.step(50)
  expect(await result).toMatchObject({ cause: { code: 'ECONNRESET' } })
  expect(await (await server.fetch(PATH)).json()).toMatchObject({ items: [] })
})

it('frees the seat of an aborted request that a responder still holds', async () => {
  const { control, status } = await setup()
  control.throttle({ concurrency: 1, serviceMs: 0 })
  const caller = new AbortController()
  control.failNext(() => new Promise<undefined>(() => caller.abort()))
  await expect(status(PATH, { signal: caller.signal })).rejects.toMatchObject({ name: 'AbortError' })
  expect(await status()).toBe(200)
})

it('throws inside explore()', async () => {
  const exploring = explore({
    setup: (server) => void server.control.throttle({ concurrency: 1 }),
    run() {},
    eventually() {},
  })
  await expect(exploring).rejects.toThrow('throttle() is not supported')
})

it.each([
  [undefined, 'concurrency must be'],
  [5, 'options must be an object; the options are concurrency'],
  [{ concurrency: -1 }, 'concurrency must be'],
  [{ concurrency: '5' }, 'concurrency must be a whole number from 0, got "5"'],
  [{ concurrency: 1, serviceMs: NaN }, 'serviceMs must be'],
  [{ concurrency: 1, retryAfterSeconds: 0.5 }, 'retryAfterSeconds must be'],
  [{ concurrency: 1, times: 2 }, 'unknown option "times"'],
  [{ concurrency: 1, match: { resource: 'pod' } }, 'no such resource: pod'],
])('rejects the options %j', async (options, message) => {
  const { control } = await setup()
  expect(() => control.throttle(options as ThrottleOptions)).toThrow(`throttle: ${message}`)
})

it('rejects a filter in a second argument', async () => {
  const { control } = await setup()
  expect(() => Reflect.apply(control.throttle, control, [{ concurrency: 1 }, { verb: 'create' }])).toThrow(
    'as { match: … }',
  )
})
