import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { labelled, namesOf, setUpCache } from '../../../../test/support/clusters/cache-setup.ts'
import { BASE, LIST, OBJECT, after, setup, write } from '../../../../test/support/stubs/scripted-session.ts'
import {
  DELETED,
  LIST_NOT_YET,
  NOT_YET,
  STORAGE_BEHIND,
  configMap,
  configMapList,
} from '../../../../test/support/stubs/scripted.ts'
import { Informer, KubeClient, triesOf, waitForCondition } from '../../../index.ts'

const NAMED = 'resourceVersion=7&resourceVersionMatch=NotOlderThan'
const LISTED = configMapList('9')
const behind = (url: URL) => (url.searchParams.get('resourceVersion') ? NOT_YET : LIST_NOT_YET)

function setUpClient(...args: Parameters<typeof setup>) {
  const scripted = setup(...args)
  const kube = new KubeClient({ baseURL: BASE, session: scripted.session, fetch: scripted.fetch })
  return { ...scripted, maps: kube.resource('v1', 'configmaps', { namespace: 'default' }) }
}

describe('a consistent read that gets the 429 of a lagging cache', () => {
  it.each([{}, { fallback: 'unpin' }, { fallback: 'error' }] as const)(
    'is retried at the named version with %j',
    async (options) => {
      const { fetch, clock, queries, times, events } = setup([LIST_NOT_YET, NOT_YET, NOT_YET, LISTED], options)
      const query = '?limit=5&labelSelector=a'
      expect((await after(clock, 12_000, fetch(LIST + query))).status).toBe(200)
      expect(queries()).toEqual([query, ...Array(3).fill(`${query}&${NAMED}`)])
      expect(times()).toEqual([0, 4000, 8000, 12_000])
      expect(events.filter((name) => name === 'throttled')).toHaveLength(3)
    },
  )

  it('is retried without resourceVersionMatch if it is a get, and records only the version of its response', async () => {
    const { fetch, clock, queries } = setup([LIST_NOT_YET, configMap('a', '3')])
    await after(clock, 4000, fetch(OBJECT, { freshRead: { consistent: true } }))
    await fetch(`${OBJECT}?resourceVersion=0`)
    expect(queries()).toEqual(['', '?resourceVersion=7', '?resourceVersion=3'])
  })

  it.each([
    ['pin: false', '', { freshRead: { pin: false } }, 3000],
    ["the caller's version", '?resourceVersion=3', {}, 3000],
    ['a later page', '?continue=x', {}, 3000],
    ['a watch', '?watch=1', {}, 3000],
    ['a write', '', { method: 'DELETE' }, 3000],
    ['a 429 within a second', '', {}, 999],
  ])('is retried unchanged for %s', async (_, query, init, ms) => {
    const { fetch, clock, queries } = setup([{ ...LIST_NOT_YET, after: ms }, LISTED])
    await after(clock, 4000, fetch(LIST + query, init))
    expect(queries()[1]).toBe(queries()[0])
  })

  it('is retried unchanged for a Request that would lose its dispatcher', async () => {
    class Opaque {
      method = 'GET'
      url = LIST
      body = null
      constructor(_?: string, init?: { dispatcher?: unknown }) {
        void init?.dispatcher
      }
    }
    const { fetch, clock, session } = setup([LIST_NOT_YET, LISTED])
    const onRetry = vi.fn()
    session.on('retry', onRetry)
    await after(clock, 4000, fetch(new Opaque() as Request))
    expect(onRetry).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ url: LIST }))
  })

  it.each([{ status: 400 }, { status: 410 }, { status: 422 }, { status: 500 }, STORAGE_BEHIND])(
    'is retried without a version that the server rejects with $status',
    async (rejection) => {
      const { fetch, clock, queries } = setup([LIST_NOT_YET, rejection, LIST_NOT_YET, LISTED])
      expect((await after(clock, 8000, fetch(LIST))).status).toBe(200)
      expect(queries()).toEqual(['', `?${NAMED}`, '', ''])
    },
  )

  it('sends one attempt without the version if a 504 reports an older cache than the 429 did', async () => {
    const older = { ...NOT_YET, body: JSON.stringify(NOT_YET.body).replace('current: 5', 'current: 2') }
    const { fetch, clock, queries } = setup([LIST_NOT_YET, older, LIST_NOT_YET, older, LISTED])
    await after(clock, 16_000, fetch(LIST))
    expect(queries()).toEqual(['', `?${NAMED}`, '', `?${NAMED}`, `?${NAMED}`])
  })

  it('returns the 429 if the cache never catches up', async () => {
    const { fetch, clock } = setup([behind], { maxWaitMs: 10_000 })
    const response = await after(clock, 11_000, fetch(LIST))
    expect(await response.json()).toEqual(LIST_NOT_YET.body)
    expect(triesOf(response)?.map(({ status, outcome }) => `${status} ${outcome}`)).toEqual([
      '429 throttled',
      '504 throttled',
      '504 throttled',
    ])
  })

  it('has the 429 as the cause of its timeout', async () => {
    const { maps, clock } = setUpClient([behind])
    const error = after(clock, 10_000, maps.list({ timeoutMs: 10_000 }).all())
    await expect(error).rejects.toMatchObject({ name: 'TimeoutError', cause: { code: 429 } })
  })

  it.each([3500, 4100])('is not shared with a read that starts after %d ms', async (ms) => {
    const { fetch, clock, session } = setup([LIST_NOT_YET, { ...LISTED, after: 1000 }])
    const first = fetch(LIST)
    await clock.step(ms)
    await after(clock, 2000, Promise.all([first, fetch(LIST)]))
    expect(session.stats().shared).toBe(0)
  })

  it('keeps the version for the reads that share it, if its own caller aborts', async () => {
    const { fetch, clock, queries } = setup([LIST_NOT_YET, NOT_YET, LISTED])
    const stop = new AbortController()
    const reads = [fetch(LIST, { signal: stop.signal }), fetch(LIST), fetch(LIST)]
    clock.setTimeout(() => stop.abort(), 5000)
    await after(clock, 8000, Promise.allSettled(reads))
    expect(queries()).toEqual(['', `?${NAMED}`, `?${NAMED}`])
  })

  it('does not mistake a result from before a later write for a rewind', async () => {
    const { fetch, clock, events } = setup([LIST_NOT_YET, configMap('a', '20'), LISTED])
    const listed = fetch(LIST)
    await clock.step(3500)
    await fetch(LIST, write)
    await after(clock, 500, listed)
    expect(events).not.toContain('rewind')
  })

  it('confirms an earlier delete, as any consistent read does', async () => {
    const { fetch, clock, queries } = setup([DELETED, LIST_NOT_YET, LISTED])
    await fetch(OBJECT, { method: 'DELETE' })
    await after(clock, 4000, fetch(LIST))
    await fetch(`${LIST}?resourceVersion=0`)
    expect(queries().at(-1)).toContain('resourceVersion=9')
  })

  it('forgets the version after session.clear()', async () => {
    const { fetch, clock, queries, session } = setup([LIST_NOT_YET, LISTED])
    session.on('wait', () => session.clear())
    await after(clock, 4000, fetch(LIST))
    expect(queries()).toEqual(['', ''])
  })

  it('forgets the version after a rewind', async () => {
    const script = [configMap('a', '6'), LIST_NOT_YET, configMapList('2')]
    const { fetch, clock, queries } = setup(script)
    await fetch(LIST, write)
    const listed = fetch(LIST)
    await clock.step(3500)
    await fetch(`${LIST}?limit=1`)
    await after(clock, 500, listed)
    expect(queries().at(-1)).toBe('')
  })
})

