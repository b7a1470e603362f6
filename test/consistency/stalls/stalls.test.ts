import { expect, it, vi } from 'vitest'
import { CacheLag } from '../../../packages/client/src/session/tracker/cache-lag.ts'
import { ReadPinning } from '../../../packages/client/src/session/request/read-pinning.ts'
import { serverVersions } from '../../../packages/client/test/server-versions.ts'
import { violationsOf } from './judge.ts'
import { playOnMock } from './play.ts'
import { programOf } from './program.ts'

const SEEDS = Array.from({ length: 4 * serverVersions.length }, (_, seed) => seed)

// `pnpm suite stalls --seeds 1 --from N` prints every read of a seed that fails.
it.each(SEEDS)('a stall costs each client at most one read with seed %d', async (seed) => {
  expect(violationsOf(await playOnMock(programOf(seed)))).toEqual([])
})

// A change to the programs can hide a bug from its seed. Then try other seeds.
it.each([
  ['a stall cost a second read its result', 4, CacheLag.prototype, 'recordLostAttempt'],
  ['a stall delayed a third read', 1, CacheLag.prototype, 'recordSlowSuccess'],
  ['a healthy cache was bypassed', 0, CacheLag.prototype, 'recordPromptSuccess'],
  ['a read failed without a warning', 4, ReadPinning.prototype, 'recordSilence'],
])('the checker finds that %s with seed %d', async (rule, seed, owner, method) => {
  using _ = vi.spyOn(owner as unknown as Record<string, () => void>, method).mockReturnValue()
  expect(violationsOf(await playOnMock(programOf(seed)))).toContainEqual(expect.stringContaining(rule))
})
