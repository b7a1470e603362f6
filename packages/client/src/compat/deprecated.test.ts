import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it } from 'vitest'
import {
  NOT_YET,
  STORAGE_BEHIND,
  type Scripted,
  configMap,
  configMapList,
  scriptedFetch,
} from '../../test/support/stubs/scripted.ts'
import { LIST, OBJECT, PINNED_LIST, after, setup } from '../../test/support/stubs/scripted-session.ts'
import * as axiosEntry from '../axios.ts'
import { type Exchange, FreshReadSession, Session, attachFreshRead, classify, decide, triesOf } from '../index.ts'

it('keeps the old names', () => {
  expect(Session).toBe(FreshReadSession)
  expect(attachFreshRead).toBe(axiosEntry.attachFreshRead)
})

it('accepts deadlineMs and maxOwnObjects', async () => {
  const throttled = { status: 429, headers: { 'retry-after': '1' } }
  const { fetch, clock, session, times } = setup([throttled], { deadlineMs: 1000, maxOwnObjects: 5 })
  expect(session.options).toMatchObject({ maxWaitMs: 1000, deadlineMs: 1000, maxObjects: 5, maxOwnObjects: 5 })
  await fetch(OBJECT, { freshRead: { deadlineMs: 0 } })
  await after(clock, 1000, fetch(OBJECT))
  expect(times()).toEqual([0, 0, 1000])
})

it('prefers maxWaitMs to deadlineMs', () => {
  expect(new FreshReadSession({ deadlineMs: 1000, maxWaitMs: 2000 }).options.maxWaitMs).toBe(2000)
})

it.each([
  [504, NOT_YET.body, 'behind', { action: 'wait', ms: 1000, reason: 'behind' }],
  [504, STORAGE_BEHIND.body, 'behind', { action: 'unpin', ms: 0, reason: 'storage-behind' }],
  [409, undefined, 'conflict', { action: 'surface', ms: 0, gaveUp: false }],
  [
    429,
    { kind: 'Status', details: { causes: [{ reason: 'DisruptionBudget' }] } },
    'throttled',
    { action: 'surface', ms: 0, gaveUp: false },
  ],
  [503, undefined, 'unavailable', { action: 'surface', ms: 0, gaveUp: true }],
])('classifies and decides a %i with the first signatures', (status, body, kind, decision) => {
  const outcome = classify(status, (name) => new Headers().get(name), body, 0)
  expect(outcome.kind).toBe(kind)
  const state = { verb: 'list', replayable: true, pinned: true, last: false, fallback: 'unpin' } as const
  expect(decide({ ...state, behind: 0, throttled: 0, broken: 3, remainingMs: 9000, random: 0 }, outcome)).toEqual(
    decision,
  )
})

it('classifies a 500 for a future revision with the first signature', () => {
  const body = { kind: 'Status', code: 500, message: 'etcdserver: mvcc: required revision is a future revision' }
  expect(classify(500, () => undefined, body, 0)).toEqual({ kind: 'future-revision' })
})

describe('decide', () => {
  const state = {
    replayable: true,
    pinned: true,
    last: false,
    fallback: 'unpin',
    remainingMs: 9000,
    random: 0,
  } as const

  it.each([
    ['list', { kind: 'future-revision' }, { action: 'unpin', ms: 0, reason: 'storage-behind' }],
    ['list', { kind: 'throttled', hintMs: 2000, behind: true }, { action: 'wait', ms: 2000, reason: 'behind' }],
    ['get', { kind: 'broken' }, { action: 'wait', ms: 250, reason: 'broken' }],
    ['write', { kind: 'broken' }, { action: 'surface', ms: 0, gaveUp: true }],
  ] as const)('accepts the first state for a %s with the outcome %j', (verb, outcome, decision) => {
    expect(decide({ ...state, verb, behind: 0, throttled: 0, broken: 0 }, outcome)).toEqual(decision)
  })

  it.each([
    ['unavailable', { action: 'wait', ms: 500 }],
    ['broken', { action: 'wait', ms: 500 }],
    ['future-revision', { action: 'unpin', ms: 0 }],
    ['conflict', { action: 'surface', ms: 0 }],
  ] as const)('accepts a state with `earlier` for the outcome %s', (kind, decision) => {
    expect(decide({ ...state, verb: 'list', earlier: 1 }, { kind })).toEqual(decision)
  })
})

describe('an adapter with view() and share()', () => {
  function start(script: Scripted[]) {
    const clock = new FakeClock(0)
    const session = new FreshReadSession({ clock, random: () => 0 })
    const { fetch, sent } = scriptedFetch(clock, script)
    const exchange = (method: string): Exchange<Response> => ({
      method,
      url: LIST,
      replayable: true,
      identity: '',
      send: (url) => fetch(url, { method }),
      view: (response) => ({
        status: response.status,
        header: (name) => response.headers.get(name),
        json: () => response.clone().json(),
      }),
      share: (response, count) => [response, ...Array.from({ length: count - 1 }, () => response.clone())],
    })
    return { clock, session, sent, send: (method: string) => session.request(exchange(method)) }
  }

  it('pins, retries and shares reads', async () => {
    const { clock, session, sent, send } = start([configMap('a', '7'), NOT_YET, configMapList('8')])
    await send('POST')
    const reads = Promise.all([1, 2, 3].map(async () => (await send('GET')).json()))
    expect(await after(clock, 4000, reads)).toEqual(Array(3).fill(configMapList('8').body))
    expect(sent.map(({ url }) => url)).toEqual([LIST, LIST + PINNED_LIST, LIST + PINNED_LIST])
    expect(Object.values(session.exportPins().servers)).toEqual([{ configmaps: '8' }])
  })

  it('retries a rejection and attaches the history', async () => {
    const { clock, send } = start([{ broken: true }, { status: 403, body: {} }])
    expect(triesOf(await after(clock, 250, send('GET')))).toMatchObject([{ status: 0 }, { status: 403 }])
  })
})

it.each(['HEAD', 'OPTIONS'])('retries %s, as both releases did', async (method) => {
  const { fetch, clock, times } = setup([
    { status: 429, headers: { 'retry-after': '1' } },
    { broken: true },
    { status: 200 },
  ])
  expect((await after(clock, 1250, fetch(OBJECT, { method }))).status).toBe(200)
  expect(times()).toEqual([0, 1000, 1250])
})
