import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it, vi } from 'vitest'
import { GENERATED, startLagging } from '../../../test/support/clusters/lagging-cluster.ts'
import { BASE } from '../../../test/support/stubs/scripted-session.ts'
import {
  NOT_YET,
  type Scripted,
  configMap,
  configMapList,
  scriptedFetch,
} from '../../../test/support/stubs/scripted.ts'
import { FreshReadSession, KubeClient, type SessionOptions, attachDebugLog, wrapFetch } from '../../index.ts'
import { delay } from '../../lib/clock.ts'
import { ListLine } from './list-line.ts'

const PATH = '/api/v1/namespaces/default/configmaps'
const MISS = { ...NOT_YET, after: 0 }

/** A session whose reads wait until the test responds. Each read has a name, which is its label selector. */
function start(client: 'fetch' | 'KubeClient' = 'fetch', options: SessionOptions = {}) {
  const clock = new FakeClock(0)
  const warn = vi.fn()
  const session = new FreshReadSession({ clock, warn, random: () => 0, ...options })
  const pending = new Map<string, (response: Scripted) => void>()
  let version = 0
  const transport = async (url: RequestInfo | URL, init: RequestInit = {}) => {
    const name = new URL(String(url)).searchParams.get('labelSelector')!
    const scripted = await new Promise<Scripted>((resolve, reject) => {
      if (init.method === 'POST') return resolve({ ...configMap('a', String(version)), status: 201 })
      pending.set(name, resolve)
      init.signal?.addEventListener('abort', () => reject(init.signal!.reason))
    }).finally(() => pending.delete(name))
    return scriptedFetch(clock, [scripted]).fetch(url)
  }
  const kube = new KubeClient({ baseURL: BASE, fetch: transport, session })
  const fetch = wrapFetch(transport, session)
  const send = (method: string, path: string, signal?: AbortSignal) =>
    client === 'fetch'
      ? fetch(BASE + path, { method, signal: signal ?? null }).then((response) => response.json())
      : kube.request({ method, path }, { signal })

  async function write(to: number) {
    version = to
    await send('POST', PATH)
  }
  /** Starts a read. Its `result` resolves to the body or the error. */
  async function read(
    name: string,
    { target = '?resourceVersion=0', signal = undefined as AbortSignal | undefined } = {},
  ) {
    const result = send('GET', `${PATH}${target}&labelSelector=${name}`, signal).catch((error: unknown) => error)
    await clock.step(0)
    return { result }
  }
  async function respond(name: string, response: Scripted) {
    pending.get(name)!(response)
    await clock.step(0)
  }
  /** Makes the cache miss version 10, for a read that then ends. */
  async function miss(target = '?resourceVersion=0') {
    const controller = new AbortController()
    await write(10)
    await read('missed', { target, signal: controller.signal })
    await respond('missed', MISS)
    controller.abort()
    await clock.step(0)
  }
  /** After a miss, starts the lists `a`, `b`, `c` and `d`, with the pins 11 to 14. */
  async function lineUp() {
    await miss()
    for (const [index, name] of ['a', 'b', 'c', 'd'].entries()) {
      await write(11 + index)
      await read(name)
    }
  }
  return { clock, warn, session, kube, write, read, respond, miss, lineUp, atServer: () => [...pending.keys()] }
}

