import { once } from 'node:events'
import { gunzipSync } from 'node:zlib'
import { FreshReadSession, KubeCache, KubeClient } from '@freshread/client'
import { MemoryKV, type KubeObject } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { Agent, fetch as undiciFetch } from 'undici'
import { describe, expect, it, onTestFinished } from 'vitest'
import { WebSocket } from 'ws'
import { freePort } from '../../../test/support/net/listen.ts'
import { FinalBookmarks } from '../src/apiserver/resources/final-bookmarks.ts'
import type { Resource } from '../src/apiserver/resources/resource.ts'
import type { BodyStream } from '../src/apiserver/wire/message.ts'
import { serve } from '../src/hosts/http.ts'
import { setupKubeServer } from '../src/hosts/msw.ts'
import { createKubeServer, type KubeServer, type KubeServerOptions } from '../src/index.ts'
import { serverBehind } from '../src/server/kube-server.ts'
import { ask } from './requests.ts'

const SECRETS = '/api/v1/namespaces/default/secrets'
const WATCH = `${SECRETS}?watch=true&allowWatchBookmarks=true`
const WATCH_LIST = `${WATCH}&sendInitialEvents=true&resourceVersionMatch=NotOlderThan`
const EXPIRED = { type: 'ERROR', object: { reason: 'Expired', code: 410 } }

interface Event {
  readonly type: string
  readonly object: KubeObject
}

function start(options: KubeServerOptions = {}): KubeServer {
  const server = createKubeServer({ clock: new FakeClock(), ...options })
  onTestFinished(() => server.close())
  return server
}

async function create(server: KubeServer, name: string, data = {}): Promise<number> {
  return Number((await ask(server, 'POST', SECRETS, { metadata: { name }, stringData: data })).metadata.resourceVersion)
}

async function listVersion(server: KubeServer, query: string): Promise<number> {
  return Number((await ask(server, 'GET', `${SECRETS}?${query}`)).metadata.resourceVersion)
}

function parseEvents(text: string): Event[] {
  return text.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line) as Event]))
}

function bookmarkAt(version: number): object {
  return { type: 'BOOKMARK', object: { metadata: { resourceVersion: String(version) } } }
}

/** Returns the first event of a watch from `version`, after a write that an accepted watch receives. */
async function resume(server: KubeServer, version: number, url = WATCH): Promise<Event | undefined> {
  const response = await server.fetch(`${url}&resourceVersion=${version}`)
  await ask(server, 'POST', SECRETS, { metadata: { generateName: 'next-' } })
  const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader()
  const { value = '' } = await reader.read()
  await reader.cancel()
  return parseEvents(value)[0]
}

/** Resets a server that has an open watch, and returns the bookmark's version. */
async function resetWithWatch(server: KubeServer): Promise<number> {
  const response = await server.fetch(`${WATCH}&resourceVersion=${await create(server, 'old')}`)
  await server.reset()
  const [bookmark] = parseEvents(await response.text())
  return Number(bookmark!.object.metadata!.resourceVersion)
}

/** Opens a watch without a host, and collects its bytes. */
async function openRaw(server: Pick<KubeServer, 'handle'>, url: string, headers = {}, hasRoom = true) {
  const [path, query] = url.split('?') as [string, string]
  const response = await server.handle({ method: 'GET', path, query, headers, signal: new AbortController().signal })
  const chunks: Uint8Array[] = []
  const ended = new Promise<Buffer>((resolve, fail) => {
    const write = (chunk: Uint8Array): boolean => chunks.push(chunk) > 0 && hasRoom
    ;(response.body as BodyStream).start({ write, end: () => resolve(Buffer.concat(chunks)), fail })
  })
  return { ended }
}

