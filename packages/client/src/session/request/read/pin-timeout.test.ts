import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it, vi } from 'vitest'
import {
  LIST_NOT_YET,
  NOT_YET,
  type Scripted,
  configMap,
  configMapList,
  scriptedFetch,
} from '../../../../test/support/stubs/scripted.ts'
import { BASE, LIST, OBJECT, setup, write } from '../../../../test/support/stubs/scripted-session.ts'
import { KubeClient } from '../../../api/kube-client.ts'
import { Reconciles } from '../../../controller/reconciles.ts'
import { FreshReadSession } from '../../fresh-read-session.ts'
import type { SessionOptions } from '../../options.ts'

const isPinned = (url: URL) => url.searchParams.has('resourceVersion')
const resultOf = (url: URL, after = 0): Scripted => ({
  ...(url.pathname.endsWith('/a') ? configMap('a', '7') : configMapList('7')),
  after,
})
/** A consistent list waits for the cache before it reads etcd. */
const frozen = (url: URL): Scripted => (isPinned(url) ? NOT_YET : resultOf(url, url.pathname.endsWith('/a') ? 0 : 3000))

function abortAfter(clock: FakeClock, ms: number) {
  const controller = new AbortController()
  clock.setTimeout(() => controller.abort(), ms)
  return { signal: controller.signal }
}

/** A client that has just written the ConfigMap `a`. */
async function start(script: readonly (Scripted | typeof frozen)[], options: SessionOptions = {}) {
  const clock = new FakeClock(0)
  const warn = vi.fn()
  const session = new FreshReadSession({ clock, random: () => 0, share: true, warn, ...options })
  const server = scriptedFetch(clock, [configMap('a', '7'), ...script])
  const kube = new KubeClient({ baseURL: BASE, fetch: server.fetch, session })
  const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  await maps.create({ metadata: { name: 'a' } })
  return {
    clock,
    warn,
    kube,
    maps,
    /** Each attempt and its time, without the check for a rewind. */
    attempts: () =>
      server.sent
        .filter(({ method, url }) => method === 'GET' && !url.includes('limit=1'))
        .map(({ url, at }) => `${isPinned(new URL(url)) ? 'pinned' : 'plain'} ${at}`),
    /** Runs the clock, and returns how and when each call ended. */
    async outcomes(...calls: Promise<unknown>[]) {
      const ended = calls.map((call) =>
        call.then(
          () => `ok ${clock.now()}`,
          (error) => `${error.name === 'KubeError' ? error.code : error.name} ${clock.now()}`,
        ),
      )
      await clock.step(120_000)
      return Promise.all(ended)
    },
  }
}

