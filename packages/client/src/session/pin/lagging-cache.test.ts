import { describe, expect, it, vi } from 'vitest'
import {
  LIST_NOT_YET,
  NOT_YET,
  STORAGE_BEHIND,
  type Scripted,
  configMap,
  configMapList,
} from '../../../test/support/stubs/scripted.ts'
import {
  CACHED_LIST,
  CACHED_OBJECT,
  LIST,
  OBJECT,
  PINNED_GET,
  PINNED_LIST,
  after,
  setup,
  write,
} from '../../../test/support/stubs/scripted-session.ts'
import { triesOf } from '../../failures/history.ts'

describe('ResourceVersionTooLarge', () => {
  it('is retried for a GET until maxWaitMs, which then drops its pin', async () => {
    const { fetch, clock, queries, times, events } = setup(
      [configMap('a', '7'), NOT_YET, NOT_YET, configMap('a', '8')],
      { maxWaitMs: 7000 },
    )
    await fetch(LIST, write)
    const response = await after(clock, 7000, fetch(CACHED_OBJECT))
    expect(response.status).toBe(200)
    // The last request is the check for a rewind.
    expect(queries().slice(1)).toEqual([PINNED_GET, PINNED_GET, '', '?limit=1'])
    expect(times().slice(1)).toEqual([0, 4000, 7000, 7000])
    expect(events).toEqual(['pin', 'wait', 'retry', 'unpin', 'retry', 'pin'])
    expect(triesOf(response)).toBeUndefined()
  })

  it('returns the error of the unpinned read, with every attempt in triesOf()', async () => {
    const { fetch, clock, events } = setup([configMap('a', '7'), NOT_YET, NOT_YET, { status: 503, body: {} }], {
      maxWaitMs: 7000,
    })
    await fetch(LIST, write)
    const response = await after(clock, 7000, fetch(CACHED_OBJECT))
    expect(response.status).toBe(503)
    expect(triesOf(response)).toEqual([
      { resourceVersion: '7', status: 504, outcome: 'behind', waitedMs: 1000 },
      { resourceVersion: '7', status: 504, outcome: 'behind', waitedMs: 0 },
      { resourceVersion: '', status: 503, outcome: 'unavailable', waitedMs: 0 },
    ])
    expect(events.at(-1)).toBe('give-up')
  })

  it('falls back to a consistent list if the cache never reaches the pin', async () => {
    const { fetch, clock, queries } = setup(
      [configMap('a', '7'), (url) => (url.searchParams.has('resourceVersion') ? NOT_YET : configMapList('6'))],
      { warn() {} },
    )
    await fetch(LIST, write)
    expect((await after(clock, 31_000, fetch(CACHED_LIST))).status).toBe(200)
    expect(queries().slice(1)).toEqual([...Array<string>(8).fill(PINNED_LIST), ''])
  })

  it.each([
    ['the storage itself', STORAGE_BEHIND],
    [
      'an older server',
      { status: 500, body: { kind: 'Status', message: 'rpc error: mvcc: required revision is a future revision' } },
    ],
  ])('from %s drops the pin without a pinned retry', async (_, answer) => {
    const { fetch, queries, events } = setup([configMap('a', '7'), answer, configMapList('6')])
    await fetch(LIST, write)
    await fetch(CACHED_LIST)
    expect(queries().slice(1)).toEqual([PINNED_LIST, ''])
    expect(events).toEqual(['pin', 'unpin', 'retry', 'rewind'])
  })

  it('is retried for a consistent list, at the version that the response names', async () => {
    const { fetch, clock, queries, times } = setup([LIST_NOT_YET, LIST_NOT_YET, configMapList('7')])
    expect((await after(clock, 8000, fetch(LIST))).status).toBe(200)
    expect(queries()).toEqual(['', PINNED_LIST, PINNED_LIST])
    expect(times()).toEqual([0, 4000, 8000])
  })

  it("for the caller's own resourceVersion is retried at that version, then returned", async () => {
    const { fetch, clock, queries } = setup([NOT_YET], { maxWaitMs: 7000 })
    expect((await after(clock, 7000, fetch(`${OBJECT}?resourceVersion=99`))).status).toBe(504)
    expect(queries()).toEqual(['?resourceVersion=99', '?resourceVersion=99'])
  })

  it('drops the pin at once if its Retry-After would exceed maxWaitMs', async () => {
    const { fetch, clock, queries } = setup([configMap('a', '7'), NOT_YET, configMap('a', '8')], { maxWaitMs: 3900 })
    await fetch(LIST, write)
    expect((await after(clock, 3000, fetch(CACHED_OBJECT))).status).toBe(200)
    expect(queries().slice(1, 3)).toEqual([PINNED_GET, ''])
  })

  it('does not stop later reads from being pinned if the retry succeeds', async () => {
    const { fetch, clock, queries } = setup([configMap('a', '7'), NOT_YET, configMap('a', '8')])
    await fetch(LIST, write)
    await after(clock, 4000, fetch(CACHED_OBJECT))
    await fetch(CACHED_OBJECT)
    expect(queries().slice(1)).toEqual([PINNED_GET, PINNED_GET, '?resourceVersion=8'])
  })

  it('lets a session that sends only GETs detect a rewind', async () => {
    const { fetch, clock, session, events } = setup(
      [
        configMap('a', '700'),
        ({ searchParams }) =>
          searchParams.has('limit')
            ? configMapList('500')
            : searchParams.has('resourceVersion')
              ? NOT_YET
              : { status: 404, body: { kind: 'Status' } },
      ],
      { warn() {} },
    )
    await fetch(LIST, write)
    await after(clock, 31_000, fetch(CACHED_OBJECT))
    expect(events).toContain('rewind')
    expect(session.exportPins().servers).toEqual({})
  })
})

