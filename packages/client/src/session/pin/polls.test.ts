import { expect, it } from 'vitest'
import { GATE, GENERATED, startLagging } from '../../../test/support/clusters/lagging-cluster.ts'
import type { SessionOptions } from '../options.ts'

/** A session that has written once, at a lag of six seconds. `poll` returns the time of each list. */
async function start(server = {}, session: SessionOptions = {}) {
  const lagging = await startLagging(6000, { server, session })
  const { clock, maps, others, timed, keepWriting } = lagging
  await keepWriting(others)
  await maps.create(GENERATED)
  const poll = async (count: number, options = {}) => {
    const times: number[] = []
    while (times.length < count) {
      const { error, ms } = await timed(maps.list({ resourceVersion: '0', ...options }).all())
      expect(error).toBeUndefined()
      times.push(ms)
      await clock.step(2000)
    }
    return times
  }
  return { ...lagging, poll }
}

it.each([{}, GATE])('by default and with %j, only the first poll waits', async (server) => {
  const { poll, warnings } = await start(server, {})
  expect(await poll(6)).toEqual([6000, 0, 0, 0, 0, 0])
  expect(warnings).toEqual([])
})

it.each([{}, GATE])("a poll that drops its pin includes another client's earlier write, with %j", async (options) => {
  const { maps, others, server, timed } = await startLagging(6000, { server: options, session: { fallback: 'unpin' } })
  await maps.create(GENERATED)
  const foreign = await others.create(GENERATED)
  expect((await timed(maps.list({ resourceVersion: '0' }).all())).value?.items).toContainEqual(foreign)
  expect(server.journal.reads({ stale: true })).toEqual([])
})
