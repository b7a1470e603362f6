import { FakeClock } from '@freshread/core/testing'
import * as fc from 'fast-check'
import { describe, expect, it, onTestFinished } from 'vitest'
import { settle } from '../../../test/support/clusters/cluster.ts'
import { GENERATED, startLagging } from '../../../test/support/clusters/lagging-cluster.ts'
import { FreshReadSession, KubeClient, type SessionOptions, mayHaveBeenApplied, triesOf } from '../../index.ts'
import { delay } from '../../lib/clock.ts'
import { registerTerm } from '../../registries/terms.ts'
import { WriteLimit } from './write-limit.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const ok = () => Response.json({ metadata: { resourceVersion: '1' } })
const notFound = () => Response.json({ kind: 'Status', details: { name: 'freshread-probe' } }, { status: 404 })
const refusal = (seconds = 5) => new Response('', { status: 429, headers: { 'retry-after': String(seconds) } })

/** A client whose requests stay open until the test responds. */
function setup(max: number | undefined, options: SessionOptions = {}) {
  const clock = new FakeClock()
  const limit = max && { maxConcurrentWrites: max }
  const session = new FreshReadSession({ clock, random: () => 0, warn() {}, ...limit, ...options })
  const open: { name: string; resolve(response: Response | Promise<Response>): void }[] = []
  const fetch = (url: string, { signal }: RequestInit) =>
    new Promise<Response>((resolve, reject) => {
      open.push({ name: new URL(url).pathname.split('/').at(-1)!, resolve })
      signal?.addEventListener('abort', () => reject(signal.reason))
    })
  const link = { baseURL: 'https://cluster.test', session, fetch }
  const kube = new KubeClient(link)
  onTestFinished(() => kube.close())
  const write = (name: string | number, call = {}, client = kube) =>
    client.request({ method: 'PUT', path: `${MAPS}/${name}`, body: {} }, call).catch((error) => error)
  return {
    clock,
    session,
    link,
    kube,
    write,
    names: () => open.map(({ name }) => name),
    async burst(count: number) {
      for (let index = 0; index < count; index++) void write(index)
      await clock.step(0)
    },
    async respond(create: () => Response | Promise<Response> = ok, count = 1, from = '') {
      await clock.step(0)
      for (const { resolve } of open.splice(
        open.findIndex(({ name }) => name.startsWith(from)),
        count,
      ))
        resolve(create())
      await clock.step(0)
    },
  }
}

