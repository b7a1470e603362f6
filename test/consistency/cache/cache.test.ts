import { describe, expect, it } from 'vitest'
import { serverVersions } from '../../../packages/client/test/support/clusters/server-versions.ts'
import { playCache } from './play.ts'
import { describeViolations } from './report.ts'
import { cacheScriptOf } from './script.ts'
import { steadyLagScriptOf } from './steady-lag.ts'

const scripts = Array.from({ length: serverVersions.length }, (_, seed) => cacheScriptOf(seed, 200))

// `pnpm suite cached-reads --steps 200 --seed N` prints the history of a seed.
it.each(scripts)(
  'reads from views keep their guarantees and cost rules with seed $seed: $profile, on $emulatedVersion, options: $options',
  async (script) => {
    const { log } = await playCache(script)
    expect(describeViolations(script.seed, log).join('\n\n')).toBe('')
    expect(log.counts.reads).toBeGreaterThan(50)
  },
)

describe.each([{}, { fallback: 'unpin' }] as const)('with the options %j', (options) => {
  // These seeds once found bugs. In one, a read waited for a write that began after the read. In the other, a conflict
  // recorded in a token caused both a GET and a list.
  it.each([700_496, 700_722])('the fault that seed %i found stays fixed', async (seed) => {
    const { log } = await playCache({ ...cacheScriptOf(seed, 300), options })
    expect(describeViolations(seed, log).join('\n\n')).toBe('')
  })

  // These use Kubernetes 1.37 and 1.38. Replay a seed with `--steady-lag --steps 200`.
  it.each([0, 3])('reads from views outlast a steady lag with seed %i', async (seed) => {
    const { log } = await playCache({ ...steadyLagScriptOf(seed, 200), options })
    expect(describeViolations(seed, log).join('\n\n')).toBe('')
    expect(log.lines).toContainEqual(expect.stringMatching(/GET .* → 429$/))
  })
})

it("does not let a watch's probe hide a list that is in flight", async () => {
  const { log } = await playCache(cacheScriptOf(58_233_003, 300))
  expect(describeViolations(58_233_003, log).join('\n\n')).toBe('')
})

// In this history, two views of a replaced cache and two of the current cache request one object at the same time.
it('counts the requests in flight separately for each cache of a replica', async () => {
  const { log } = await playCache(steadyLagScriptOf(5, 300))
  expect(describeViolations(5, log).join('\n\n')).toBe('')
})
