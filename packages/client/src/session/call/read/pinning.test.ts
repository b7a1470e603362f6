import { describe, expect, it, vi } from 'vitest'
import { DELETED, NOT_YET, configMap, configMapList } from '../../../../test/support/stubs/scripted.ts'
import {
  BASE,
  CACHED_OBJECT,
  LIST,
  OBJECT,
  PINNED_LIST,
  after,
  setup,
  write,
} from '../../../../test/support/stubs/scripted-session.ts'
import { wrapFetch } from '../../../adapters/fetch/fetch.ts'
import { FreshReadSession } from '../../fresh-read-session.ts'
import { trackerOf } from '../../tracker/version-tracker.ts'

const ANY = '?resourceVersion=0'

it.each([
  ['', '?resourceVersion=9'],
  ['?labelSelector=a', ''],
  ['?fieldSelector=a', ''],
  ['?shardSelector=a', ''],
])('after a newer list with "%s", reads an object with "%s"', async (selector, query) => {
  const { fetch, queries } = setup([configMap('a', '7'), configMapList('9')])
  await fetch(LIST, write)
  await fetch(LIST + selector)
  await fetch(OBJECT + ANY)
  expect(queries().at(-1)).toBe(query)
})

it.each(['GET', 'PUT'])('does not pin the version of a %s that was in flight during clear()', async (method) => {
  const { fetch, session, clock } = setup([{ ...configMap('a', '7'), after: 10 }])
  const request = fetch(OBJECT, { method })
  await clock.step(0)
  session.clear()
  await after(clock, 10, request)
  expect(session.exportPins().servers).toEqual({ [BASE]: { configmaps: '!' } })
})

it.each([
  [false, '9'],
  [true, '9!'],
])(
  "with fallback: 'unpin', requires consistent reads until a list's body is read, and afterwards if a delete intervened: %s",
  async (deletes, pin) => {
    const session = new FreshReadSession({ fallback: 'unpin' })
    const fetch = wrapFetch(
      async (_, init) => Response.json((init?.method ? DELETED : configMapList('9')).body),
      session,
    )
    const list = await fetch(LIST + ANY)
    expect(session.exportPins().servers).toEqual({ [BASE]: { configmaps: '!' } })
    if (deletes) await fetch(LIST, { method: 'DELETE' })
    await list.text()
    expect(session.exportPins().servers).toEqual({ [BASE]: { configmaps: pin } })
  },
)

it('emits each new pin, and exports a write time only while the pin is that write', async () => {
  const { fetch, session } = setup([configMap('a', '7'), configMapList('9')])
  const onPin = vi.fn()
  session.on('pin', onPin)
  await fetch(LIST, write)
  expect(session.exportPins().writtenAt).toEqual({ [BASE]: { configmaps: 0 } })
  await fetch(LIST)
  expect(session.exportPins().writtenAt).toStrictEqual(Object.create(null))
  expect(onPin.mock.calls).toEqual(
    ['7', '9'].map((resourceVersion) => [{ server: BASE, name: 'configmaps', resourceVersion }]),
  )
})

it('does not renew the pin window when an old export is imported again', async () => {
  const { fetch, session, clock, queries } = setup([configMap('a', '7')], { plainReads: 'after-write' })
  for (const _ of [1, 2]) {
    session.importPins({ version: 1, servers: { [BASE]: { configmaps: '7' } } })
    await clock.step(6000)
    await fetch(OBJECT)
  }
  expect(queries()).toEqual(['?resourceVersion=7', ''])
})

it('pins at the newest version that a cache has shown, or reads consistently if it had none', async () => {
  const { fetch, session, queries } = setup([{ status: 403 }])
  const address = { cluster: BASE, resource: 'configmaps', namespace: 'default', name: 'a' }
  for (const version of ['7', '5']) trackerOf(session).recordCachedRead(address, { kind: 'object', version })
  await fetch(OBJECT + ANY)
  trackerOf(session).recordCachedRead(address, { kind: 'gone' })
  await fetch(OBJECT + ANY)
  expect(queries()).toEqual(['?resourceVersion=7', ''])
  expect(() => trackerOf({})).toThrow('install only one version')
})

