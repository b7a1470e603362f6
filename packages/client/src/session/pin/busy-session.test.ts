import { describe, expect, it } from 'vitest'
import { GATE, GENERATED, startLagging } from '../../../test/support/clusters/lagging-cluster.ts'
import {
  CACHED_LIST,
  CACHED_OBJECT,
  LIST,
  OBJECT,
  after,
  setup,
  write,
} from '../../../test/support/stubs/scripted-session.ts'
import { DELETED, LIST_NOT_YET, NOT_YET, configMap, configMapList } from '../../../test/support/stubs/scripted.ts'

const CACHED = { resourceVersion: '0' }
const UNPIN = { fallback: 'unpin' } as const
const PINS_PLAIN_READS = { plainReads: 'after-write' } as const
const [FIRST, SECOND, LISTED] = [configMap('a', '7'), configMap('a', '8'), configMapList('30')]
const NAMES_20 = { ...LIST_NOT_YET, body: JSON.stringify(LIST_NOT_YET.body).replace('version: 7', 'version: 20') }
const listAt = (version: number) => `?resourceVersion=${version}&resourceVersionMatch=NotOlderThan`

/** A session that has written version 7. */
async function start(...[script, options]: Parameters<typeof setup>) {
  const scripted = setup([FIRST, ...script], options)
  await scripted.fetch(LIST, write)
  return scripted
}

