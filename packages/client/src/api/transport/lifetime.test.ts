import { describe, expect, it, onTestFinished } from 'vitest'
import { BASE, breakConnection, settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { Informer } from '../../cache/informer.ts'
import { KubeCache } from '../../cache/views/kube-cache.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import { KubeClient } from '../kube-client.ts'

const CLOSED = { code: 'ERR_CLIENT_CLOSED', message: expect.stringContaining('create a new session') }
const throttled = (): Response =>
  Response.json({ kind: 'Status', code: 429 }, { status: 429, headers: { 'retry-after': '5' } })

async function start() {
  const cluster = await startCluster()
  onTestFinished(() => cluster.close())
  const { clock } = cluster
  const session = new FreshReadSession({ clock, warn: () => {} })
  const fetch = (url: string, init: RequestInit) => cluster.fetch(new Request(url, init))
  const kube = new KubeClient({ baseURL: BASE, fetch, session })
  return { cluster, clock, session, kube, configMaps: kube.resource('v1', 'configmaps', { namespace: 'default' }) }
}

describe("a KubeClient's session.close()", () => {
  it('ends a throttled write with its failure as the cause, and rejects later calls', async () => {
    const { cluster, clock, session, configMaps } = await start()
    cluster.instead.push(throttled)
    const write = configMaps.delete('a').catch((error: unknown) => error)
    await clock.step(100)
    await session.close()
    expect(await write).toMatchObject({ ...CLOSED, cause: { code: 429 } })
    await expect(configMaps.get('a')).rejects.toMatchObject(CLOSED)
    await clock.step(60_000)
    expect(cluster.sent).toHaveLength(1)
  })

  it('waits for a write that a custom fetch is still sending', async () => {
    const { cluster, clock, session, configMaps } = await start()
    const order: string[] = []
    let respond!: () => void
    cluster.instead.push(async () => {
      await new Promise<void>((resolve) => (respond = resolve))
      order.push('response')
      return Response.json({})
    })
    configMaps.delete('a').catch(() => {})
    await clock.step(100)
    const closing = session.close().then(() => order.push('closed'))
    for (let i = 0; i < 100; i++) await undefined
    respond()
    await closing
    expect(order).toEqual(['response', 'closed'])
  })

  it('ends the watches of exactly the clients that use the session', async () => {
    const { clock, session, kube } = await start()
    const other = kube.with({ session: new FreshReadSession({ clock }) })
    onTestFinished(() => other.close())
    const nextEvent = (client: KubeClient) =>
      client.resource('v1', 'configmaps', { namespace: 'default' }).watch()[Symbol.asyncIterator]().next()
    const ended = [kube, kube.with({ namespace: 'a' }), other.with({ session })].map((client) =>
      nextEvent(client).catch((error: unknown) => error),
    )
    const continued = nextEvent(other)
    await clock.step(100)
    await session.close()
    expect(await Promise.all(ended)).toMatchObject([CLOSED, CLOSED, CLOSED])
    await other.resource('v1', 'configmaps', { namespace: 'default' }).create({ metadata: { name: 'a' } })
    expect((await settle(clock, continued)).value).toMatchObject({ type: 'ADDED' })
  })

  it('stops an informer during its backoff', async () => {
    const { cluster, clock, session, configMaps } = await start()
    cluster.instead.push(...Array.from({ length: 100 }, () => breakConnection))
    const informer = new Informer(configMaps).on('error', () => {})
    informer.start()
    const synced = informer.waitForSession().catch((error: unknown) => error)
    await clock.step(20_000)
    const sent = cluster.sent.length
    await session.close()
    expect(await synced).toMatchObject(CLOSED)
    expect(cluster.sent).toHaveLength(sent)
  })

  it("does not end a view's read for a closed session, because the view's client sends its requests", async () => {
    const { clock, configMaps } = await start()
    const cache = new KubeCache()
    onTestFinished(() => cache.close())
    const session = new FreshReadSession({ clock })
    await configMaps.create({ metadata: { name: 'a' } })
    await session.close()
    const list = await settle(clock, cache.of(configMaps).list({ session }))
    expect(list).toContainEqual(expect.objectContaining({ metadata: expect.objectContaining({ name: 'a' }) }))
  })

  it('is not caused by kube.close()', async () => {
    const { cluster, session, kube } = await start()
    await kube.close()
    const next = new KubeClient({ baseURL: BASE, fetch: (url, init) => cluster.fetch(new Request(url, init)), session })
    await expect(next.resource('v1', 'namespaces').get('default')).resolves.toHaveProperty('metadata')
  })
})
