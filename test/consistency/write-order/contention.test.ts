import { expect, it } from 'vitest'
import { UPDATES, arrivalsOf, playLoops } from './contention.ts'
import { ADAPTERS } from './play.ts'
import { withoutOrder } from './unordered.ts'

const SEEDS = [0, 1, 2]
/** The order shifts the requests in time, so other calls collide. This share of the calls is that random difference. */
const CHANCE = 0.01

it.each(Object.entries(ADAPTERS))(
  '%s: the order of writes does not fail clearly more contending updates',
  async (_, sender) => {
    const failures = { ordered: 0, unordered: 0 }
    for (const seed of SEEDS) {
      for (const mode of ['ordered', 'unordered'] as const) {
        using _bug = mode === 'unordered' ? withoutOrder() : undefined
        const { failed, count } = await playLoops(sender, arrivalsOf(seed))
        expect(count).toBe(UPDATES - failed)
        failures[mode] += failed
      }
    }
    expect(failures.unordered).toBeGreaterThan(0)
    expect(failures.ordered).toBeLessThanOrEqual(failures.unordered + CHANCE * UPDATES * SEEDS.length)
  },
)
