import { describe, expect, it, onTestFinished } from 'vitest'
import { item, manualServer, track } from '../../test/support/stubs/manual-server.ts'
import { Controller, KubeCache, type KubeObject } from '../index.ts'

type Server = ReturnType<typeof manualServer>

const names = (objects: readonly KubeObject[]) => objects.map(({ metadata }) => metadata?.name)

function withListVersion(versionOf: (version: number) => string | undefined): Server {
  const server = manualServer([item('a', 5)])
  const { storage, overrides } = server
  const list = () => Response.json({ metadata: { resourceVersion: versionOf(storage.version) }, items: storage.items })
  for (const kind of ['list', 'metadata list', 'probe']) overrides.set(kind, list)
  return server
}

async function loadView({ maps, clock }: Server, resyncMs = 0) {
  const cache = new KubeCache()
  onTestFinished(() => cache.close())
  const view = cache.of(maps, { watchList: false, resyncMs })
  await view.list()
  await clock.step(0)
  return view
}

it('warns once when a WatchList times out', async () => {
  const { follow, clock, warnings } = manualServer()
  const { informer } = await follow({ watchList: true })
  await clock.step(59_999)
  expect(warnings).toEqual([])
  await clock.step(1)
  informer.stop()
  informer.start()
  await clock.step(61_000)
  expect(warnings).toEqual([expect.stringMatching(/configmaps.*proxy.*queued.*watchList: false/)])
})

describe("a list without a version, like OpenShift's Projects", () => {
  const startServer = () => withListVersion(() => undefined)

  it.each<[string, (server: Server) => unknown]>([
    ['ends', ({ endWatch }) => endWatch()],
    ['is cut', ({ watches }) => watches.forEach((body) => body.error(new TypeError('terminated')))],
    ['reports an error', ({ send }) => send('ERROR', { kind: 'Status', code: 503 })],
  ])('is repeated when the watch %s', async (_, interrupt) => {
    const server = startServer()
    const view = await loadView(server)
    await server.send('ADDED', item('b', 11))
    server.storage.items = [item('b', 11), item('c', 13)]
    server.takeRequests()
    await interrupt(server)
    await server.clock.step(1000)
    expect(names(await view.list())).toEqual(['b', 'c'])
    expect(server.takeRequests()).toEqual(['list', 'watch 13'])
  })

  it("keeps the events' version, so that waitForSession() waits", async () => {
    const { follow, send, endWatch, clock, write, warnings } = startServer()
    const { informer } = await follow()
    await send('MODIFIED', item('a', 11))
    await endWatch()
    await clock.step(10_000)
    await write(item('a', 12))
    const wait = track(informer.waitForSession())
    await clock.step(500)
    expect(wait.state).toBe('pending')
    await send('MODIFIED', item('a', 12))
    expect(wait.state).toBe('resolved')
    expect(warnings).toEqual([])
  })

  describe.each(['the end of the watch', 'a resync'])('that is one second stale when it follows %s', (cause) => {
    it.each([
      ['ADDED', item('b', 11), [item('a', 5), item('b', 11)]],
      ['MODIFIED', item('a', 11), [item('a', 11)]],
      ['DELETED', item('a', 5), []],
    ])('does not undo the event %s', async (type, object, items) => {
      const { follow, send, endWatch, clock, storage } = startServer()
      const { informer } = await follow({ resyncMs: cause === 'a resync' ? 30_000 : 0 })
      await clock.step(29_900)
      await send(type, object)
      if (cause !== 'a resync') await endWatch()
      await clock.step(1000)
      expect(informer.store.list()).toEqual(items)
      storage.items = [...items, item('c', 12)]
      await clock.step(1000)
      expect(informer.store.list()).toEqual(storage.items)
    })
  })

  it.each([
    ['pending', 11],
    ['resolved', 12],
  ])(
    'leaves waitForSession() %s after a write at version 12, if the listed item has version %i',
    async (state, version) => {
      const { follow, send, endWatch, clock, write, storage } = startServer()
      const { informer } = await follow()
      await send('MODIFIED', item('a', 11))
      await write(item('a', 12))
      storage.items = [item('a', version)]
      await endWatch()
      const wait = track(informer.waitForSession())
      await clock.step(2000)
      expect(wait.state).toBe(state)
    },
  )

  it('makes a view read from the server after a resync', async () => {
    const server = startServer()
    const view = await loadView(server, 30_000)
    await server.send('MODIFIED', item('a', 11))
    await server.clock.step(30_000)
    server.storage.items = [item('a', 11), item('b', 12)]
    expect(names(await view.list())).toEqual(['a', 'b'])
  })

  it.each([[[]], [[item('a', 5)]]])('removes an object whose deletion no event reported, from %j', async (initial) => {
    const { follow, send, endWatch, clock, storage } = startServer()
    storage.items = initial
    const { informer } = await follow({ labelSelector: 'app=web' })
    await send('ADDED', item('b', 11))
    await endWatch()
    await clock.step(5000)
    expect(informer.store.list()).toEqual(initial)
  })

  describe('that fails before a later watch', () => {
    async function failList(respond: () => Response) {
      const server = startServer()
      const { informer } = await server.follow()
      const list = server.overrides.get('list')!
      await server.send('ADDED', item('b', 11))
      server.overrides.set('list', respond)
      await server.endWatch()
      await server.clock.step(5000)
      server.overrides.set('list', list)
      server.storage.items = [item('d', 13)]
      return { ...server, store: informer.store }
    }

    it.each<[string, () => Response]>([
      ['403', () => new Response('', { status: 403 })],
      ['404', () => new Response('', { status: 404 })],
      ["a stub's error", () => expect.unreachable('No match for the request')],
    ])('with %s lets that watch resume, and is retried before the next watch', async (_, respond) => {
      const { send, endWatch, clock, store, warnings } = await failList(respond)
      await send('ADDED', item('c', 12))
      expect(names(store.list())).toEqual(['a', 'b', 'c'])
      expect(warnings).toEqual([expect.stringMatching(/configmaps.*may miss changes/)])
      await endWatch()
      await clock.step(5000)
      expect(names(store.list())).toEqual(['d'])
    })

    it.each([429, 500, 503])('with %i is retried', async (status) => {
      const { clock, store } = await failList(() => new Response('', { status }))
      await clock.step(30_000)
      expect(names(store.list())).toEqual(['d'])
    })
  })

  it('is followed by `synced` after a 410', async () => {
    const { follow, send, clock } = startServer()
    const { informer } = await follow()
    const synced = track(new Promise((resolve) => informer.on('synced', resolve)))
    await send('MODIFIED', item('a', 11))
    await send('ERROR', { kind: 'Status', code: 410, reason: 'Expired' })
    await clock.step(1000)
    expect(synced.state).toBe('resolved')
  })

  it("causes no warning in a controller's whenIdle()", async () => {
    const server = startServer()
    const controller = new Controller({ for: await loadView(server), async reconcile() {} })
    const stop = new AbortController()
    const running = controller.run({ signal: stop.signal })
    await server.send('MODIFIED', item('a', 11))
    await Promise.all([controller.whenIdle(), server.clock.step(1000)])
    stop.abort()
    await running
    expect(server.warnings).toEqual([])
  })

  it('makes waitForServer() warn, even after an event', async () => {
    const { follow, send, warnings } = startServer()
    const { informer } = await follow()
    await send('MODIFIED', item('a', 11))
    await informer.waitForServer()
    expect(warnings).toEqual([expect.stringMatching(/waitForServer\(\) cannot compare.*Read from the server$/)])
  })

  it('can lack a write that a GET returns', async () => {
    const { maps, write, overrides } = startServer()
    await write(item('b', 11))
    overrides.set('get', () => Response.json(item('b', 11)))
    expect(names((await maps.list().all()).items)).toEqual(['a'])
    expect(await maps.get('b')).toEqual(item('b', 11))
  })
})

