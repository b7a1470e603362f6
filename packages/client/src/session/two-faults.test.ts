import { describe, expect, it } from 'vitest'
import { NOT_YET, type Scripted, configMap, configMapList } from '../../test/support/stubs/scripted.ts'
import { CACHED_LIST, LIST, OBJECT, PINNED_LIST, setup, write } from '../../test/support/stubs/scripted-session.ts'
import type { SessionOptions } from './options.ts'

const THROTTLED: Scripted = { status: 429, headers: { 'retry-after': '1' } }
const DOWN: Scripted = { status: 503, body: 'no healthy upstream' }
const OK = configMapList('7')

/** Starts a session that has written version 7. */
async function start(respond: (now: number, isPinned: boolean) => Scripted, options?: SessionOptions) {
  const script = [configMap('a', '7'), (url: URL) => respond(clock.now(), url.searchParams.has('resourceVersion'))]
  const { clock, fetch, ...others } = setup(script, { warn() {}, ...options })
  await fetch(LIST, write)
  const send = (url: string, init?: RequestInit) => fetch(url, init).then(({ status }) => ({ status, ms: clock.now() }))
  const finish = (url: string, init?: RequestInit) =>
    Promise.all([send(url, init), clock.step(600_000)]).then(([result]) => result)
  const firstFallbackMs = () => others.times()[others.queries().indexOf('')]
  return { ...others, clock, send, finish, firstFallbackMs }
}

describe("an outage's minute", () => {
  it.each([
    ['starts at its first failure', 65_000, 70_000, 200],
    ['is over after a minute', 20_000, Infinity, 503, 80_000],
    ['ends by 105 s', 65_000, Infinity, 503, 105_000],
  ])('%s', async (_, fromMs, untilMs, status, ms?: number) => {
    const { finish } = await start((now) => (now < fromMs ? THROTTLED : now < untilMs ? DOWN : OK))
    expect(await finish(LIST)).toMatchObject({ status, ...(ms && { ms }) })
  })

  it('starts again for a second outage', async () => {
    const { finish } = await start((now) => (now < 40_000 ? DOWN : now < 50_000 ? THROTTLED : now < 90_000 ? DOWN : OK))
    expect(await finish(LIST)).toMatchObject({ status: 200 })
  })

  it('leaves a 500 its retries', async () => {
    const { finish } = await start((now) => (now < 35_000 ? DOWN : now < 35_800 ? { status: 500 } : OK))
    expect(await finish(LIST)).toMatchObject({ status: 200 })
  })

  it('is shared by the writes that queue for one object', async () => {
    const { clock, send } = await start(() => DOWN, { waitForServerMs: 10_000 })
    const saves = [1, 2, 3].map(() => send(OBJECT, { method: 'PUT' }))
    await send(LIST, { freshRead: { maxWaitMs: 0 } } as RequestInit)
    const later = [1, 2, 3].map(() => send(OBJECT, { method: 'PUT' }))
    await clock.step(600_000)
    for (const { ms } of await Promise.all([...saves, ...later])) expect(ms).toBeLessThan(12_000)
  })

  it('starts at the hold of a write that has been throttled', async () => {
    const { clock, send } = await start((now) => (now < 64_500 ? THROTTLED : now < 70_000 ? DOWN : OK))
    const saved = send(OBJECT, { method: 'PUT' })
    await clock.step(64_600)
    void send(LIST)
    await clock.step(60_000)
    expect(await saved).toMatchObject({ status: 200 })
  })
})

describe("a pin's 30 s", () => {
  const stalled = (isPinned: boolean) => (isPinned ? NOT_YET : OK)

  it.each([
    ['throttling', THROTTLED],
    ['an outage', DOWN],
  ])('start only after %s', async (_, failure) => {
    const { finish, firstFallbackMs } = await start((now, isPinned) => (now < 40_000 ? failure : stalled(isPinned)))
    expect(await finish(CACHED_LIST)).toMatchObject({ status: 200 })
    expect(firstFallbackMs()).toBeGreaterThanOrEqual(70_000)
    expect(firstFallbackMs()).toBeLessThan(75_000)
  })

  it('exclude an outage after the first 504', async () => {
    const { finish, queries } = await start((now) =>
      now < 4000 ? NOT_YET : now < 50_000 ? DOWN : now < 65_000 ? NOT_YET : OK,
    )
    expect(await finish(CACHED_LIST)).toMatchObject({ status: 200 })
    expect(new Set(queries().slice(1))).toEqual(new Set([PINNED_LIST]))
  })

  it('still end after that outage', async () => {
    const respond = (now: number, isPinned: boolean) => (now >= 4000 && now < 50_000 ? DOWN : stalled(isPinned))
    const { finish, firstFallbackMs } = await start(respond)
    await finish(CACHED_LIST)
    expect(firstFallbackMs()).toBeGreaterThanOrEqual(75_000)
    expect(firstFallbackMs()).toBeLessThan(81_000)
  })

  it.each([
    [{ timeoutMs: 300_000 }, 31_000],
    [{ maxWaitMs: 60_000 }, 63_000],
  ])('with %o, end after %d ms', async (options, ms) => {
    const { finish } = await start((_, isPinned) => stalled(isPinned), options)
    expect(await finish(CACHED_LIST)).toEqual({ status: 200, ms })
  })

  it('end with the consistent read, even if a 429 takes the last of maxWaitMs', async () => {
    const respond = (now: number, isPinned: boolean) => (isPinned && now >= 4000 ? THROTTLED : stalled(isPinned))
    const { finish } = await start(respond, { maxWaitMs: 10_000 })
    expect(await finish(CACHED_LIST)).toEqual({ status: 200, ms: 11_000 })
  })

  it.each([502, 503])("end at a gateway's slow %i, which hides the 504", async (status) => {
    const { finish } = await start((_, isPinned) => (isPinned ? { ...DOWN, status, after: 3000 } : OK))
    expect(await finish(CACHED_LIST)).toEqual({ status: 200, ms: 3000 })
  })
})

it("one user's throttled lists do not delay another user's retry", async () => {
  const respond = (now: number) => (now < 60_000 ? THROTTLED : OK)
  const { clock, send, session } = await start(respond, { share: false })
  const as = (user: string) => ({ headers: { authorization: `Bearer ${user}` } })
  for (let index = 0; index < 100; index++) void send(LIST, as('busy'))
  await clock.step(5000)
  const retries: number[] = []
  session.on('retry', ({ url }) => url.includes('other') && retries.push(clock.now()))
  void send(`${LIST}?labelSelector=other`, as('other'))
  await clock.step(100_000)
  expect(retries[0]).toBeLessThanOrEqual(7000)
})
