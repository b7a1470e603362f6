import { expect, it } from 'vitest'
import { serverVersions } from '../../../packages/client/test/server-versions.ts'
import { playCache } from './play.ts'
import { describeViolations } from './report.ts'
import { cacheScriptOf } from './script.ts'

const scripts = Array.from({ length: serverVersions.length }, (_, seed) => cacheScriptOf(seed, 200))

// `pnpm suite cached-reads --steps 200 --seed N` prints the history of a seed.
it.each(scripts)(
  'cached reads keep their guarantees and cost rules with seed $seed: $profile, on $emulatedVersion',
  async (script) => {
    const { story } = await playCache(script)
    expect(describeViolations(script.seed, story).join('\n\n')).toBe('')
    expect(story.counts.reads).toBeGreaterThan(50)
  },
)
