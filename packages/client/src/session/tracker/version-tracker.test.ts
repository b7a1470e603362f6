import { describe, expect, it } from 'vitest'
import { DELETED, configMap, configMapList } from '../../../test/support/stubs/scripted.ts'
import {
  BASE,
  CACHED_LIST,
  CACHED_OBJECT,
  LIST,
  OBJECT,
  PINNED_GET,
  PINNED_LIST,
  after,
  setup,
  write,
} from '../../../test/support/stubs/scripted-session.ts'
import type { FreshReadSession } from '../fresh-read-session.ts'

const ANY = '?resourceVersion=0'

describe('pins', () => {
  it.each([
    ['create', 'POST', LIST, ''],
    ['update', 'PUT', OBJECT, ''],
    ['patch', 'PATCH', OBJECT, ''],
    ['status', 'PUT', `${OBJECT}/status`, ''],
    ['scale', 'PATCH', `${OBJECT}/scale`, ''],
    ['delete', 'DELETE', OBJECT, ''],
  ])('are set by the response to a %s', async (_, method, url) => {
    const { fetch, session, queries } = setup([configMap('a', '7'), configMap('a', '8')])
    await fetch(url, { method, body: '{}' })
    expect(session.exportPins().servers).toEqual({ [BASE]: { configmaps: '7' } })
    await fetch(CACHED_OBJECT)
    expect(queries()[1]).toBe(PINNED_GET)
  })

  it('keep the highest version written', async () => {
    const { fetch, session } = setup([configMap('a', '99999'), configMap('a', '100000'), configMap('a', '99999')])
    for (let i = 0; i < 3; i++) await fetch(LIST, write)
    expect(session.exportPins().servers[BASE]).toEqual({ configmaps: '100000' })
  })

  it('compare versions above 2^53 exactly', async () => {
    const { fetch, queries } = setup([configMap('a', '9007199254740993'), configMap('a', '9007199254740992')])
    for (let i = 0; i < 2; i++) await fetch(LIST, write)
    await fetch(CACHED_OBJECT)
    expect(queries()[2]).toBe('?resourceVersion=9007199254740993')
  })

  it("are sent with resourceVersionMatch on a list's first page, and not with a continue token", async () => {
    const { fetch, queries } = setup([configMap('a', '7'), configMapList('8')], { plainReads: 'pin' })
    await fetch(LIST, write)
    await fetch(`${LIST}?limit=5`)
    await fetch(`${LIST}?limit=5&continue=abc`)
    expect(queries().slice(1)).toEqual([`?limit=5&${PINNED_LIST.slice(1)}`, '?limit=5&continue=abc'])
  })

  it('are shared by a resource’s versions and namespaces, not by resources or servers', async () => {
    const { fetch, queries } = setup([configMap('a', '7'), configMap('a', '7')])
    await fetch(`${BASE}/apis/apps/v1/namespaces/x/deployments`, write)
    await fetch(`${BASE}/apis/apps/v1beta1/namespaces/y/deployments?resourceVersion=0`)
    await fetch(`${BASE}/apis/extensions/v1/namespaces/x/deployments?resourceVersion=0`)
    await fetch(`${BASE}/k8s/clusters/c/apis/apps/v1/namespaces/x/deployments?resourceVersion=0`)
    expect(queries().slice(1)).toEqual([PINNED_LIST, ANY, ANY])
  })

  it('are shared by core Events and those of events.k8s.io', async () => {
    const { fetch, queries } = setup([configMap('a', '7')])
    await fetch(`${BASE}/apis/events.k8s.io/v1/namespaces/x/events`, write)
    await fetch(`${BASE}/api/v1/namespaces/x/events?resourceVersion=0`)
    expect(queries()[1]).toBe(PINNED_LIST)
  })

  it.each(['MTIz', '', '0', '007', undefined])(
    'are not set by a response with the resourceVersion %j',
    async (resourceVersion) => {
      const { fetch, queries, session } = setup([{ body: { kind: 'Odd', metadata: { name: 'a', resourceVersion } } }])
      await fetch(LIST, write)
      await fetch(CACHED_OBJECT)
      expect(queries()[1]).toBe(ANY)
      expect(session.exportPins().servers).toEqual({})
    },
  )

  it.each([
    ['a dry run', 'POST', `${LIST}?dryRun=All`, '{}'],
    ['a dry run asked for in the body', 'DELETE', OBJECT, '{"dryRun":["All"]}'],
    ['a token', 'POST', `${BASE}/api/v1/namespaces/default/configmaps/sa/token`, '{}'],
  ])('are not set by %s', async (_, method, url, body) => {
    const { fetch, queries } = setup([configMap('a', '7')])
    await fetch(url, { method, body })
    await fetch(CACHED_OBJECT)
    expect(queries()[1]).toBe(ANY)
  })

  it("are set by a list's response with plainReads: 'pin'", async () => {
    const { fetch, queries } = setup([configMapList('7'), configMap('a', '6')], { plainReads: 'pin' })
    await fetch(LIST)
    await fetch(OBJECT)
    await fetch(LIST)
    expect(queries()).toEqual(['', PINNED_GET, PINNED_LIST])
  })

  it('from a write to one object are not sent with a GET of another', async () => {
    const { fetch, queries } = setup([configMap('a', '7')])
    await fetch(LIST, write)
    await fetch(`${LIST}/b?resourceVersion=0`)
    expect(queries()[1]).toBe(ANY)
  })

  it('still apply after a pinned read has succeeded', async () => {
    const { fetch, queries } = setup([configMap('a', '7')])
    await fetch(LIST, write)
    await fetch(CACHED_OBJECT)
    await fetch(CACHED_OBJECT)
    expect(queries().slice(1)).toEqual([PINNED_GET, PINNED_GET])
  })

  it('are removed by clear()', async () => {
    const { fetch, session, queries } = setup([configMap('a', '7')])
    await fetch(LIST, write)
    session.clear()
    await fetch(CACHED_OBJECT)
    expect(queries()[1]).toBe(ANY)
  })

  it('replace resourceVersion=0, and leave any other resourceVersion unchanged', async () => {
    const { fetch, queries } = setup([configMap('a', '7')])
    await fetch(LIST, write)
    const asked = [
      'resourceVersion=0',
      'resourceVersion=5',
      'resourceVersion=5&resourceVersionMatch=Exact',
      'resourceVersion=00',
    ]
    for (const query of asked) await fetch(`${LIST}?${query}`)
    expect(queries().slice(1)).toEqual([PINNED_LIST, ...asked.slice(1).map((query) => `?${query}`)])
  })

  it('are not sent with pin: false', async () => {
    const { fetch, queries } = setup([configMap('a', '7')])
    await fetch(LIST, write)
    await fetch(CACHED_OBJECT, { freshRead: { pin: false } })
    expect(queries()[1]).toBe(ANY)
  })

  it.each(['log', 'exec', 'proxy', 'proxy/a/b'])('are not sent to the subresource %s', async (subresource) => {
    const { fetch, queries } = setup([configMap('a', '7')])
    await fetch(`${BASE}/api/v1/namespaces/default/pods`, write)
    await fetch(`${BASE}/api/v1/namespaces/default/pods/p/${subresource}?resourceVersion=0`)
    expect(queries()[1]).toBe(ANY)
  })

  it('are sent on a watch only with sendInitialEvents and resourceVersion=0', async () => {
    const { fetch, queries } = setup([configMap('a', '7')])
    await fetch(LIST, write)
    const match = 'resourceVersionMatch=NotOlderThan'
    const initial = `watch=1&sendInitialEvents=true&${match}`
    const asked = [
      'watch=1',
      'watch=1&resourceVersion=0',
      initial,
      `${initial}&resourceVersion=5`,
      `${initial}&resourceVersion=0`,
    ]
    for (const query of asked) await fetch(`${LIST}?${query}`)
    expect(queries().slice(1)).toEqual([
      ...asked.slice(0, 4).map((query) => `?${query}`),
      `?watch=1&sendInitialEvents=true&resourceVersion=7&${match}`,
    ])
  })

  it('are restored by importPins() from JSON, and by fromToken()', async () => {
    const { fetch, session } = setup([configMap('a', '7'), DELETED])
    await fetch(LIST, write)
    await fetch(`${BASE}/apis/apps/v1/namespaces/x/deployments/d`, { method: 'DELETE' })
    const exported = session.exportPins()
    expect(exported).toEqual({
      version: 1,
      servers: { [BASE]: { configmaps: '7', 'deployments.apps': '!' } },
      writtenAt: { [BASE]: { configmaps: 0 } },
    })
    expect(session.toToken()).toMatch(/^[\w+/=]+$/)

    for (const restore of [
      (other: FreshReadSession) => other.importPins(JSON.parse(JSON.stringify(exported)) as typeof exported),
      (other: FreshReadSession) => other.fromToken(session.toToken()),
    ]) {
      const other = setup([configMap('a', '7'), { status: 404, body: { kind: 'Status' } }])
      restore(other.session)
      await other.fetch(CACHED_OBJECT)
      await other.fetch(`${BASE}/apis/apps/v1/namespaces/x/deployments/d?resourceVersion=0`)
      expect(other.queries()).toEqual([PINNED_GET, ''])
      expect(other.session.exportPins()).toEqual(exported)
    }
  })

  it('from a token with __proto__ keys do not pollute Object.prototype', () => {
    const { session } = setup([])
    session.fromToken(btoa('{"__proto__":{"polluted":"7"},"h":{"__proto__":"8"}}'))
    expect(({} as Record<string, unknown>)['polluted']).toBeUndefined()
    const again = setup([]).session.importPins(session.exportPins())
    expect(JSON.stringify(again.exportPins().servers)).toBe('{"__proto__":{"polluted":"7"},"h":{"__proto__":"8"}}')
    expect(({} as Record<string, unknown>)['polluted']).toBeUndefined()
  })

  it('keep the newer version when an older one is imported', () => {
    const { session } = setup([])
    const pins = (configmaps: string): Parameters<FreshReadSession['importPins']>[0] => ({
      version: 1,
      servers: { [BASE]: { configmaps } },
    })
    session.importPins(pins('100')).importPins(pins('99'))
    expect(session.exportPins()).toMatchObject(pins('100'))
  })

  it.each([
    undefined,
    {},
    { version: 2, servers: {} },
    { version: 1, servers: { a: { pods: '1' }, b: { pods: 'x' } } },
    { version: 1, servers: { a: { pods: 7 } } },
    { version: 1, servers: { a: { pods: '7!<script>' } } },
    { version: 1, servers: 'x' },
  ])('are not imported from the invalid value %j, which throws a TypeError', (exported) => {
    const { session } = setup([])
    expect(() => session.importPins(exported as never)).toThrow(TypeError)
    expect(session.exportPins().servers).toEqual({})
  })

  it.each(['', 'x', '!!!', btoa('7'), btoa('{"a":{"pods":"07"}}'), btoa('null')])(
    'are not imported from the invalid token %j, which throws a TypeError',
    (token) => {
      expect(() => setup([]).session.fromToken(token)).toThrow(TypeError)
    },
  )
})

