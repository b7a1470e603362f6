import { expect, it, onTestFinished } from 'vitest'
import { GENERATED, startLagging } from '../../../test/support/clusters/lagging-cluster.ts'
import { listAll } from '../../cache/watch/list-watch.ts'
import { Informer, triesOf } from '../../index.ts'
import { delay } from '../../lib/clock.ts'
import { withDeadline } from '../../lib/deadline.ts'

const RESILIENT = { session: { resilient: true } }
const IMPOSSIBLE = { resourceVersion: '999999' }
const CHOSEN = [
  [RESILIENT, {}],
  [{ session: { maxWaitMs: 40_000 } }, {}],
  [{ client: { timeoutMs: 60_000 } }, {}],
  [{}, { timeoutMs: 60_000 }],
  [{}, { maxWaitMs: 60_000 }],
] as const

it.each(CHOSEN)("a get at the caller's version outlasts a lag with %j and %j", async (options, call) => {
  const { maps, timed } = await startLagging(10_000, options)
  const created = await maps.create({ metadata: { name: 'a' } })
  const read = maps.get('a', { ...call, resourceVersion: created.metadata.resourceVersion! })
  expect(await timed(read)).toEqual({ value: created, ms: 10_000 })
})

it.each(CHOSEN)('a second page outlasts a lag with %j and %j', async (options, call) => {
  const { maps, others, timed } = await startLagging(27_000, options)
  const created = [await others.create(GENERATED), await others.create(GENERATED)]
  const { value } = await timed(maps.list({ ...call, limit: 1 }).all())
  expect(value?.items).toEqual(expect.arrayContaining(created))
})

it.each([8000, 11_000, 11_600, 12_000, 15_500, 60_000])('the 504 precedes a timeout of %d ms', async (timeoutMs) => {
  const { maps, timed } = await startLagging(0, { session: { random: () => 0.99 } })
  const { error, ms } = await timed(maps.get('a', { ...IMPOSSIBLE, timeoutMs }))
  expect(error).toMatchObject({ code: 504 })
  expect(ms).toBeGreaterThan(timeoutMs - 4500)
})

it('each of two overlapping reads gets the 504 before its timeout', async () => {
  const { clock, maps, timed } = await startLagging(0)
  const read = () => maps.get('a', { ...IMPOSSIBLE, timeoutMs: 20_000 }).catch(({ code }) => code)
  const first = read()
  await clock.step(100)
  expect((await timed(Promise.all([first, read()]))).value).toEqual([504, 504])
})

it.each([
  ['the defaults', {}, {}],
  ['an infinite timeoutMs', {}, { timeoutMs: Infinity }],
  ['an infinite maxWaitMs', RESILIENT, { maxWaitMs: Infinity }],
  ["the caller's signal", RESILIENT, { signal: new AbortController().signal, timeoutMs: 60_000 }],
  ['a 504 within a second', { ...RESILIENT, server: { tuning: { blockTimeout: 900 } } }, {}],
])('a get has two attempts with %s', async (_, options, call) => {
  const { maps, timed } = await startLagging(0, options)
  expect(triesOf((await timed(maps.get('a', { ...IMPOSSIBLE, ...call }))).error)).toHaveLength(2)
})

it('reads that start together share their attempts', async () => {
  const { maps, session, timed } = await startLagging(0, RESILIENT)
  await timed(Promise.allSettled([1, 2, 3].map(() => maps.get('a', IMPOSSIBLE))))
  expect(session.stats()).toMatchObject({ shared: 2, sent: 8 })
})

it.each(CHOSEN)('reads that start a moment apart share a request with %j and %j', async (options, call) => {
  const { clock, maps, others, session, timed } = await startLagging(2000, options)
  const created = await others.create({ metadata: { name: 'a' } })
  const at = { ...call, resourceVersion: created.metadata.resourceVersion! }
  const reads = [0, 5, 100, 300].map((ms) => delay(clock, ms).then(() => maps.get('a', at)))
  expect((await timed(Promise.all(reads))).value).toEqual([created, created, created, created])
  expect(session.stats()).toMatchObject({ shared: 3, sent: 1 })
})

it('simultaneous reads with and without a signal share two requests', async () => {
  const { maps, session, timed } = await startLagging(0, RESILIENT)
  const { signal } = new AbortController()
  const reads = [{}, { signal }, {}, { signal }].map((call) => maps.get('a', { ...IMPOSSIBLE, ...call }))
  await timed(Promise.allSettled(reads))
  expect(session.stats()).toMatchObject({ shared: 2, sent: 8 + 2 })
})

it('a read with a signal gets its own attempts after those that it has shared', async () => {
  const { clock, maps, others, timed } = await startLagging(10_000, RESILIENT)
  const created = await others.create({ metadata: { name: 'a' } })
  const read = (call = {}) => maps.get('a', { resourceVersion: created.metadata.resourceVersion!, ...call })
  const later = delay(clock, 50).then(() => read({ signal: new AbortController().signal }))
  expect((await timed(Promise.all([read(), later]))).value).toEqual([created, created])
})

it("a read that has joined another outlasts that read's timeout", async () => {
  const { clock, maps, others, timed } = await startLagging(13_000)
  const { metadata } = await others.create({ metadata: { name: 'a' } })
  const read = () => maps.get('a', { resourceVersion: metadata.resourceVersion!, timeoutMs: 12_000 })
  const { value } = await timed(Promise.allSettled([read(), delay(clock, 4100).then(read)]))
  expect(value).toMatchObject([{ reason: { code: 504 } }, { value: { metadata } }])
})

it.each([{}, RESILIENT])("a get does not use up a reconcile's time with %j", async (options) => {
  const { clock, maps, timed } = await startLagging(0, options)
  const read = withDeadline(clock, { timeoutMs: 30_000 }, (signal) => maps.get('a', { ...IMPOSSIBLE, signal }))
  expect((await timed(read)).ms).toBe(7000)
})

it("a cache's list stops paging after five attempts", async () => {
  const { maps, others, timed } = await startLagging(600_000, RESILIENT)
  await Promise.all([others.create(GENERATED), others.create(GENERATED)])
  expect(await timed(listAll(maps, {}, 1))).toMatchObject({ value: {}, ms: 25_000 })
})

it('an informer with two pages syncs under a frozen cache', async () => {
  const { clock, maps, server } = await startLagging(0, RESILIENT)
  server.control.freeze()
  await server.load(
    Array.from({ length: 501 }, (_, index) => ({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: `m${index}` },
    })),
  )
  const informer = new Informer(maps, { watchList: false }).start()
  onTestFinished(() => informer.stop())
  await clock.step(26_000)
  expect(informer.store.size).toBeGreaterThan(500)
})