describe('reset() ends a watch with a newer bookmark', () => {
  it.each([
    ['JSON', 'application/json', 'Secret'],
    ['metadata', 'application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1', 'PartialObjectMetadata'],
    ['a Table', 'application/json;as=Table;g=meta.k8s.io;v=v1', 'Table'],
  ])('as %s', async (_, accept, kind) => {
    const server = start()
    const version = await create(server, 'old')
    const response = await server.fetch(`${WATCH}&resourceVersion=${version}`, { headers: { accept } })
    await server.reset()
    const events = parseEvents(await response.text())
    expect(events).toMatchObject([bookmarkAt(version + 2)])
    expect(events[0]!.object.kind).toBe(kind)
  })

  it('as protobuf', async () => {
    const server = start()
    const version = await create(server, 'old')
    const headers = { accept: 'application/vnd.kubernetes.protobuf' }
    const response = await server.fetch(`${WATCH}&resourceVersion=${version}`, { headers })
    await server.reset()
    const frame = Buffer.from(await response.arrayBuffer())
    expect(frame.readUInt32BE()).toBe(frame.length - 4)
    expect(frame.toString('latin1')).toMatch(new RegExp(`BOOKMARK.*Secret.*${version + 2}`, 's'))
  })

  it('after the batch that is being compressed', async () => {
    const server = start()
    const version = await create(server, 'old')
    const { ended } = await openRaw(server, WATCH_LIST, { 'accept-encoding': 'gzip' })
    await server.reset()
    const events = parseEvents(String(gunzipSync(await ended)))
    expect(events).toMatchObject([{ type: 'ADDED' }, bookmarkAt(version), bookmarkAt(version + 2)])
    expect(events[2]!.object.metadata!.annotations).toBeUndefined()
  })

  it('although its client is slow', async () => {
    const server = start()
    const { ended } = await openRaw(server, `${WATCH}&resourceVersion=${await create(server, 'a')}`, {}, false)
    await create(server, 'b')
    const version = await create(server, 'c')
    await server.reset()
    expect(parseEvents(String(await ended))).toMatchObject([{ type: 'ADDED' }, bookmarkAt(version + 2)])
  })

  it.each([
    ['frozen', (server: KubeServer) => server.control.freeze()],
    ['lagging', (server: KubeServer) => server.control.lag(1000)],
  ])('although its cache is %s', async (_, holdBack) => {
    const server = start()
    const response = await server.fetch(`${WATCH}&resourceVersion=${await create(server, 'seen')}`)
    holdBack(server)
    const version = await create(server, 'held')
    await server.reset()
    expect(parseEvents(await response.text())).toMatchObject([bookmarkAt(version + 2)])
    expect(await resume(server, version + 2)).toMatchObject(EXPIRED)
  })

  it('above the versions from before a restore', async () => {
    const server = start()
    const restored = await create(server, 'a')
    const snapshot = await server.control.snapshot()
    const version = await create(server, 'b')
    await server.control.restore(snapshot)
    const response = await server.fetch(`${WATCH}&resourceVersion=${restored}`)
    await server.reset()
    expect(parseEvents(await response.text())).toMatchObject([bookmarkAt(version + 2)])
  })

  it('with a simulated cluster', async () => {
    const server = start({ cluster: true })
    expect(await resume(server, await resetWithWatch(server))).toMatchObject(EXPIRED)
  })

  it("on a schedule's replica", async () => {
    const server = start()
    const version = await create(server, 'old')
    const { ended } = await openRaw(serverBehind(server)!.replica, WATCH_LIST)
    await server.reset()
    expect(parseEvents(String(await ended)).at(-1)).toMatchObject(bookmarkAt(version + 2))
    const resumed = await openRaw(serverBehind(server)!.replica, `${WATCH}&resourceVersion=${version + 2}`)
    expect(parseEvents(String(await resumed.ended))).toMatchObject([EXPIRED])
  })
})

describe('reset() sends no bookmark', () => {
  it.each([
    ['to a watch that does not allow them', () => ({}), `${SECRETS}?watch=true`],
    ['with initialResourceVersion', () => ({ initialResourceVersion: 1000 }), WATCH],
    ['on external storage', () => ({ storage: new MemoryKV() }), WATCH],
  ])('%s', async (_, options, url) => {
    const server = start(options())
    const response = await server.fetch(`${url}&resourceVersion=${await create(server, 'old')}`)
    await server.reset()
    expect(await response.text()).toBe('')
  })

  it('to a WatchList that has not sent all its initial events', async () => {
    const server = start()
    for (const name of ['a', 'b']) await create(server, name, { large: 'x'.repeat(100_000) })
    const { ended } = await openRaw(server, WATCH_LIST, {}, false)
    await server.reset()
    expect(parseEvents(String(await ended)).map(({ type }) => type)).toEqual(['ADDED'])
  })
})