describe('a pin that the server rejects', () => {
  const refused = (url: URL, status: number): Scripted =>
    url.searchParams.has('resourceVersion') ? { status, body: { kind: 'Status', code: status } } : configMap('a', '8')

  it.each([400, 422, 500, 501])(
    'with %i is dropped for the retry and for the next read of that resource',
    async (status) => {
      const { fetch, queries } = setup([configMap('a', '7'), (url) => refused(url, status)])
      await fetch(LIST, write)
      expect((await fetch(CACHED_OBJECT)).status).toBe(200)
      expect((await fetch(`${OBJECT}?resourceVersion=0`)).status).toBe(200)
      expect(queries().slice(1)).toEqual([PINNED_GET, '', ''])
    },
  )

  it('is still used for the next read if the request also fails without it', async () => {
    const { fetch, queries } = setup([configMap('a', '7'), { status: 400, body: { kind: 'Status' } }])
    await fetch(LIST, write)
    expect((await fetch(`${CACHED_LIST}&labelSelector=(`)).status).toBe(400)
    await fetch(CACHED_OBJECT)
    expect(queries().slice(1, 4)).toEqual([`?labelSelector=(&${PINNED_LIST.slice(1)}`, '?labelSelector=(', PINNED_GET])
  })
})

describe('timing', () => {
  it('waits for a Retry-After beyond the range of setTimeout with maxWaitMs: Infinity', async () => {
    const { fetch, clock, queries } = setup(
      [{ status: 429, body: '', headers: { 'retry-after': '5000000' } }, configMap('a', '7')],
      { maxWaitMs: Infinity },
    )
    const read = fetch(CACHED_OBJECT)
    await clock.step(4_999_999_000)
    expect(queries()).toHaveLength(1)
    await after(clock, 1000, read)
    expect(queries()).toHaveLength(2)
  })

  it.each([{ maxWaitMs: Number.NaN }, { maxWait: 5 }, { pin: 'yes' }, { share: 1 }])(
    'rejects the invalid request options %j before sending',
    async (freshRead) => {
      const { fetch, queries } = setup([configMap('a', '7')])
      await expect(fetch(CACHED_OBJECT, { freshRead } as never)).rejects.toThrow(Object.keys(freshRead)[0]!)
      expect(queries()).toHaveLength(0)
    },
  )

  it('never retries before Retry-After has passed, and adds at most 500 ms of jitter', async () => {
    for (const random of [0, 0.3, 0.999]) {
      const { fetch, clock, times } = setup([configMap('a', '7'), NOT_YET, NOT_YET, NOT_YET, configMapList('8')], {
        random: () => random,
      })
      await fetch(LIST, write)
      await after(clock, 20_000, fetch(CACHED_LIST))
      const sent = times().slice(1)
      for (let i = 1; i < sent.length; i++) {
        expect(sent[i]! - sent[i - 1]!).toBeGreaterThanOrEqual(4000)
        expect(sent[i]! - sent[i - 1]!).toBeLessThanOrEqual(4500)
      }
    }
  })

  it('rejects at once when aborted during a retry delay, and leaves no timer', async () => {
    const { fetch, clock, queries } = setup([configMap('a', '7'), NOT_YET], { warn: vi.fn() })
    await fetch(LIST, write)
    const controller = new AbortController()
    const settled = vi.fn()
    void fetch(CACHED_OBJECT, { signal: controller.signal }).catch(settled)
    await clock.step(3200)
    expect(clock.pendingTimers).toBe(1)
    controller.abort(new Error('enough'))
    expect(clock.pendingTimers).toBe(0)
    await new Promise(setImmediate)
    expect(settled).toHaveBeenCalledWith(new Error('enough'))
    expect(queries()).toHaveLength(2)
  })
})