describe('timeoutMs', () => {
  it('just above three seconds leaves a resilient get all of its pinTimeoutMs', async () => {
    const { maps, attempts, outcomes } = await start([frozen], { resilient: true, plainReads: 'after-write' })
    await outcomes(maps.get('a', { timeoutMs: 3050 }))
    expect(attempts()).toEqual(['pinned 0', 'plain 250'])
  })

  it.each([
    ['get', 3001, ['pinned 0', 'plain 0.5']],
    ['get', 5000, ['pinned 0', 'plain 800']],
    ['get', 10_000, ['pinned 0', 'plain 3000']],
    ['get', 20_000, ['pinned 0', 'pinned 4000', 'plain 7000']],
    ['list', 3300, ['pinned 0', 'plain 150']],
    ['list', 4000, ['pinned 0', 'plain 500']],
    ['list', 8000, ['pinned 0', 'plain 3000']],
    ['list', 20_000, ['pinned 0', 'pinned 4000', 'plain 7000']],
    ['list', 60_000, ['pinned 0', 'pinned 4000', 'pinned 8000', 'pinned 12000', 'pinned 16000', 'plain 19000']],
  ])('ends the pinned attempts of a %s with %d ms in time', async (verb, timeoutMs, expected) => {
    const { maps, attempts, outcomes } = await start([frozen])
    const call = verb === 'get' ? maps.get('a', { timeoutMs }) : maps.list({ timeoutMs }).all()
    expect(await outcomes(call)).toEqual([expect.stringMatching(/^ok/)])
    expect(attempts()).toEqual(expected)
  })

  it('limits the pin even if it is too short for a consistent list', async () => {
    const { maps, warn, outcomes } = await start([frozen])
    expect(await outcomes(maps.get('a', { timeoutMs: 3000 }))).toEqual(['ok 800'])
    expect(warn).not.toHaveBeenCalled()
  })

  it("does not limit the pin with fallback: 'error'", async () => {
    const { maps, attempts, outcomes } = await start([frozen], { fallback: 'error', pinTimeoutMs: 250 })
    expect(await outcomes(maps.get('a', { timeoutMs: 7500 }))).toEqual(['504 7000'])
    expect(attempts()).toEqual(['pinned 0', 'pinned 4000'])
  })

  it.each([
    [2500, 3100],
    [4900, 5000],
    [9900, 10_000],
  ])('keeps the result of a server that needs %d of %d ms', async (latencyMs, timeoutMs) => {
    const { maps, clock, outcomes } = await start([(url) => resultOf(url, latencyMs)])
    const list = maps
      .list({ timeoutMs })
      .all()
      .then(() => expect(clock.pendingTimers).toBe(0))
    expect(await outcomes(list)).toEqual([`ok ${latencyMs}`])
  })

  it.each<[Scripted, Scripted, string]>([
    [configMap('a', '7'), { status: 429, headers: { 'retry-after': '5' } }, 'ok 4300'],
    [configMap('a', '7'), { status: 503 }, 'ok 4300'],
    [configMap('a', '7'), { broken: true }, 'ok 4300'],
    [{ status: 403 }, { status: 403, after: 4300 }, '403 4300'],
  ])("returns a slow server's first response %j if the second is %j", async (first, second, expected) => {
    const { maps, outcomes } = await start([{ ...first, after: 4300 }, second])
    expect(await outcomes(maps.get('a', { timeoutMs: 5000 }))).toEqual([expected])
  })

  it('sends only the first of two gets twice to a slow server', async () => {
    const { maps, attempts, outcomes } = await start([(url) => resultOf(url, 1500)])
    const get = () => maps.get('a', { timeoutMs: 5000 })
    await outcomes(get().then(get))
    expect(attempts()).toEqual(['pinned 0', 'plain 800', 'plain 1500'])
  })

  it('does not give the result of an abandoned attempt to a consistent read', async () => {
    const { kube, maps, attempts, outcomes } = await start([(url) => resultOf(url, 1000)], { pinWindowMs: 500 })
    const later = new Promise((resolve) =>
      kube.session.once('unpin', () => resolve(maps.get('a', { timeoutMs: 5000 }))),
    )
    expect(await outcomes(maps.get('a', { timeoutMs: 5000 }), later)).toEqual(['ok 1000', 'ok 1800'])
    expect(attempts()).toHaveLength(3)
  })

  it('abandons a pinned attempt that never ends', async () => {
    const { maps, outcomes } = await start([(url) => resultOf(url, isPinned(url) ? 1e9 : 0)])
    expect(await outcomes(maps.get('a', { timeoutMs: 10_000 }))).toEqual(['ok 6000'])
  })

  it('retries the consistent read that replaces an abandoned attempt', async () => {
    const { maps, attempts, outcomes } = await start([NOT_YET, { status: 503 }, frozen])
    await outcomes(maps.get('a', { timeoutMs: 5000 }))
    expect(attempts()).toEqual(['pinned 0', 'plain 800', 'plain 1050'])
  })

  it('of a reconcile applies to a read that has its signal', async () => {
    const { maps, clock, outcomes } = await start([frozen])
    const reconciles = new Reconciles(async (_, { signal }) => void (await maps.list({ signal }).all()), clock)
    const result = reconciles.attempt('a', { signal: new AbortController().signal, failures: 0 }, 5000)
    expect(await outcomes(result)).toEqual(['ok 3800'])
    expect(await result).toMatchObject({ ending: 'success' })
  })

  it.each([
    [{ timeoutMs: 5000 }, ['plain 800', 'plain 600', 'plain 400']],
    [{ timeoutMs: 9000 }, ['plain 3000', 'plain 3500', 'plain 4000']],
    [{ pinTimeoutMs: 250 }, ['plain 250', 'plain 187.5', 'plain 125']],
    [{ pinTimeoutMs: 3400 }, ['plain 3000', 'plain 2900', 'plain 2400']],
  ])('spreads the lists that drop their pins with %j', async (options, expected) => {
    const times = []
    for (const random of [0, 0.5, 1]) {
      const { maps, attempts, outcomes } = await start([frozen], { random: () => random })
      await outcomes(maps.list(options).all())
      times.push(attempts().at(-1))
    }
    expect(times).toEqual(expected)
  })
})