describe('after a final bookmark', () => {
  it('versions are the same as without a watch', async () => {
    const versions = async (server: KubeServer): Promise<number[]> => [
      await listVersion(server, 'resourceVersion=0'),
      await listVersion(server, ''),
      await create(server, 'new'),
    ]
    const watched = start()
    await resetWithWatch(watched)
    const unwatched = start()
    await create(unwatched, 'old')
    await unwatched.reset()
    expect(await versions(watched)).toEqual(await versions(unwatched))
  })

  it('each watch from its version gets 410', async () => {
    const server = start()
    const version = await resetWithWatch(server)
    for (const url of [WATCH, WATCH, `${SECRETS}?watch=true`])
      expect(await resume(server, version, url)).toMatchObject(EXPIRED)
  })

  it('a watch from resourceVersion=1 succeeds', async () => {
    const server = start()
    await resetWithWatch(server)
    expect(await resume(server, 1)).toMatchObject({ type: 'ADDED' })
  })

  it.each(['1.29', '1.37'])(
    'a client can list at its version, and watch from the result, on %s',
    async (emulatedVersion) => {
      const server = start({ emulatedVersion })
      const version = await resetWithWatch(server)
      const listed = await listVersion(server, `resourceVersion=${version}&resourceVersionMatch=NotOlderThan`)
      expect(await resume(server, listed)).toMatchObject({ type: 'ADDED' })
    },
  )

  it.each([false, true])(
    "the next test's identical list and watch succeed, and do not hide the 410, with a frozen cache: %s",
    async (isFrozen) => {
      const server = start()
      const version = await resetWithWatch(server)
      if (isFrozen) server.control.freeze()
      const response = await server.fetch(`${WATCH}&resourceVersion=${await listVersion(server, 'resourceVersion=0')}`)
      const resumed = await server.fetch(`${WATCH}&resourceVersion=${version}`)
      expect(parseEvents(await resumed.text())).toMatchObject([EXPIRED])
      await server.reset()
      expect(parseEvents(await response.text())).toMatchObject([{ type: 'BOOKMARK' }])
    },
  )

  it.each(['namespaces', 'configmaps', 'services', 'secrets'])(
    'no list or object of %s has its version',
    async (name) => {
      const server = start()
      const path = `/api/v1/${name}`
      const watch = `${path}?watch=true&allowWatchBookmarks=true`
      const response = await server.fetch(watch)
      await server.reset()
      const version = parseEvents(await response.text()).at(-1)!.object.metadata!.resourceVersion
      const list = (await (await server.fetch(`${path}?resourceVersion=0`)).json()) as KubeObject & {
        items: KubeObject[]
      }
      expect([list, ...list.items].map(({ metadata }) => metadata!.resourceVersion)).not.toContain(version)
      expect(await resume(server, Number(version), watch)).toMatchObject(EXPIRED)
    },
  )

  it('a watch from its version succeeds if a concurrent server has moved the next storage to that version', () => {
    const bookmarks = new FinalBookmarks()
    const secrets = { group: '', resource: 'secrets', storageKey: 'secrets' } as Resource
    bookmarks.record(100, [secrets])
    expect(bookmarks.has(secrets, 100, '101')).toBe(true)
    expect(bookmarks.has(secrets, 101, '101')).toBe(false)
  })

  it('a view recovers within a second of each reset', async () => {
    const clock = new FakeClock()
    const server = start({ clock })
    const session = new FreshReadSession({ clock })
    const kube = new KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch, session })
    onTestFinished(() => kube.close())
    const view = new KubeCache().of(kube.resource('v1', 'secrets', { namespace: 'default' }))
    await view.list()
    for (let test = 0; test < 8; test++) {
      await server.reset()
      await create(server, `test-${test}`)
      for (let step = 0; step < 10; step++) await clock.step(100)
      expect(await view.list()).toMatchObject([{ metadata: { name: `test-${test}` } }])
    }
  })
})

