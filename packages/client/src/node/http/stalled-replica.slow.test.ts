// connect() behind a TCP balancer, while the watch cache of its first replica is frozen.
import { MemoryKV } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import { describe, expect, it, onTestFinished } from 'vitest'
import { FreshReadSession, Informer, type InformerOptions, KubeCache, type KubeObject } from '../../index.ts'
import { connect } from '../../node.ts'
import { startTcpBalancer } from '../../../test/support/tcp-balancer.ts'

const PATH = '/api/v1/namespaces/default/configmaps'
const MINUTE_MS = 60_000

async function start(count: number, featureGates = {}) {
  const clock = new FakeClock()
  const storage = new MemoryKV({ clock })
  const replicas = Array.from({ length: count }, () => createKubeServer({ clock, storage, featureGates }))
  for (const replica of replicas) await replica.fetch(PATH)
  const balancer = await startTcpBalancer(
    clock,
    replicas.map(({ fetch }) => fetch),
  )
  const session = new FreshReadSession({ clock, random: () => 0.5, warn() {} })
  const kube = connect({ ...balancer.target, session })
  onTestFinished(async () => {
    await kube.close()
    await balancer[Symbol.asyncDispose]()
    await Promise.all(replicas.map((replica) => replica.close()))
  })
  const maps = kube.resource<KubeObject>('v1', 'configmaps', { namespace: 'default' })
  return {
    ...balancer,
    clock,
    maps,
    freeze: () => replicas[0]!.control.freeze(),
    create: (name: string) => balancer.run(maps.create({ metadata: { name } })),
    createAsOther: (name: string) =>
      replicas.at(-1)!.fetch(PATH, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ metadata: { name } }),
      }),
    follow(options: InformerOptions<KubeObject> = {}) {
      const informer = new Informer(maps, options).on('error', () => {}).start()
      onTestFinished(() => informer.stop())
      return informer
    },
  }
}

const namesOf = (objects: readonly KubeObject[]) => objects.map(({ metadata }) => metadata?.name)

it.each([
  { read: 'cached list', query: { resourceVersion: '0' }, hasGate: false, seconds: [4, 0, 0] },
  { read: 'plain list', query: {}, hasGate: false, seconds: [3, 3, 0] },
  { read: 'plain list with the 429 gate', query: {}, hasGate: true, seconds: [4, 0, 0] },
])("a lone user's $read leaves the replica", async ({ query, hasGate, seconds }) => {
  const { maps, clock, freeze, create, run } = await start(3, { ConsistentListFromCacheSkipTimeoutFallback: hasGate })
  freeze()
  const took: number[] = []
  for (const name of ['a', 'b', 'c']) {
    await create(name)
    const startedAt = clock.now()
    expect(namesOf((await run(maps.list(query).all())).items)).toContain(name)
    took.push(Math.floor((clock.now() - startedAt) / 1000))
  }
  expect(took).toEqual(seconds)
})

it("a view's watch leaves the replica within 18 s, although its reads never wait there", async () => {
  const { maps, freeze, create, createAsOther, run, step } = await start(3)
  const cache = new KubeCache()
  onTestFinished(() => cache.close())
  const view = cache.of(maps)
  await run(view.list())
  freeze()
  await createAsOther('other')
  for (let round = 0; round < 11; round++) {
    await create(`own-${round}`)
    await run(view.get(`own-${round}`))
    await step(1500)
  }
  expect(await run(view.get('other'))).toBeDefined()
})

describe('an informer that only watches', () => {
  async function stall(options?: InformerOptions<KubeObject>) {
    const cluster = await start(3)
    const informer = cluster.follow(options)
    await cluster.run(informer.whenSynced())
    // A cache repeats its bookmark only if it has advanced since the watch began.
    await cluster.createAsOther('before')
    await cluster.step(0)
    cluster.freeze()
    await cluster.createAsOther('during')
    return { ...cluster, informer, names: () => namesOf(informer.store.list()) }
  }

  it('stays live for ten minutes, and leaves three minutes after its watch has expired', async () => {
    const { informer, names, step } = await stall()
    await step(10 * MINUTE_MS, 500)
    expect(informer.connection).toBe('live')
    expect(names()).toEqual(['before'])
    await step(MINUTE_MS)
    expect(names()).toEqual(['before', 'during'])
  })

  it('leaves with resyncMs too, although the stalled cache can serve those lists', async () => {
    const { names, step } = await stall({ resyncMs: MINUTE_MS })
    await step(15 * MINUTE_MS, 500)
    expect(names()).toEqual(['before', 'during'])
  })

  it('catches up with each waitForServer(), and has left after the second', async () => {
    const { informer, names, createAsOther, run, step } = await stall()
    await run(informer.waitForServer())
    expect(names()).toEqual(['before', 'during'])
    await createAsOther('later')
    await step(MINUTE_MS)
    await run(informer.waitForServer())
    await createAsOther('watched')
    await step(0)
    expect(names()).toEqual(['before', 'during', 'later', 'watched'])
  })
})

it('200 informers accumulate no connections while the only server is stalled for ten minutes', async () => {
  const { follow, freeze, create, run, step, connections } = await start(1)
  const informers = Array.from({ length: 200 }, (_, index) => follow({ fieldSelector: `metadata.name=map-${index}` }))
  await run(Promise.all(informers.map((informer) => informer.whenSynced())))
  freeze()
  for (const [index, informer] of informers.entries()) {
    await create(`map-${index}`)
    informer.waitForSession().catch(() => {})
    await step(3000, 500)
    expect(connections.filter(({ destroyed }) => !destroyed).length).toBeLessThanOrEqual(2)
  }
  expect(connections.length).toBeGreaterThan(100)
  expect(connections[0]!.destroyed).toBe(false)
})
