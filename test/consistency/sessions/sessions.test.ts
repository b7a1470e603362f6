import { describe, expect, it } from 'vitest'
import { serverVersions } from '../../../packages/client/test/support/clusters/server-versions.ts'
import { play } from './play.ts'
import { scriptOf, steadyLagScriptOf, withFewObjects } from './script.ts'

const READS = 20_000
const PARTS = 2 * serverVersions.length

// `pnpm suite sessions --seed N` prints the full log of a failing seed.
it.each([...serverVersions, ...serverVersions].map((version, from) => ({ ...version, from })))(
  'sessions keep their guarantees in random histories on $emulatedVersion (429 gate: $skipFallback) from seed $from',
  async ({ from }) => {
    let reads = 0
    for (let seed = from; reads < READS / PARTS; seed += PARTS) {
      const { violations, counts } = await play(scriptOf(seed, 500))
      expect({ seed, violations }).toEqual({ seed, violations: [] })
      reads += counts.reads
    }
  },
)

describe.each([{}, { fallback: 'unpin' }, { fallback: 'error' }] as const)('with the options %j', (options) => {
  it.each([0, 3, 6, 9, 12, 15])('sessions keep their guarantees with a small maxObjects and seed %i', async (seed) => {
    expect((await play({ ...withFewObjects(scriptOf(seed, 500), seed), options })).violations).toEqual([])
  })

  // The second seed opens a watch with resourceVersion=0 on a stalled cache. Replay a seed with `--steady-lag`.
  it.each([0, 673_560_909])('sessions keep their guarantees under a steady lag with seed %i', async (seed) => {
    expect((await play({ ...steadyLagScriptOf(seed, 500), options })).violations).toEqual([])
  })
})