describe('deletes', () => {
  it('make reads consistent until a list of their namespace succeeds, whose version becomes the pin', async () => {
    const { fetch, queries, session } = setup(
      [
        configMap('a', '7'),
        DELETED,
        { status: 404, body: { kind: 'Status', reason: 'NotFound' } },
        configMapList('9'),
        configMapList('9'),
        configMapList('10'),
        configMap('b', '10'),
      ],
      { plainReads: 'pin' },
    )
    await fetch(LIST, write)
    await fetch(OBJECT, { method: 'DELETE' })
    expect((await fetch(OBJECT)).status).toBe(404)
    await fetch(`${BASE}/api/v1/namespaces/other/configmaps`)
    await fetch(`${LIST}?continue=x`)
    await fetch(`${LIST}?resourceVersion=0&limit=1`)
    await fetch(OBJECT)
    expect(queries().slice(2)).toEqual(['', PINNED_LIST, '?continue=x', '', '?resourceVersion=10'])
    expect(session.exportPins().servers[BASE]).toEqual({ configmaps: '10' })
  })

  it('are confirmed only by a list sent after them', async () => {
    const { fetch, queries, clock } = setup(
      [configMap('a', '7'), { ...configMapList('7'), after: 100 }, DELETED, configMapList('9')],
      { plainReads: 'pin' },
    )
    await fetch(LIST, write)
    const early = fetch(LIST, { freshRead: { pin: false } })
    await fetch(OBJECT, { method: 'DELETE' })
    await after(clock, 100, early)
    await fetch(LIST)
    await fetch(LIST)
    expect(queries().slice(3)).toEqual(['', '?resourceVersion=9&resourceVersionMatch=NotOlderThan'])
  })

  it('in two namespaces are confirmed only once lists have covered both', async () => {
    const other = `${BASE}/api/v1/namespaces/other/configmaps`
    const { fetch, session } = setup([DELETED, DELETED, configMapList('9'), configMapList('10')])
    await fetch(OBJECT, { method: 'DELETE' })
    await fetch(`${other}/b`, { method: 'DELETE' })
    await fetch(LIST)
    expect(session.exportPins().servers[BASE]).toEqual({ configmaps: '9!' })
    await fetch(`${BASE}/api/v1/configmaps`)
    expect(session.exportPins().servers[BASE]).toEqual({ configmaps: '10' })
  })

  it('of a collection make a GET at resourceVersion=0 consistent', async () => {
    const { fetch, queries } = setup([configMap('a', '7'), configMapList('8'), configMap('a', '7')])
    await fetch(LIST, write)
    await fetch(LIST, { method: 'DELETE' })
    await fetch(`${OBJECT}?resourceVersion=0`)
    expect(queries().slice(1)).toEqual(['DELETE ', ''])
  })

  it('that return 404 make the next GET consistent', async () => {
    const { fetch, queries } = setup([
      configMap('a', '7'),
      { status: 404, body: { kind: 'Status' } },
      configMap('a', '7'),
    ])
    await fetch(LIST, write)
    await fetch(OBJECT, { method: 'DELETE' })
    await fetch(CACHED_OBJECT)
    expect(queries()[2]).toBe('')
  })

  it.each(['exec', 'proxy/x', 'token'])(
    'do not include a POST to %s that returns 500, so the next GET stays pinned',
    async (subresource) => {
      const pods = `${BASE}/api/v1/namespaces/default/pods`
      const { fetch, queries } = setup([configMap('a', '7'), { status: 500, body: 'oops' }, configMap('a', '7')])
      await fetch(pods, write)
      await fetch(`${pods}/a/${subresource}`, write)
      await fetch(`${pods}/a?resourceVersion=0`)
      expect(queries()[2]).toBe(PINNED_GET)
    },
  )

  it('by a patch that removes the last finalizer make the next reads consistent', async () => {
    const { fetch, session, queries } = setup([
      configMap('a', '8', { deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: ['x/y'] }),
      configMap('a', '8', { deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: ['x/y'] }),
      configMap('a', '8', { deletionTimestamp: '2026-01-01T00:00:00Z' }),
      { status: 404, body: { kind: 'Status', code: 404 } },
      configMapList('9'),
    ])
    await fetch(OBJECT, { method: 'DELETE' })
    await fetch(CACHED_OBJECT)
    await fetch(OBJECT, { method: 'PATCH', body: '{}' })
    await fetch(CACHED_OBJECT)
    await fetch(CACHED_LIST)
    expect(queries()).toEqual(['DELETE ', '?resourceVersion=8', 'PATCH ', '', ''])
    expect(session.exportPins().servers[BASE]).toEqual({ configmaps: '9' })
  })

  it('by an eviction that returns 503 make the next GET consistent', async () => {
    const pods = `${BASE}/api/v1/namespaces/default/pods`
    const { fetch, queries } = setup([configMap('a', '7'), { status: 503, body: '' }, configMap('a', '9')])
    await fetch(pods, write)
    await fetch(`${pods}/a/eviction`, write)
    await fetch(`${pods}/a?resourceVersion=0`)
    expect(queries()[2]).toBe('')
  })

  it("are not the only writes without a version: a POST to /bindings makes the pod's next GET consistent", async () => {
    const pods = `${BASE}/api/v1/namespaces/default/pods`
    const { fetch, queries } = setup([
      configMap('a', '7'),
      { status: 201, body: { kind: 'Status' } },
      configMap('a', '9'),
    ])
    await fetch(pods, write)
    await fetch(`${BASE}/api/v1/namespaces/default/bindings`, { method: 'POST', body: '{"metadata":{"name":"a"}}' })
    await fetch(`${pods}/a?resourceVersion=0`)
    expect(queries()[2]).toBe('')
  })

  it('by a successful eviction make the next GET consistent', async () => {
    const pods = `${BASE}/api/v1/namespaces/default/pods`
    const { fetch, queries, session } = setup([
      configMap('a', '7'),
      { status: 201, body: { kind: 'Status', status: 'Success' } },
      configMap('a', '9'),
    ])
    await fetch(pods, write)
    await fetch(`${pods}/a/eviction`, write)
    await fetch(`${pods}/a?resourceVersion=0`)
    expect(queries()[2]).toBe('')
    expect(session.exportPins().servers[BASE]).toEqual({ pods: '9' })
  })
})