describe('after a 504', () => {
  it.each([{}, GATE])(
    "a busy session's list at its write's resourceVersion takes as long as the lag, with %j",
    async (options) => {
      const { maps, server, timed, keepWriting } = await startLagging(8000, { server: options })
      const created = await keepWriting(maps)
      const { value, ms } = await timed(maps.list({ resourceVersion: created.metadata.resourceVersion! }).all())
      expect(value?.items).toContainEqual(created)
      expect(ms).toBe(8000)
      expect(server.journal.reads().at(-1)).toMatchObject({ source: 'cache', stale: true })
    },
  )

  describe.each([{}, GATE])('with %j', (options) => {
    it.each([
      ['a plain list', {}, {}, 9000],
      ['a list at version 0 that drops its pin', UNPIN, CACHED, 9000],
      ['a consistent list', PINS_PLAIN_READS, { consistent: true }, 9000],
    ])('%s in a busy session is not stale', async (_, session, listOptions, maxMs) => {
      const { maps, server, timed, keepWriting } = await startLagging(8000, { server: options, session })
      const created = await keepWriting(maps)
      const { value, ms } = await timed(maps.list(listOptions).all())
      expect(value?.items).toContainEqual(created)
      expect(ms).toBeLessThanOrEqual(maxMs)
      expect(server.journal.reads({ stale: true })).toEqual([])
    })
  })

  it.each(['creates', 'patches'])("a list during %s includes another client's earlier write", async (writes) => {
    const { clock, maps, others, timed } = await startLagging(6000)
    await maps.create({ metadata: { name: 'a' } })
    await clock.step(700)
    const foreign = await others.create(GENERATED)
    const change = () =>
      writes === 'creates' ? maps.create(GENERATED) : maps.patch('a', { data: { at: `${clock.now()}` } }, 'merge')
    for (let ms = 1000; ms < 7000; ms += 1000) clock.setTimeout(() => void change(), ms)
    const { value, ms } = await timed(maps.list().all())
    expect(value?.items).toContainEqual(foreign)
    expect(ms).toBeLessThanOrEqual(12_000)
  })

  it("a no-op write's old version does not hide another client's earlier write", async () => {
    const { clock, maps, others, timed, keepWriting } = await startLagging(8000)
    await maps.create(GENERATED)
    await others.create({ metadata: { name: 'b' } })
    await clock.step(2000)
    const foreign = await others.create(GENERATED)
    clock.setTimeout(() => void maps.patch('b', {}, 'merge').then(() => keepWriting(maps)), 500)
    expect((await timed(maps.list().all())).value?.items).toContainEqual(foreign)
  })

  it("the mock's journal reports a write from before the first attempt", async () => {
    const { clock, maps, others, server, timed } = await startLagging(7000)
    await maps.create(GENERATED)
    await clock.step(2000)
    await others.create(GENERATED)
    await timed(maps.list(CACHED).all())
    expect(server.journal.reads().at(-1)).toMatchObject({ status: 200, stale: true })
  })

  it.each([
    ['a pinned plain list', LIST, PINS_PLAIN_READS, listAt(7)],
    ['a list at version 0', CACHED_LIST, {}, listAt(7)],
    ['a get', CACHED_OBJECT, {}, '?resourceVersion=7'],
    ['a get that cannot fall back', CACHED_OBJECT, { fallback: 'error' }, '?resourceVersion=7'],
  ] as const)('%s keeps its version despite a later write', async (_, url, options, expected) => {
    const { fetch, clock, queries } = await start([NOT_YET, SECOND, LISTED], options)
    const read = fetch(url)
    await clock.step(1000)
    await fetch(LIST, write)
    await after(clock, 3000, read)
    expect(queries().at(-1)).toBe(expected)
  })

  it.each([
    ['during the Retry-After', 8000, 2400],
    ['during a retry that fails', 8000, 3000],
    ['during a retry that succeeds', 5000, 3000],
  ])("a list with fallback: 'error' that starts %s includes its own write", async (_, lagMs, delayMs) => {
    const { clock, maps, timed } = await startLagging(lagMs, { session: { fallback: 'error' } })
    await maps.create(GENERATED)
    const first = maps.list(CACHED).all()
    await clock.step(1100)
    const created = await maps.create(GENERATED)
    await clock.step(delayMs)
    const { value } = await timed(Promise.all([first, maps.list(CACHED).all()]))
    expect(value?.[1].items).toContainEqual(created)
  })

  it.each([
    ['a delete that starts later leaves the pin', listAt(7)],
    ['clear() removes the pin', '?resourceVersion=0'],
  ])('%s', async (title, expected) => {
    const { fetch, clock, queries, session } = await start([NOT_YET, DELETED, LISTED])
    const read = fetch(CACHED_LIST)
    await clock.step(3500)
    if (title.startsWith('clear()')) session.clear()
    else await fetch(OBJECT, { method: 'DELETE' })
    await after(clock, 500, read)
    expect(queries().at(-1)).toBe(expected)
  })

  it.each([500, 2000, 3500, 5000, 6500])(
    'a page that writes and lists again at %d ms ends on the new list',
    async (ms) => {
      const { clock, maps, timed } = await startLagging(10_000)
      let shown: unknown[] = []
      const refresh = async () => void (shown = (await maps.list(CACHED).all()).items)
      await maps.create(GENERATED)
      const first = refresh()
      await clock.step(ms)
      const created = await maps.create(GENERATED)
      await timed(Promise.all([first, refresh()]))
      expect(shown).toContainEqual(created)
    },
  )
})