describe.each(['fetch', 'KubeClient'] as const)('through %s', (client) => {
  it('sends every list before the first miss', async () => {
    const { write, read, atServer } = start(client)
    await write(10)
    await read('a')
    await read('b')
    expect(atServer()).toEqual(['a', 'b'])
  })

  it('sends one list at a time after a 504, in call order', async () => {
    const { lineUp, respond, atServer } = start(client)
    await lineUp()
    for (const name of ['a', 'b', 'c', 'd']) {
      expect(atServer()).toEqual([name])
      await respond(name, MISS)
    }
  })

  it('puts a retried list ahead of the lists with newer pins', async () => {
    const { lineUp, respond, atServer, clock } = start(client)
    await lineUp()
    await respond('a', MISS)
    await clock.step(1000)
    expect(atServer()).toEqual(['b'])
    await respond('b', MISS)
    expect(atServer()).toEqual(['a'])
  })

  it('releases the lists whose pins are at most the version of a response', async () => {
    const { lineUp, respond, atServer } = start(client)
    await lineUp()
    await respond('a', configMapList('13'))
    expect(atServer()).toEqual(['b', 'c'])
  })

  it('ends the wait of an aborted list at once, and sends nothing for it', async () => {
    const { lineUp, read, respond, atServer, session, clock } = start(client)
    await lineUp()
    const controller = new AbortController()
    const { result } = await read('aborted', { signal: controller.signal })
    const onEnd = vi.fn()
    session.on('end', onEnd)
    controller.abort(new Error('Superseded'))
    expect(await result).toBe(controller.signal.reason)
    await clock.step(0)
    expect(onEnd).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ result: 'aborted', attempts: 0 }))
    await respond('a', configMapList('14'))
    expect(atServer()).toEqual(['b', 'c', 'd'])
  })
})

it('queues lists after a get has received a 504', async () => {
  const { miss, read, atServer } = start()
  await miss('/a?resourceVersion=0')
  await read('a')
  await read('b')
  expect(atServer()).toEqual(['a'])
})

it.each([
  ["a 504 for the caller's own version", '?resourceVersion=99', MISS],
  [
    "an initializing cache's 429",
    '?resourceVersion=0',
    { ...MISS, status: 429, body: { kind: 'Status', message: 'storage is (re)initializing' } },
  ],
])('forms no line after %s', async (_, target, response) => {
  const { write, read, respond, atServer } = start()
  await write(10)
  await read('failed', { target })
  await respond('failed', response)
  await read('a')
  await read('b')
  expect(atServer()).toEqual(['a', 'b'])
})

it("forms no line with fallback: 'unpin'", async () => {
  const { lineUp, atServer } = start('fetch', { fallback: 'unpin' })
  await lineUp()
  expect(atServer()).toEqual(['a', 'b', 'c', 'd'])
})

it.each([
  ['a get', '/a?resourceVersion=0'],
  ['a watch', '?watch=1&resourceVersion=0&sendInitialEvents=true'],
  ['a later page', '?continue=token'],
  ['a consistent list', '?limit=5'],
  ["a list at the caller's version", '?resourceVersion=99'],
])('%s does not wait in line', async (_, target) => {
  const { lineUp, read, atServer } = start()
  await lineUp()
  await read('other', { target })
  expect(atServer()).toEqual(['a', 'other'])
})

describe('under a steady lag', () => {
  /** Each user writes and then lists. Resolves to the duration of the slowest list. */
  async function slowestListMs({ lagMs, count, gapMs }: { lagMs: number; count: number; gapMs: number }) {
    const { clock, maps, timed } = await startLagging(lagMs)
    const users = Array.from({ length: count }, async (_, index) => {
      await delay(clock, index * gapMs)
      await maps.create(GENERATED)
      const startedAt = clock.now()
      await maps.list({ resourceVersion: '0' }).all()
      return clock.now() - startedAt
    })
    const { value } = await timed(Promise.all(users))
    return Math.max(...value!)
  }

  it('the slowest list takes at most the lag plus one attempt', async () => {
    expect(await slowestListMs({ lagMs: 18_000, count: 20, gapMs: 2000 })).toBeLessThanOrEqual(22_000)
  })

  it('each of 40 overlapping lists takes at most a second longer than the lag', async () => {
    expect(await slowestListMs({ lagMs: 9000, count: 40, gapMs: 100 })).toBeLessThanOrEqual(10_000)
  })
})

it('keeps a shared list in line if its first caller aborts', async () => {
  const { lineUp, read, atServer, clock } = start('KubeClient', { share: true })
  await lineUp()
  const controller = new AbortController()
  await read('shared', { signal: controller.signal })
  await read('shared')
  controller.abort()
  await clock.step(0)
  expect(atServer()).toEqual(['a'])
})

