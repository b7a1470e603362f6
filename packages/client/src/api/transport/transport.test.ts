import { afterEach, describe, expect, it, vi } from 'vitest'
import { settle } from '../../../test/support/clusters/cluster.ts'
import { FakeWebSocket } from '../../../test/support/stubs/fake-websocket.ts'
import { statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { matchFields, matchLabels } from '../resource/selectors.ts'
import { globalWebSocket } from './websocket/websocket.ts'

const ok = () => Response.json({ metadata: { name: 'a' } })
function setUp(...args: Parameters<typeof stubClient>) {
  const stub = stubClient(...args)
  return { ...stub, maps: stub.kube.resource<KubeObject & { spec?: object }>('v1', 'configmaps', { namespace: 'n' }) }
}

describe('user text', () => {
  it.each(['.', '..', 'a/b', '../secrets', '%2e%2e', '\ud800'])(
    'rejects the segment %j before sending',
    async (text) => {
      const { kube, maps, requests } = setUp(ok)
      const calls = [
        () => maps.delete(text),
        () => maps.status.get(text),
        () => maps.update({ metadata: { name: text } }),
        () => maps.in(text).deleteCollection(),
        () => maps.in('').create({ metadata: { name: 'a', namespace: text } }),
        () => kube.resource('v1', text),
        () => kube.kind(`${text}/v1`, 'A'),
      ]
      for (const call of calls) await expect(async () => call()).rejects.toThrow(TypeError)
      expect(requests).toEqual([])
    },
  )

  it.each(['/a/..', '/a/%2E./b', '/a\\..', '/a/.\t.', '../a', '/a/.?b', '/..%2Fb', '/a%2f..%5Cb'])(
    'rejects the raw path %j',
    async (path) => {
      await expect(setUp(ok).kube.request({ method: 'DELETE', path })).rejects.toThrow('Invalid path')
    },
  )

  it('keeps a raw path on the server', async () => {
    const { kube, requests } = setUp(ok)
    await kube.request({ method: 'GET', path: '.other.test/x' })
    expect(requests[0]!.url).toBe('http://kube.test/.other.test/x')
  })

  it('escapes field values and validates labels', async () => {
    expect(matchFields({ 'metadata.name': 'a,b=c\\', x: '' })).toBe('metadata.name=a\\,b\\=c\\\\,x=')
    expect(matchLabels({ 'example.com/app': 'web', tier: '' })).toBe('example.com/app=web,tier=')
    expect(() => matchLabels({ app: 'a,b' })).toThrow('Invalid label "app"="a,b"')
    expect(() => matchLabels({ 'app!': 'a' })).toThrow('Invalid label')
    await expect(setUp(ok).maps.deleteCollection({ labelSelector: [] as never })).rejects.toThrow('labelSelector')
  })
})

describe('headers', () => {
  const given = { Authorization: 'Bearer t', 'Content-Type': 'application/json', Accept: '*/*' }
  it.each([[given], [new Headers(given)], [Object.entries(given)], [async () => given]])(
    'sends %o without joining media types',
    async (headers) => {
      const { maps, requests } = setUp(ok, { headers })
      await maps.patch('a', {})
      expect(Object.fromEntries(requests[0]!.headers)).toEqual({
        authorization: 'Bearer t',
        accept: 'application/json',
        'content-type': 'application/merge-patch+json',
      })
    },
  )

  it('refreshes once for concurrent 401s and resends each write', async () => {
    let refreshes = 0
    const { maps, requests, clock } = setUp(
      (_, { headers }) => (headers.get('authorization') === 'new' ? ok() : statusResponse(401)),
      {
        async headers({ refresh }) {
          if (!refresh) return { authorization: 'old' }
          refreshes++
          await new Promise<void>((resolve) => clock.setTimeout(resolve, 500))
          return { authorization: 'new' }
        },
      },
    )
    await settle(clock, Promise.all([maps.create({}), maps.create({}), maps.delete('a')]))
    expect([refreshes, requests.length]).toEqual([1, 6])
  })

  it.each([
    [() => given, 2],
    [given, 1],
  ])('surfaces a lasting 401 with %o after %i requests', async (headers, count) => {
    const { maps, requests } = setUp(() => statusResponse(401), { headers })
    await expect(maps.get('a')).rejects.toMatchObject({ code: 401 })
    expect(requests).toHaveLength(count)
  })

  it('times out while a provider hangs', async () => {
    const { maps, clock } = setUp(ok, { headers: () => new Promise(() => {}) })
    await expect(settle(clock, maps.get('a', { timeoutMs: 500 }))).rejects.toThrow(
      'Timed out after 500 ms waiting for GET /api/v1/namespaces/n/configmaps/a',
    )
  })

  it('does not quote an invalid value', async () => {
    const { maps } = setUp(ok, { headers: { authorization: 'hunter2\nx' } })
    await expect(maps.get('a')).rejects.toThrow(/^(?!.*hunter2).*invalid header "authorization"/s)
  })
})

describe('responses', () => {
  it("quotes the start of a proxy's plain-text reason", async () => {
    const { maps } = setUp(() => new Response(`VPN\nrequired ${'x'.repeat(5000)}`, { status: 403 }))
    await expect(maps.get('a')).rejects.toThrow(/403: VPN required x{487}… \(GET /)
  })

  it.each([{ items: null }, { kind: 'AList' }, { items: [], metadata: null }])(
    'reads %j as an empty list',
    async (body) => {
      expect(
        (
          await setUp(() => Response.json(body))
            .maps.list()
            .all()
        ).items,
      ).toEqual([])
    },
  )

  it('stops at a continue token that repeats', async () => {
    const { maps } = setUp(() => Response.json({ items: [], metadata: { continue: 'x' } }))
    await expect(maps.list().all()).rejects.toThrow('same continue token')
  })

  it('accepts a delete without a body', async () => {
    expect(await setUp(() => new Response(null, { status: 204 })).maps.delete('a')).toMatchObject({ status: 'Success' })
  })
})

describe('large integers', () => {
  const spec = '"spec":{"id":9007199254740993,"max":[9223372036854775807]}'
  const stored = () => new Response(`{"metadata":{"name":"a"},${spec}}`)

  it.each([
    ['a spread', (object: object) => ({ ...object }), 2],
    ['a deep copy', structuredClone, 3],
  ])('survive %s', async (_, copy, count) => {
    const { maps, requests } = setUp(stored)
    const object = await maps.get('a')
    expect(object.spec).toEqual({ id: 2 ** 53, max: [2 ** 63] })
    await maps.update(copy(object))
    expect(await requests.at(-1)!.text()).toContain(spec)
    expect(requests).toHaveLength(count)
  })

  it.each([
    ['/spec/id', 2 ** 53, '9007199254740993'],
    ['/spec/ids/1', 2 ** 60, '1152921504606846978'],
    ['/spec/a~1b~0', { n: 2 ** 53 }, '{"n":9007199254740993}'],
    ['/spec/new/id', 1.5e16, '15000000000000000'],
  ])('survive a JSON Patch of %s', async (path, value, digits) => {
    const ids = '[1152921504606846977,1152921504606846978]'
    const text = `{"spec":{"id":9007199254740993,"ids":${ids},"a/b~":{"n":9007199254740993}}}`
    const { maps, requests } = setUp(() => new Response(text))
    await maps.patch('a', [{ op: 'add', path, value }], 'json')
    expect(await requests.at(-1)!.text()).toContain(`"value":${digits}}`)
  })

  it('keep the place of their write while they are recovered', async () => {
    const { maps, requests } = setUp(stored)
    await Promise.all([maps.patch('a', { spec: { id: 2 ** 53 } }), maps.patch('a', { spec: { id: 1 } })])
    const bodies = await Promise.all(requests.map((request) => request.text()))
    expect(bodies).toEqual(['', '{"spec":{"id":9007199254740993}}', '{"spec":{"id":1}}'])
  })

  it('survive a status write whose role can get only the object', async () => {
    const { maps, requests } = setUp((url, { method }) =>
      method === 'GET' && String(url).includes('/status') ? statusResponse(403) : stored(),
    )
    await maps.status.update(structuredClone(await maps.get('a')))
    expect(await requests.at(-1)!.text()).toContain(spec)
  })

  it('are recovered into the body as it was at the call', async () => {
    const { maps, requests } = setUp(stored)
    const patch = { spec: { id: 2 ** 53, color: 'red' } }
    const sent = maps.patch('a', patch)
    patch.spec.color = 'blue'
    await sent
    expect(await requests.at(-1)!.text()).toBe('{"spec":{"id":9007199254740993,"color":"red"}}')
  })

  it.each(['/api/v1/namespaces/n/services/web/proxy/mark', '/mark'])(
    'are sent to %s, which has no GET',
    async (path) => {
      const { kube, requests } = setUp((_, { method }) => (method === 'GET' ? statusResponse(405) : ok()))
      await kube.request({ method: 'PUT', path, body: { nanoseconds: 1.7e18 } })
      expect(await requests.at(-1)!.text()).toBe('{"nanoseconds":1700000000000000000}')
    },
  )

  describe.each([403, 405])('if the stored object returns %i', (code) => {
    const unreadable = () => setUp((_, { method }) => (method === 'GET' ? statusResponse(code) : ok()))
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', resourceVersion: '1' } }

    it.each<[string, (maps: ReturnType<typeof setUp>['maps'], spec: object) => Promise<unknown>]>([
      ['patch', (maps, spec) => maps.patch('a', { spec })],
      ['update', (maps, spec) => maps.update({ ...object, spec })],
      ['apply', (maps, spec) => maps.apply({ ...object, spec }, { fieldManager: 'test' })],
    ])('%s refuses a number that may be rounded, and sends a bigint', async (_, write) => {
      const { maps, requests } = unreadable()
      const error = await write(maps, { id: 2 ** 60 }).catch((error: unknown) => error)
      expect(error).toMatchObject({
        name: 'TypeError',
        message: expect.stringContaining('pass its exact digits as a bigint'),
      })
      expect(requests.filter(({ method }) => method !== 'GET')).toEqual([])
      await write(maps, { id: 2n ** 60n + 1n })
      expect(await requests.at(-1)!.text()).toContain('"id":1152921504606846977')
    })
  })
})

describe('a WebSocket watch', () => {
  afterEach(() => void vi.unstubAllGlobals())

  async function watch(respond: () => Response) {
    const socket = new FakeWebSocket()
    const { maps, clock, requests } = setUp(respond, { watchTransport: 'websocket', webSocket: () => socket })
    const events = maps.watch()
    const first = events.next()
    await clock.step(0)
    return { socket, events, first, maps, requests }
  }

  it('yields events, shows them to the session, and closes with the loop', async () => {
    const { socket, events, first, maps, requests } = await watch(ok)
    const event = { type: 'ADDED', object: { metadata: { name: 'a', namespace: 'n', resourceVersion: '7' } } }
    socket.accept('')
    socket.deliver(JSON.stringify(event))
    expect((await first).value).toEqual(event)
    await events.return()
    expect(socket.closed).toBe(true)
    await maps.get('a', { resourceVersion: '0' })
    expect(requests.map(({ url }) => new URL(url).search)).toEqual(['?resourceVersion=7'])
  })

  it.each([
    [() => statusResponse(403, { message: 'cannot watch' }), 'cannot watch'],
    [ok, 'forwards WebSocket upgrades'],
  ])('explains a failed handshake (%#)', async (respond, message) => {
    const { socket, first } = await watch(respond)
    socket.close()
    await expect(first).rejects.toThrow(message)
  })

  it('names the webSocket option if only fetch was replaced', async () => {
    const socket = new FakeWebSocket()
    vi.stubGlobal('WebSocket', function () {
      return socket
    })
    const { maps, clock } = setUp(ok, { watchTransport: 'websocket' })
    const first = maps.watch().next()
    await clock.step(0)
    socket.close()
    await expect(first).rejects.toThrow('pass "webSocket" too')
  })

  it('does not name the webSocket option if it is set', async () => {
    const { socket, first } = await watch(ok)
    socket.close()
    await expect(first).rejects.toThrow('failed; check that every proxy')
  })

  it('sends a token as a subprotocol in a browser, and refuses to drop other headers', () => {
    const WebSocket = vi.fn()
    vi.stubGlobal('WebSocket', WebSocket).stubGlobal(
      'Request',
      class {
        headers = new Headers()
      },
    )
    void globalWebSocket('ws://kube.test', ['p'], { authorization: 'Bearer ???a', accept: '*/*' })
    expect(WebSocket).toHaveBeenCalledWith('ws://kube.test', ['p', 'base64url.bearer.authorization.k8s.io.Pz8_YQ'])
    expect(() => globalWebSocket('ws://kube.test', [], { 'impersonate-user': 'a' })).toThrow('"impersonate-user"')
  })
})

it.each([
  [{ labelselector: 'a=b' }, 'did you mean "labelSelector"?'],
  [{ dryrun: 'All' }, 'did you mean "dryRun"?'],
  [{ timeout: 5000 }, 'did you mean "timeoutMs"?'],
  [{ namespace: 'team' }, 'call .in("team")'],
  [{ force: true }, 'this method does not accept it'],
  ['team', 'options must be an object'],
])('names the remedy for the call options %j', async (options, remedy) => {
  const { kube, requests } = stubClient(() => Response.json({}))
  await expect(kube.resource('v1', 'pods').deleteCollection(options as never)).rejects.toThrow(remedy)
  expect(requests).toEqual([])
})

it('retries discovery after a 503, a network error and Retry-After', async () => {
  const replies = [
    () => statusResponse(503),
    () => Promise.reject(new TypeError('fetch failed')),
    () => new Response('', { status: 429, headers: { 'retry-after': '10' } }),
    () => Response.json({ resources: [{ name: 'pods', kind: 'Pod' }] }),
  ]
  const { kube, clock, requests } = stubClient(() => replies.shift()!())
  const pods = kube.kind('v1', 'Pod')
  await clock.step(10_000)
  expect(requests).toHaveLength(3)
  await clock.step(10_000)
  expect((await pods).name).toBe('pods')
})

it.each([
  [503, { waitForServerMs: 0 }, 4],
  [503, { maxWaitMs: 0 }, 1],
  [403, {}, 1],
])('limits discovery attempts after a %i with %j to %i', async (code, options, attempts) => {
  const { kube, clock, requests } = stubClient(() => statusResponse(code))
  const failure = kube.kind('v1', 'Pod', options).catch((error) => error)
  await clock.step(30_000)
  expect(await failure).toMatchObject({ code })
  expect(requests).toHaveLength(attempts)
})

it('closes a WebSocket whose handshake gets no response', async () => {
  let isClosed = false
  const socket = Object.assign(new EventTarget(), { close: () => (isClosed = true) })
  const { kube, clock } = stubClient(() => Response.json({}), {
    watchTransport: 'websocket',
    webSocket: () => socket as never,
  })
  const failure = kube.resource('v1', 'pods').watch().next().catch(String)
  await clock.step(30_000)
  expect(isClosed).toBe(true)
  expect(await failure).toContain('(no response within 30000 ms); check that every proxy forwards')
})

it.each([Buffer.from('a'), new ArrayBuffer(1), new Blob(['a']), new URLSearchParams('a=b'), new FormData()])(
  'refuses the body %o instead of sending it as JSON',
  async (body) => {
    const { kube, requests } = stubClient(() => Response.json({}))
    await expect(kube.stream({ method: 'POST', path: '/a', body })).rejects.toThrow('POST /a cannot be sent as JSON')
    expect(requests).toEqual([])
  },
)

it.each([
  ['signal', new AbortController().signal, 'Pass it in the options that follow the request'],
  ['headers', {}, 'pass headers to connect()'],
  ['dryRun', 'All', 'Put parameters in "query"'],
  ['data', {}, 'Use "body"'],
])('refuses "%s" in a request, and says where it belongs', async (name, value, remedy) => {
  const { kube, requests } = stubClient(() => Response.json({}))
  await expect(kube.stream({ method: 'POST', path: '/a', [name]: value })).rejects.toThrow(remedy)
  expect(requests).toEqual([])
})

describe('an error quotes no value of a Secret', () => {
  const secretsOf = (body: string) =>
    stubClient(() => new Response(body))
      .kube.resource('v1', 'secrets')
      .in('n')

  it('if a get returns YAML', async () => {
    await expect(secretsOf('data:\n  key: hunter2').get('a')).rejects.toThrow(/Received a body that is not JSON$/)
  })

  it('if a line of a watch is broken', async () => {
    await expect(secretsOf('{"key": hunter2}\n').watch().next()).rejects.toThrow(/^(?!.*hunter2).*not valid JSON/)
  })
})

it.each([
  ['without a code keeps the error of the handshake', new TypeError('no more stubs'), 'forwards WebSocket upgrades'],
  ['with a code is reported', new TypeError('refused', { cause: { code: 'ECONNREFUSED' } }), 'refused'],
])('a failure of the request that explains a handshake %s', async (_, failure, message) => {
  const socket = new FakeWebSocket()
  const { kube, clock } = stubClient(() => Promise.reject(failure), { webSocket: () => socket, waitForServerMs: 0 })
  const upgrade = kube.upgrade({ method: 'GET', path: '/exec' }, [])
  await clock.step(0)
  socket.close()
  await expect(upgrade).rejects.toThrow(message)
})
