import { expect, it, onTestFinished } from 'vitest'
import { WEB, labelled, setUpCache } from '../../test/support/clusters/cache-setup.ts'
import { Controller } from './controller.ts'

/** Each reconcile records how many children it sees, and creates one. */
async function start(form: string, independentKeys?: boolean) {
  const { maps, follow, control, cluster } = await setUpCache()
  const { informer } = await follow(WEB)
  const seen: number[] = []
  const reconcile = async (): Promise<void> => {
    seen.push(informer.store.size)
    await maps.create(labelled(`child-${seen.length}`))
  }
  const options = { filter: () => false, ...(independentKeys !== undefined && { independentKeys }) }
  const controller =
    form === 'for'
      ? new Controller({ ...options, for: informer, reconcile, reconcileMissing: reconcile })
      : new Controller({ ...options, informer, reconcile })
  const stop = new AbortController()
  onTestFinished(() => stop.abort())
  void controller.run({ signal: stop.signal })
  const enqueue = (...names: string[]) => names.forEach((name) => controller.enqueue(`parent/${name}`))
  return { seen, enqueue, control, clock: cluster.clock }
}

it.each([
  ['informer', undefined, [0, 1, 2]],
  ['informer', false, [0, 1, 2]],
  ['informer', true, [0, 0, 0]],
  ['for', undefined, [0, 1, 2]],
  ['for', true, [0, 0, 0]],
])('with "%s" and independentKeys: %s, three keys see %j children under lag', async (form, independentKeys, sizes) => {
  const { seen, enqueue, control, clock } = await start(form, independentKeys)
  control.lag(800)
  enqueue('a', 'b', 'c')
  await clock.step(5000)
  expect(seen).toEqual(sizes)
})

it.each([
  ['informer', false],
  ['for', undefined],
])('with "%s" and independentKeys: %s, other keys wait for a stalled watch', async (form, independentKeys) => {
  const { seen, enqueue, control, clock } = await start(form, independentKeys)
  control.freeze()
  enqueue('a', 'b')
  await clock.step(2000)
  expect(seen).toEqual([0])
})

it('with "informer", other keys continue after 900 ms, and wait again once the watch has caught up', async () => {
  const { seen, enqueue, control, clock } = await start('informer')
  control.freeze()
  enqueue('a', 'b', 'c')
  await clock.step(899)
  expect(seen).toEqual([0])
  await clock.step(2)
  expect(seen).toEqual([0, 0, 0])

  control.thaw()
  await clock.step(100)
  control.lag(100)
  enqueue('d', 'e')
  await clock.step(1000)
  expect(seen.slice(3)).toEqual([3, 4])
})
