import { KubeCache, KubeClient, waitFor } from '@freshread/client'
import { KVError, MemoryKV, systemClock, type KubeObject } from '@freshread/core'
import { EtcdKV } from '@freshread/core/etcd'
import { FakeClock } from '@freshread/core/testing'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { externalTool } from '../../../test/support/external-tool.ts'
import { expectWarning } from '../../../test/setup/warnings.ts'
import { runEtcd, type RunningEtcd } from '../../../test/support/real-server/run-etcd.ts'
import { createKubeServer, type KubeServer, type KubeServerOptions } from '../src/index.ts'
import { ask } from './requests.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const SECRETS = '/api/v1/namespaces/default/secrets'
const EVENTS = '/api/v1/namespaces/default/events'
const STREAMING = 'sendInitialEvents=true&allowWatchBookmarks=true&resourceVersionMatch=NotOlderThan'
const EXPIRED = { type: 'ERROR', object: { kind: 'Status', status: 'Failure', reason: 'Expired', code: 410 } }

interface Event {
  readonly type: string
  readonly object: KubeObject
}

async function start(options: KubeServerOptions = {}): Promise<KubeServer> {
  // Time stands still, so a read that waits for a lagging cache fails its test.
  const server = createKubeServer({ clock: new FakeClock(), ...options })
  onTestFinished(() => server.close())
  await server.reset()
  await create(server, 'first')
  return server
}

async function create(server: KubeServer, name: string, path = MAPS): Promise<void> {
  await ask(server, 'POST', path, { metadata: { name, labels: { app: 'a' } } })
}

async function listVersion(server: KubeServer, url = MAPS): Promise<string> {
  return (await ask(server, 'GET', url)).metadata.resourceVersion!
}

/** Starts a watch, and returns a function that reads its next event. */
async function watch(server: KubeServer, version: string, url = MAPS): Promise<() => Promise<Event>> {
  const { body } = await server.fetch(`${url}${url.includes('?') ? '&' : '?'}watch=true&resourceVersion=${version}`)
  const reader = body!.pipeThrough(new TextDecoderStream()).getReader()
  let text = ''
  return async () => {
    while (!text.includes('\n')) {
      const { value } = await reader.read()
      if (value === undefined) throw new Error('The watch has ended')
      text += value
    }
    const [line = ''] = text.split('\n')
    text = text.slice(line.length + 1)
    return JSON.parse(line) as Event
  }
}

const firstEvent = async (...args: Parameters<typeof watch>): Promise<Event> => (await watch(...args))()
const added = (name: string): object => ({ type: 'ADDED', object: { metadata: { name } } })
const expire = (server: KubeServer): void => server.control.dropWatches({ resource: 'configmaps', expired: true })

