import { describe, expect, it, vi } from 'vitest'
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

describe('the checker', () => {
  it.each([
    [
      'a stall cost a second read its result',
      () => vi.spyOn(CacheLag.prototype, 'recordLostAttempt').mockReturnValue(),
    ],
    ['a stall delayed a third read', () => vi.spyOn(CacheLag.prototype, 'recordSlowSuccess').mockReturnValue()],
    ['a healthy cache was bypassed', () => vi.spyOn(CacheLag.prototype, 'recordPromptSuccess').mockReturnValue()],
    ['a read failed without a warning', () => vi.spyOn(ReadPinning.prototype, 'recordSilence').mockReturnValue(false)],
  ])('finds that %s', async (rule, plantBug) => {
    using _ = plantBug()
    const found = []
    for (const seed of SEEDS) {
      found.push(...violationsOf(await playOnMock(programOf(seed))).filter((text) => text.startsWith(rule)))
      if (found.length > 0) break
    }
    expect(found).not.toEqual([])
  })
})
