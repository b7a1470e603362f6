import { expect, it, vi } from 'vitest'
import { Call } from '../../../packages/client/src/session/request/call.ts'
import { DoubtfulWrites } from '../../../packages/client/src/session/request/doubtful-writes.ts'
import { STACKS } from './clients.ts'
import { play } from './play.ts'

const RUNS = Object.entries(STACKS).flatMap(([name, { hasOwnRetries }]) =>
  (hasOwnRetries ? [0, 1] : [0]).map((seed) => ({ name, seed })),
)

it.each(RUNS)(
  '$name outlasts outages without a repeated write with seed $seed',
  { timeout: 60_000 },
  async ({ name, seed }) => {
    expect(await play(name, seed)).toEqual([])
  },
)

const treatAs = (verb: 'get' | 'create') =>
  vi.spyOn(Call.prototype, 'policyState').mockReturnValue({ verb, replayable: true, earlier: 0 })

it.each([
  ['a write was applied twice', 'fetch', () => treatAs('get')],
  ['a call failed', 'fetch', () => treatAs('create')],
  ['although its error denies', 'fetch', () => vi.spyOn(DoubtfulWrites.prototype, 'record').mockReturnValue(false)],
])('the checker finds that %s', { timeout: 60_000 }, async (rule, name, breakClient) => {
  using _ = breakClient()
  expect(await play(name, 0)).toContainEqual(expect.stringContaining(rule))
})
