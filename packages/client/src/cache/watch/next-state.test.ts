import { describe, expect, it } from 'vitest'
import { KubeError } from '../../api/kube-error.ts'
import { failedAttempt } from '../../api/transport/retry/failed-attempt.ts'
import { type ReflectorState, type Trigger, initialState, isSynced, nextState } from './next-state.ts'
import { WatchListIgnored } from './watch-list-load.ts'

const REQUESTS = [
  { name: 'watch-list' },
  { name: 'list' },
  { name: 'relist', notOlderThan: '5' },
  { name: 'watch' },
] as const
const WATCHING: ReflectorState = { request: { name: 'watch' }, useWatchList: true, emptyWatches: 0 }
const EMPTY: Trigger = { kind: 'closed', wasEmpty: true }

function failed(cause: number | Error, failures = 1): Trigger {
  const error = typeof cause === 'number' ? new KubeError(cause, undefined, undefined) : cause
  return { kind: 'failed', error, outcome: failedAttempt(error, 0).outcome, failures }
}

/** `relist` is consistent, whereas `relist 9` accepts any state from version 9 on. */
function describeRequest({ request }: ReflectorState) {
  return 'notOlderThan' in request ? `relist ${request.notOlderThan}`.trim() : request.name
}

/** Returns the request that follows each of `REQUESTS`. */
function row(trigger: Trigger, storeVersion: string) {
  return REQUESTS.map((request) => describeRequest(nextState({ ...WATCHING, request }, trigger, storeVersion)))
}

const UNCHANGED = ['watch-list', 'list', 'relist 5', 'watch']

describe('the request after each trigger, in the states watch-list, list, relist and watch', () => {
  it.each<[string, Trigger, string[]]>([
    ['a load', { kind: 'loaded' }, ['watch', 'watch', 'watch', 'watch']],
    ['a closed watch', { kind: 'closed', wasEmpty: false }, UNCHANGED],
    ['an empty watch', EMPTY, UNCHANGED],
    ['a rewind', { kind: 'rewound' }, ['watch-list', 'watch-list', 'watch-list', 'watch-list']],
    ['a resync', { kind: 'resync' }, ['watch-list', 'list', 'relist 5', 'relist 9']],
    ['a late event', { kind: 'late-event' }, ['watch-list', 'list', 'relist 5', 'relist']],
    ['a lagging watch', { kind: 'lagging' }, UNCHANGED],
    ['a short pause', { kind: 'paused', ms: 299_999 }, UNCHANGED],
    ['a long pause', { kind: 'paused', ms: 300_000 }, ['watch-list', 'list', 'relist 5', 'relist']],
    ['a 503', failed(503), ['list', 'list', 'relist 5', 'watch']],
    ['a third 503', failed(503, 3), ['list', 'list', 'relist 5', 'watch']],
    ['a third 429', failed(429, 3), ['list', 'list', 'relist 5', 'watch']],
    ['a 410', failed(410), ['list', 'list', 'relist', 'watch-list']],
    ['a second 403', failed(403, 2), ['list', 'list', 'relist', 'watch']],
    ['a third 403', failed(403, 3), ['list', 'list', 'relist', 'watch-list']],
  ])('%s', (_, trigger, expected) => {
    expect(row(trigger, '9')).toEqual(expected)
  })

  it.each<[string, Trigger, string[]]>([
    ['a closed watch', { kind: 'closed', wasEmpty: false }, ['watch-list', 'list', 'relist', 'relist']],
    ['a resync', { kind: 'resync' }, ['watch-list', 'list', 'relist 5', 'relist']],
    ['a 503', failed(503), ['list', 'list', 'relist', 'relist']],
    ['a 410', failed(410), ['list', 'list', 'relist', 'relist']],
  ])('%s, if the store has no version', (_, trigger, expected) => {
    expect(row(trigger, '')).toEqual(expected)
  })
})

it('relists after three consecutive empty watches, and then counts from zero', () => {
  const triggers: Trigger[] = [
    EMPTY,
    EMPTY,
    { kind: 'closed', wasEmpty: false },
    EMPTY,
    EMPTY,
    EMPTY,
    { kind: 'loaded' },
    EMPTY,
  ]
  let state = WATCHING
  const requests = triggers.map((trigger) => describeRequest((state = nextState(state, trigger, '9'))))
  expect(requests).toEqual(['watch', 'watch', 'watch', 'watch', 'watch', 'relist 9', 'watch', 'watch'])
})

it.each([
  [400, 'list'],
  [405, 'list'],
  [422, 'list'],
  [new WatchListIgnored(), 'list'],
  [403, 'watch-list'],
  [500, 'watch-list'],
])('after a WatchList has failed with %s, starts over with a %s', (cause, expected) => {
  const fellBack = nextState(initialState(true), failed(cause), '')
  expect(describeRequest(nextState(fellBack, { kind: 'rewound' }, '9'))).toBe(expected)
})

it('starts with a list if WatchList is turned off', () => {
  expect(describeRequest(initialState(false))).toBe('list')
})

it('counts as synced during a relist, but not after starting over', () => {
  expect(REQUESTS.map((request) => isSynced({ ...WATCHING, request }))).toEqual([false, false, true, true])
})
