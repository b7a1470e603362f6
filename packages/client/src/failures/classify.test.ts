import { describe, expect, it } from 'vitest'
import { type Outcome, classified } from './classify.ts'

const NOW = Date.UTC(2026, 0, 1)

function outcome(code: number, body?: unknown, headers: Record<string, string> = {}): Outcome {
  return classified({ status: code, headers: new Headers(headers), body }, NOW).outcome
}

function pinnedOutcome(code: number, body?: unknown, headers: Record<string, string> = {}): Outcome {
  return classified({ status: code, headers: new Headers(headers), body }, NOW, { source: 'pin' }).outcome
}

function status(more: object): object {
  return { kind: 'Status', apiVersion: 'v1', status: 'Failure', ...more }
}

describe('classify', () => {
  it('counts a 504 as unavailable only for an idempotent request', () => {
    const timedOut = { status: 504, headers: new Headers(), body: status({ reason: 'Timeout' }) }
    expect(classified(timedOut, NOW, { idempotent: true }).outcome).toEqual({ kind: 'unavailable' })
    expect(classified(timedOut, NOW).outcome).toEqual({ kind: 'failed' })
  })

  it('knows a 504 by its cause', () => {
    const body = status({ details: { causes: [{ reason: 'ResourceVersionTooLarge' }], retryAfterSeconds: 1 } })
    expect(outcome(504, body, { 'retry-after': '2' })).toEqual({ kind: 'behind', retryAfterMs: 2000 })
  })

  it('ignores the message of a 4xx, and a retryAfterSeconds of 0', () => {
    expect(outcome(403, status({ message: 'Too large resource version' }))).toEqual({ kind: 'failed' })
    expect(outcome(429, status({ details: { retryAfterSeconds: 0 } }))).toEqual({ kind: 'throttled' })
  })

  it('knows a 504 whose cause has only a message', () => {
    const body = status({ details: { causes: [{ message: 'Too large resource version' }] } })
    expect(outcome(504, body)).toEqual({ kind: 'storage-behind' })
  })

  it('knows a 504 with only the status message', () => {
    const body = status({
      message: 'Timeout: Too large resource version: 9, current: 8',
      details: { retryAfterSeconds: 1 },
    })
    expect(outcome(504, body)).toEqual({ kind: 'behind', retryAfterMs: 1000 })
  })

  it('tells a gateway’s 504 from the server’s own', () => {
    expect(outcome(504)).toEqual({ kind: 'unavailable', retryAfterMs: undefined })
    expect(outcome(504, { error: 'upstream' })).toEqual({ kind: 'unavailable', retryAfterMs: undefined })
    expect(outcome(504, status({ message: 'Timeout: request did not complete within the allotted timeout' }))).toEqual({
      kind: 'failed',
    })
  })

  it('knows the future revision of older servers, and no other 500', () => {
    const message = 'etcdserver: mvcc: required revision is a future revision'
    expect(outcome(500, status({ message }))).toEqual({ kind: 'storage-behind' })
    expect(outcome(500, status({ message: 'boom' }))).toEqual({ kind: 'failed' })
  })

  it('reads Retry-After in seconds, and as a date against the answer’s own clock or ours', () => {
    const at = new Date(NOW + 7000).toUTCString()
    expect(outcome(429, undefined, { 'retry-after': '2' })).toMatchObject({ kind: 'throttled', retryAfterMs: 2000 })
    expect(outcome(429, undefined, { 'retry-after': at })).toMatchObject({ retryAfterMs: 7000 })
    expect(outcome(429, undefined, { 'retry-after': at, date: new Date(NOW + 4000).toUTCString() })).toMatchObject({
      retryAfterMs: 3000,
    })
    expect(outcome(429, status({ details: { retryAfterSeconds: 3 } }))).toMatchObject({ retryAfterMs: 3000 })
  })

  it.each([
    ['5, 5', undefined, 5000],
    ['5, 7', undefined, 7000],
    ['2.5', undefined, 2500],
    ['-1', undefined, 1000],
    ['-1', 4, 4000],
    ['soon', undefined, 1000],
    ['soon', 4, 4000],
    ['2', 4, 4000],
    ['4', 2, 4000],
    ['0', undefined, 0],
    ['0x10', undefined, 1000],
    ['1e3', undefined, 1000],
    ['Infinity', undefined, 1000],
    ['Wed, 31 Dec 2025 00:00:00 GMT', undefined, 0],
    ['Thursday, 01-Jan-26 00:00:07 GMT', undefined, 7000],
    ['Thu Jan  1 00:00:07 2026', undefined, 7000],
    ['12.25', undefined, 12_250],
    ['x12.5', undefined, 1000],
    ['12.5x', undefined, 1000],
    ['on Thu Jan  1 00:00:07 2026', undefined, 1000],
    ['Thu, 01 Jan 2026 00:00:07 GMT-0100', undefined, 1000],
    ['3, Thu, 01 Jan 2026 00:00:07 GMT', undefined, 7000],
  ])('takes Retry-After: %s with %s in the body for %i ms', (header, retryAfterSeconds, retryAfterMs) => {
    const body = retryAfterSeconds === undefined ? undefined : status({ details: { retryAfterSeconds } })
    expect(outcome(429, body, { 'retry-after': header })).toMatchObject({ retryAfterMs })
  })

  it.each([400, 422, 500, 501])('takes a %i for the refusal of a pin that was on the request', (code) => {
    expect(pinnedOutcome(code, status({}))).toEqual({ kind: 'rejected' })
    expect(outcome(code, status({}))).toEqual({ kind: 'failed' })
  })

  it('takes a 504 that cannot be read for "not yet" when it answers our pin and asks to wait', () => {
    const header = { 'retry-after': '1' }
    expect(pinnedOutcome(504, undefined, header)).toEqual({ kind: 'behind', retryAfterMs: 1000 })
    expect(outcome(504, undefined, header)).toMatchObject({ kind: 'unavailable' })
  })

  it('tells a disruption budget and, where we pinned, the cache’s 429 from a plain one', () => {
    const causes = [{ reason: 'DisruptionBudget' }]
    expect(outcome(429, status({ details: { causes } }))).toEqual({ kind: 'failed' })
    const unprocessed = status({ details: { causes, retryAfterSeconds: 10 } })
    expect(outcome(429, unprocessed)).toEqual({ kind: 'throttled', retryAfterMs: 10_000 })
    const message = 'Cannot evict pod as it would violate the pod’s disruption budget.'
    expect(outcome(429, status({ message }))).toEqual({ kind: 'failed' })
    const late = status({ message: 'storage is (re)initializing', details: { retryAfterSeconds: 1 } })
    expect(pinnedOutcome(429, late)).toEqual({ kind: 'behind', retryAfterMs: 1000 })
    expect(outcome(429, late)).toEqual({ kind: 'throttled', retryAfterMs: 1000 })
  })

  it('keeps a 410’s token', () => {
    expect(outcome(410, status({ metadata: { continue: 'abc' } }))).toEqual({ kind: 'gone', continueToken: 'abc' })
    expect(outcome(410)).toEqual({ kind: 'gone', continueToken: undefined })
  })

  it.each([
    null,
    'text',
    7,
    [],
    {},
    { kind: 'Pod' },
    { kind: 'Status', details: null },
    { kind: 'Status', details: { causes: null } },
    { kind: 'Status', details: { causes: [null, 'x'] } },
    { kind: 'Status', details: { causes: 'x' }, message: 7 },
  ])('takes any body: %j', (body) => {
    for (const code of [400, 404, 409, 410, 429, 500, 502, 503, 504]) {
      expect(outcome(code, body)).toHaveProperty('kind')
    }
  })
})

