import { AxiosError, isCancel } from 'axios'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { PAUSES } from '../../../../test/support/pausable-clock.ts'
import { BASE, LIST, OBJECT } from '../../../../test/support/stubs/scripted-session.ts'
import { THROTTLED, outcomeOf, startSwitchable } from '../../../../test/support/stubs/switchable-server.ts'
import {
  FreshReadSession,
  KubeClient,
  type SessionOptions,
  attachDebugLog,
  mayHaveBeenApplied,
  wrapFetch,
} from '../../../index.ts'
import { delay } from '../../../lib/clock.ts'
import { sharedState } from '../../../lib/shared-state.ts'

const NAMED = JSON.stringify({ metadata: { name: 'a' } })
const WEB = `${BASE}/apis/apps/v1/namespaces/default/deployments/web`
const LEASE = `${BASE}/apis/coordination.k8s.io/v1/namespaces/default/leases/a`
const PUT = { method: 'PUT' }
const DELETE = { method: 'DELETE' }

/** Starts a PATCH of the object, whose response takes `ms`. */
async function behindSlowWrite(ms: number, options?: SessionOptions) {
  const setup = startSwitchable(options)
  setup.server.next.push({ after: ms })
  void setup.fetch(OBJECT, { method: 'PATCH' })
  await setup.clock.step(0)
  return setup
}

type Call = readonly [url: string | Request, init?: object]

/** Whether the second call waits for the retry of the first. */
async function waits(first: Call, second: Call) {
  const { clock, server, fetch } = startSwitchable()
  server.next.push(THROTTLED)
  const calls = [fetch(...first), fetch(...second)]
  await clock.step(999)
  const sentEarly = server.writes.length
  await clock.step(1000)
  await Promise.all(calls)
  expect(server.writes).toHaveLength(3)
  return sentEarly === 1
}

it.each<[string, Call, Call]>([
  ['an update and a delete', [OBJECT, PUT], [OBJECT, DELETE]],
  ['a create and a delete', [LIST, { method: 'POST', body: NAMED }], [OBJECT, DELETE]],
  ['a subresource and its object', [`${WEB}/scale`, PUT], [WEB, PUT]],
  ['the writes of a Lease', [LEASE, PUT], [LEASE, PUT]],
  ['two API versions', [WEB, PUT], [WEB.replace('v1', 'v2'), PUT]],
  ['two users', [OBJECT, PUT], [OBJECT, { ...PUT, headers: { authorization: 'Bearer b' } }]],
  ['keepalive writes outside a page', [OBJECT, PUT], [OBJECT, { ...PUT, keepalive: true }]],
])('orders %s', async (_, one, other) => {
  expect(await waits(one, other)).toBe(true)
  expect(await waits(other, one)).toBe(true)
})

it.each<[string, Call, Call?]>([
  ['another name', [`${LIST}/b`, PUT]],
  ['another namespace', [OBJECT.replace('default', 'other'), PUT]],
  ['another resource', [OBJECT.replace('configmaps', 'secrets'), PUT]],
  ['another cluster', [OBJECT, { ...PUT, headers: { 'x-kubernetes-cluster': 'b' } }]],
  ['a dry run', [`${OBJECT}?dryRun=All`, PUT]],
  ['a collection delete', [LIST, DELETE]],
  ['creates without a name', [LIST, { method: 'POST', body: '{}' }], [LIST, { method: 'POST', body: '{}' }]],
  ["an application's route", [`${BASE}/api/v1/users/a`, PUT], [`${BASE}/api/v1/users/a`, PUT]],
])('does not order %s', async (_, one, other = [OBJECT, PUT]) => {
  expect(await waits(one, other)).toBe(false)
  expect(await waits(other, one)).toBe(false)
})

it("does not order a page's keepalive write", async () => {
  vi.stubGlobal('document', {})
  onTestFinished(() => void vi.unstubAllGlobals())
  expect(await waits([OBJECT, PUT], [OBJECT, { ...PUT, keepalive: true }])).toBe(false)
  expect(await waits([new Request(OBJECT, { ...PUT, keepalive: true })], [OBJECT, PUT])).toBe(false)
})