describe('the limit', () => {
  it('does not exist by default', async () => {
    const { burst, names } = setup(undefined)
    await burst(20)
    expect(names()).toHaveLength(20)
  })

  it.each([0, 1.5, NaN, '5'])('cannot be %j', (value) => {
    expect(() => new FreshReadSession({ maxConcurrentWrites: value as never })).toThrow('a whole number, 1 or more')
  })

  it('starts at four, and grows with each success up to the maximum', async () => {
    const { burst, names, respond } = setup(6)
    await burst(20)
    expect(names()).toEqual(['0', '1', '2', '3'])
    await respond()
    expect(names()).toHaveLength(5)
    await respond(ok, 5)
    expect(names()).toHaveLength(6)
  })

  it.each([
    ['a 500', () => new Response('', { status: 500 })],
    ['a 503', () => new Response('', { status: 503 })],
    ['a network error', () => Promise.reject(new TypeError('fetch failed'))],
  ])('does not grow after %s', async (_, failure) => {
    const { burst, names, respond } = setup(50)
    await burst(20)
    await respond(failure)
    // An outage holds the next write until its probe has a response.
    if (names().includes('freshread-probe')) await respond(notFound, 1, 'freshread-probe')
    expect(names()).toEqual(['1', '2', '3', '4'])
  })

  it('does not grow while no write waits', async () => {
    const { clock, burst, names, respond } = setup(50)
    await burst(4)
    await clock.step(5000)
    await respond(ok, 4)
    await burst(20)
    expect(names()).toHaveLength(4)
  })

  it('halves once for one overload, and then grows only by time', async () => {
    const { clock, burst, names, respond } = setup(50)
    await burst(40)
    await respond(ok, 4)
    await respond(refusal, 8)
    await respond(ok, 4)
    expect(names()).toHaveLength(4)
    await clock.step(2000)
    expect(names()).toHaveLength(6)
  })

  it('adds up brief waits', async () => {
    const { clock, burst, names, respond } = setup(50)
    await burst(2)
    await respond(() => refusal(3600), 2)
    await burst(2)
    await clock.step(600)
    await respond()
    await respond()
    await burst(2)
    await clock.step(400)
    expect(names()).toHaveLength(2)
  })

  it('grows with each success after a lone refusal', async () => {
    const { burst, names, respond } = setup(50)
    await burst(1)
    await respond(refusal)
    await burst(20)
    expect(names()).toHaveLength(1)
    await respond()
    expect(names()).toHaveLength(2)
  })

  it('is separate for each identity and cluster', async () => {
    const { clock, burst, kube, link, names, write } = setup(1)
    await burst(3)
    void write('user', {}, kube.with({ token: 'other' }))
    void write('cluster', {}, new KubeClient({ ...link, baseURL: 'https://other.test' }))
    await clock.step(0)
    expect(names()).toEqual(['0', 'user', 'cluster'])
  })

  it('is shared with the retry budget', async () => {
    const { clock, burst, link, names, session, write } = setup(1)
    await burst(1)
    const other = new FreshReadSession({ clock, maxConcurrentWrites: 1, retryBudget: session.options.retryBudget })
    void write('other', {}, new KubeClient({ ...link, session: other }))
    await clock.step(0)
    expect(names()).toEqual(['0'])
  })

  it.each([
    ['GET', MAPS],
    ['GET', `/api/v1/watch/configmaps`],
    ['POST', '/api/v1/namespaces/default/pods/a/exec'],
    ['POST', '/api/v1/namespaces/default/serviceaccounts/a/token'],
    ['POST', '/apis/authorization.k8s.io/v1/subjectaccessreviews'],
    ['PUT', '/apis/coordination.k8s.io/v1/namespaces/default/leases/a'],
  ] as const)('does not apply to %s %s', async (method, path) => {
    const { clock, burst, kube, names } = setup(1)
    await burst(3)
    kube.request({ method, path }).catch(() => {})
    await clock.step(0)
    expect(names()).toHaveLength(2)
  })

  it.each(['fetch', 'headers'])('does not apply to a write of the %s function', async (option) => {
    const { clock, burst, link, names, write } = setup(1)
    await burst(option === 'headers' ? 1 : 0)
    const logIn = () => delay(clock, 1).then(() => write('login'))
    void write('outer', {}, new KubeClient({ ...link, [option]: logIn }))
    await clock.step(1)
    expect(names()).toContain('login')
  })
})

describe('a waiting write', () => {
  it('follows a retry, which keeps no place during its delay', async () => {
    const { clock, burst, names, respond } = setup(1)
    await burst(3)
    await respond(refusal)
    expect(names()).toEqual(['1'])
    await clock.step(5000)
    await respond()
    // The silent write looks like an outage, so the retry has sent a probe.
    await respond(notFound, 1, 'freshread-probe')
    expect(names()).toEqual(['0'])
  })

  it.each(['signal', 'timeout', 'close', 'term'])('ends unsent on its %s', async (cause) => {
    const { clock, burst, kube, names, respond, write } = setup(1)
    await burst(1)
    const controller = new AbortController()
    const failed = write('a', cause === 'close' ? {} : { signal: controller.signal, timeoutMs: 500 })
    await clock.step(cause === 'timeout' ? 500 : 0)
    if (cause === 'signal') controller.abort()
    if (cause === 'close') await kube.close()
    if (cause === 'term') {
      onTestFinished(registerTerm(() => controller.abort()))
      await respond()
    }
    expect(mayHaveBeenApplied(await failed)).toBe(false)
    await respond()
    expect(names()).toEqual([])
    expect(clock.pendingTimers).toBe(0)
  })

  it('times out unsent with the rest of its burst', async () => {
    const { clock, names, write } = setup(1)
    const failures = [0, 1, 2].map((ms) => delay(clock, ms).then(() => write(ms, { timeoutMs: 500 })))
    await clock.step(502)
    expect(names()).toEqual(['0'])
    expect(String(await failures[2])).toContain('still waiting for "maxConcurrentWrites"')
  })

  it('is reported, and has its whole maxWaitMs afterwards', async () => {
    const { clock, burst, session, respond, write } = setup(1, { maxWaitMs: 6000 })
    const waits: object[] = []
    session.on('wait', (event) => waits.push(event))
    await burst(1)
    const failed = write('a')
    await clock.step(60_000)
    await respond()
    expect(waits).toMatchObject([{ reason: 'throttled', delayMs: 0, attempt: 1 }])
    expect(session.stats().waitedMs).toBe(60_000)
    await respond(refusal)
    await clock.step(5000)
    await respond(refusal)
    expect(triesOf(await failed)).toHaveLength(2)
  })

  it('returns a 429 whose Retry-After exceeds the rest of its timeout', async () => {
    const { clock, burst, link, respond, write } = setup(1)
    await burst(1)
    const failed = write('a', {}, new KubeClient({ ...link, timeoutMs: 50_000 }))
    await clock.step(20_000)
    await respond()
    await respond(() => refusal(32))
    expect(await settle(clock, failed)).toMatchObject({ code: 429 })
  })

  it('keeps its position if another write takes its place during a hold', async () => {
    const { burst, kube, names, respond, write } = setup(1)
    await burst(2)
    void kube.request({ method: 'PUT', path: `${MAPS}/dry`, query: { dryRun: 'All' }, body: {} })
    void write('later')
    await respond(() => new Response('', { status: 502 }))
    await respond(notFound, 1, 'freshread-probe')
    await respond()
    expect(names()).toEqual(['1'])
  })

  it('is held without a place if an outage begins', async () => {
    const { clock, burst, kube, names, respond } = setup(1)
    await burst(3)
    await respond(() => new Response('', { status: 502 }))
    expect(names()).toEqual(['freshread-probe'])
    const dryRun = kube.request({ method: 'PUT', path: `${MAPS}/dry`, query: { dryRun: 'All' }, body: {} })
    await clock.step(0)
    expect(names()).toEqual(['freshread-probe', 'dry'])
    await respond(ok, 2)
    await dryRun
    expect(names()).toEqual(['1'])
  })
})