it.each([
  'etcdserver: leader changed',
  'Internal error occurred: etcdserver: no leader',
  'etcdserver: request timed out, possibly due to previous leader failure',
  'etcdserver: server stopped',
  'etcdserver: unhealthy cluster',
  'etcdserver: too many requests',
  'etcdserver: context deadline exceeded',
  'etcdserver: throttle: too many requests',
  'etcdserver: request timed out, waiting for the applied index took too long',
  'rpc error: code = Unknown desc = database is locked',
  'Internal error occurred: rpc error: code = Unknown desc = dial tcp 10.0.0.1:5432: connect: connection refused',
  'rpc error: code = Unavailable desc = error reading from server: EOF',
  'rpc error: code = DeadlineExceeded desc = context deadline exceeded',
])('treats the 500 "%s" as transient, and does not blame the pin', (message) => {
  expect(outcome(500, status({ message }))).toEqual({ kind: 'unavailable' })
  expect(pinnedOutcome(500, status({ message }))).toEqual({ kind: 'unavailable' })
})

it.each([
  'etcdserver: request is too large',
  'etcdserver: mvcc: database space exceeded',
  'etcdserver: mvcc: required revision has been compacted',
  'rpc error: code = ResourceExhausted desc = trying to send message larger than max (2100000 vs. 2097152)',
  'rpc error: code = Unknown desc = database or disk is full',
  'rpc error: code = Unknown desc = write /var/lib/etcd/wal: no space left on device',
  'admission webhook "policy" denied the request: rpc error: code = InvalidArgument desc = bad image',
  'rpc error: code = NotFound desc = an error occurred when try to find container "abc": not found',
])('treats the 500 "%s" as permanent', (message) =>
  expect(outcome(500, status({ message }))).toEqual({ kind: 'failed' }),
)

it.each([500, 501, 504, 507])('treats a %i with Retry-After as transient', (code) => {
  const expected = { kind: 'unavailable', retryAfterMs: 2000 }
  expect(outcome(code, undefined, { 'retry-after': '2' })).toEqual(expected)
  expect(pinnedOutcome(code, status({ details: { retryAfterSeconds: 2 } }))).toEqual(expected)
  expect(outcome(403, undefined, { 'retry-after': '2' })).toEqual({ kind: 'failed' })
})
