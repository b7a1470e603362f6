import { expect, it } from 'vitest'
import { openResponse, statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import { KubeClient } from '../kube-client.ts'

const event = (name: string) => `${JSON.stringify({ type: 'ADDED', object: { metadata: { name } } })}\n`

function watching(respond: Parameters<typeof stubClient>[0], timeoutSeconds?: number, clientOptions = {}) {
  const stub = stubClient(respond, clientOptions)
  const state = { hasEnded: false, names: [] as unknown[] }
  const stop = new AbortController()
  const options = { signal: stop.signal, maxWaitMs: 60_000, ...(timeoutSeconds !== undefined && { timeoutSeconds }) }
  const done = (async () => {
    for await (const { object } of stub.kube.resource('v1', 'pods').watch(options)) state.names.push(object)
    state.hasEnded = true
  })()
  const pass = async (seconds: number) => {
    for (let second = 0; second < seconds; second++) {
      for (let turn = 0; turn < 4; turn++) await new Promise((resolve) => setImmediate(resolve))
      await stub.clock.step(1000)
    }
    for (let turn = 0; turn < 4; turn++) await new Promise((resolve) => setImmediate(resolve))
  }
  return { ...stub, state, done, pass, stop }
}

it('ends a silent watch five seconds after its timeout, and warns', async () => {
  const { state, pass, requests, warnings } = watching((_, request) => openResponse(request, event('a')), 10)
  await pass(14)
  expect(state.hasEnded).toBe(false)
  await pass(1)
  expect(state).toEqual({ hasEnded: true, names: [{ metadata: { name: 'a' } }] })
  expect(requests[0]!.signal.aborted).toBe(true)
  expect(warnings).toEqual([expect.stringContaining('timeoutSeconds')])
})

it('ends a watch whose response never begins', async () => {
  const { state, pass } = watching(() => new Promise(() => {}), 10)
  await pass(39)
  expect(state.hasEnded).toBe(false)
  await pass(1)
  expect(state.hasEnded).toBe(true)
})

it('does not count the time between attempts', async () => {
  let attempts = 0
  const throttled = () => statusResponse(429, { details: { retryAfterSeconds: 20 } })
  const { state, pass } = watching(() => (++attempts < 3 ? throttled() : new Response(event('a'))), 1)
  await pass(50)
  expect(state.names).toHaveLength(1)
})

it('does not count the time of a login', async () => {
  const login = Promise.withResolvers<object>()
  const { state, pass } = watching(() => new Response(event('a')), 1, { headers: () => login.promise })
  await pass(40)
  login.resolve({})
  await pass(1)
  expect(state.names).toHaveLength(1)
})

it.each([undefined, 0])('sets no limit for timeoutSeconds %s', async (timeoutSeconds) => {
  const { state, pass, stop, done } = watching((_, request) => openResponse(request), timeoutSeconds)
  await pass(60)
  expect(state.hasEnded).toBe(false)
  stop.abort()
  await expect(done).rejects.toMatchObject({ name: 'AbortError' })
})

it('does not keep the process alive', async () => {
  const timers = () => process.getActiveResourcesInfo().filter((name) => name === 'Timeout').length
  const fetch = async (url: string, init: RequestInit) => openResponse(new Request(url, init), event('a'))
  const kube = new KubeClient({ baseURL: 'http://kube.test', fetch })
  const events = kube.resource('v1', 'pods').watch({ timeoutSeconds: 60 })
  await events.next()
  const before = timers()
  const next = events.next()
  await new Promise((resolve) => setImmediate(resolve))
  expect(timers()).toBeLessThanOrEqual(before)
  await kube.close()
  await expect(next).rejects.toThrow('closed')
})

it('gives a slow consumer every event, and leaves no timer', async () => {
  const chunks = ['a', 'b', 'c'].map((name) => new TextEncoder().encode(event(name)))
  const { kube, clock, warnings } = stubClient(
    () =>
      new Response(
        new ReadableStream({ pull: (body) => (chunks.length > 0 ? body.enqueue(chunks.shift()) : body.close()) }),
      ),
  )
  const types = []
  for await (const { type } of kube.resource('v1', 'pods').watch({ timeoutSeconds: 1 })) {
    await clock.step(60_000)
    types.push(type)
  }
  expect(types).toHaveLength(3)
  expect(warnings).toEqual([])
  expect(clock.pendingTimers).toBe(0)
})
