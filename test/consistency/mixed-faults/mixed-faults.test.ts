import { describe, expect, it } from 'vitest'
import { CLIENTS } from '../wiring/senders.ts'
import { violationsOf } from './judge.ts'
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

  it('reports an applied write that has failed as unsent', async () => {
    const history = await playOnMock('fetch', SCENARIOS['refused connections, and then lasting throttling'])
    history.attempts[0]!.isApplied = true
    expect(violationsOf(history)).toEqual([expect.stringContaining('failed as unsent')])
  })
})
