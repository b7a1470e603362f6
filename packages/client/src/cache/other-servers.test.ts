import { describe, expect, it, onTestFinished } from 'vitest'
import { item, manualServer, track } from '../../test/manual-server.ts'
import { statusResponse } from '../../test/stub-client.ts'
import { KubeCache, type KubeObject } from '../index.ts'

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
    expect(server.takeRequests()).toEqual(['list', 'watch'])
  })

  it("keeps the events' version, so that waitForSession() waits", async () => {
    const { follow, send, endWatch, overrides, clock, write, warnings } = startServer()
    const { informer } = await follow()
    await send('MODIFIED', item('a', 11))
    overrides.set('watch', () => statusResponse(410))
    await endWatch()
    await clock.step(2000)
    overrides.delete('watch')
    await clock.step(10_000)
    await write(item('a', 12))
    const wait = track(informer.waitForSession())
    await clock.step(500)
    expect(wait.state).toBe('pending')
    await send('MODIFIED', item('a', 12))
    expect(wait.state).toBe('resolved')
    expect(warnings).toEqual([])
  })

  it('makes waitForServer() warn, even after an event', async () => {
    const { follow, send, warnings } = startServer()
    const { informer } = await follow()
    await send('MODIFIED', item('a', 11))
    await informer.waitForServer()
    expect(warnings).toEqual([expect.stringContaining('waitForServer() cannot compare')])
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
