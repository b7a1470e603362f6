import { expect, it } from 'vitest'
import { SharedLists } from '../../../packages/client/src/cache/freshness/shared-lists.ts'
import { crowdScriptOf } from './crowds.ts'
import { playCache } from './play.ts'
import { describeViolations } from './report.ts'
import { replaceMethod } from './without.ts'

// `pnpm suite cached-reads --crowds --steps 40 --seed N` prints the history of a seed. In seeds 79 and 95, the session
// folds a conflict just after the create that bounds it.
it.each([0, 1, 2, 4, 5, 6, 56, 79, 95])('crowds keep the guarantees under long faults with seed %i', async (seed) => {
  const { log } = await playCache(crowdScriptOf(seed, 40))
  expect(describeViolations(seed, log).join('\n\n')).toBe('')
  expect(log.counts.reads).toBeGreaterThan(50)
})

it('the checker detects a shared list that is too old for a caller', async () => {
  using _bug = replaceMethod(SharedLists, 'read', (read, namespace, _, ...rest) => read(namespace, 0, ...rest))
  const { log } = await playCache(crowdScriptOf(56, 40))
  expect(log.violations.map(({ rule }) => rule)).toContain('guarantee 1')
})
