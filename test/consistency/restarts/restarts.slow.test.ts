import { expect, it, vi } from 'vitest'
import { FetchRequest } from '../../../packages/client/src/adapters/fetch/request.ts'
import { OutageDetector } from '../../../packages/client/src/session/retry/outage-detector.ts'
import { HeldWrite } from '../../../packages/client/src/session/call/write/held-write.ts'
import { WriteCall } from '../../../packages/client/src/session/call/write/write-call.ts'
import { DoubtfulWrites } from '../../../packages/client/src/session/call/write/doubtful-writes.ts'
import { STACKS } from './clients.ts'
import { GATEWAY_PHASES, PHASES } from './failing-server.ts'
import { playOverSockets } from './play.ts'
import { TIMED_STACKS, playTimed } from './timed.ts'

// Odd seeds have `waitForServerMs: 0` for a library with its own retries.
const RUNS = Object.entries(STACKS).flatMap(([name, { hasOwnRetries }]) =>
  (hasOwnRetries ? [0, 1] : [0]).map((seed) => ({ name, seed })),
)

it.each(RUNS)(
  '$name outlasts outages without a repeated write with seed $seed',
  { timeout: 120_000 },
  async ({ name, seed }) => {
    expect(await playOverSockets(name, seed)).toEqual([])
  },
)

it.each(Object.keys(STACKS))('%s holds writes back behind a gateway', { timeout: 120_000 }, async (name) => {
  expect(await playOverSockets(name, 2, GATEWAY_PHASES)).toEqual([])
})

it.each(Object.keys(TIMED_STACKS).map((name, seed) => ({ name, seed })))(
  '$name loses only the first writes of an interruption with seed $seed',
  { timeout: 120_000 },
  async ({ name, seed }) => {
    expect(await playTimed(name, seed)).toEqual([])
  },
)

const treatAs = (verb: 'get' | 'create') =>
  vi.spyOn(WriteCall.prototype, 'describeFailure').mockReturnValue({ verb, replayable: true, earlier: 0 })

it.each([
  ['a write was applied twice', 'fetch', () => treatAs('get')],
  ['a call failed', 'fetch', () => treatAs('create')],
  ['although its error denies', 'fetch', () => vi.spyOn(DoubtfulWrites.prototype, 'record').mockReturnValue(false)],
])('the checker finds that %s', { timeout: 60_000 }, async (rule, name, breakClient) => {
  using _ = breakClient()
  expect(await playOverSockets(name, 0, PHASES)).toContainEqual(expect.stringContaining(rule))
})

const neverHold = () => vi.spyOn(HeldWrite, 'of').mockReturnValue(undefined)
const alwaysDoubt = () => vi.spyOn(DoubtfulWrites.prototype, 'record').mockReturnValue(true)

it.each([
  ['sent into a known interruption', neverHold],
  ['never sent is in doubt', alwaysDoubt],
  [
    'lacked the credentials',
    () =>
      vi.spyOn(FetchRequest.prototype, 'initForGet').mockReturnValue({ headers: { authorization: 'Bearer admin' } }),
  ],
])('the checker finds "%s" behind a gateway', { timeout: 60_000 }, async (rule, breakClient) => {
  using _ = breakClient()
  const violations = await playOverSockets('fetch', 2, GATEWAY_PHASES)
  expect(violations).toContainEqual(expect.stringContaining(rule))
})

it.each([
  ['sent into a known interruption', {}, neverHold],
  ['a call failed', { waitForServerMs: 2000 }, undefined],
  ['never sent is in doubt', { waitForServerMs: 2000 }, alwaysDoubt],
  ['a write was sent twice', {}, () => treatAs('get')],
  ['got an extra request', {}, () => vi.spyOn(OutageDetector.prototype, 'isUp').mockReturnValue(false)],
])('the timed checker finds "%s"', { timeout: 60_000 }, async (rule, options, breakClient) => {
  using _ = breakClient?.()
  expect(await playTimed('fetch', 0, { options, durationsMs: [5000] })).toContainEqual(expect.stringContaining(rule))
})