describe('a shared read', () => {
  it('is not joined by a caller that needs a newer version', async () => {
    const { fetch, session, clock, queries } = setup([{ ...configMap('a', '9'), after: 10 }])
    const reads = []
    for (const version of [undefined, undefined, '7', '9']) {
      if (version) session.importPins({ version: 1, servers: { [BASE]: { configmaps: version } } })
      reads.push(fetch(OBJECT + ANY))
      await clock.step(0)
    }
    await after(clock, 10, Promise.all(reads))
    expect(queries()).toEqual([ANY, '?resourceVersion=7', '?resourceVersion=9'])
  })

  it.each([
    ['its deadline', { maxWaitMs: 300 }, 0, 2],
    ['the policy', {}, 0, 4],
    ['the policy, before a later caller has had its own retries,', {}, 100, 8],
  ])(
    'that gives up because of %s sends the expected number of attempts',
    async (_, options, joinsAfterMs, attempts) => {
      const { fetch, clock, queries } = setup([{ status: 503 }], { waitForServerMs: 0, ...options })
      const leader = fetch(OBJECT)
      if (joinsAfterMs) await clock.step(joinsAfterMs)
      await after(clock, 5000, Promise.all([leader, fetch(OBJECT)]))
      expect(queries()).toHaveLength(attempts)
    },
  )

  it('passes a network error to every caller', async () => {
    const { fetch } = setup([{ broken: true }], { maxWaitMs: 0 })
    const results = await Promise.allSettled([fetch(OBJECT), fetch(OBJECT)])
    const failure = { reason: { message: 'fetch failed' } }
    expect(results).toMatchObject([failure, failure])
  })
})

it.each([
  ['a name beyond Latin-1', { 'ü→': { pods: '7' } }, { 'ü→': { pods: '7' } }],
  ['more than 2 kB', { ['x'.repeat(2000)]: { pods: '7' } }, { '*': { '*': '!' } }],
])('a token with %s in its pins can be imported', (_, servers, expected) => {
  const token = new FreshReadSession().importPins({ version: 1, servers }).toToken()
  expect(new FreshReadSession().fromToken(token).exportPins().servers).toEqual(expected)
})

describe('the pin window of lists', () => {
  const terminating = { deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: ['a'] }

  it.each([
    ['an apply that creates', 'PATCH', { ...configMap('a', '7'), status: 201 }, PINNED_LIST],
    ['a delete that returns the last state', 'DELETE', configMap('a', '7'), PINNED_LIST],
    ['a delete of a terminating object', 'DELETE', configMap('a', '7', terminating), ''],
  ])("opens only if the write's version is new: %s", async (_, method, response, query) => {
    const { fetch, queries } = setup([response, configMapList('7')], { plainReads: 'after-write' })
    await fetch(OBJECT, { method })
    await fetch(LIST)
    expect(queries().at(-1)).toBe(query)
  })
})

it('keeps pinning other objects after a write returns 404', async () => {
  const { fetch, queries } = setup([configMap('a', '7'), { status: 404 }])
  await fetch(LIST, write)
  await fetch(`${LIST}/b`, { method: 'PUT' })
  await fetch(CACHED_OBJECT)
  expect(queries().at(-1)).toBe('?resourceVersion=7')
})

it.each([
  ['another uid', 'other', 'uid-a'],
  ['no uid', undefined, undefined],
])('detects no rewind from an older object with %s', async (_, first, uid) => {
  const { fetch, session } = setup([configMap('a', '7', { uid: first }), configMap('a', '5', { uid })])
  for (const __ of [1, 2]) await fetch(OBJECT)
  expect(session.stats().rewind).toBe(0)
})

it('stops pinning only the resource whose pin the server has rejected', async () => {
  const { fetch, queries } = setup([configMapList('7'), configMapList('7'), { status: 400 }, configMapList('7')])
  const secrets = `${BASE}/api/v1/secrets`
  for (const url of [secrets, LIST, LIST + ANY, LIST + ANY, secrets + ANY]) await fetch(url)
  expect(queries().slice(2)).toEqual([PINNED_LIST, '', '', PINNED_LIST])
})

it('does not retry a pinned watch at resourceVersion=0 after a 422', async () => {
  const { fetch, queries } = setup([configMap('a', '7'), { status: 422 }])
  await fetch(LIST, write)
  await fetch(`${LIST}${ANY}&watch=true&sendInitialEvents=true`)
  expect(queries().slice(1)).toEqual([expect.stringContaining('resourceVersion=7')])
})

it('passes an unknown method through', async () => {
  const { fetch, session } = setup([{}])
  for (const method of ['PROPPATCH', 'GETS']) await fetch(OBJECT, { method })
  expect(session.stats().sent).toBe(0)
})