function describeExpiry(startServer: () => Promise<KubeServer>): void {
  it.each([MAPS, '/api/v1/configmaps?labelSelector=app%3Da', `${MAPS}?fieldSelector=metadata.name%3Dnext`])(
    'keeps returning 410 to watches of %s from expired versions, but serves a watch from a new list',
    async (url) => {
      const server = await startServer()
      const original = await listVersion(server, url)
      expire(server)
      const old = await listVersion(server, url)
      expire(server)
      expect(await firstEvent(server, old, url)).toMatchObject(EXPIRED)
      const next = await watch(server, await listVersion(server, url), url)
      await create(server, 'next')
      expect(await next()).toMatchObject(added('next'))
      expect(await firstEvent(server, old, url)).toMatchObject(EXPIRED)
      expect(await firstEvent(server, original, url)).toMatchObject(EXPIRED)
    },
  )

  it('dropWatches({ expired: true }) expires the versions of all resources, including uncached resources', async () => {
    const server = await startServer()
    const old = await listVersion(server)
    server.control.dropWatches({ expired: true })
    for (const url of [MAPS, SECRETS, EVENTS]) expect(await firstEvent(server, old, url)).toMatchObject(EXPIRED)
  })

  it("expiring one resource does not affect another resource's watches and resourceVersions", async () => {
    const server = await startServer()
    const old = await listVersion(server, SECRETS)
    const next = await watch(server, old, SECRETS)
    expire(server)
    await create(server, 'next', SECRETS)
    expect(await next()).toMatchObject(added('next'))
    expect(await firstEvent(server, old, SECRETS)).toMatchObject(added('next'))
  })

  it('serves a streaming list from an expired version, and a watch from its bookmark', async () => {
    const server = await startServer()
    const old = await listVersion(server)
    expire(server)
    const next = await watch(server, old, `${MAPS}?${STREAMING}`)
    expect(await next()).toMatchObject(added('first'))
    const bookmark = await next()
    await create(server, 'next')
    expect(await firstEvent(server, bookmark.object.metadata.resourceVersion!)).toMatchObject(added('next'))
  })

  it.each(['continue', 'limit', 'Exact'])(
    'still returns 410 to a watch from an expired version after a list at that version (%s)',
    async (kind) => {
      const server = await startServer()
      await create(server, 'second')
      const page = await ask(server, 'GET', `${MAPS}?limit=1`)
      const { resourceVersion: old, continue: token } = page.metadata as { resourceVersion: string; continue: string }
      expire(server)
      const exact = `resourceVersion=${old}&${kind === 'limit' ? 'limit=500' : 'resourceVersionMatch=Exact'}`
      expect(await listVersion(server, `${MAPS}?${kind === 'continue' ? `continue=${token}` : exact}`)).toBe(old)
      await create(server, 'next')
      expect(await firstEvent(server, old)).toMatchObject(EXPIRED)
    },
  )

  describe.each([
    ['frozen', (server: KubeServer, resource: string): void => server.control.freeze({ resource })],
    ['lagging', (server: KubeServer, resource: string): void => server.control.lag(60_000, { resource })],
  ])('with %s caches', (_, hold) => {
    // etcd may still be sending the objects of the reset to other caches, which would count as pending.
    const holdBack = (server: KubeServer): void => ['configmaps', 'secrets'].forEach((each) => hold(server, each))

    it.each([MAPS, SECRETS])(
      'serves a list of %s right after versions expire, if its cache has no pending changes',
      async (url) => {
        const server = await startServer()
        const old = await listVersion(server)
        await listVersion(server, SECRETS)
        holdBack(server)
        expire(server)
        expect(Number(await listVersion(server, url))).toBeGreaterThan(Number(old))
        expect(await firstEvent(server, old)).toMatchObject(EXPIRED)
      },
    )

    it('serves a list without waiting once the changes from before the expiry reach the cache', async () => {
      const server = await startServer()
      const old = await listVersion(server)
      holdBack(server)
      await create(server, 'held')
      await expect.poll(async () => (await server.control.state()).pending, { timeout: 5000 }).toBe(1)
      expire(server)
      expire(server)
      expect(await firstEvent(server, old)).toMatchObject(EXPIRED)
      server.control.deliver()
      expect(await ask(server, 'GET', MAPS)).toMatchObject({ items: [{}, { metadata: { name: 'held' } }] })
    })

    it('still returns 410 for an expired version after another watch starts from resourceVersion 0', async () => {
      const server = await startServer()
      const old = await listVersion(server)
      holdBack(server)
      await create(server, 'held')
      expire(server)
      await watch(server, '0')
      server.control.deliver()
      expect(await firstEvent(server, old)).toMatchObject(EXPIRED)
    })

    it.each(['list', 'streaming list'])(
      'accepts a watch from an expired version again after a stale %s returns that version',
      async (kind) => {
        const server = await startServer()
        const old = await listVersion(server)
        holdBack(server)
        await create(server, 'held')
        await expect.poll(async () => (await server.control.state()).pending, { timeout: 5000 }).toBe(1)
        expire(server)
        expect(await firstEvent(server, old)).toMatchObject(EXPIRED)
        if (kind === 'list') expect(await listVersion(server, `${MAPS}?resourceVersion=0`)).toBe(old)
        else expect(await firstEvent(server, '0', `${MAPS}?${STREAMING}`)).toMatchObject(added('first'))
        server.control.deliver()
        expect(await firstEvent(server, old)).toMatchObject(added('held'))
      },
    )
  })
}