it('a 200 without a resourceVersion releases the lists with the same pin', async () => {
  const { miss, read, respond, atServer } = start()
  await miss()
  for (const name of ['a', 'b', 'c']) await read(name)
  await respond('a', { body: { items: [] } })
  expect(atServer()).toHaveLength(2)
})

it('a list that etcd may have served releases no queued list', async () => {
  const { lineUp, read, respond, atServer } = start()
  await lineUp()
  await read('plain', { target: '?limit=5' })
  await respond('plain', configMapList('20'))
  expect(atServer()).toEqual(['a'])
})

it('does not queue lists at a version that the cache has served, until a newer version gets a 504', async () => {
  const { miss, write, read, respond, atServer } = start()
  await miss()
  await read('first')
  await respond('first', configMapList('10'))
  await read('a')
  await read('b')
  expect(atServer()).toEqual(['a', 'b'])
  await write(11)
  await read('newer')
  await respond('newer', MISS)
  await read('c')
  await read('d')
  expect(atServer()).toEqual(['a', 'b', 'c'])
})

it.each([
  ['ends if another replica has served the newest version that a missed list knew', '11', ['c', 'd', 'e']],
  ["lasts if another replica is only ahead of the 504's version", '10', ['c']],
])('the line %s', async (_, served, expected) => {
  const { write, read, respond, atServer } = start()
  await write(10)
  await read('a')
  await write(11)
  await read('b')
  await read('first miss')
  await respond('first miss', MISS)
  await write(12)
  for (const name of ['c', 'd']) await read(name)
  await respond('a', configMapList(served))
  await respond('b', MISS)
  await read('e')
  expect(atServer()).toEqual(expected)
})

it('sends all queued lists after clear(), once the list in flight has ended', async () => {
  const { lineUp, respond, session, atServer } = start()
  await lineUp()
  session.clear()
  await respond('a', MISS)
  expect(atServer()).toEqual(['b', 'c', 'd'])
})

it.each([
  ['a 429', ['b'], { status: 429, headers: { 'retry-after': '1' } }],
  ['a 403', ['b', 'c', 'd'], { status: 403 }],
  ['a 502', ['b', 'c', 'd'], { status: 502 }],
  ['a network error', ['b', 'c', 'd'], { broken: true }],
])('after %s for the list ahead, the server gets %j', async (_, expected, response) => {
  const { lineUp, respond, atServer } = start()
  await lineUp()
  await respond('a', response)
  expect(atServer()).toEqual(expected)
})

it('sends the next queued list if the list in flight is aborted', async () => {
  const { miss, read, atServer, clock } = start()
  const controller = new AbortController()
  await miss()
  await read('a', { signal: controller.signal })
  await read('b')
  await read('c')
  controller.abort()
  await clock.step(0)
  expect(atServer()).toEqual(['b'])
})

it('sends the next queued list before a 504 is due, and stops queueing ten seconds after the last 504', async () => {
  const { lineUp, read, atServer, clock } = start()
  await lineUp()
  await read('e')
  for (const [ms, count] of [
    [2749, 1],
    [1, 2],
    [7249, 4],
    [1, 5],
  ] as const) {
    await clock.step(ms)
    expect(atServer()).toHaveLength(count)
  }
})

it('a queued list emits wait, and adds its time to waitedMs', async () => {
  const { miss, read, respond, session, clock } = start()
  await miss()
  await read('a')
  const onWait = vi.fn()
  const before = session.stats().waitedMs
  session.on('wait', onWait)
  await read('b')
  await clock.step(2500)
  await respond('a', configMapList('10'))
  expect(onWait).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ reason: 'behind', delayMs: 0, attempt: 1 }))
  expect(session.stats().waitedMs - before).toBe(2500)
})

