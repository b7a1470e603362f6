import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it } from 'vitest'
import { DELETED, NOT_YET, configMap, configMapList } from '../../../../test/support/stubs/scripted.ts'
import {
  CACHED_LIST,
  CACHED_OBJECT,
  LIST,
  OBJECT,
  after,
  setup,
  write,
} from '../../../../test/support/stubs/scripted-session.ts'
import { wrapFetch } from '../../../adapters/fetch/fetch.ts'
import { FreshReadSession } from '../../fresh-read-session.ts'

describe('reads in flight', () => {
  it('share one request if they are identical', async () => {
    const { fetch, clock, queries, session } = setup([configMap('a', '7'), NOT_YET, configMapList('8')])
    await fetch(LIST, write)
    const reads = Promise.all([1, 2, 3].map(() => fetch(CACHED_LIST)))
    const bodies = await Promise.all((await after(clock, 4000, reads)).map((response) => response.json()))
    expect(bodies).toEqual(Array(3).fill(configMapList('8').body))
    expect(queries()).toHaveLength(3)
    expect(session.stats().shared).toBe(2)
  })

  it('are not shared if their headers or credentials differ', async () => {
    const { fetch, queries } = setup([configMapList('8')])
    await Promise.all([
      fetch(LIST),
      fetch(LIST, { headers: { authorization: 'b' } }),
      fetch(LIST, { credentials: 'include' }),
    ])
    expect(queries()).toHaveLength(3)
  })

  it('are not shared if a fetch option such as redirect or cache differs', async () => {
    const { fetch, queries } = setup([configMapList('8')])
    const ways: RequestInit[] = [
      {},
      { redirect: 'error' },
      { cache: 'no-store' },
      { integrity: 'sha256-x' },
      { credentials: 'omit' },
      { keepalive: true },
    ]
    await Promise.all(ways.map((init) => fetch(LIST, init)))
    expect(queries()).toHaveLength(ways.length)
    await Promise.all(ways.map((init) => fetch(new Request(LIST, init))))
    expect(queries()).toHaveLength(ways.length * 2)
  })

  it("are not shared with a later consistent read, which must include other clients' writes", async () => {
    const { fetch, clock, queries } = setup([{ ...configMap('a', '7'), after: 100 }, configMap('a', '8')])
    const early = fetch(OBJECT)
    await clock.step(50)
    expect(await (await fetch(OBJECT)).json()).toMatchObject({ metadata: { resourceVersion: '8' } })
    await after(clock, 50, early)
    expect(queries()).toHaveLength(2)
  })

  it('are shared with a later read that has the same pin', async () => {
    const { fetch, clock, queries } = setup([configMap('a', '7'), { ...configMap('a', '7'), after: 100 }])
    await fetch(LIST, write)
    const early = fetch(CACHED_OBJECT)
    await clock.step(50)
    const late = fetch(CACHED_OBJECT)
    await after(clock, 50, Promise.all([early, late]))
    expect(queries()).toHaveLength(2)
  })

  it('are not shared with share: false', async () => {
    const { fetch, queries } = setup([configMapList('8')], { share: false })
    await Promise.all([fetch(LIST), fetch(LIST)])
    expect(queries()).toHaveLength(2)
    const shared = setup([configMapList('8')])
    const options = { freshRead: { share: false } }
    await Promise.all([shared.fetch(LIST, options), shared.fetch(LIST, options)])
    expect(shared.queries()).toHaveLength(2)
  })

  it('are not shared with a read that starts after a later write or delete', async () => {
    for (const method of ['POST', 'DELETE']) {
      const { fetch, clock, queries } = setup([
        { ...configMapList('7'), after: 100 },
        method === 'POST' ? configMap('a', '8') : DELETED,
        configMapList('9'),
      ])
      const early = fetch(CACHED_LIST)
      await fetch(method === 'POST' ? LIST : OBJECT, { method })
      await fetch(CACHED_LIST)
      await after(clock, 100, early)
      expect(queries()).toHaveLength(3)
    }
  })

  it('are not shared if their methods differ', async () => {
    const { fetch, queries } = setup([configMap('a', '7')])
    await Promise.all([fetch(OBJECT), fetch(OBJECT, { method: 'HEAD' })])
    expect(queries().toSorted()).toEqual(['', 'HEAD '])
  })

  it('give the other callers a complete body if the first caller aborts during the download', async () => {
    const session = new FreshReadSession({ clock: new FakeClock(0), share: true })
    const leader = new AbortController()
    const text = JSON.stringify(configMapList('7').body)
    const resumed = Promise.withResolvers<void>()
    const fetch = wrapFetch(async (_, init) => {
      const body = new ReadableStream<Uint8Array>({
        start: async (stream) => {
          stream.enqueue(new TextEncoder().encode(text.slice(0, 9)))
          init?.signal?.addEventListener('abort', () => stream.error(init.signal!.reason))
          await resumed.promise
          stream.enqueue(new TextEncoder().encode(text.slice(9)))
          stream.close()
        },
      })
      return new Response(body, { headers: { 'content-type': 'application/json' } })
    }, session)
    const first = fetch(LIST, { signal: leader.signal }).then((response) => response.text())
    const second = fetch(LIST).then((response) => response.json())
    first.catch(() => {})
    await new Promise((resolve) => setImmediate(resolve))
    leader.abort(new Error('enough'))
    await expect(first).rejects.toThrow('enough')
    resumed.resolve()
    expect(await second).toEqual(configMapList('7').body)
  })

  it('continue for the remaining caller when the others abort', async () => {
    const { fetch, clock, queries } = setup([configMap('a', '7'), NOT_YET, configMapList('8')], { warn: () => {} })
    await fetch(LIST, write)
    const leader = new AbortController()
    const follower = new AbortController()
    const first = fetch(CACHED_LIST, { signal: leader.signal }).catch((error: unknown) => error)
    const second = fetch(CACHED_LIST, { signal: follower.signal }).catch((error: unknown) => error)
    const third = fetch(CACHED_LIST)
    await clock.step(3500)
    follower.abort(new Error('second'))
    expect(await second).toEqual(new Error('second'))
    leader.abort(new Error('first'))
    expect(await first).toEqual(new Error('first'))
    // What the first was told holds for the third: it does not ask before the hint has passed.
    expect((await after(clock, 500, third)).status).toBe(200)
    expect(queries()).toHaveLength(3)
  })

  it('share their retries, and all reject on a network error', async () => {
    const { fetch, clock, queries } = setup([{ broken: true }], { waitForServerMs: 2000 })
    const reads = Promise.allSettled([fetch(OBJECT), fetch(OBJECT)])
    expect((await after(clock, 2000, reads)).map(({ status }) => status)).toEqual(['rejected', 'rejected'])
    expect(queries()).toHaveLength(5)
  })
})

it('does not share reads through a custom fetch, even with options copied from another session', async () => {
  const { servers: _, ...copied } = new FreshReadSession().options
  for (const options of [{}, copied]) {
    const statuses = [200, 403]
    const fetch = wrapFetch(async () => Response.json({}, { status: statuses.shift()! }), new FreshReadSession(options))
    expect((await Promise.all([fetch(OBJECT), fetch(OBJECT)])).map(({ status }) => status)).toEqual([200, 403])
  }
})

it.each([LIST, OBJECT])('gives each caller its own endless stream from %s', async (url) => {
  const stream = async () => new Response(new ReadableStream(), { headers: { 'content-type': 'text/event-stream' } })
  const fetch = wrapFetch(stream, new FreshReadSession({ share: true }))
  const [first, second] = await Promise.all([fetch(url), fetch(url)])
  expect(first.body).not.toBe(second.body)
})