describe('a Lease', () => {
  it('stays released although an earlier renewal is retried', async () => {
    const { clock, session } = startSwitchable()
    const stored: string[] = []
    let isThrottled = true
    const fetch = wrapFetch(async (_, init) => {
      if (isThrottled) {
        isThrottled = false
        return new Response('', { status: 429, headers: { 'retry-after': '1' } })
      }
      stored.push(JSON.parse(init!.body as string).spec.holderIdentity)
      return Response.json({})
    }, session)
    const hold = (holderIdentity: string) =>
      fetch(LEASE, { method: 'PATCH', body: JSON.stringify({ spec: { holderIdentity } }) })
    const renewal = hold('me')
    await clock.step(100)
    const release = hold('')
    await clock.step(1000)
    await Promise.all([renewal, release])
    expect(stored).toEqual(['me', ''])
  })

  it('does not wait for maxConcurrentWrites', async () => {
    const { clock, server, fetch } = await behindSlowWrite(500, { maxConcurrentWrites: 1 })
    void fetch(`${LIST}/b`, DELETE)
    void fetch(LEASE, PUT)
    await clock.step(0)
    expect(server.writes).toEqual(['PATCH', 'PUT'])
    await clock.step(500)
    expect(server.writes).toEqual(['PATCH', 'PUT', 'DELETE'])
  })
})

describe('a create whose body must be read first', () => {
  it.each<[string, () => Call]>([
    ['Request', () => [new Request(LIST, { method: 'POST', body: NAMED })]],
    ['Blob', () => [LIST, { method: 'POST', body: new Blob([NAMED]) }]],
  ])('keeps its position in the queue with a %s', async (_, create) => {
    const { clock, server, fetch } = startSwitchable()
    server.next.push(THROTTLED)
    const calls = [fetch(...create()), fetch(OBJECT, DELETE), fetch(`${LIST}/b`, PUT), fetch(...create())]
    await calls[2]
    await clock.step(2000)
    await Promise.all(calls)
    expect(server.writes).toEqual(['POST', 'PUT', 'POST', 'DELETE', 'POST'])
  })

  it('delays other writes to its collection by at most a second', async () => {
    const { clock, server, fetch } = startSwitchable()
    void fetch(new Request(LIST, { method: 'POST', body: new ReadableStream(), duplex: 'half' } as RequestInit))
    void fetch(OBJECT, PUT)
    await clock.step(1000)
    expect(server.writes).toEqual(['POST', 'PUT'])
  })
})

it('a queued write emits wait, and does not count towards maxConcurrentWrites', async () => {
  const { clock, server, session, fetch } = await behindSlowWrite(500, { maxConcurrentWrites: 2 })
  const [onWait, log] = [vi.fn(), vi.fn()]
  attachDebugLog(session.on('wait', onWait), log)
  void fetch(OBJECT, DELETE)
  void fetch(`${LIST}/b`, PUT)
  await clock.step(500)
  expect(server.writes).toEqual(['PATCH', 'PUT', 'DELETE'])
  expect(onWait.mock.calls).toMatchObject([[{ reason: 'throttled', delayMs: 0, attempt: 1 }]])
  expect(session.stats().waitedMs).toBe(500)
  expect(log.mock.calls.join()).toContain('an earlier write to its object has not ended')
  expect(clock.pendingTimers).toBe(0)
})

it('restarts the default maxWaitMs after the wait', async () => {
  const { clock, server, fetch } = await behindSlowWrite(29_000)
  server.next.push(...Array.from({ length: 10 }, () => THROTTLED))
  const second = fetch(OBJECT, PUT)
  await clock.step(60_000)
  expect((await second).status).toBe(200)
})

