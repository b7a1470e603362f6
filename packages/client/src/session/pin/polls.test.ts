import { expect, it } from 'vitest'
import { GATE, GENERATED, startLagging } from '../../../test/support/clusters/lagging-cluster.ts'

/** A resilient session that has written once, at a lag of six seconds. `poll` returns the time of each list. */
async function start(server = {}, session = {}) {
  const lagging = await startLagging(6000, { server, session: { resilient: true, ...session } })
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
  expect(warnings).toEqual([expect.stringMatching(/configmaps.*etcd.*"fallback": "wait".*view/)])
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

it.each([{}, GATE])('with pinTimeoutMs: Infinity and %j, only the first poll waits', async (server) => {
  const { poll, warnings } = await start(server, { pinTimeoutMs: Infinity })
  expect(await poll(6)).toEqual([6000, 0, 0, 0, 0, 0])
  expect(warnings).toEqual([])
})

it.each([{}, GATE])("a poll between probes includes another client's earlier write, with %j", async (options) => {
  const { clock, maps, others, server, timed } = await startLagging(6000, {
    server: options,
    session: { resilient: true },
  })
  const poll = () => timed(maps.list({ resourceVersion: '0' }).all())
  await maps.create(GENERATED)
  await poll()
  // This write takes the probe's result beyond its pin, so the next poll has a pin that the cache has not yet served.
  await others.create(GENERATED)
  await clock.step(7000)
  expect((await poll()).ms).toBe(0)
  const foreign = await others.create(GENERATED)
  expect((await poll()).value?.items).toContainEqual(foreign)
  expect(server.journal.reads({ stale: true })).toEqual([])
})
