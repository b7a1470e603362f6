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

it('polls stay on the cache once a probe has succeeded', async () => {
  const { poll, warnings } = await start(GATE)
  expect((await poll(7)).slice(1)).toEqual([0, 0, 0, 0, 0, 0])
  expect(warnings).toEqual([])
})

it('warns once after five polls in a row from etcd', async () => {
  const { poll, warnings } = await start()
  await poll(4)
  expect(warnings).toEqual([])
  await poll(1)
  expect(warnings).toEqual([expect.stringMatching(/configmaps.*etcd.*view.*pinTimeoutMs: Infinity/)])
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

it('with pinTimeoutMs: Infinity, only the first poll waits', async () => {
  const { poll } = await start({}, { pinTimeoutMs: Infinity })
  expect(await poll(6)).toEqual([6000, 0, 0, 0, 0, 0])
})

it('polls return to the cache with the first probe after the session stops writing', async () => {
  const { maps, others, poll } = await start(GATE)
  for (let round = 0; round < 4; round++) {
    await maps.create(GENERATED)
    await others.create(GENERATED)
    await poll(1)
  }
  // Probes are at most a minute apart, and each slow poll takes eight seconds with its pause.
  await poll(8)
  expect(await poll(3)).toEqual([0, 0, 0])
})