it('names the wait in the debug log', async () => {
  const { lineUp, session } = start()
  const log = vi.fn()
  attachDebugLog(session, log)
  await lineUp()
  expect(log).toHaveBeenLastCalledWith(expect.stringContaining('waiting for another list: the watch cache'))
})

it('warns if a list times out in line', async () => {
  const { lineUp, read, warn } = start()
  await lineUp()
  const controller = new AbortController()
  const { result } = await read('short', { signal: controller.signal })
  controller.abort(new DOMException('Ended', 'TimeoutError'))
  await result
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('Give it a timeout that outlasts the lag'))
})

it('close() ends the lists in line, and leaves no timer', async () => {
  const { lineUp, read, kube, clock } = start('KubeClient')
  await lineUp()
  const { result } = await read('last')
  await kube.close()
  expect(await result).toMatchObject({ code: 'ERR_CLIENT_CLOSED' })
  await clock.step(0)
  expect(clock.pendingTimers).toBe(0)
})

describe('under a frozen cache', () => {
  /** Starts twenty lists after the first miss. Resolves to the time from each one's start to its consistent read. */
  async function dropTimes({ startMs = 3500, writes = true, ...options }) {
    const { clock, maps, session, timed } = await startLagging(3_600_000)
    const droppedAt = new Map<unknown, number>()
    const begin = clock.now()
    session.on('unpin', ({ request }) =>
      droppedAt.set(request.query.get('labelSelector'), clock.now() - begin - startMs),
    )
    const list = (labelSelector: string, options = {}) =>
      maps.list({ resourceVersion: '0', labelSelector, ...options }).all()
    const users = Array.from({ length: 20 }, async (_, index) => {
      await delay(clock, startMs)
      if (writes) await maps.create(GENERATED)
      await list(`user=${index}`, options)
      return droppedAt.get(`user=${index}`)!
    })
    const first = maps.create(GENERATED).then(() => list('first'))
    const { value } = await timed(Promise.all([Promise.all(users), first]))
    return value![0]
  }

  it.each([
    ['maxWaitMs', {}, 27_000, 33_000],
    ['a timeout', { timeoutMs: 20_000 }, 11_000, 13_000],
    ['an expired pin', { startMs: 20_000, writes: false }, 13_000, 17_000],
  ])('every list drops its pin in time for %s', async (_, options, earliestMs, latestMs) => {
    const times = await dropTimes(options)
    expect(Math.min(...times)).toBeGreaterThanOrEqual(earliestMs)
    expect(Math.max(...times)).toBeLessThanOrEqual(latestMs)
  })
})

it.each([
  ['rising', (index: number) => 10_001 + index],
  ['falling', (index: number) => 19_999 - index],
])('compares versions about as often for each list in a long line as in a short one, with %s pins', (_, pinOf) => {
  const attemptAt = (pin: string) =>
    ({
      plan: { url: PATH, resourceVersion: pin, source: 'pin' },
      outcome: { kind: 'ok' },
      classification: {},
      baseline: {},
    }) as never
  function checksPerList(count: number): number {
    const clock = new FakeClock(0)
    const line = new ListLine(clock)
    line.recordMiss(attemptAt('10000'))
    const pins = Array.from({ length: count }, (_list, index) => String(pinOf(index)))
    const lists = new Map(
      ['10000', ...pins].map((pin) => [pin, { retrySignal: undefined, claimPlace: () => ({ pin, leftMs: 5000 }) }]),
    )
    // Every comparison checks the format of its versions.
    const checks = vi.spyOn(RegExp.prototype, 'test')
    try {
      for (const list of lists.values()) void line.enter(list)
      expect(clock.pendingTimers).toBe(count + 1)
      for (const pin of [...lists.keys()].toSorted()) line.leave(lists.get(pin)!, attemptAt(pin))
      expect(clock.pendingTimers).toBe(0)
      return checks.mock.calls.length / count
    } finally {
      checks.mockRestore()
    }
  }
  expect(checksPerList(300)).toBeLessThan(1.5 * checksPerList(30))
})