describe("encoded versions, like those of Karmada's search proxy", () => {
  const encode = (version: number) => btoa(JSON.stringify({ member: String(version) }))

  it.each(['waitForSession', 'waitForServer'] as const)('make %s() warn once', async (method) => {
    const { follow, write, warnings } = withListVersion(encode)
    const { informer } = await follow()
    await write(item('a', 11))
    await informer[method]()
    await informer[method]()
    expect(warnings).toEqual([expect.stringMatching(`${method}.*configmaps.*KubeCache view`)])
  })

  it('cause a warning for a write that a delete follows', async () => {
    const { follow, write, remove, warnings, clock } = withListVersion(encode)
    const { informer } = await follow()
    await write(item('a', 11))
    await remove('b')
    await Promise.all([informer.waitForSession(), clock.step(1000)])
    expect(warnings).toEqual([expect.stringContaining('waitForSession() cannot compare')])
  })

  it('cause no warning if the load followed the write', async () => {
    const { follow, write, warnings } = withListVersion(encode)
    const { informer } = await follow()
    await informer.waitForSession()
    await write(item('a', 11))
    informer.stop()
    await informer.start().waitForSession()
    expect(warnings).toEqual([])
  })

  it('cause no warning if the watch has delivered a delete', async () => {
    const { follow, remove, send, warnings } = withListVersion(encode)
    const { informer } = await follow()
    await remove('a')
    await send('DELETED', item('a', 11, { resourceVersion: encode(11) }))
    await informer.waitForSession()
    expect(warnings).toEqual([])
  })

  it('make a view read from the server, without a warning', async () => {
    const server = withListVersion(encode)
    const view = await loadView(server)
    server.storage.items = [item('a', 11)]
    await server.write(item('a', 11))
    await view.waitForSession()
    expect(await view.list()).toEqual([item('a', 11)])
    expect(server.warnings).toEqual([])
  })
})

it("resyncMs finds an object that the watch omits, like capsule-proxy's new namespaces", async () => {
  const server = manualServer([item('a', 5)])
  const view = await loadView(server, 30_000)
  Object.assign(server.storage, { items: [item('a', 12), item('b', 11)], version: 12 })
  await server.send('MODIFIED', item('a', 12))
  expect(names(await view.list())).toEqual(['a'])
  await server.clock.step(30_000)
  expect(names(await view.list())).toEqual(['a', 'b'])
})
