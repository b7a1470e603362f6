// Runs each consistency checker with one seed, for `pnpm test`. The checkers' folders have more seeds and self-tests.
import { expect, it } from 'vitest'
import { playCache } from './cache/play.ts'
import { describeViolations } from './cache/report.ts'
import { cacheScriptOf } from './cache/script.ts'
import { play } from './sessions/play.ts'
import { scriptOf } from './sessions/script.ts'
import { violationsOf } from './stalls/judge.ts'
import { playOnMock } from './stalls/play.ts'
import { programOf } from './stalls/program.ts'
import { InProcessCluster } from './stress/in-process.ts'
import { plansOf } from './stress/plan.ts'
import { Stress } from './stress/stress.ts'

const SEED = 1000
/** A seed whose script includes views of several namespaces. */
const MULTI_NAMESPACE_SEED = 1004

it(`sessions keep their guarantees with seed ${SEED}`, async () => {
  const { violations, counts } = await play(scriptOf(SEED, 500))
  expect(violations).toEqual([])
  expect(counts.reads).toBeGreaterThan(50)
})

it(`a stall costs a session at most one read with seed ${SEED}`, async () => {
  const pairs = await playOnMock(programOf(SEED))
  expect(violationsOf(pairs)).toEqual([])
  expect(pairs.length).toBeGreaterThan(50)
})

it(`cached reads keep their guarantees and cost rules with seed ${MULTI_NAMESPACE_SEED}`, async () => {
  const { log } = await playCache(cacheScriptOf(MULTI_NAMESPACE_SEED, 200))
  expect(describeViolations(MULTI_NAMESPACE_SEED, log).join('\n\n')).toBe('')
  expect(log.counts.reads).toBeGreaterThan(50)
})

it(`replicas of the mock server behave as one with seed ${SEED}`, async () => {
  await using cluster = new InProcessCluster(3)
  const [plan] = plansOf(SEED, 1, 60)
  const { violations } = await new Stress(cluster).play(plan!)
  expect(violations).toEqual([])
})
