import { expect, it } from 'vitest'
import { serverVersions } from '../../../packages/client/test/server-versions.ts'
import { playCache } from './play.ts'
import { cacheScriptOf } from './script.ts'

// `pnpm sessions --only cache --seed N` prints the history of a seed.
it.each(serverVersions.map((version, seed) => ({ ...version, seed })))(
  'cached reads keep their guarantees on $emulatedVersion (429 gate: $skipFallback) with seed $seed',
  async ({ seed }) => {
    const { violations, counts } = await playCache(cacheScriptOf(seed, 400))
    expect(violations).toEqual([])
    expect(counts.reads).toBeGreaterThan(100)
  },
)
