import { describe, expect, it } from 'vitest'
import { InProcessCluster } from './in-process.ts'
import { LIES, plant } from './lies.ts'
import { plansOf } from './plan.ts'
import { Stress } from './stress.ts'

describe('the mock server', () => {
  it.each([1, 2, 3])('answers as one storage would, whatever befalls its replicas: seed %i', async (seed) => {
    await using cluster = new InProcessCluster(3)
    const stress = new Stress(cluster)
    for (const plan of plansOf(seed, 3, 60)) expect((await stress.play(plan)).violations).toEqual([])
  })
})

describe('the judge', () => {
  it.each(Object.entries(LIES))('sees a server that %s', async (_, lie) => {
    await using cluster = new InProcessCluster(2)
    plant(lie, cluster)
    const stress = new Stress(cluster)
    const broken = new Set<string>()
    for (const plan of plansOf(1, 10, 40)) {
      for (const { rule } of (await stress.play(plan)).violations) broken.add(rule)
      if (broken.has(lie.breaks)) break
    }
    expect([...broken]).toContain(lie.breaks)
  })
})