it('keeps its maximum, the order and its places under any failures and aborts', async () => {
  const plan = fc.record({
    startMs: fc.nat(20).map((tenths) => tenths * 100),
    latencyMs: fc.nat(1500),
    timeoutMs: fc.constantFrom(Infinity, Infinity, 300, 2000),
    firstResult: fc.constantFrom(200, 200, 429, 409, 502, 'throw'),
  })
  const plans = fc.array(plan, { minLength: 10, maxLength: 20 })
  const property = fc.property(
    fc.integer({ min: 1, max: 6 }),
    fc.constantFrom(0, 60_000),
    plans,
    async (max, waitForServerMs, all) => {
      const { clock, link, write } = setup(max, { waitForServerMs })
      const called: number[] = []
      const sent = new Set<number>()
      let [inFlight, peak] = [0, 0]
      const fetch = async (url: string, { method, signal }: RequestInit) => {
        if (method === 'GET') return notFound()
        const index = Number(url.split('/').at(-1))
        const result = sent.has(index) ? 200 : all[index]!.firstResult
        sent.add(index)
        peak = Math.max(peak, ++inFlight)
        await delay(clock, all[index]!.latencyMs, signal).finally(() => inFlight--)
        if (result === 'throw') throw new Error('Broken transport')
        return result === 429 ? refusal(1) : Response.json({}, { status: Number(result) })
      }
      const kube = new KubeClient({ ...link, fetch })
      const calls = all.map(async ({ startMs, timeoutMs }, index) => {
        await delay(clock, startMs)
        called.push(index)
        const result = await write(index, { timeoutMs }, kube)
        expect(sent.has(index) || !mayHaveBeenApplied(result)).toBe(true)
      })
      await settle(clock, Promise.all(calls))
      expect(peak).toBeLessThanOrEqual(max)
      expect([...sent]).toEqual(called.filter((index) => sent.has(index)))
      expect(clock.pendingTimers).toBe(0)
    },
  )
  await fc.assert(property, { numRuns: 20 })
})

it('inspects each of 10,000 waiting writes a few times, with one timer', async () => {
  const clock = new FakeClock()
  const limit = new WriteLimit(clock)
  let inspections = 0
  const max = { valueOf: () => (inspections++, 50) } as number
  const writes = Array.from({ length: 10_000 }, async () => (await limit.acquire(max, false, undefined)).release())
  expect(clock.pendingTimers).toBe(1)
  await Promise.all(writes)
  expect(inspections).toBeLessThan(100_000)
})

it('a burst meets few refusals', async () => {
  const { maps, server, session, timed } = await startLagging(0, { session: { maxConcurrentWrites: 50 } })
  server.control.throttle({ concurrency: 5, retryAfterSeconds: 'adaptive' })
  const { error } = await timed(Promise.all(Array.from({ length: 100 }, () => maps.create(GENERATED))))
  expect(error).toBeUndefined()
  expect(session.stats().throttled).toBeLessThan(10)
})