it.each([
  [200, 'ok'],
  [400, 'failed'],
])('does not buffer an event stream with status %i', async (status, kind) => {
  const { fetch, session } = setup([{ status, headers: { 'content-type': 'text/event-stream' } }])
  const onResponse = vi.fn()
  session.on('response', onResponse)
  await fetch(OBJECT)
  expect(onResponse.mock.calls).toMatchObject([[{ outcome: { kind } }]])
})

it.each([
  [`${LIST}${ANY}&limit=10&labelSelector=a`, '?labelSelector=a&resourceVersion=7&resourceVersionMatch=NotOlderThan'],
  [`${LIST}?limit=10&resourceVersion=0`, '?resourceVersion=7&resourceVersionMatch=NotOlderThan'],
  [`${BASE}/api/v1/events${ANY}&limit=10`, '?limit=10&resourceVersion=7&resourceVersionMatch=NotOlderThan'],
  [`${LIST}${ANY}&resourceVersionMatch=Exact`, `${ANY}&resourceVersionMatch=Exact`],
  [`${LIST}?resourceVersionMatch=NotOlderThan`, '?resourceVersionMatch=NotOlderThan'],
])('sends %s as %s', async (url, query) => {
  const { fetch, session, queries } = setup([configMapList('7')], { plainReads: 'pin' })
  session.importPins({ version: 1, servers: { [BASE]: { configmaps: '7', events: '7' } } })
  await fetch(url)
  expect(queries()).toEqual([query])
})

it('pins reads at resourceVersion=0, but not plain reads, after a token with mayBeOutdated: true', async () => {
  const writer = setup([configMap('a', '7')])
  await writer.fetch(LIST, write)
  const { fetch, session, queries } = setup([{}], { plainReads: 'pin' })
  session.fromToken(writer.session.toToken(), { mayBeOutdated: true })
  await fetch(`${LIST}/b`)
  await fetch(`${OBJECT}${ANY}`)
  expect(queries()).toEqual(['', '?resourceVersion=7'])
})

it.each([
  [OBJECT, ANY],
  [`${OBJECT}/`, `${ANY}&pretty=true`],
  [`${OBJECT}/status`, ANY],
])('probes the collection for a rewind after a pinned GET of %s%s timed out', async (path, query) => {
  const { fetch, session, clock } = setup(
    [
      configMap('a', '7'),
      NOT_YET,
      NOT_YET,
      { status: 404 },
      (url) => (url.href === `${LIST}?limit=1` ? configMapList('3') : {}),
    ],
    { maxWaitMs: 7000 },
  )
  await fetch(LIST, write)
  await after(clock, 10_000, fetch(path + query))
  expect(session.stats().rewind).toBe(1)
})

it("clear(server) drops only that server's clusters, and clear() also drops the wildcard entry", () => {
  const { session } = setup([])
  const pods = { pods: '7' }
  session.importPins({ version: 1, servers: { a: pods, 'a#one': pods, ab: pods } })
  session.clear('a')
  expect(session.exportPins().servers).toEqual({ ab: pods })
  session.importPins({ version: 1, servers: { '*': { '*': '!' } } })
  expect(session.exportPins().servers['ab']).toEqual({ pods: '7!' })
  session.clear()
  expect(session.exportPins().servers).toEqual({})
})

it('keeps maxObjects objects, also after clear()', async () => {
  const { fetch, session } = setup([(url) => configMap(url.pathname.split('/').at(-1)!, '7')], { maxObjects: 2 })
  for (const _ of [1, 2]) {
    session.clear()
    for (const name of ['a', 'b']) await fetch(`${LIST}/${name}`)
    expect(session.exportPins().servers).toEqual({ [BASE]: { configmaps: '7' } })
  }
})

it.each([
  [undefined, 'Invalid pins: version is undefined instead of 1; expected a value from session.exportPins()'],
  [{ version: 1, servers: null }, 'found null instead of an object'],
  [{ version: 1, servers: { c: { pods: 'x7' } } }, 'the pin of "pods" is "x7"'],
  [{ version: 1, servers: { c: { pods: '7x' } } }, 'the pin of "pods" is "7x"'],
])('explains why it cannot import %j', (pins, message) => {
  expect(() => new FreshReadSession().importPins(pins as never)).toThrow(message)
})