describe.each([
  ['an informer', (maps, signal) => new Informer(maps, { watchList: false, signal }).on('error', () => {}).start()],
  ['a wait', (maps, signal) => waitForCondition(maps, 'a', 'Ready', { timeoutMs: 90_000, signal }).catch(() => {})],
] satisfies [string, (maps: ReturnType<typeof setUpClient>['maps'], signal: AbortSignal) => unknown][])(
  '%s',
  (_, begin) => {
    async function run(ms: number, ...args: Parameters<typeof setup>) {
      const scripted = setUpClient(...args)
      const stop = new AbortController()
      onTestFinished(() => stop.abort())
      void begin(scripted.maps, stop.signal)
      await scripted.clock.step(ms)
      return scripted
    }

    it('forgets the version after maxWaitMs', async () => {
      const { queries } = await run(21_000, [behind], { maxWaitMs: 10_000 })
      const isNamed = queries().map((query) => query.includes('resourceVersion=7'))
      expect(isNamed).toEqual([false, true, true, true, false, true])
    })

    it('honours the Retry-After of a 504', async () => {
      const { times } = await run(13_000, [LIST_NOT_YET, { ...NOT_YET, headers: { 'retry-after': '5' } }])
      expect(times()).toEqual([0, 4000, 12_000])
    })
  },
)

it('the 429 of a probe releases a held write', async () => {
  const respond = ({ pathname }: URL) => (pathname.endsWith('probe') ? LIST_NOT_YET : configMap('a', '8'))
  const { fetch, clock, times } = setup([{ status: 502 }, respond])
  await fetch(LIST, write)
  const created = fetch(LIST, write)
  await clock.step(70_000)
  expect((await created).status).toBe(200)
  expect(times().at(-1)).toBe(3000)
})

it.each(['get', 'list'])("the mock's journal does not mark the retry of a %s as stale", async (verb) => {
  const featureGates = { ConsistentListFromCacheSkipTimeoutFallback: true }
  const { cluster, control, maps, others, run } = await setUpCache({ featureGates, emulatedVersion: '1.38' })
  const read = (options = {}) => (verb === 'get' ? maps.get('b', options).catch(() => {}) : maps.list(options).all())
  control.lag(4500)
  await run(others.create(labelled('a')))
  cluster.clock.setTimeout(() => void others.create(labelled('b')), 1500)
  await run<unknown>(read())
  const { resourceVersion } = cluster.kube.journal.reads().at(-1)!
  await run<unknown>(read({ resourceVersion }))
  expect(
    cluster.kube.journal
      .reads()
      .slice(-2)
      .map(({ stale }) => stale),
  ).toEqual([false, true])
})

it('a cached list omits an object that the session deleted between the 429 and its retry', async () => {
  const featureGates = { ConsistentListFromCacheSkipTimeoutFallback: true }
  const { cluster, control, cache, kube, maps, others, run } = await setUpCache({ featureGates })
  await run(others.create(labelled('a')))
  control.lag(12_000)
  await run(others.create(labelled('b')))
  const view = cache.of(maps)
  const throttled = new Promise((resolve) => kube.session.once('throttled', resolve))
  const synced = new Promise<void>((resolve) => view.subscribe(() => view.connection === 'live' && resolve()))
  await run(throttled)
  await run(maps.delete('a'))
  await run(synced)
  expect(cluster.sent).toContainEqual(expect.stringMatching(/limit=500&resourceVersion=\d/))
  expect(namesOf(await run(view.list()))).toEqual(['b'])
})