it('keeps later writes queued behind the first when a queued write is aborted', async () => {
  const { clock, server, fetch } = await behindSlowWrite(5000)
  const controller = new AbortController()
  const aborted = outcomeOf(fetch(OBJECT, { ...PUT, signal: controller.signal }))
  void fetch(OBJECT, DELETE)
  controller.abort()
  expect(mayHaveBeenApplied(await aborted)).toBe(false)
  await clock.step(4999)
  expect(server.writes).toEqual(['PATCH'])
  await clock.step(1)
  expect(server.writes).toEqual(['PATCH', 'DELETE'])
})

it.each([
  [{}, 105_000],
  [{ waitForServerMs: 0 }, 105_000],
  [{ maxWaitMs: 2000 }, 2000],
])("with %o, a queued write fails unsent after %d ms, with each client's error type", async (options, limitMs) => {
  const { clock, server, session, fetch, http, configMaps } = await behindSlowWrite(110_000, options)
  const calls = [fetch(OBJECT, PUT), http.put(OBJECT), configMaps.delete('a', { idempotent: true })].map(outcomeOf)
  await clock.step(limitMs - 1)
  expect(session.stats().end).toBe(0)
  await clock.step(1)
  const errors = await Promise.all(calls)
  for (const error of errors) {
    expect(error).toMatchObject({ code: 'ETIMEDOUT', message: expect.stringContaining('waiting for an earlier write') })
    expect(mayHaveBeenApplied(error)).toBe(false)
  }
  expect(errors[0]).toBeInstanceOf(TypeError)
  expect(errors[1]).toBeInstanceOf(AxiosError)
  expect(errors[1].config.url).toBe(OBJECT)
  expect(isCancel(errors[1])).toBe(false)
  expect(session.stats()['give-up']).toBe(3)
  await clock.step(100_000)
  expect(server.writes).toEqual(['PATCH'])
})

it.each(PAUSES)('does not send a write after a %s beyond its limit', async (kind) => {
  const { clock, pause, server, fetch, configMaps } = await behindSlowWrite(500)
  const calls = [fetch(OBJECT, PUT), configMaps.delete('a', { timeoutMs: 10_000 })].map(outcomeOf)
  await clock.step(100)
  pause(kind, 105_000)
  await clock.step(1000)
  expect(server.writes).toEqual(['PATCH'])
  for (const call of calls) expect(mayHaveBeenApplied(await call)).toBe(false)
})

it('sends none of a burst whose signals time out together', async () => {
  const { clock, server, fetch } = startSwitchable()
  server.always = THROTTLED
  for (const ms of [500, 505, 510]) {
    const controller = new AbortController()
    clock.setTimeout(() => controller.abort(new DOMException('Ended', 'TimeoutError')), ms)
    void outcomeOf(fetch(OBJECT, { ...PUT, signal: controller.signal }))
  }
  await clock.step(1000)
  expect(server.writes).toEqual(['PUT'])
})

