// The mock's journal flags a cached read that lacks an earlier write, except one retry at the version that a 429 names.
import { expect, it } from 'vitest'
import { GATE, GENERATED, startLagging } from '../../../test/support/clusters/lagging-cluster.ts'

it("the mock's journal flags a stale read at the version that a 504 names", async () => {
  const { maps, others, server, timed } = await startLagging(5000)
  const at = { resourceVersion: (await others.create(GENERATED)).metadata.resourceVersion!, maxWaitMs: 0 }
  await timed(maps.list(at).all())
  await others.create(GENERATED)
  await timed(maps.list(at).all())
  expect(server.journal.reads()).toContainEqual(expect.objectContaining({ status: 504 }))
  expect(server.journal.reads().at(-1)).toMatchObject({ status: 200, stale: true })
})

it("the mock's journal accepts the retries of overlapping lists, each at the version that its 429 names", async () => {
  const { clock, maps, server, timed, keepWriting } = await startLagging(8000, { server: GATE })
  await keepWriting(maps)
  const first = maps.list({ consistent: true }).all()
  await clock.step(1500)
  const { error } = await timed(Promise.all([first, maps.list({ consistent: true }).all()]))
  expect(error).toBeUndefined()
  expect(server.journal.reads({ stale: true })).toEqual([])
})

it("after a 429, the mock's journal flags a stale read at another version", async () => {
  const { maps, others, server, timed } = await startLagging(5000, { server: GATE })
  await others.create(GENERATED)
  await timed(maps.list({ consistent: true, maxWaitMs: 0 }).all())
  expect(server.journal.reads().at(-1)).toMatchObject({ status: 429 })
  await timed(maps.list({ resourceVersion: '0' }).all())
  expect(server.journal.reads().at(-1)).toMatchObject({ status: 200, stale: true })
})
