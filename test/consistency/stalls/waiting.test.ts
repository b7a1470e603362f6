import { expect, it, onTestFinished, vi } from 'vitest'
import { ListLine } from '../../../packages/client/src/session/pin/list-line.ts'
import { Pin } from '../../../packages/client/src/session/pin/pin.ts'
import { CacheHealth } from '../../../packages/client/src/session/tracker/cache-health.ts'
import { playCrowd, playLateCrowd } from './crowd.ts'
import { violationsOf } from './judge.ts'
import { type Pair, playOnMock } from './play.ts'
import { type Program, type ProgramOptions, type Step, programOf, withSteadyLag } from './program.ts'
import { mockServer } from './servers.ts'

vi.setConfig({ testTimeout: 120_000 })

function crowdOnMock(program: Program, seed: number, play = playCrowd) {
  const server = mockServer(program)
  onTestFinished(() => server.close())
  return server.run(play(program, server, seed))
}

it.each([0, 1, 2, 3, 4, 5, 7, 9, 14, 19, 24])('overlapping reads outlast a stall with seed %d', async (seed) => {
  expect(await crowdOnMock(programOf(seed), seed)).toEqual([])
})

it.each([4, 9, 14, 19, 24, 34, 59])('lists that start after a 504 wait in the client with seed %d', async (seed) => {
  expect(await crowdOnMock(programOf(seed, {}), seed, playLateCrowd)).toEqual([])
  expect(await crowdOnMock(programOf(seed, { fallback: 'error' }), seed, playLateCrowd)).toEqual([])
})

it('the checker finds that lists wait at the server without the line', async () => {
  using _ = vi.spyOn(ListLine.prototype, 'enter').mockReturnValue()
  const violations = await crowdOnMock(programOf(4, {}), 4, playLateCrowd)
  expect(violations).toEqual([expect.stringContaining('lists waited at the server at once')])
})

it.each([4, 9])('a session without options waits out a steady lag with seed %d', async (seed) => {
  expect(violationsOf(await playOnMock(withSteadyLag(programOf(seed, {}), seed)))).toEqual([])
})

it("the checker finds that another read's 504 ends a wait", async () => {
  using _ = vi.spyOn(CacheHealth.prototype, 'missedForMs').mockReturnValue(Infinity)
  expect(await crowdOnMock(programOf(4, {}), 4)).toContainEqual(expect.stringContaining('left the cache'))
})

const POLL: Step = {
  writes: ['create'],
  pauseMs: 0,
  read: 'cached list',
  limit: undefined,
  fault: undefined,
  replica: 0,
}

function pollFrozenCache(options: ProgramOptions, step = POLL): Promise<Pair[]> {
  const episode = { condition: { kind: 'frozen', ms: Infinity }, steps: [step, step], isRested: false } as const
  return playOnMock({ ...programOf(4, options), episodes: [episode] })
}

it('the checker requires the warning of a lasting stall', async () => {
  const pairs = await pollFrozenCache({})
  expect(violationsOf(pairs)).toEqual([])
  const withWarnings = (after: number) =>
    violationsOf(pairs.map((pair) => ({ ...pair, stallWarnings: { before: 0, after } })))
  expect(withWarnings(0)).toContainEqual(expect.stringContaining('a lasting stall was silent'))
  expect(withWarnings(2)).toContainEqual(expect.stringContaining('reported early or twice'))
})

it('the checker requires the warning of a read that times out on its pin', async () => {
  const pairs = await pollFrozenCache({}, { ...POLL, limit: { kind: 'AbortSignal.timeout', ms: 5000 } })
  expect(violationsOf(pairs)).toEqual([])
  const silent = pairs.map((pair) => ({ ...pair, hasWarned: false }))
  expect(violationsOf(silent)).toContainEqual(expect.stringContaining('timed out on its pin without a warning'))
})

it.each([
  { actual: { fallback: 'unpin' }, judged: {} },
  { actual: {}, judged: { fallback: 'error' } },
] as const)('the checker finds that $actual drops a pin that $judged must keep', async ({ actual, judged }) => {
  const pairs = await pollFrozenCache(actual)
  const violations = violationsOf(pairs.map((pair) => ({ ...pair, program: { ...pair.program, options: judged } })))
  expect(violations).toContainEqual(expect.stringContaining('a waiting read dropped its pin early'))
})

it("the checker finds that fallback: 'error' fails at the first 504", async () => {
  expect(violationsOf(await pollFrozenCache({ fallback: 'error' }))).toEqual([])
  const lost = { reason: 'missed', fallsBack: false, hasMissed: true, survives: () => false } as const
  using _ = vi.spyOn(Pin.prototype, 'riskOf').mockReturnValue(lost)
  const violations = violationsOf(await pollFrozenCache({ fallback: 'error' }))
  expect(violations).toContainEqual(expect.stringContaining('a waiting read gave up early'))
})