interface Host {
  readonly url: string
  readonly server: KubeServer
  close(): Promise<void>
}

async function intercepted(options: KubeServerOptions = {}): Promise<Host> {
  const server = await setupKubeServer(options)
  onTestFinished(() => server.close())
  return { url: 'http://cluster.test', server, close: () => server.close() }
}

async function served(options: Parameters<typeof serve>[0]): Promise<Host> {
  const host = await serve(options)
  onTestFinished(() => host.close())
  return host
}

/** Opens a watch, and returns a function that reads it to its end. */
type Open = (url: string, version: number) => Promise<() => Promise<string>>

const overHttp: Open = async (url, version) => {
  const response = await fetch(`${url}${WATCH}&resourceVersion=${version}`)
  return () => response.text()
}

const overHttp2: Open = async (url, version) => {
  const dispatcher = new Agent({ allowH2: true, connect: { rejectUnauthorized: false } })
  onTestFinished(() => dispatcher.destroy())
  const response = await undiciFetch(`${url}${WATCH}&resourceVersion=${version}`, { dispatcher })
  const text = response.text()
  return () => text
}

const compressed: Open = async (url) => {
  const response = await fetch(url + WATCH_LIST, { headers: { 'accept-encoding': 'gzip' } })
  expect(response.headers.get('content-encoding')).toBe('gzip')
  return () => response.text()
}

const overWebSocket: Open = async (url, version) => {
  const socket = new WebSocket(`${url.replace('http', 'ws')}${WATCH}&resourceVersion=${version}`, { origin: url })
  let text = ''
  socket.on('message', (data: Buffer) => (text += String(data)))
  const closed = once(socket, 'close')
  await once(socket, 'open')
  return () => closed.then(() => text)
}

describe.each([
  ['fetch behind MSW', () => intercepted(), overHttp],
  ['a WebSocket behind MSW', () => intercepted(), overWebSocket],
  ['fetch on a fixed port', (port: number) => served({ port }), overHttp],
  ['gzip on a fixed port', (port: number) => served({ port }), compressed],
  ['HTTP/2 on a fixed port', (port: number) => served({ port, tls: true }), overHttp2],
  ['a WebSocket on a fixed port', (port: number) => served({ port }), overWebSocket],
])('%s receives a bookmark, and then 410,', (title, startHost, open) => {
  it.each(title.endsWith('MSW') ? ['reset()', 'close()'] : ['reset()'])('after %s', async (action) => {
    const port = await freePort()
    let host = await startHost(port)
    const version = await create(host.server, 'old')
    const read = await open(host.url, version)
    await (action === 'reset()' ? host.server.reset() : host.close())
    expect(parseEvents(await read()).at(-1)).toMatchObject(bookmarkAt(version + 2))
    if (action === 'close()') host = await startHost(port)
    expect(await resume(host.server, version + 2)).toMatchObject(EXPIRED)
    expect(await resume(host.server, 1)).toMatchObject({ type: 'ADDED' })
  })
})

it('closing a fixed port breaks the connection of a watch that allows bookmarks', async () => {
  const host = await served({ port: await freePort() })
  const read = await overHttp(host.url, await create(host.server, 'old'))
  await host.close()
  await expect(read()).rejects.toThrow('terminated')
})

describe('close() sends no bookmark', () => {
  it.each([
    ['from createKubeServer()', async () => start()],
    ['with initialResourceVersion', async () => (await intercepted({ initialResourceVersion: 1000 })).server],
    ['on external storage', async () => (await intercepted({ storage: new MemoryKV() })).server],
  ])('%s', async (_, startServer) => {
    const server = await startServer()
    const response = await server.fetch(`${WATCH}&resourceVersion=${await create(server, 'old')}`)
    await server.close()
    expect(await response.text()).toBe('')
  })
})
