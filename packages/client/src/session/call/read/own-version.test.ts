import { expect, it, onTestFinished } from 'vitest'
import { GENERATED, startLagging } from '../../../../test/support/clusters/lagging-cluster.ts'
import { listAll } from '../../../cache/watch/list-watch.ts'
import { FreshReadSession, Informer, KubeClient, triesOf } from '../../../index.ts'
import { delay } from '../../../lib/clock.ts'
import { withDeadline } from '../../../lib/deadline.ts'

const IMPOSSIBLE = { resourceVersion: '999999' }
const UNPIN = { fallback: 'unpin' } as const
/** Options of a session and of a call with which a read waits. */
const CHOSEN = [
  [{}, {}],
  [{ session: UNPIN }, { fallback: 'wait' }],
  [{}, { fallback: 'error' }],
  [{}, { timeoutMs: 60_000 }],
  [{}, { signal: new AbortController().signal }],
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

it.each([
  [{}, 107_000],
  [{ maxWaitMs: 10_000 }, 11_000],
  [{ maxWaitMs: 60_000 }, 63_000],
])('returns the 504 once maxWaitMs has passed, with %j', async (call, ms) => {
  const { maps, timed } = await startLagging(0)
  expect(await timed(maps.get('a', { ...IMPOSSIBLE, ...call }))).toMatchObject({ error: { code: 504 }, ms })
})

it('a timeout has the last 504 as its cause', async () => {
  const { maps, timed } = await startLagging(0)
  const result = await timed(maps.get('a', { ...IMPOSSIBLE, timeoutMs: 26_000 }))
  expect(result).toMatchObject({ error: { name: 'TimeoutError', cause: { code: 504 } }, ms: 26_000 })
})

it('an abort ends the wait', async () => {
  const { clock, maps, session, timed } = await startLagging(0)
  const controller = new AbortController()
  clock.setTimeout(() => controller.abort(), 13_000)
  const result = await timed(maps.get('a', { ...IMPOSSIBLE, signal: controller.signal }))
  expect(result).toMatchObject({ error: { name: 'AbortError' }, ms: 13_000 })
  await clock.step(30_000)
  expect(session.stats().sent).toBe(4)
})

// A longer wait would hold a connection that other calls need, and could replace the 504 with a TimeoutError.
it.each([
  [{ session: UNPIN }, {}],
  [{}, UNPIN],
  [{ session: UNPIN }, { maxWaitMs: 60_000 }],
  [{ session: UNPIN }, { timeoutMs: Infinity }],
  [{}, { timeoutMs: 7500 }],
])('a get fails after two attempts with %j and %j', async (options, call) => {
  const { maps, timed } = await startLagging(0, options)
  const result = await timed(maps.get('a', { ...IMPOSSIBLE, ...call }))
  expect(result).toMatchObject({ error: { code: 504 }, ms: 7000 })
  expect(triesOf(result.error)).toHaveLength(2)
})

it('a get at version 0 drops its pin in the end', async () => {
  const { maps, session, timed } = await startLagging(600_000)
  const created = await maps.create({ metadata: { name: 'a' } })
  expect(await timed(maps.get('a', { resourceVersion: '0' }))).toEqual({ value: created, ms: 31_000 })
  expect(session.stats().unpin).toBe(1)
})

it('a 504 with Retry-After: 0 causes no busy loop', async () => {
  const { clock, timed } = await startLagging(0)
  const status = { kind: 'Status', status: 'Failure', details: { causes: [{ reason: 'ResourceVersionTooLarge' }] } }
  const fetch = async () => Response.json(status, { status: 504, headers: { 'Retry-After': '0' } })
  const session = new FreshReadSession({ clock, random: () => 0 })
  const kube = new KubeClient({ baseURL: 'https://cluster.test', fetch, session })
  const { error } = await timed(kube.resource('v1', 'namespaces').get('a', IMPOSSIBLE))
  expect(triesOf(error)).toHaveLength(107)
})

it('reads that start together share their attempts', async () => {
  const { maps, session, timed } = await startLagging(0)
  await timed(Promise.allSettled([1, 2, 3].map(() => maps.get('a', IMPOSSIBLE))))
  expect(session.stats()).toMatchObject({ shared: 2, sent: 27 })
})

it.each(CHOSEN)('reads that start a moment apart share a request with %j and %j', async (options, call) => {
  const { clock, maps, others, session, timed } = await startLagging(2000, options)
  const created = await others.create({ metadata: { name: 'a' } })
  const at = { ...call, resourceVersion: created.metadata.resourceVersion! }
  const reads = [0, 5, 100, 300].map((ms) => delay(clock, ms).then(() => maps.get('a', at)))
  expect((await timed(Promise.all(reads))).value).toEqual([created, created, created, created])
  expect(session.stats()).toMatchObject({ shared: 3, sent: 1 })
})

it('simultaneous reads are shared only if they agree on fallback', async () => {
  const { maps, session, timed } = await startLagging(0)
  const reads = [{}, UNPIN, {}, UNPIN].map((call) => maps.get('a', { ...IMPOSSIBLE, ...call }))
  await timed(Promise.allSettled(reads))
  expect(session.stats()).toMatchObject({ shared: 2, sent: 27 + 2 })
})

it("a read that has joined another outlasts that read's timeout", async () => {
  const { clock, maps, others, timed } = await startLagging(13_000)
  const { metadata } = await others.create({ metadata: { name: 'a' } })
  const read = () => maps.get('a', { resourceVersion: metadata.resourceVersion!, timeoutMs: 11_500 })
  const { value } = await timed(Promise.allSettled([read(), delay(clock, 4100).then(read)]))
  expect(value).toMatchObject([{ reason: { code: 504 } }, { value: { metadata } }])
})

it("a cache's list stops paging after five attempts", async () => {
  const { maps, others, timed } = await startLagging(600_000)
  await Promise.all([others.create(GENERATED), others.create(GENERATED)])
  expect(await timed(listAll(maps, {}, 1))).toMatchObject({ value: {}, ms: 25_000 })
})

it('an informer with two pages syncs under a frozen cache', async () => {
  const { clock, maps, server } = await startLagging(0)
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

it("the deletion of a shard's later page outlasts a lag", async () => {
  const { maps, others, timed } = await startLagging(27_000)
  await Promise.all([others.create(GENERATED), others.create(GENERATED), others.create(GENERATED)])
  const shard = { shardSelector: "shardRange(object.metadata.uid, '0x0000000000000000', '0x10000000000000000')" }
  const first = await timed(maps.list({ limit: 1 })[Symbol.asyncIterator]().next())
  const page = { ...shard, limit: 1, continue: first.value!.value.metadata.continue }
  const { value } = await timed(maps.deleteCollection(page))
  expect(value?.items).toHaveLength(1)
})

it('the error for a misplaced option says where it applies', async () => {
  const { maps } = await startLagging(0)
  expect(() => new Informer(maps, UNPIN as never)).toThrow(/new FreshReadSession\(\).*get or list of a resource/)
})

it("with fallback: 'unpin', each of two overlapping reads gets the 504 before its timeout", async () => {
  const { clock, maps, timed } = await startLagging(0, { session: UNPIN })
  const read = () => maps.get('a', { ...IMPOSSIBLE, timeoutMs: 20_000 }).catch(({ code }) => code)
  const first = read()
  await clock.step(100)
  expect((await timed(Promise.all([first, read()]))).value).toEqual([504, 504])
})

it('a read with a signal outlasts a lag after it has joined another', async () => {
  const { clock, maps, others, timed } = await startLagging(10_000)
  const created = await others.create({ metadata: { name: 'a' } })
  const read = (call = {}) => maps.get('a', { resourceVersion: created.metadata.resourceVersion!, ...call })
  const later = delay(clock, 50).then(() => read({ signal: new AbortController().signal }))
  expect((await timed(Promise.all([read(), later]))).value).toEqual([created, created])
})

it("a get with fallback: 'unpin' does not use up a reconcile's time", async () => {
  const { clock, maps, timed } = await startLagging(0, { session: UNPIN })
  const read = withDeadline(clock, { timeoutMs: 30_000 }, (signal) => maps.get('a', { ...IMPOSSIBLE, signal }))
  expect((await timed(read)).ms).toBe(7000)
})
