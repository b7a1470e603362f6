import { describe, expect, it } from 'vitest'
import { InProcessCluster } from './in-process.ts'
import { PLANTED_BUGS, plant } from './planted-bugs.ts'
import { plansOf } from './plan.ts'
import { Stress } from './stress.ts'

describe('the mock server', () => {
  it.each([1, 2, 3])('stays consistent with its storage under replica faults: seed %i', async (seed) => {
    await using cluster = new InProcessCluster(3)
    const stress = new Stress(cluster)
    for (const plan of plansOf(seed, 3, 60)) expect((await stress.play(plan)).violations).toEqual([])
  })
})

describe('the checker', () => {
  it.each(Object.entries(PLANTED_BUGS))('detects a server that %s', async (_, bug) => {
    await using cluster = new InProcessCluster(2)
    plant(bug, cluster)
    const stress = new Stress(cluster)
    const broken = new Set<string>()
    for (const plan of plansOf(1, 10, 40)) {
      for (const { rule } of (await stress.play(plan)).violations) broken.add(rule)
      if (broken.has(bug.breaks)) break
    }
    expect([...broken]).toContain(bug.breaks)
  })
})