describe('after the 429 of a lagging cache', () => {
  it.each([{}, CACHED])('a list with %j takes about the lag', async (options) => {
    const { maps, others, timed, keepWriting } = await startLagging(20_000, { server: GATE, session: UNPIN })
    await keepWriting(others)
    const created = await maps.create(GENERATED)
    const { value, ms } = await timed(maps.list({ ...options, timeoutMs: 30_000 }).all())
    expect(value?.items).toContainEqual(created)
    expect(ms).toBeLessThanOrEqual(21_000)
  })

  it.each([
    ["fallback: 'unpin'", UNPIN, {}],
    ['a timeout', {}, { timeoutMs: 15_000 }],
  ])("a list at version 0 with %s includes another client's earlier write", async (_, session, options) => {
    const { clock, maps, others, server, timed } = await startLagging(10_000, { server: GATE, session })
    await maps.create(GENERATED)
    await clock.step(700)
    const foreign = await others.create(GENERATED)
    const { value } = await timed(maps.list({ resourceVersion: '0', ...options }).all())
    expect(value?.items).toContainEqual(foreign)
    expect(server.journal.reads().at(-1)).toMatchObject({ stale: false })
  })

  it.each([
    [9000, 18_000, { signal: new AbortController().signal }],
    [5000, 8000, { timeoutMs: 10_000 }],
    [21_000, 28_000, {}],
  ])("a quiet session's list stays consistent if the lag grows from %d to %d ms", async (from, to, options) => {
    const { maps, others, server, timed } = await startLagging(from, { server: GATE })
    await maps.create(GENERATED)
    server.control.lag(to)
    const foreign = await others.create(GENERATED)
    const { value } = await timed(maps.list(options).all())
    expect(value?.items).toContainEqual(foreign)
  })

  it("a get includes another client's earlier change while the session creates other objects", async () => {
    const { clock, maps, server, timed, keepWriting } = await startLagging(15_000, {
      server: { ...GATE, emulatedVersion: '1.38' },
    })
    await maps.create({ metadata: { name: 'a' } })
    await clock.step(2000)
    const data = { by: 'other' }
    await server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data })
    clock.setTimeout(() => void keepWriting(maps), 1000)
    expect(await timed(maps.get('a'))).toMatchObject({ value: { data }, ms: 16_000 })
  })

  it('a late consistent list and a delete do not fail an earlier list', async () => {
    const { clock, maps, others, timed, keepWriting } = await startLagging(16_000, { server: GATE })
    await keepWriting(others)
    await maps.create({ metadata: { name: 'a' } })
    clock.setTimeout(() => void maps.create(GENERATED), 300)
    clock.setTimeout(() => void maps.delete('a'), 17_000)
    const first = maps.list().all()
    await clock.step(13_000)
    expect((await timed(Promise.all([first, maps.list().all()]))).error).toBeUndefined()
  })

  it.each([
    ['patch', 500],
    ['create', 8500],
  ])('a %s and a consistent list at %d ms do not fail an earlier list', async (verb, listAtMs) => {
    const { clock, maps, others, timed, keepWriting } = await startLagging(13_000, { server: GATE })
    await keepWriting(others)
    await maps.create({ metadata: { name: 'a' } })
    const first = maps.list({ maxWaitMs: 15_000 }).all()
    await clock.step(400)
    await (verb === 'patch' ? maps.patch('a', { data: { by: 'me' } }, 'merge') : maps.create(GENERATED))
    await clock.step(listAtMs - 400)
    expect((await timed(Promise.all([first, maps.list({ consistent: true }).all()]))).error).toBeUndefined()
  })

  it('a read that has dropped its pin stays consistent', async () => {
    const { fetch, clock, queries } = await start([NOT_YET, NAMES_20, NOT_YET, LISTED], UNPIN)
    await after(clock, 8250, fetch(CACHED_LIST))
    expect(queries().slice(1)).toEqual([listAt(7), '', listAt(20), listAt(20)])
  })

  it('a later write does not raise the version that the 429 named', async () => {
    const { fetch, clock, queries } = await start([NOT_YET, NAMES_20, configMap('a', '25'), LISTED], UNPIN)
    const read = fetch(CACHED_LIST)
    await clock.step(2000)
    await fetch(LIST, write)
    await after(clock, 3000, read)
    expect(queries().at(-1)).toBe(listAt(20))
  })

  it('a read whose pin is never reached returns the 429', async () => {
    const { fetch, clock } = await start([NOT_YET, NAMES_20, NOT_YET], UNPIN)
    expect((await after(clock, 110_000, fetch(CACHED_OBJECT))).status).toBe(429)
  })

  it('a shared read is retried at the version that the 429 named', async () => {
    const busy = { status: 429, headers: { 'retry-after': '1' } }
    const script = [busy, SECOND, NAMES_20, configMap('a', '10'), configMap('a', '25')]
    const { fetch, clock, queries, session } = await start(script)
    const first = fetch(OBJECT)
    await clock.step(100)
    await fetch(LIST, write)
    await clock.step(400)
    const second = fetch(OBJECT)
    await clock.step(1000)
    await fetch(LIST, write)
    await after(clock, 4000, Promise.all([first, second]))
    expect(session.stats().shared).toBe(1)
    expect(queries().at(-1)).toBe('?resourceVersion=20')
  })
})
