import type { KubeServerOptions } from '@freshread/mock-server'
import { array, assert, constantFrom, integer, oneof, property } from 'fast-check'
import { describe, expect, it } from 'vitest'
import { settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { clientOf } from '../../../test/support/kube.ts'
import { delay } from '../../lib/clock.ts'
import { Informer } from '../informer.ts'
import { KubeCache } from '../views/kube-cache.ts'

const TOO_LARGE = { code: 504, message: expect.stringContaining('Too large resource version') }
/** These servers ask etcd for its progress, so a healthy cache reaches any version. */
const WITH_PROGRESS: KubeServerOptions[] = [
  { emulatedVersion: '1.31' },
  { emulatedVersion: '1.37' },
  { emulatedVersion: '1.38' },
]
const WITHOUT_PROGRESS: KubeServerOptions[] = [
  { emulatedVersion: '1.29' },
  { emulatedVersion: '1.30' },
  { emulatedVersion: '1.31', featureGates: { ConsistentListFromCache: false } },
]
const WITHOUT_FALLBACK: KubeServerOptions = { featureGates: { ConsistentListFromCacheSkipTimeoutFallback: true } }

/** Starts a synced informer of ConfigMaps. */
async function start(options: KubeServerOptions = {}, resyncMs?: number) {
  const cluster = await startCluster(options)
  const { clock, kube: server } = cluster
  const warnings: string[] = []
  const client = clientOf(cluster, { warn: (message) => void warnings.push(message) })
  const maps = client.resource('v1', 'configmaps', { namespace: 'default' })
  const informer = new Informer(maps, resyncMs ? { resyncMs } : {}).start()
  await settle(clock, informer.whenSynced())
  await clock.step(0)
  const states: string[] = []
  informer.on('connection', (state) => void states.push(state))
  cluster.sent.length = 0
  let count = 0
  /** Another client creates an object. A Secret only moves etcd ahead of the ConfigMaps' cache. */
  const write = (kind: 'ConfigMap' | 'Secret') =>
    settle(clock, server.load({ apiVersion: 'v1', kind, metadata: { name: `n${count++}`, namespace: 'default' } }))
  return {
    cluster,
    control: server.control,
    maps,
    informer,
    warnings,
    states,
    write,
    /** The requests other than resumed watches and consistent lists of one object. */
    otherRequests: () => cluster.sent.filter((url) => !/\?(limit=1$|watch=true&resourceVersion=\d)/.test(url)),
    async pass(minutes: number) {
      for (let second = 0; second < minutes * 60; second += 10) await clock.step(10_000)
    },
    async [Symbol.asyncDispose]() {
      informer.stop()
      await cluster.close()
    },
  }
}

describe('with resyncMs', () => {
  it('a frozen cache fails the watch', async () => {
    await using lab = await start({}, 60_000)
    lab.control.freeze()
    await lab.write('ConfigMap')
    await lab.pass(8)
    expect(lab.informer.lastError).toMatchObject(TOO_LARGE)
  })

  it('a quiet collection causes no error', async () => {
    await using lab = await start({}, 60_000)
    await lab.write('Secret')
    await lab.pass(8)
    expect(lab.warnings).toEqual([])
    expect(lab.informer.connection).toBe('live')
  })
})

describe('a frozen cache', () => {
  it.each([...WITH_PROGRESS, WITHOUT_FALLBACK])(
    'fails the watch until the store advances, on %j [slow]',
    async (options) => {
      await using lab = await start(options)
      lab.control.freeze()
      await lab.write('ConfigMap')
      await lab.pass(20)
      expect(lab.states).toEqual(['reconnecting'])
      expect(lab.informer.lastError).toMatchObject({ ...TOO_LARGE, code: options === WITHOUT_FALLBACK ? 429 : 504 })
      expect(lab.warnings).toContainEqual(expect.stringMatching(/keeps retrying.*Too large resource version/))

      lab.control.thaw()
      await lab.pass(0.1)
      expect(lab.states).toEqual(['reconnecting', 'live'])
      expect(lab.informer.lastError).toBeUndefined()
      expect(lab.informer.store.size).toBe(1)
    },
  )

  it('costs one cached read of one object, and one warning as soon as it is found', async () => {
    await using lab = await start()
    lab.control.freeze()
    await lab.write('ConfigMap')
    await lab.pass(3.5)
    expect(lab.warnings).toHaveLength(1)
    await lab.pass(20)
    expect(lab.warnings).toHaveLength(1)
    expect(lab.otherRequests()).toEqual([expect.stringMatching(/limit=1&resourceVersion=\d+.*NotOlderThan$/)])
  })

  it('ends the error after a thaw, even if no event or bookmark follows', async () => {
    await using lab = await start()
    const { kube: server, instead } = lab.cluster
    const withoutBookmarks = (request: Request) =>
      server.fetch(request.url.replace('allowWatchBookmarks=true', ''), { signal: request.signal })
    instead.push(...Array.from({ length: 100 }, () => withoutBookmarks))
    lab.control.dropWatches()
    lab.control.freeze()
    await lab.write('Secret')
    await lab.pass(5)
    expect(lab.informer.lastError).toMatchObject(TOO_LARGE)
    lab.control.thaw()
    await lab.pass(4)
    expect(lab.informer.connection).toBe('live')
  })

  it("sends a view's reads to the server", async () => {
    await using lab = await start()
    const cache = new KubeCache()
    const view = cache.of(lab.maps)
    view.subscribe(() => {})
    await settle(lab.cluster.clock, view.list())
    lab.control.freeze()
    await lab.write('ConfigMap')
    await lab.pass(4)
    expect(view.getSnapshot()).toMatchObject({ connection: 'reconnecting', error: TOO_LARGE })
    expect(await settle(lab.cluster.clock, view.list())).toHaveLength(1)
    await cache.close()
  })
})

describe('a quiet, healthy cache', () => {
  it.each([...WITH_PROGRESS, ...WITHOUT_PROGRESS])('gets only the idle probe, and no error, on %j', async (options) => {
    await using lab = await start(options)
    for (let round = 0; round < 5; round++) {
      await lab.write('Secret')
      await lab.pass(5)
    }
    expect(lab.cluster.sent).toContainEqual(expect.stringMatching(/\?limit=1$/))
    expect(lab.otherRequests()).toEqual([])
    expect(lab.states).toEqual([])
  })

  it('causes no error if only the lists from etcd are slow', async () => {
    await using lab = await start({ emulatedVersion: '1.31', featureGates: { ConsistentListFromCache: false } })
    const { clock, kube: server, instead } = lab.cluster
    await lab.write('Secret')
    const slowFromEtcd = (request: Request) =>
      delay(clock, request.url.endsWith('?limit=1') ? 2000 : 0).then(() => server.fetch(request))
    instead.push(...Array.from({ length: 100 }, () => slowFromEtcd))
    await lab.pass(8)
    expect(lab.otherRequests()).toContainEqual(expect.stringContaining('NotOlderThan'))
    expect(lab.states).toEqual([])
  })

  it.each([
    ['one probe', 1],
    ['every request', 100],
  ])('causes no error before 1.31 if %s is slow', async (_, count) => {
    await using lab = await start({ emulatedVersion: '1.30' })
    const { clock, kube: server, instead } = lab.cluster
    await lab.write('Secret')
    const slow = (request: Request) => delay(clock, 4000).then(() => server.fetch(request))
    instead.push(...Array.from({ length: count }, () => slow))
    await lab.pass(8)
    expect(lab.otherRequests()).toContainEqual(expect.stringContaining('NotOlderThan'))
    expect(lab.states).toEqual([])
  })
})

it('reports every lasting freeze and nothing else, and never reloads [slow]', { timeout: 120_000 }, async () => {
  const step = oneof(constantFrom('freeze', 'thaw', 'ConfigMap', 'Secret'), integer({ min: 1, max: 15 }))
  const servers = constantFrom(...WITH_PROGRESS, ...WITHOUT_PROGRESS)
  const scenario = property(servers, array(step, { minLength: 6, maxLength: 16 }), async (options, steps) => {
    await using lab = await start(options)
    const canTell = WITH_PROGRESS.includes(options)
    let isFrozen = false
    let wasFrozen = false
    /** For how many minutes the frozen cache has lacked a write. */
    let staleFor: number | undefined
    for (const next of [...steps, 14, 'thaw', 5] as const) {
      if (typeof next === 'number') {
        await lab.pass(next)
        if (staleFor !== undefined) staleFor += next
      } else if (next === 'freeze') {
        lab.control.freeze()
        isFrozen = wasFrozen = true
      } else if (next === 'thaw') {
        lab.control.thaw()
        isFrozen = false
        staleFor = undefined
      } else {
        await lab.write(next)
        if (isFrozen) staleFor ??= 0
      }
      const allowed = canTell && wasFrozen ? [undefined, expect.objectContaining(TOO_LARGE)] : [undefined]
      const isDue = canTell && staleFor !== undefined && staleFor >= 14
      expect(lab.informer.lastError).toBeOneOf(isDue ? allowed.slice(1) : allowed)
    }
    expect(lab.informer.connection).toBe('live')
    expect(lab.informer.store.size).toBe(steps.filter((one) => one === 'ConfigMap').length)
    expect(lab.otherRequests().filter((url) => !(canTell && wasFrozen && url.includes('limit=1&')))).toEqual([])
  })
  await assert(scenario, { numRuns: 25 })
})
