import { expect, it } from 'vitest'
import { NOT_YET } from '../../../test/support/stubs/scripted.ts'
import { type AttemptResponse, classified, noResponse } from '../../failures/classify.ts'
import { type Decision, type FailedRequest, type PinAtRisk, type ServerState, decide } from './decide.ts'

type Situation = Partial<FailedRequest & ServerState> & { elapsedMs?: number }

const LIMITS = { timeoutMs: 120_000, maxWaitMs: 105_000, failureMs: 30_000, waitForServerMs: 60_000 }

const withRetryAfter = (seconds: number) => new Map([['retry-after', String(seconds)]])
const throttled = (seconds: number) => classified({ status: 429, headers: withRetryAfter(seconds) }, 0)
const hidden = classified({ status: 429, hasThrottlingText: true }, 0)
const bare429 = classified({ status: 429 }, 0)
const behind = classified({ status: 504, headers: withRetryAfter(1), body: NOT_YET.body }, 0, { source: 'pin' })
const forbidden = classified({ status: 403 }, 0)
const refused = noResponse(undefined, true)

function pin(fields: Partial<PinAtRisk> = {}): { pin: PinAtRisk } {
  return { pin: { reason: 'missed', fallsBack: true, hasMissed: true, survives: () => false, ...fields } }
}

const OUT_OF_TIME = { action: 'give-up', reason: 'deadline' } as const
const SURFACE = { action: 'surface' } as const
const FALL_BACK = { action: 'fall-back', ms: 0 } as const
const paced = (ms: number) => ({ action: 'wait', ms, pacing: 'resource' }) as const
const stillDown = (afterMs: number) => ({ action: 'give-up', reason: 'outage', afterMs }) as const
const BACKOFF = { action: 'wait', ms: 500, pacing: 'retry-budget' } as const

it.each<[string, AttemptResponse, Situation, Decision]>([
  ['an expired call gives up first of all', throttled(1), { isExpired: true, isOwnFault: true }, { step: OUT_OF_TIME }],
  [
    "the session's own fault is repaired at once, even without time",
    forbidden,
    { isOwnFault: true, retriesOnlyAfter429: true, elapsedMs: 110_000 },
    { step: { action: 'wait', ms: 0 } },
  ],
  ['an operation can ask for no retry before a 429', refused, { retriesOnlyAfter429: true }, { step: SURFACE }],
  [
    'that operation is retried after a 429',
    throttled(1),
    { retriesOnlyAfter429: true, hasThrottled: true },
    { step: paced(1000) },
  ],
  ["a transport's timeout is final", noResponse(new Error('timeout')), {}, { step: SURFACE }],
  [
    'the first silence is retried for a token',
    noResponse(new Error('timeout')),
    { isFirstSilence: true },
    { step: { ...BACKOFF, ms: 250 }, withoutToken: { action: 'give-up', reason: 'retry-budget' } },
  ],
  ['a 403 is final', forbidden, {}, { step: SURFACE }],
  [
    "a starting server's 403 is an outage",
    forbidden,
    { isStarting: true },
    { step: { action: 'wait', ms: 250, pacing: 'outage' } },
  ],
  ['an outage is awaited', refused, {}, { step: { action: 'wait', ms: 250, pacing: 'outage', isDefaultRetry: true } }],
  ['a long outage is not', refused, { isDownForLong: true, elapsedMs: 300 }, { step: stillDown(0) }],
  ['a long outage still takes 250 ms', refused, { isDownForLong: true, elapsedMs: 10 }, { step: stillDown(240) }],
  [
    "a long outage ends a write's wait for a webhook",
    classified({ status: 500 }, 0),
    { isDownForLong: true, verb: 'create', refusal: 'admission' },
    { step: stillDown(250) },
  ],
  [
    'a write in doubt fails at once in a long outage, as in any other',
    refused,
    { isDownForLong: true, verb: 'create' },
    { step: { action: 'give-up', reason: 'policy' } },
  ],
  [
    'an operation with its own time keeps retrying in a long outage',
    refused,
    { isDownForLong: true, isLimitedByTime: true },
    { step: { action: 'wait', ms: 250, pacing: 'outage', isDefaultRetry: true } },
  ],
  ['a Retry-After that ends in time is awaited', throttled(32), { elapsedMs: 73_000 }, { step: paced(32_000) }],
  ['a Retry-After that ends too late is not', throttled(32), { elapsedMs: 73_001 }, { step: OUT_OF_TIME }],
  [
    'a write whose connection broke is not repeated',
    refused,
    { verb: 'create' },
    { step: { action: 'give-up', reason: 'policy' } },
  ],
  ['a pin that survives is retried', behind, pin({ survives: () => true }), { step: { action: 'wait', ms: 1000 } }],
  ['a missed pin falls back', behind, pin(), { step: FALL_BACK, dropReason: 'missed' }],
  [
    'a 504 falls back even after the time for retries',
    behind,
    { ...pin({ survives: () => true }), elapsedMs: 108_000 },
    { step: FALL_BACK, dropReason: 'missed' },
  ],
  [
    'a 429 after a 504 delays the consistent read by a moment at most',
    throttled(1),
    { ...pin(), elapsedMs: 105_000 },
    { step: { action: 'fall-back', ms: 1000 }, dropReason: 'missed' },
  ],
  [
    'a longer Retry-After ends that read',
    throttled(5),
    { ...pin(), elapsedMs: 105_000 },
    { step: OUT_OF_TIME, dropReason: 'missed' },
  ],
  ['a pin without a fallback gives up', behind, pin({ fallsBack: false }), { step: OUT_OF_TIME, dropReason: 'missed' }],
  [
    'a rejected pin falls back even then',
    classified({ status: 400 }, 0, { source: 'pin' }),
    pin({ reason: 'rejected', fallsBack: false }),
    { step: FALL_BACK, dropReason: 'rejected' },
  ],
  [
    'a 429 without Retry-After needs a token',
    bare429,
    {},
    { step: BACKOFF, withoutToken: { action: 'give-up', reason: 'retry-budget' } },
  ],
  ['a hidden Retry-After replaces a missing token', hidden, {}, { step: BACKOFF, withoutToken: paced(1000) }],
  [
    'a hidden Retry-After needs no token once the budget is empty',
    hidden,
    { isOutOfBudget: true, earlier: 40, elapsedMs: 60_000 },
    { step: paced(1000) },
  ],
  ['a hidden Retry-After outlasts the ten retries of the backoff', hidden, { earlier: 10 }, { step: paced(1000) }],
  ['a hidden Retry-After lets a write be repeated', hidden, { verb: 'create' }, { step: paced(1000) }],
])('%s', (_, failed, situation, expected) => {
  const { elapsedMs = 0, isStarting = false, hasThrottled = false, isDownForLong = false, ...given } = situation
  const request = { verb: 'list', replayable: true, earlier: 0, ...given } as const
  expect(
    decide(failed, request, { isStarting, hasThrottled, isDownForLong }, { limits: LIMITS, elapsedMs, random: 0 }),
  ).toEqual(expected)
})
