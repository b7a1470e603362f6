// The places in which a request waits: in a session, or in a client below it.
import assert from 'node:assert/strict'
import { FreshReadSession } from '@freshread/client'
import { connect } from '@freshread/client/node'
import { sleep } from './cluster.ts'
import {
  type Caller,
  FEW,
  type Place,
  type Scene,
  change,
  checkIncludes,
  configMap,
  configMaps,
  mapsOf,
  nameOf,
} from './place.ts'

type Fault = (scene: Scene) => Promise<unknown>

const LAG_MS = 8000
const CACHED = { resourceVersion: '0' }

const throttle: Fault = ({ cluster }) => cluster.call('control', 'throttle', { concurrency: 0 })

/** One failed request reveals the outage, so that the session holds the later writes. */
const outage: Fault = async ({ cluster, maps }) => {
  await cluster.call('outage')
  void maps.get('absent').catch(() => {})
  await sleep(cluster.clock, 100)
}

/** Each caller reads its own object. */
function reads(fault: Fault, optionsOf: (scene: Scene) => object = () => ({})): Place {
  return {
    async prepare(scene) {
      await scene.cluster.call('load', configMaps(scene.count))
      await fault(scene)
      return async (index) =>
        assert.equal((await scene.maps.get(nameOf(index), optionsOf(scene))).metadata?.name, nameOf(index))
    },
  }
}

/** Each caller creates its own object. A repeated create would fail with 409. */
function creates(fault: Fault, clientOf = (scene: Scene, _index: number) => scene.maps): Place {
  return {
    async prepare(scene) {
      await fault(scene)
      return async (index) =>
        assert.equal((await clientOf(scene, index).create(configMap(index))).metadata?.name, nameOf(index))
    },
  }
}

function asOwnUser({ kube }: Scene, index: number): Scene['maps'] {
  return mapsOf(
    kube.with({ impersonate: { user: `user-${index}`, groups: ['system:masters'] }, session: kube.session }),
  )
}

/** Prepares callers of a small collection, under a lag. */
function lagging(callerOf: (scene: Scene) => Caller | Promise<Caller>): Place {
  return {
    async prepare(scene) {
      await scene.cluster.call('load', configMaps(FEW))
      await scene.cluster.lag(LAG_MS)
      return callerOf(scene)
    },
  }
}

export const SESSION_PLACES: Readonly<Record<string, Place>> = {
  'throttled reads': reads(throttle),
  'throttled reads with one signal': reads(throttle, ({ signal }) => ({ signal })),
  'throttled writes': creates(throttle),
  'throttled writes of many users': creates(throttle, asOwnUser),
  'reads in an outage': reads(outage),
  'held writes': creates(outage),
  'held writes of many users': creates(outage, asOwnUser),
  'writes that meet an outage': creates(({ cluster }) => cluster.call('outage')),
  'write limit': { ...creates(throttle), session: { maxConcurrentWrites: 50 } },
  'ordered writes': {
    async prepare(scene) {
      await scene.cluster.call('load', configMaps(1))
      await throttle(scene)
      let finished = 0
      return async (index) => {
        await scene.maps.patch(nameOf(0), { data: { caller: String(index) } }, 'merge')
        assert.equal(finished++, index, 'The writes ended out of order')
      }
    },
  },
  'pinned gets': lagging(({ maps }) => async (index) => {
    const written = await maps.create(configMap(FEW + index))
    checkIncludes([await maps.get(nameOf(FEW + index), CACHED)], written)
  }),
  'pinned lists, in line': lagging(({ maps }) => async (index) => {
    const written = await change(maps, index)
    checkIncludes((await maps.list(CACHED).all()).items, written)
  }),
  'pinned lists, under a frozen cache': {
    faultMs: 45_000,
    async prepare({ cluster, maps }) {
      await cluster.call('load', configMaps(FEW))
      await cluster.freeze()
      const written = await change(maps, 0)
      return async () => checkIncludes((await maps.list(CACHED).all()).items, written)
    },
  },
  'pinned lists with tokens': lagging(({ kube, cluster }) => async (index) => {
    const options = { clock: cluster.clock }
    const writer = new FreshReadSession(options)
    const written = await change(mapsOf(kube.with({ session: writer })), index)
    const session = new FreshReadSession(options).fromToken(writer.toToken())
    checkIncludes((await mapsOf(kube.with({ session })).list(CACHED).all()).items, written)
  }),
  'reads at their own version': lagging(({ maps }) => async (index) => {
    const written = await change(maps, index)
    const { name = '', resourceVersion = '' } = written.metadata!
    checkIncludes([await maps.get(name, { resourceVersion })], written)
  }),
  'shared reads': {
    ...lagging(async ({ maps }) => {
      const written = await change(maps, 0)
      return async () => checkIncludes([await maps.get(nameOf(0), CACHED)], written)
    }),
    session: { share: true },
  },
  discovery: {
    async prepare({ cluster, kube }) {
      await cluster.call('control', 'latency', 2000)
      return async () => assert.equal((await kube.kind('v1', 'ConfigMap')).name, 'configmaps')
    },
  },
  'conflict turns': {
    async prepare({ cluster, maps }) {
      await cluster.call('load', configMaps(1))
      await cluster.call('control', 'latency', 1000, { method: 'PUT' })
      const counts = new Set<string | undefined>()
      return async () => {
        // The attempts that take no turn can defeat a turn, so a crowd needs more than the default five.
        const { data } = await maps.createOrUpdate(
          configMap(0),
          (map) => void (map.data = { count: String(Number(map.data?.['count'] ?? 0) + 1) }),
          { tries: 20 },
        )
        assert.ok(!counts.has(data?.['count']), 'An update was lost')
        counts.add(data?.['count'])
      }
    },
  },
  'HTTP/2 connections': {
    usesSockets: true,
    async prepare({ cluster, count, signal }) {
      await cluster.call('load', configMaps(count))
      const kube = connect({ config: await cluster.call('listen') })
      signal.addEventListener('abort', () => void kube.close())
      return async (index) => assert.equal((await mapsOf(kube).get(nameOf(index))).metadata?.name, nameOf(index))
    },
  },
}
