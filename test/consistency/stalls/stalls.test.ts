import { expect, it, vi } from 'vitest'
import { CacheObserver } from '../../../packages/client/src/session/pin/cache-observer.ts'
import { Call } from '../../../packages/client/src/session/request/call.ts'
import { CacheHealth } from '../../../packages/client/src/session/tracker/cache-health.ts'
import { ProbeQueue } from '../../../packages/client/src/retry/probe-queue.ts'
import { serverVersions } from '../../../packages/client/test/server-versions.ts'
import { violationsOf } from './judge.ts'
import { playOnMock } from './play.ts'
import { programOf } from './program.ts'

const SEEDS = Array.from({ length: 4 * serverVersions.length }, (_, seed) => seed)

// `pnpm suite stalls --seeds 1 --from N` prints every read of a seed that fails.
it.each(SEEDS)('a stall costs each client at most one read with seed %d', async (seed) => {
  expect(violationsOf(await playOnMock(programOf(seed)))).toEqual([])
})

// Each search starts at a seed that is known to expose the fault, and tries the others only if that one does not.
it.each([
  ['a stall cost a second read its result', 9, () => vi.spyOn(CacheHealth.prototype, 'shareWith').mockReturnValue()],
  ['a stall delayed a third read', 6, () => vi.spyOn(CacheHealth.prototype, 'record').mockReturnValue()],
  ['a healthy cache was bypassed', 0, () => vi.spyOn(CacheObserver.prototype, 'recordSuccess').mockReturnValue()],
  [
    'a read failed without a warning',
    36,
    () => vi.spyOn(CacheObserver.prototype, 'recordSilence').mockReturnValue(false),
  ],
  ['a read failed although it had time', 5, () => vi.spyOn(Call.prototype, 'override').mockReturnValue(undefined)],
  ['a Retry-After that fits was not', 3, () => vi.spyOn(ProbeQueue.prototype, 'waitForTurn').mockResolvedValue(false)],
  [
    'a Retry-After was cut short',
    0,
    () =>
      vi
        .spyOn(Call.prototype, 'override')
        .mockImplementation((_, step) => ('ms' in step ? { ...step, ms: 100 } : step)),
  ],
  ['a timeout hid the attempts', 3, () => vi.spyOn(Call.prototype, 'triesSoFar', 'get').mockReturnValue(undefined)],
])('the checker finds that %s', { timeout: 120_000 }, async (rule, firstSeed, breakClient) => {
  using _ = breakClient()
  let found: string | undefined
  for (const seed of [firstSeed, ...SEEDS])
    found ??= violationsOf(await playOnMock(programOf(seed))).find((each) => each.startsWith(rule))
  expect(found).toBeDefined()
})
