import { expect, it } from 'vitest'
import { GATE, GENERATED, startLagging } from '../../../test/support/clusters/lagging-cluster.ts'
import type { SessionOptions } from '../options.ts'

/** A session that has written once, at a lag of six seconds. `poll` returns the time of each list. */
async function start(server = {}, session: SessionOptions = { fallback: 'unpin' }) {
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

it('warns once after five polls in a row from etcd', async () => {
  const { poll, warnings } = await start()
  await poll(4)
  expect(warnings).toEqual([])
  await poll(1)
  expect(warnings).toEqual([expect.stringMatching(/configmaps.*etcd.*without "fallback": "unpin".*view/)])
  await poll(5)
  expect(warnings).toHaveLength(1)
})

it('a poll from the cache restarts the count', async () => {
  const { poll, warnings } = await start()
  await poll(4)
  await poll(1, { pin: false })
  await poll(4)
  expect(warnings).toEqual([])
})

it('does not warn if the caller asks for consistent lists', async () => {
  const { poll, warnings } = await start()
  await poll(6, { consistent: true })
  expect(warnings).toEqual([])
})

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