describe('pinTimeoutMs', () => {
  it.each([
    [0, ['plain 0']],
    [250, ['pinned 0', 'plain 250']],
    [3500, ['pinned 0', 'plain 3000']],
    [5000, ['pinned 0', 'pinned 4000', 'plain 5000']],
    [Infinity, ['pinned 0', 'pinned 4000', 'plain 7000']],
  ])('of %d ms limits the total time of the pinned attempts and their delays', async (pinTimeoutMs, expected) => {
    const { maps, attempts, outcomes } = await start([frozen], { pinTimeoutMs: 1 })
    await outcomes(maps.get('a', { pinTimeoutMs }))
    expect(attempts()).toEqual(expected)
  })

  it('lets a get succeed within a timeoutMs of one second, without a warning', async () => {
    const { maps, warn, outcomes } = await start([frozen], { pinTimeoutMs: 250 })
    expect(await outcomes(maps.get('a', { timeoutMs: 1000 }))).toEqual(['ok 250'])
    expect(warn).not.toHaveBeenCalled()
  })

  it('reports the abandoned attempt, and leaves no timer', async () => {
    const { fetch, clock, session, events } = setup([configMap('a', '7'), frozen], { pinTimeoutMs: 250 })
    await fetch(LIST, write)
    const onResponse = vi.fn()
    session.once('response', onResponse)
    const read = fetch(OBJECT)
    await clock.step(250)
    expect((await read).status).toBe(200)
    expect(onResponse.mock.lastCall![0]).toMatchObject({ status: 0, error: { name: 'TimeoutError' } })
    expect(events).toEqual(['pin', 'unpin', 'retry'])
    expect(clock.pendingTimers).toBe(0)
  })

  it('makes the next read skip its pin once it has expired', async () => {
    const { maps, attempts, outcomes } = await start([frozen], { pinTimeoutMs: 250 })
    await outcomes(maps.get('a').then(() => maps.get('a')))
    expect(attempts()).toEqual(['pinned 0', 'plain 250', 'plain 250'])
  })

  it('discards the late response of a transport that ignores the signal', async () => {
    const clock = new FakeClock(0)
    const server = scriptedFetch(clock, [configMap('a', '7'), frozen])
    const responses: Response[] = []
    const fetch = (url: string, { method = 'GET' }: RequestInit) =>
      server.fetch(url, { method }).then((response) => (responses.push(response), response))
    const kube = new KubeClient({ baseURL: BASE, fetch, session: new FreshReadSession({ clock, pinTimeoutMs: 250 }) })
    const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
    await maps.create({ metadata: { name: 'a' } })
    const read = maps.get('a')
    await clock.step(250)
    expect(await read).toMatchObject({ metadata: { name: 'a' } })
    await clock.step(3000)
    expect(responses.at(-1)).toMatchObject({ status: 504, bodyUsed: true })
  })

  it("passes only the URL to an application's adapter", async () => {
    const { kube, outcomes } = await start([], { pinTimeoutMs: 250 })
    const send = vi.fn(async () => ({ response: { status: 200, headers: new Headers() } }))
    const exchange = { method: 'GET', url: OBJECT, replayable: true, send, read: async () => '', isBroken: () => false }
    await outcomes(kube.session.request({ ...exchange, heard: (reply) => reply }))
    expect(send.mock.calls).toEqual([[`${OBJECT}?resourceVersion=7`]])
  })

  it("is not changed by a session's timeoutMs", () => {
    expect(new FreshReadSession({ timeoutMs: 5000 }).options.pinTimeoutMs).toBe(Infinity)
  })

  it.each(['timeout', 'timeOut', 'timeoutMS', 'readTimeoutMs'])('is not suggested for %s', (name) => {
    expect(() => new FreshReadSession({ [name]: 5000 })).toThrow('; did you mean "timeoutMs"?')
  })

  it.each(['pinTimeout', 'pnTimeoutMs'])('is suggested for %s', (name) => {
    expect(() => new FreshReadSession({ [name]: 250 })).toThrow('did you mean "pinTimeoutMs"?')
  })

  it("is not suggested for a call's readTimeoutMs, where the error suggests timeoutMs", async () => {
    const { kube } = await start([], {})
    await expect(kube.version({ readTimeoutMs: 5000 } as never)).rejects.toThrow('did you mean "timeoutMs"?')
  })

  it.each([-1, Number.NaN, '250'])('refuses %j', (pinTimeoutMs) => {
    expect(() => new FreshReadSession({ pinTimeoutMs } as never)).toThrow('pinTimeoutMs')
  })
})

