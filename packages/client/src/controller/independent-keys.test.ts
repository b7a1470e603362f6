import { expect, it, onTestFinished } from 'vitest'
import { WEB, labelled, setUpCache } from '../../test/support/clusters/cache-setup.ts'
import { Controller } from './controller.ts'

/** Each reconcile records how many children it sees, and creates one. */
async function start(independentKeys?: boolean) {
  const { maps, follow, control, cluster } = await setUpCache()
  const { informer } = await follow(WEB)
  const seen: number[] = []
  const reconcile = async (): Promise<void> => {
    seen.push(informer.store.size)
    await maps.create(labelled(`child-${seen.length}`))
  }
  const options = { filter: () => false, ...(independentKeys !== undefined && { independentKeys }) }
  const controller = new Controller({ ...options, for: informer, reconcile, reconcileMissing: reconcile })
  const stop = new AbortController()
  onTestFinished(() => stop.abort())
  void controller.run({ signal: stop.signal })
  const enqueue = (...names: string[]) => names.forEach((name) => controller.enqueue(`parent/${name}`))
  return { seen, enqueue, control, clock: cluster.clock }
}

it.each([
  [undefined, [0, 1, 2]],
  [false, [0, 1, 2]],
  [true, [0, 0, 0]],
])('with independentKeys: %s, three keys see %j children under lag', async (independentKeys, sizes) => {
  const { seen, enqueue, control, clock } = await start(independentKeys)
  control.lag(800)
  enqueue('a', 'b', 'c')
  await clock.step(5000)
  expect(seen).toEqual(sizes)
})

it('other keys wait for a stalled watch', async () => {
  const { seen, enqueue, control, clock } = await start()
  control.freeze()
  enqueue('a', 'b')
  await clock.step(2000)
  expect(seen).toEqual([0])
})