describe('in memory', () => {
  describeExpiry(start)
})

const binary = externalTool('etcd')
describe.skipIf(binary === undefined)('on a real etcd (skipped without one: set FRESHREAD_ETCD)', () => {
  let etcd: RunningEtcd
  beforeAll(async () => {
    etcd = await runEtcd(binary!)
  })
  afterAll(() => etcd.stop())
  describeExpiry(async () => {
    const storage = await EtcdKV.connect({ endpoints: etcd.endpoint })
    onTestFinished(() => storage.close())
    // etcd can ignore a request for progress, which the cache repeats only as time passes.
    // With the long timeout, a read that waits for a lagging cache still fails its test.
    return start({ storage, clock: systemClock, tuning: { blockTimeout: 60_000 } })
  })
})

it('a cached list does not make an expired version valid again, even after a write to another resource', async () => {
  const server = await start()
  const old = await listVersion(server)
  await create(server, 'other', SECRETS)
  expire(server)
  await listVersion(server, `${MAPS}?resourceVersion=0`)
  expect(await firstEvent(server, old)).toMatchObject(EXPIRED)
})

it('expiring versions does not delay reads from a frozen server that shares the storage', async () => {
  const storage = new MemoryKV()
  onTestFinished(() => storage.close())
  const server = await start({ storage })
  const replica = createKubeServer({ storage, clock: new FakeClock() })
  onTestFinished(() => replica.close())
  await listVersion(replica)
  replica.control.freeze()
  expire(server)
  const version = await listVersion(server)
  expect(await listVersion(replica)).toBe(version)
  expect(await listVersion(replica, `${MAPS}?resourceVersion=${version}`)).toBe(version)
})

it("a delayed progress notification does not lower a cache's resourceVersion", async () => {
  const clock = new FakeClock()
  const server = await start({ clock })
  server.control.lag(1000, { resource: 'configmaps' })
  await listVersion(server, SECRETS)
  await clock.step(500)
  expire(server)
  const version = await listVersion(server)
  await clock.step(500)
  expect(await listVersion(server, `${MAPS}?resourceVersion=0`)).toBe(version)
})

it.each(['reset', 'restore'])('after %s(), a watch can start from a previously expired version', async (method) => {
  const server = await start({ initialResourceVersion: 1 })
  const snapshot = server.control.snapshot()
  await create(server, 'second')
  await create(server, 'third')
  expire(server)
  await (method === 'reset' ? server.reset() : server.control.restore(snapshot))
  const { revision } = await server.control.state()
  await create(server, 'next')
  expect(await firstEvent(server, String(revision))).toMatchObject(added('next'))
})

it('warns that versions may not have expired if the write to storage fails', async () => {
  const storage = new MemoryKV()
  onTestFinished(() => storage.close())
  const server = await start({ storage })
  vi.spyOn(storage, 'txn').mockRejectedValueOnce(new KVError('unavailable', 'no leader'))
  expectWarning('earlier versions may not have expired (no leader)')
  expire(server)
  expect((await server.fetch(MAPS)).status).toBe(200)
})

it.each([false, true])('KubeCache and waitFor recover after their watches expire (cluster: %s)', async (cluster) => {
  const server = createKubeServer({ cluster })
  const cache = new KubeCache()
  onTestFinished(() => cache.close().then(() => server.close()))
  const kube = new KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch })
  const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  await create(server, 'first')
  const cached = cache.of(maps)
  await cached.list()
  const waiting = waitFor(maps, 'first', (map) => map?.data?.['done'] === 'yes')
  await expect.poll(async () => (await server.control.state()).watches).toBe(2)
  server.control.dropWatches({ expired: true })
  await ask(server, 'PATCH', `${MAPS}/first`, { data: { done: 'yes' } })
  await waiting
  await expect.poll(() => cached.get('first'), { timeout: 5000 }).toMatchObject({ data: { done: 'yes' } })
})
