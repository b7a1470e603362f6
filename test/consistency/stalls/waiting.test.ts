import { expect, it, onTestFinished, vi } from 'vitest'
import { CacheObserver } from '../../../packages/client/src/session/pin/cache-observer.ts'
import { ListLine } from '../../../packages/client/src/session/pin/list-line.ts'
import { playCrowd, playLateCrowd } from './crowd.ts'
import { violationsOf } from './judge.ts'
import { playOnMock } from './play.ts'
import { type Program, programOf, resilientProgramOf, withSteadyLag } from './program.ts'
import { mockServer } from './servers.ts'

vi.setConfig({ testTimeout: 120_000 })

function crowdOnMock(program: Program, seed: number, play = playCrowd) {
  const server = mockServer(program)
  onTestFinished(() => server.close())
  return server.run(play(program, server, seed))
}

it.each([0, 1, 2, 3, 4, 9, 14, 19, 24])('overlapping reads outlast a stall with seed %d', async (seed) => {
  expect(await crowdOnMock(programOf(seed), seed)).toEqual([])
  expect(await crowdOnMock(resilientProgramOf(seed), seed)).toEqual([])
})

it.each([4, 9, 14, 19, 24, 34, 59])('lists that start after a 504 wait in the client with seed %d', async (seed) => {
  expect(await crowdOnMock(programOf(seed), seed, playLateCrowd)).toEqual([])
  expect(await crowdOnMock(resilientProgramOf(seed), seed, playLateCrowd)).toEqual([])
})

it('the checker finds that lists wait at the server without the line', async () => {
  using _ = vi.spyOn(ListLine.prototype, 'enter').mockReturnValue()
  const violations = await crowdOnMock(resilientProgramOf(4), 4, playLateCrowd)
  expect(violations).toEqual([expect.stringContaining('lists waited at the server at once')])
})

it.each([4, 9])('the recommended session waits out a steady lag with seed %d', async (seed) => {
  expect(violationsOf(await playOnMock(withSteadyLag(resilientProgramOf(seed), seed)))).toEqual([])
})

it("the checker finds that another read's 504 ends a wait", async () => {
  const { report } = CacheObserver.prototype
  using _ = vi.spyOn(CacheObserver.prototype, 'report').mockImplementation(function (this: CacheObserver, version) {
    const cache = report.call(this, version)
    return { ...cache, missedForMs: cache.isBehind ? Infinity : 0 }
  })
  expect(await crowdOnMock(programOf(4), 4)).toContainEqual(expect.stringContaining('left the cache'))
})

it('the checker requires the warning of a lasting stall', async () => {
  const program = resilientProgramOf(4)
  const step = {
    writes: ['create'],
    pauseMs: 0,
    read: 'cached list',
    limit: undefined,
    fault: undefined,
    replica: 0,
  } as const
  const episode = { condition: { kind: 'frozen', ms: Infinity }, steps: [step, step], isRested: false } as const
  const pairs = await playOnMock({ ...program, episodes: [episode] })
  expect(violationsOf(pairs)).toEqual([])
  const withWarnings = (after: number) =>
    violationsOf(pairs.map((pair) => ({ ...pair, stallWarnings: { before: 0, after } })))
  expect(withWarnings(0)).toContainEqual(expect.stringContaining('a lasting stall was silent'))
  expect(withWarnings(2)).toContainEqual(expect.stringContaining('reported early or twice'))
})

it('the checker finds that the default mode does not wait', async () => {
  const program = withSteadyLag(programOf(4), 4)
  const pairs = await playOnMock({ ...program, fallback: 'unpin' })
  const rules = violationsOf(pairs.map((pair) => ({ ...pair, program }))).map((each) => each.split(':')[0])
  expect(rules).toContain('a waiting read dropped its pin early')
})
