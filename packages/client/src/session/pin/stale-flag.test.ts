import fc from 'fast-check'
import { expect, it } from 'vitest'
import { GATE, GENERATED, startLagging } from '../../../test/support/clusters/lagging-cluster.ts'
import { delay } from '../../lib/clock.ts'

it.each([
  ['precedes the Retry-After', 0, {}],
  ['follows the Retry-After', 1000, {}],
  ['comes long after the Retry-After', 5500, {}],
  ['has another selector', 1000, { labelSelector: '!absent' }],
])("after a 504, the mock's journal flags a new stale read that %s", async (_, delayMs, options) => {
  const { clock, maps, others, server, timed } = await startLagging(5000 + delayMs / 2)
  const at = { resourceVersion: (await others.create(GENERATED)).metadata.resourceVersion!, maxWaitMs: 0 }
  await timed(maps.list(at).all())
  await others.create(GENERATED)
  await clock.step(delayMs)
  await timed(maps.list({ ...at, ...options }).all())
  expect(server.journal.reads().at(-1)).toMatchObject({ status: 200, stale: true })
})

it.each([0, 4500])("the mock's journal accepts a busy session's concurrent lists at a latency of %d ms", async (ms) => {
  const { clock, maps, server, timed, keepWriting } = await startLagging(9000, { server: GATE })
  server.control.latency(ms, { method: 'GET' })
  await keepWriting(maps)
  const pinned = maps.list().all()
  await clock.step(3500)
  const { value } = await timed(Promise.allSettled([pinned, maps.list({ consistent: true }).all()]))
  expect(value?.[1].status).toBe('fulfilled')
  expect(server.journal.reads().filter(({ stale }) => stale)).toEqual([])
})

it.each([
  ['an injected 504', 800, 0, { status: 504, cause: 'ResourceVersionTooLarge' }],
  ['a 504 and a long Retry-After', 8000, 3500, { status: 429, retryAfterSeconds: 8 }],
  ['a 504 and a 503', 8000, 3500, { status: 503 }],
] as const)("the mock's journal accepts a busy session's list after %s", async (_, lagMs, faultMs, fault) => {
  const { clock, maps, server, timed, keepWriting } = await startLagging(lagMs)
  await maps.create(GENERATED)
  const fail = () => server.control.failNext({ ...fault, match: { verb: 'list' } })
  if (faultMs) clock.setTimeout(fail, faultMs)
  else fail()
  clock.setTimeout(() => void keepWriting(maps), 500)
  await timed(maps.list().all())
  expect(server.journal.reads().at(-1)).toMatchObject({ status: 200, stale: false })
})

it.each([1500, 2500, 4000, 4500])(
  "the mock's journal accepts a busy session's lists that start %d ms apart",
  async (ms) => {
    const { clock, maps, server, timed, keepWriting } = await startLagging(8000, { server: GATE })
    await keepWriting(maps)
    const first = maps.list().all()
    await clock.step(ms)
    const { value } = await timed(Promise.allSettled([first, maps.list().all()]))
    expect(value?.[1].status).toBe('fulfilled')
    expect(server.journal.reads({ stale: true })).toEqual([])
  },
)

it("the mock's journal flags every list that lacks another client's earlier write", async () => {
  const scenario = fc.record({
    lagMs: fc.integer({ min: 3500, max: 12_000 }),
    server: fc.constantFrom({}, GATE),
    fallback: fc.constantFrom('unpin', 'error'),
    timeoutMs: fc.constantFrom(Infinity, 4000, 15_000),
    ownWrites: fc.array(fc.nat(15_000), { maxLength: 6 }),
    starts: fc.array(fc.nat(10_000), { minLength: 1, maxLength: 4 }),
  })
  const property = fc.asyncProperty(scenario, async ({ lagMs, fallback, timeoutMs, ownWrites, starts, ...rest }) => {
    const { clock, maps, others, server, timed, keepWriting } = await startLagging(lagMs, {
      ...rest,
      session: { fallback },
    })
    await maps.create(GENERATED)
    await keepWriting(others)
    for (const ms of ownWrites) clock.setTimeout(() => void maps.create(GENERATED), ms)
    const lackingVersions: unknown[] = []
    const list = async (ms: number) => {
      await delay(clock, ms)
      const earlier = server.journal.entries({ verb: 'create', status: 201 }).at(-1)!.givenResourceVersion
      const { resourceVersion } = (await maps.list({ timeoutMs }).all()).metadata
      if (Number(resourceVersion) < Number(earlier)) lackingVersions.push(resourceVersion)
    }
    await timed(Promise.allSettled(starts.map(list)))
    const flagged = server.journal.reads({ stale: true }).map((entry) => entry.givenResourceVersion)
    expect(flagged).toEqual(expect.arrayContaining(lackingVersions))
  })
  await fc.assert(property, { seed: 126, numRuns: 40 })
})

it("the mock's journal does not take a read at an older version for a retry", async () => {
  const { clock, maps, others, server, timed } = await startLagging(0)
  const { metadata } = await others.create({ metadata: { name: 'a' } })
  await clock.step(100)
  server.control.freeze()
  const resourceVersion = (await others.create(GENERATED)).metadata.resourceVersion!
  await timed(maps.get('a', { resourceVersion, maxWaitMs: 0 }))
  await others.patch('a', { data: { by: 'other' } }, 'merge')
  await clock.step(1000)
  await timed(maps.get('a', { resourceVersion: metadata.resourceVersion! }))
  expect(server.journal.reads().at(-1)).toMatchObject({ status: 200, stale: true })
})

it("the mock's journal flags a stale read after a 504, a 429 and a success", async () => {
  const { clock, maps, others, server, timed } = await startLagging(7000, { server: GATE })
  const resourceVersion = (await maps.create(GENERATED)).metadata.resourceVersion!
  clock.setTimeout(() => void others.create(GENERATED), 6000)
  await timed(maps.list({ timeoutMs: 15_000 }).all())
  await timed(maps.list({ resourceVersion }).all())
  expect(server.journal.reads().at(-1)).toMatchObject({ status: 200, stale: true })
})

it("the mock's journal flags a stale read after several fast 504s and a success", async () => {
  const { maps, others, server, timed } = await startLagging(3000, { server: { tuning: { blockTimeout: 20 } } })
  await maps.create(GENERATED)
  await timed(maps.list().all())
  await others.create(GENERATED)
  await timed(maps.list().all())
  expect(server.journal.reads().at(-1)).toMatchObject({ status: 200, stale: true })
})

it("the mock's journal flags a stale read after a reset", async () => {
  const { clock, maps, others, server, timed } = await startLagging(5000)
  const resourceVersion = (await others.create(GENERATED)).metadata.resourceVersion!
  await timed(maps.list({ resourceVersion, maxWaitMs: 0 }).all())
  await server.control.reset()
  await maps.create(GENERATED)
  await clock.step(1000)
  server.control.freeze()
  await others.create(GENERATED)
  await timed(maps.list().all())
  expect(server.journal.reads().at(-1)).toMatchObject({ status: 200, stale: true })
})
