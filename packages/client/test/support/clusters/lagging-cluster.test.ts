import { expect, it, onTestFinished, vi } from 'vitest'
import { startLagging } from './lagging-cluster.ts'

it('a background writer ends with its test, even if the clock keeps advancing', async () => {
  // This callback is registered first, so it runs after the cluster's clean-up.
  onTestFinished(async () => {
    await clock.step(5000)
    expect(create).toHaveBeenCalledTimes(2)
  })
  const { clock, maps, keepWriting } = await startLagging(0)
  const create = vi.spyOn(maps, 'create')
  await keepWriting(maps)
  await clock.step(1000)
})
