import { expect, it } from 'vitest'
import type { Outcome } from '../../failures/classify.ts'
import { type RequestState, type Step, nextDelay } from './policy.ts'

interface Situation extends Partial<RequestState> {
  readonly maxWaitMs?: number
  readonly waitForServerMs?: number
  readonly random?: number
}

function stepAfter(outcome: Outcome, situation: Situation): Step {
  const { maxWaitMs = 30_000, waitForServerMs = 60_000, random = 0, ...request } = situation
  const limits = { timeoutMs: Infinity, maxWaitMs, failureMs: maxWaitMs, waitForServerMs }
  return nextDelay(
    outcome,
    { verb: 'list', replayable: true, earlier: 0, ...request },
    { limits, elapsedMs: 0, random },
  )
}

const behind: Outcome = { kind: 'behind', retryAfterMs: 1000 }
const throttled = (retryAfterMs?: number): Outcome => ({ kind: 'throttled', retryAfterMs })
const unavailable: Outcome = { kind: 'unavailable' }
const surface: Step = { action: 'surface' }
const noRetry: Step = { action: 'give-up', reason: 'policy' }
const wait = (ms: number): Step => ({ action: 'wait', ms })

it.each<[string, Situation, Outcome, Step]>([
  ['returns a permanent failure', {}, { kind: 'failed' }, surface],
  ['returns a 410', {}, { kind: 'gone', continueToken: 'x' }, surface],

  ["retries a waiting read's 504 any number of times", { earlier: 99, waitsForVersion: true }, behind, wait(1000)],
  ["retries another get's 504 once", { verb: 'get' }, behind, wait(1000)],
  ["returns another get's second 504", { verb: 'get', earlier: 1 }, behind, noRetry],
  ["retries another list's 504 four times", { earlier: 3 }, behind, wait(1000)],
  ["returns another list's fifth 504", { earlier: 4 }, behind, noRetry],
  ["returns a write's 504", { verb: 'update' }, behind, noRetry],
  ['does not wait for a version that storage lacks', {}, { kind: 'storage-behind' }, noRetry],
  ['adds jitter only above Retry-After', { random: 0.999 }, behind, wait(1500)],
  ['keeps the jitter within maxWaitMs', { maxWaitMs: 1200, random: 0.9 }, behind, wait(1200)],
  ['gives up if Retry-After exceeds maxWaitMs', { maxWaitMs: 999 }, behind, { action: 'give-up', reason: 'deadline' }],

  ["waits out a read's 429", {}, throttled(2000), wait(2000)],
  ["waits out a write's 429", { verb: 'update' }, throttled(2000), wait(2000)],
  ['returns a 429 if the body cannot be resent', { verb: 'update', replayable: false }, throttled(2000), noRetry],
  ["backs off after a read's 429 without Retry-After", {}, throttled(), wait(500)],
  ['doubles that delay', { earlier: 2 }, throttled(), wait(2000)],
  ['returns the eleventh 429 without Retry-After', { earlier: 10 }, throttled(), noRetry],
  ["returns a write's 429 without Retry-After", { verb: 'update' }, throttled(), noRetry],
  ['honours Retry-After any number of times', { earlier: 99 }, throttled(1000), wait(1000)],
  ['retries a write at once after Retry-After: 0', { verb: 'update' }, throttled(0), wait(0)],
  ['backs off after a repeated Retry-After: 0', { earlier: 1 }, throttled(0), wait(1000)],

  ['retries a read if the server is unavailable', {}, unavailable, wait(250)],
  ['backs off to a second during an outage', { earlier: 9 }, unavailable, wait(1000)],
  ['gives up after three retries with waitForServerMs: 0', { earlier: 3, waitForServerMs: 0 }, unavailable, noRetry],
  ['does not retry a write that may have been applied', { verb: 'update' }, unavailable, noRetry],
  ["honours a 503's Retry-After", {}, { kind: 'unavailable', retryAfterMs: 5000 }, wait(5000)],
])('the policy %s', (_, situation, outcome, step) => {
  expect(stepAfter(outcome, situation)).toMatchObject(step)
})
