import { expect, it } from 'vitest'
import { playCache } from './play.ts'
import { cacheScriptOf } from './script.ts'
import { PLANTED_BUGS, replaceMethod } from './without.ts'

// After a change to the histories, `pnpm suite cached-reads --without NAME --from 0` finds another seed.
it.each(Object.entries(PLANTED_BUGS))('the checker detects a cache without %s', async (_, { rule, seed, plant }) => {
  using _bug = plant()
  const { log } = await playCache(cacheScriptOf(seed, 300))
  expect(log.violations.map((violation) => violation.rule)).toContain(rule)
})

it.each([...new Set(Object.values(PLANTED_BUGS).map(({ seed }) => seed))])(
  'seed %i has no violation without a planted bug',
  async (seed) => {
    expect((await playCache(cacheScriptOf(seed, 300))).log.violations).toEqual([])
  },
)

it('refuses to plant a bug in a method that no longer exists', () => {
  const renamed = { name: 'Judge', prototype: {} as { judge(): void } }
  expect(() => replaceMethod(renamed, 'judge', () => {})).toThrow('Judge.judge(), which does not exist')
})
