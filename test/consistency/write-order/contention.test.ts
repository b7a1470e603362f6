import { expect, it } from 'vitest'
import { UPDATES, arrivalsOf, playLoops } from './contention.ts'
import { ADAPTERS } from './play.ts'

const SEEDS = [0, 1, 2]
/** The option shifts the requests in time, so other calls collide. This share of the calls is that random difference. */
const CHANCE = 0.01

it.each(Object.entries(ADAPTERS))(
  '%s: orderWrites does not fail clearly more contending updates',
  async (_, sender) => {
    const failures = { ordered: 0, unordered: 0 }
    for (const seed of SEEDS) {
      for (const mode of ['ordered', 'unordered'] as const) {
        const { failed, count } = await playLoops(sender, arrivalsOf(seed), mode === 'ordered')
        expect(count).toBe(UPDATES - failed)
        failures[mode] += failed
      }
    }
    expect(failures.unordered).toBeGreaterThan(0)
    expect(failures.ordered).toBeLessThanOrEqual(failures.unordered + CHANCE * UPDATES * SEEDS.length)
  },
)
