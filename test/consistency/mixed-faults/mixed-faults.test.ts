import { describe, expect, it } from 'vitest'
import { CLIENTS } from '../wiring/senders.ts'
import { violationsOf } from './judge.ts'
import { alwaysWaiting, longProgramOf, outageViolationsOf } from './long-outages.ts'
import { playOnMock } from './play.ts'
import { programOf } from './program.ts'
import { SCENARIOS } from './scenarios.ts'

const SEEDS = Array.from({ length: 8 }, (_, seed) => seed)

describe.each(CLIENTS)('%s', (client) => {
  it.each(Object.entries(SCENARIOS))('handles %s', async (_, program) => {
    expect(violationsOf(await playOnMock(client, program))).toEqual([])
  })

  it.each(SEEDS)('outlasts the faults of seed %i', async (seed) => {
    expect(violationsOf(await playOnMock(client, programOf(seed)))).toEqual([])
  })

  it.each(SEEDS)('waits once for each long outage of seed %i, and for every short one', async (seed) => {
    const play = () => playOnMock(client, longProgramOf(seed))
    const history = await play()
    expect(violationsOf(history)).toEqual([])
    expect(outageViolationsOf(history, await alwaysWaiting(play))).toEqual([])
  })
})

describe('the checker', () => {
  it.each([
    ['a stall under throttling', { maxWaitMs: 10_000, fallback: 'error' }, 'failed needlessly'],
    ['two saves while Retry-After doubles', { maxWaitMs: 30_000 }, 'failed needlessly'],
    ['refused connections, and then lasting throttling', { timeoutMs: Infinity }, 'outlasted its deadline'],
    ['a silent write', { timeoutMs: Infinity, maxWaitMs: 60_000 }, 'failed needlessly'],
    ['a shared read whose retry hangs', { timeoutMs: Infinity }, 'outlasted its deadline'],
  ] as const)('reports %s with %o', async (name, options, problem) => {
    const history = await playOnMock('fetch', SCENARIOS[name], options)
    expect(violationsOf(history)).toContainEqual(expect.stringContaining(problem))
  })

  it('reports a retry that precedes its Retry-After', async () => {
    const history = await playOnMock('fetch', SCENARIOS['two saves while Retry-After doubles'])
    const attempts = history.attempts.map((attempt) => ({ ...attempt, retryAfterMs: 2 * attempt.retryAfterMs! }))
    expect(violationsOf({ ...history, attempts })).toContainEqual(expect.stringContaining('despite a Retry-After'))
  })

  it('reports a call that waits for a long outage', async () => {
    const history = await alwaysWaiting(() => playOnMock('fetch', longProgramOf(1)))
    expect(outageViolationsOf(history, history)).toContainEqual(expect.stringContaining('waited again'))
  })

  it('reports a call that fails in a short outage', async () => {
    const play = (options = {}) => playOnMock('fetch', longProgramOf(0), options)
    const violations = outageViolationsOf(await play({ waitForServerMs: 5000 }), await play())
    expect(violations).toContainEqual(expect.stringContaining('although every outage was short'))
  })

  it('reports writes that are sent out of order, or again after a lost response', async () => {
    const history = await playOnMock('fetch', SCENARIOS['two saves while Retry-After doubles'])
    const attempts = history.attempts.toReversed().map((attempt) => ({ ...attempt, fault: 'lost' as const }))
    const violations = violationsOf({ ...history, attempts })
    expect(violations).toContainEqual(expect.stringContaining('was sent after the later call'))
    expect(violations).toContainEqual(expect.stringContaining('was sent again'))
  })

  it('reports an applied write that has failed as unsent', async () => {
    const history = await playOnMock('fetch', SCENARIOS['refused connections, and then lasting throttling'])
    history.attempts[0]!.isApplied = true
    expect(violationsOf(history)).toEqual([expect.stringContaining('failed as unsent')])
  })
})