describe('a 429', () => {
  const throttled = (seconds: number): Scripted => ({ status: 429, headers: { 'retry-after': String(seconds) } })
  const behind = (seconds: number): Scripted => ({ ...LIST_NOT_YET, after: 0, headers: throttled(seconds).headers! })

  it.each([
    ['load', { pinTimeoutMs: 250 }, throttled(2)],
    ['load', { timeoutMs: 5000 }, throttled(2)],
    ['a lagging cache', { pinTimeoutMs: 250 }, behind(2)],
    ['a lagging cache', { timeoutMs: 5000 }, behind(2)],
  ])('for %s delays the consistent read with %j', async (_, options, response) => {
    const { maps, attempts, outcomes } = await start([response, frozen])
    await outcomes(maps.get('a', options))
    expect(attempts()).toEqual(['pinned 0', 'plain 2000'])
  })

  it('to the last pinned attempt delays the consistent read', async () => {
    const { maps, attempts, outcomes } = await start([behind(2), behind(2), frozen])
    await outcomes(maps.get('a'))
    expect(attempts()).toEqual(['pinned 0', 'pinned 2000', 'plain 4000'])
  })

  it('is waited out within the deadline, even beyond maxWaitMs', async () => {
    const { maps, outcomes } = await start([behind(1), frozen])
    expect(await outcomes(maps.get('a', { timeoutMs: 10_000, maxWaitMs: 0 }))).toEqual(['ok 1000'])
  })

  it('is returned with resilient if its delay would exceed an explicit maxWaitMs', async () => {
    const { maps, outcomes } = await start([behind(1), frozen], { resilient: true, plainReads: 'after-write' })
    expect(await outcomes(maps.get('a', { timeoutMs: 10_000, maxWaitMs: 0 }))).toEqual(['429 0'])
  })

  it('is returned if its delay would end after the deadline', async () => {
    const { maps, outcomes } = await start([behind(6), frozen])
    expect(await outcomes(maps.get('a', { timeoutMs: 5000 }))).toEqual(['429 0'])
  })
})

describe('shared reads', () => {
  it.each([
    [60_000, /^ok/],
    [undefined, /^ok/],
    [3500, /^ok/],
    [2500, /^TimeoutError/],
  ])("succeed within the second caller's timeoutMs if the first caller's is %s", async (timeoutMs, expected) => {
    const { maps, outcomes } = await start([frozen])
    const list = (limit?: number) => maps.list({ timeoutMs: limit, maxWaitMs: 30_000 }).all()
    expect(await outcomes(list(timeoutMs), list(5000))).toEqual([
      expect.stringMatching(expected),
      expect.stringMatching(/^ok/),
    ])
  })

  it('outlive a first caller that aborts, and end with the last caller', async () => {
    const { maps, clock, attempts, outcomes } = await start([frozen], { pinTimeoutMs: 250 })
    const list = (ms: number) => maps.list(abortAfter(clock, ms)).all()
    expect(await outcomes(list(2000), list(4000))).toEqual(['AbortError 2000', 'ok 3250'])
    expect(attempts()).toEqual(['pinned 0', 'plain 250'])

    const abandoned = Promise.allSettled([list(1000), list(2000)])
    await clock.step(2000)
    await abandoned
    expect(clock.pendingTimers).toBe(0)
  })

  it('keep the delay of a 429 when the first caller aborts', async () => {
    const { maps, clock, attempts, outcomes } = await start([{ status: 429, headers: { 'retry-after': '2' } }, frozen])
    await outcomes(maps.get('a', { timeoutMs: 5000, ...abortAfter(clock, 500) }), maps.get('a', { timeoutMs: 5000 }))
    expect(attempts()).toEqual(['pinned 0', 'plain 2000'])
  })

  it('with equal timeoutMs drop their pin together', async () => {
    const { maps, attempts, outcomes } = await start([frozen])
    const lists = [1, 2, 3].map(() => maps.list({ timeoutMs: 5000 }).all())
    expect(await outcomes(...lists)).toEqual(['ok 3800', 'ok 3800', 'ok 3800'])
    expect(attempts()).toEqual(['pinned 0', 'plain 800'])
  })
})

describe('an abort', () => {
  it('after a 504 causes one warning that names pinTimeoutMs', async () => {
    const { maps, clock, warn, outcomes } = await start([frozen], { share: false })
    await outcomes(maps.get('a', abortAfter(clock, 3500)), maps.get('a', abortAfter(clock, 3600)))
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('"pinTimeoutMs"'))
  })

  it('after the 504 of a shared read causes the warning', async () => {
    const { maps, clock, warn, outcomes } = await start([frozen])
    await outcomes(maps.get('a'), maps.get('a', abortAfter(clock, 3500)))
    expect(warn).toHaveBeenCalledOnce()
  })

  it('by a deadline that the session knew causes no warning', async () => {
    const { maps, warn, outcomes } = await start([NOT_YET, LIST_NOT_YET])
    expect(await outcomes(maps.list({ timeoutMs: 9000 }).all())).toEqual(['TimeoutError 9000'])
    expect(warn).not.toHaveBeenCalled()
  })

  it('that comes quickly causes no warning', async () => {
    const { maps, clock, warn, outcomes } = await start([frozen])
    await outcomes(maps.get('a', abortAfter(clock, 300)))
    expect(warn).not.toHaveBeenCalled()
  })
})
