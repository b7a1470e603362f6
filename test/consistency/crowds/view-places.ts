// The places in which a caller waits for a watch: views, controllers and waits.
import assert from 'node:assert/strict'
import {
  type CacheView,
  Controller,
  FreshReadSession,
  type ViewOptions,
  waitFor,
  waitForManifests,
} from '@freshread/client'
import {
  type Caller,
  type ConfigMap,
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

type View = CacheView<ConfigMap>
type CallerOf = (view: View, scene: Scene) => Caller | Promise<Caller>

const LAG_MS = 8000
/** This outlasts the 25 seconds for which a view waits. */
const FREEZE_MS = 45_000
const INDEXED = { indexes: { name: ({ metadata }: ConfigMap) => [metadata?.name ?? ''] } }
const BY_NAMESPACE_LABEL = { namespaceSelector: 'kubernetes.io/metadata.name=default' }

/** Prepares callers of a loaded view. */
function withView(fault: 'lag' | 'freeze' | 'outage', callerOf: CallerOf, options: ViewOptions<ConfigMap> = {}): Place {
  return {
    ...(fault === 'freeze' && { faultMs: FREEZE_MS }),
    async prepare(scene) {
      const { cluster, cache, kube, maps } = scene
      await cluster.call('load', configMaps(FEW))
      const view = cache.of(options.namespaceSelector ? mapsOf(kube).in('') : maps, options)
      await view.waitForSession()
      await { lag: () => cluster.lag(LAG_MS), freeze: () => cluster.freeze(), outage: () => cluster.call('outage') }[
        fault
      ]()
      return callerOf(view, scene)
    },
  }
}

/** All callers wait for one write. */
function afterOneWrite(
  read: (view: View, scene: Scene, index: number) => Promise<readonly (ConfigMap | undefined)[]>,
): CallerOf {
  return async (view, scene) => {
    const written = await change(scene.maps, 0)
    return async (index) => checkIncludes(await read(view, scene, index), written)
  }
}

/** Each caller waits for its own change to one of a few objects. */
function afterOwnChange(read: (view: View, written: ConfigMap) => Promise<readonly ConfigMap[]>): CallerOf {
  return (view, { maps }) =>
    async (index) => {
      const written = await change(maps, index)
      checkIncludes(await read(view, written), written)
    }
}

/** Each caller waits for its own new object. */
function afterOwnCreate(read: (view: View, name: string) => Promise<readonly (ConfigMap | undefined)[]>): CallerOf {
  return (view, { maps }) =>
    async (index) => {
      const written = await maps.create(configMap(FEW + index))
      checkIncludes(await read(view, nameOf(FEW + index)), written)
    }
}

const listWithToken: CallerOf =
  (view, { kube, cluster }) =>
  async (index) => {
    const options = { clock: cluster.clock }
    const writer = new FreshReadSession(options)
    const written = await change(mapsOf(kube.with({ session: writer })), index)
    checkIncludes(await view.list({ session: new FreshReadSession(options).fromToken(writer.toToken()) }), written)
  }

/** Each caller creates an object, and then waits until the view's subscribers have received it. */
function waitsFor(method: 'waitForSession' | 'waitForServer'): CallerOf {
  return (view, { maps }) => {
    const received = new Map<string | undefined, ConfigMap | undefined>()
    view.onChange((object) => received.set(object?.metadata?.name, object))
    return async (index) => {
      const written = await maps.create(configMap(FEW + index))
      await view[method]()
      checkIncludes([received.get(nameOf(FEW + index))], written)
    }
  }
}

/** Each caller is a key with its own worker. Its first reconcile writes, and its second must see that write. */
function reconciles(independentKeys: boolean): Place {
  return {
    async prepare({ cluster, cache, maps, count, signal }) {
      await cluster.call('load', configMaps(count))
      const callers = new Map<string | undefined, PromiseWithResolvers<void> & { hasWritten?: boolean }>()
      const controller = new Controller({
        for: cache.of(maps),
        concurrency: count,
        independentKeys,
        async reconcile({ metadata: { name = '' } = {}, data }) {
          const caller = callers.get(name)
          if (!caller || data) return caller?.resolve()
          if (caller.hasWritten) return caller.reject(new Error(`The reconcile of ${name} missed its own write`))
          caller.hasWritten = true
          await maps.patch(name, { data: { done: 'true' } }, 'merge')
          controller.enqueue(`default/${name}`)
        },
      })
      void controller.run({ signal })
      await controller.whenIdle()
      await cluster.lag(LAG_MS)
      return (index) => {
        const caller = Promise.withResolvers<void>()
        callers.set(nameOf(index), caller)
        controller.enqueue(`default/${nameOf(index)}`)
        return caller.promise
      }
    },
  }
}

const list = (view: View): Promise<ConfigMap[]> => view.list()
const listByLabel = (view: View, { metadata }: ConfigMap): Promise<ConfigMap[]> =>
  view.list({ labelSelector: `index=${metadata?.labels?.['index']}` })

export const VIEW_PLACES: Readonly<Record<string, Place>> = {
  'view: first load': {
    async prepare({ cluster, cache, maps }) {
      await cluster.call('load', configMaps(FEW))
      await cluster.call('control', 'latency', 2000)
      return async () => assert.equal((await cache.of(maps).list()).length, FEW)
    },
  },
  'view: lists in an outage': withView('outage', (view, { maps }) => {
    const written = change(maps, 0)
    return async () => assert.equal((await Promise.all([view.list(), written]))[0].length, FEW)
  }),
  'view: gets after one write': withView(
    'lag',
    afterOneWrite(async (view) => [await view.get(nameOf(0))]),
  ),
  'view: gets after own writes': withView(
    'lag',
    afterOwnCreate(async (view, name) => [await view.get(name)]),
  ),
  'view: lists after one write': withView('lag', afterOneWrite(list)),
  'view: lists after own writes': withView('lag', afterOwnChange(list)),
  'view: byIndex after own writes': withView(
    'lag',
    afterOwnCreate((view, name) => view.byIndex('name', name)),
    INDEXED,
  ),
  'view: lists with tokens': withView('lag', listWithToken),
  'view: lists as many users': withView(
    'lag',
    afterOneWrite((view, { kube }, index) =>
      view.list({ as: kube.with({ impersonate: { user: `user-${index}`, groups: ['system:masters'] } }) }),
    ),
  ),
  'view: lists under a frozen cache': withView('freeze', afterOneWrite(list)),
  'view: lists by label under a frozen cache': withView('freeze', afterOwnChange(listByLabel)),
  'view: waitForSession': withView('lag', waitsFor('waitForSession')),
  'view: waitForSession under a frozen cache': withView('freeze', waitsFor('waitForSession')),
  'view: waitForServer': withView('lag', async (view, { maps }) => {
    const received: (ConfigMap | undefined)[] = []
    view.onChange((object) => received.unshift(object))
    const written = await change(maps, 0)
    return () => view.waitForServer().then(() => checkIncludes(received, written))
  }),
  'namespaceSelector: lists': withView('lag', afterOwnChange(list), BY_NAMESPACE_LABEL),
  'namespaceSelector: waitForSession': withView('lag', waitsFor('waitForSession'), BY_NAMESPACE_LABEL),
  'controller: barrier': reconciles(false),
  'controller: independent keys': reconciles(true),
  'controller: failed reconciles': {
    async prepare({ cluster, cache, maps, count, signal }) {
      await cluster.call('load', configMaps(count))
      const callers = new Map<string, () => void>()
      const controller = new Controller({
        for: cache.of(maps),
        async reconcile({ metadata: { name = '' } = {} }) {
          if (!callers.has(name)) return
          await maps.get(name)
          callers.get(name)!()
        },
      })
      // The failures are intended. A key that is never retried makes its caller wait forever.
      controller.on('error', () => {})
      void controller.run({ signal })
      await controller.whenIdle()
      await cluster.call('control', 'fail', { status: 403, match: { verb: 'get' } })
      return (index) =>
        new Promise<void>((resolve) => {
          callers.set(nameOf(index), resolve)
          controller.enqueue(`default/${nameOf(index)}`)
        })
    },
  },
  waitForManifests: {
    // One call waits for all the callers' objects.
    async prepare({ cluster, kube, count }) {
      const objects = Array.from({ length: count }, (_, index) => configMap(index))
      await cluster.call('control', 'latency', 2000)
      await cluster.call('load', objects)
      let all: Promise<unknown> | undefined
      return () => (all ??= waitForManifests(kube, objects as never))
    },
  },
  waitFor: {
    exception: { maxCpuRatio: Infinity, reason: 'each call has its own watch' },
    async prepare({ cluster, maps, count }) {
      cluster.clock.setTimeout(() => void cluster.call('load', configMaps(count)), 3000)
      return async (index) => assert.equal((await waitFor(maps, nameOf(index), Boolean))?.metadata?.name, nameOf(index))
    },
  },
}