describe('a KubeClient', () => {
  it.each([200, 401])(
    'keeps later writes queued while it resends a write after a 401, and sends them after a %d',
    async (status) => {
      const { clock, server, session, fetch } = startSwitchable()
      const kube = new KubeClient({ baseURL: BASE, session, fetch, headers: () => ({}) })
      server.next.push({ status: 401 }, { status, body: {}, after: 100 })
      for (const method of ['PUT', 'DELETE']) void outcomeOf(kube.request({ method, path: new URL(OBJECT).pathname }))
      await clock.step(100)
      expect(server.writes).toEqual(['PUT', 'PUT', 'DELETE'])
    },
  )

  it('does not deadlock if the credential refresh after a 401 writes to the same object', async () => {
    const { clock, server, session } = startSwitchable()
    // A custom transport would already have started the tracking of nested requests.
    const tracking = sharedState<{ storage?: unknown }>('nestedRequests', () => ({}))
    const { storage } = tracking
    delete tracking.storage
    onTestFinished(() => void (tracking.storage = storage))
    using _ = vi
      .spyOn(globalThis, 'fetch')
      .mockImplementation(async (_url, init) =>
        Response.json({}, { status: server.writes.push(init!.method!) === 1 ? 401 : 200 }),
      )
    const send = (method: string) => kube.request({ method, path: new URL(OBJECT).pathname })
    const headers = async ({ refresh }: { refresh: boolean }) => (refresh ? send('PATCH').then(() => ({})) : {})
    const kube: KubeClient = new KubeClient({ baseURL: BASE, session, headers })
    void outcomeOf(send('PUT'))
    await clock.step(1000)
    expect(server.writes).toEqual(['PUT', 'PATCH', 'PUT'])
  })

  it('keeps the order of writes if its fetch throws a 401, as a login through another client does', async () => {
    const { clock, server, session, configMaps, fetch } = startSwitchable()
    server.next.push({ status: 401 })
    const errors = [await outcomeOf(configMaps.get('token'))]
    const kube = new KubeClient({
      baseURL: BASE,
      session,
      fetch: (url, init) => (errors.length > 0 ? Promise.reject(errors.pop()) : fetch(url, init)),
      headers: ({ refresh }) => delay(clock, refresh ? 100 : 0).then(() => ({})),
    })
    for (const method of ['PUT', 'DELETE']) void kube.request({ method, path: new URL(OBJECT).pathname })
    await clock.step(1000)
    expect(server.writes).toEqual(['PUT', 'DELETE'])
  })

  it('sends the next queued write after a timeout, even if its fetch ignores the signal', async () => {
    const { clock, server, session, fetch } = startSwitchable()
    const kube = new KubeClient({ baseURL: BASE, session, fetch: () => new Promise(() => {}) })
    void outcomeOf(kube.request({ ...PUT, path: new URL(OBJECT).pathname }, { timeoutMs: 1000 }))
    await clock.step(500)
    void fetch(OBJECT, DELETE)
    await clock.step(500)
    expect(server.writes).toEqual(['DELETE'])
  })

  it('names the queue in a timeout, and sends none of the queued writes that time out together', async () => {
    const { clock, server, configMaps } = startSwitchable()
    server.always = { after: 5000 }
    const calls = [1000, 1001, 1002].map((timeoutMs) => outcomeOf(configMaps.delete('a', { timeoutMs })))
    await clock.step(2000)
    expect(await calls[2]).toMatchObject({
      name: 'TimeoutError',
      message: expect.stringContaining('waiting for an earlier write'),
    })
    expect(mayHaveBeenApplied(await calls[2])).toBe(false)
    expect(server.writes).toEqual(['DELETE'])
  })

  it('ends the wait at close()', async () => {
    const { clock, kube, configMaps } = await behindSlowWrite(5000)
    const call = outcomeOf(configMaps.delete('a'))
    await clock.step(0)
    await kube.close()
    await clock.step(5000)
    expect(await call).toMatchObject({ code: 'ERR_CLIENT_CLOSED' })
    expect(mayHaveBeenApplied(await call)).toBe(false)
  })

  it('keeps the order of calls in one tick, with and without a body', async () => {
    const { server, kube, configMaps } = startSwitchable()
    await Promise.all([
      configMaps.create({ metadata: { name: 'a' } }),
      configMaps.apply({ kind: 'ConfigMap', metadata: { name: 'a' } }, { fieldManager: 'test' }),
      kube.request({ method: 'DELETE', path: new URL(OBJECT).pathname }),
      configMaps.update({ metadata: { name: 'a' } }),
    ])
    expect(server.writes).toEqual(['POST', 'PATCH', 'DELETE', 'PUT'])
  })

  it("gives a derived client's session its own queues", async () => {
    const { clock, server, kube } = await behindSlowWrite(5000)
    const derived = kube.with({ session: new FreshReadSession({ clock }) })
    server.next.push(THROTTLED)
    for (const method of ['PUT', 'DELETE']) void derived.request({ method, path: new URL(OBJECT).pathname })
    await clock.step(3000)
    expect(server.writes).toEqual(['PATCH', 'PUT', 'PUT', 'DELETE'])
  })
})
