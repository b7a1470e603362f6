// Runs each consistency checker with one seed, for `pnpm test`. The checkers' folders have more seeds and self-tests.
import { expect, it } from 'vitest'
import { playCache } from './cache/play.ts'
import { describeViolations } from './cache/report.ts'
import { cacheScriptOf } from './cache/script.ts'
import { violationsOf as mixedViolationsOf } from './mixed-faults/judge.ts'
import { playOnMock as playMixedFaults } from './mixed-faults/play.ts'
import { programOf as mixedFaultsOf } from './mixed-faults/program.ts'
import { play } from './sessions/play.ts'
import { scriptOf } from './sessions/script.ts'
import { violationsOf } from './stalls/judge.ts'
import { playOnMock } from './stalls/play.ts'
import { programOf } from './stalls/program.ts'
import { InProcessCluster } from './stress/in-process.ts'
import { plansOf } from './stress/plan.ts'
import { Stress } from './stress/stress.ts'
import { orderViolationsOf } from './write-order/judge.ts'
import { WRITERS, playWrites } from './write-order/play.ts'
import { programOf as writesOf } from './write-order/program.ts'

const SEED = 1000
/** A seed whose script includes views of several namespaces. */
const MULTI_NAMESPACE_SEED = 1020
/** A seed whose writes meet an outage and the write limit. */
const WRITE_ORDER_SEED = 1003

it(`sessions keep their guarantees with seed ${SEED}`, async () => {
  const { violations, counts } = await play(scriptOf(SEED, 500))
  expect(violations).toEqual([])
  expect(counts.reads).toBeGreaterThan(50)
})

it(`reads outlast a stall with seed ${SEED}`, async () => {
  const pairs = await playOnMock(programOf(SEED, {}))
  expect(violationsOf(pairs)).toEqual([])
  expect(pairs.length).toBeGreaterThan(50)
})

it.each(['axios', 'fetch', 'KubeClient'] as const)(`%s outlasts a mix of faults with seed ${SEED}`, async (client) => {
  const history = await playMixedFaults(client, mixedFaultsOf(SEED))
  expect(mixedViolationsOf(history)).toEqual([])
  expect(history.attempts.length).toBeGreaterThan(history.calls.length)
})

it(`reads from views keep their guarantees and cost rules with seed ${MULTI_NAMESPACE_SEED}`, async () => {
  const { log } = await playCache(cacheScriptOf(MULTI_NAMESPACE_SEED, 200))
  expect(describeViolations(MULTI_NAMESPACE_SEED, log).join('\n\n')).toBe('')
  expect(log.counts.reads).toBeGreaterThan(50)
})

it.each(Object.keys(WRITERS))(`%s keeps the order of writes with seed ${WRITE_ORDER_SEED}`, async (writer) => {
  const history = await playWrites(writer, writesOf(WRITE_ORDER_SEED))
  expect(orderViolationsOf(history)).toEqual([])
  expect(history.applied.length).toBeGreaterThan(10)
})

it(`replicas of the mock server behave as one with seed ${SEED}`, async () => {
  await using cluster = new InProcessCluster(3)
  const [plan] = plansOf(SEED, 1, 60)
  const { violations } = await new Stress(cluster).play(plan!)
  expect(violations).toEqual([])
})
