import { describe, expect, it } from 'vitest'
import type { Outcome } from '../retry/classify.ts'
import { type Decision, type PolicyState, decide } from './released-policy.ts'

const fresh: PolicyState = {
  verb: 'list',
  replayable: true,
  pinned: true,
  last: false,
  fallback: 'unpin',
  earlier: 0,
  remainingMs: 30_000,
  random: 0,
}
const behind: Outcome = { kind: 'behind', hintMs: 1000 }
const farBehind: Outcome = { kind: 'behind', hintMs: 1001 }
const hiddenTimeout = { hasHiddenTimeout: true }
const storageBehind: Outcome = { kind: 'storage-behind' }
const throttled = (hintMs?: number): Outcome => ({ kind: 'throttled', hintMs })
const unavailable: Outcome = { kind: 'unavailable' }
const surface: Decision = { action: 'surface', ms: 0 }
const giveUp: Decision = { action: 'give-up', ms: 0 }
const wait = (ms: number): Decision => ({ action: 'wait', ms })
const unpin = (ms: number): Decision => ({ action: 'unpin', ms })
const storageThrottles: Outcome = { kind: 'storage-behind', hintMs: 2000 }
const timeout = (timeoutMs: number): Partial<PolicyState> => ({
  pinTime: { elapsedMs: 1000, timeoutMs, pinTimeoutMs: Infinity },
})

const table: readonly [string, Partial<PolicyState>, Outcome, Decision][] = [
  ['surfaces success', {}, { kind: 'ok' }, surface],
  ['surfaces what is plainly wrong', {}, { kind: 'failed' }, surface],
  ['surfaces gone', {}, { kind: 'gone', continueToken: 'x' }, surface],

  ['waits out a GET’s hint once', { verb: 'get' }, behind, wait(1000)],
  ['then reads the object unpinned at once', { verb: 'get', earlier: 1 }, behind, unpin(0)],
  ['and surfaces what that says', { verb: 'get', earlier: 2, last: true, pinned: false }, behind, giveUp],
  ['waits out a LIST’s hint', { earlier: 0 }, behind, wait(1000)],
  ['waits out a LIST’s hint four times', { earlier: 3 }, behind, wait(1000)],
  ['then lists unpinned', { earlier: 4 }, behind, unpin(0)],
  ['spreads the unpinned lists over a second', { earlier: 4, random: 0.7 }, behind, unpin(700)],
  ['surfaces instead with fallback: error', { earlier: 4, fallback: 'error' }, behind, giveUp],
  ['surfaces a caller’s own pin in the end', { earlier: 4, pinned: false }, behind, giveUp],
  ['adds jitter above the hint only', { random: 0.999 }, behind, wait(1500)],
  ['reads unpinned at once when a hint goes beyond the deadline', { remainingMs: 999 }, behind, unpin(0)],
  ['or surfaces it', { remainingMs: 999, fallback: 'error' }, behind, giveUp],
  ['asks again without a pin that was refused', {}, { kind: 'rejected' }, unpin(0)],
  ['whatever the fallback', { fallback: 'error' }, { kind: 'rejected' }, unpin(0)],
  ['keeps jitter within the deadline', { remainingMs: 1200, random: 0.9 }, behind, wait(1200)],
  ['keeps the spread within the deadline', { earlier: 4, random: 0.7, remainingMs: 300 }, behind, unpin(300)],
  ['lists unpinned past the deadline, at once', { earlier: 4, remainingMs: -1, random: 0.7 }, behind, unpin(0)],
  ['does not retry a write that is told "behind"', { verb: 'update', pinned: false }, behind, giveUp],

  ['unpins instead of waiting over a second under a hidden timeout', hiddenTimeout, farBehind, unpin(0)],
  ['waits exactly a second under a hidden timeout', hiddenTimeout, behind, wait(1000)],
  ['waits over a second without a hidden timeout', {}, farBehind, wait(1001)],
  ['waits over a second with fallback: error', { ...hiddenTimeout, fallback: 'error' }, farBehind, wait(1001)],
  ['waits over a second for a caller’s own pin', { ...hiddenTimeout, pinned: false }, farBehind, wait(1001)],

  ['reads unpinned at once when the storage is behind', {}, storageBehind, unpin(0)],
  ['the same for a GET', { verb: 'get' }, storageBehind, unpin(0)],
  ['surfaces it when nobody pinned', { pinned: false }, storageBehind, giveUp],
  ['surfaces the storage behind with fallback: error', { fallback: 'error' }, storageBehind, giveUp],
  ['waits out a 429 before it unpins', { status: 429 }, storageThrottles, unpin(2000)],
  ['unpins at once if that exceeds the deadline', { status: 429, remainingMs: 1999 }, storageThrottles, unpin(0)],
  ['waits if the timeout allows it', { status: 429, remainingMs: 0, ...timeout(5000) }, storageThrottles, unpin(2000)],
  ['gives up if the wait exceeds the timeout', { status: 429, ...timeout(2500) }, storageThrottles, giveUp],

  ['waits out a 429 on a read', {}, throttled(2000), wait(2000)],
  ['waits out a 429 on a write', { verb: 'update', pinned: false }, throttled(2000), wait(2000)],
  ['surfaces a 429 whose body cannot be sent again', { verb: 'update', replayable: false }, throttled(2000), giveUp],
  ['backs off a read after a 429 without a hint', {}, throttled(), wait(500)],
  ['doubles that', { earlier: 2 }, throttled(), wait(2000)],
  ['backs off from a repeated Retry-After: 0', { earlier: 1 }, throttled(0), wait(1000)],
  ['surfaces a write’s 429 without a hint', { verb: 'update' }, throttled(), giveUp],
  ['surfaces the eleventh 429 without Retry-After', { earlier: 10 }, throttled(), giveUp],
  ['honours Retry-After any number of times', { earlier: 99 }, throttled(1000), wait(1000)],
  ['retries a write at once on Retry-After: 0', { verb: 'update' }, throttled(0), wait(0)],
  ['honours Retry-After on the last read', { last: true, pinned: false }, throttled(1000), wait(1000)],
  ['surfaces any other 429 on the last read', { last: true, pinned: false }, throttled(), giveUp],

  ['sends a read again when unavailable', {}, unavailable, wait(250)],
  ['backs off', { earlier: 2 }, unavailable, wait(1000)],
  ['gives up after three', { earlier: 3 }, unavailable, giveUp],
  ['surfaces a write that may have happened', { verb: 'update' }, unavailable, giveUp],
  ['honours a 503’s hint', {}, { kind: 'unavailable', hintMs: 5000 }, wait(5000)],
  ['gives the last read one try', { last: true, pinned: false }, unavailable, giveUp],
]

describe('the policy', () => {
  it.each(table)('%s', (_, state, outcome, decision) => {
    expect(decide({ ...fresh, ...state }, outcome)).toEqual(decision)
  })

  it('never asks again before a hint has passed', () => {
    for (let random = 0; random < 1; random += 0.05) {
      const decision = decide({ ...fresh, random }, behind)
      expect(decision.ms).toBeGreaterThanOrEqual(1000)
      expect(decision.ms).toBeLessThanOrEqual(1500)
    }
  })
})
