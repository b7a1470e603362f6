// Counts the collections that a controller and a view download from etcd while the watch cache lags by eight seconds.
//   pnpm oracle build && node --conditions=@freshread/source benchmarks/client/stall/lag.ts
import { FreshReadSession, KubeCache, KubeClient } from '@freshread/client'
import { LATE_EVENT_PROGRAMS, type LateEventProgram } from '../../../test/consistency/stalls/late-events.ts'
import { RealServer } from '../../../test/support/real-server/real-server.ts'
import { fetchedObjects, fillCollection } from './measure.ts'

const LAG_MS = 8000
const STEPS = 20
const OBJECTS = 200

const { controller, view } = LATE_EVENT_PROGRAMS
/** The programs run at the same time. Each has its own resource, because the server counts by resource. */
const RUNS: readonly (readonly [title: string, resource: string, LateEventProgram])[] = [
  ['controller', 'configmaps', controller],
  ['view', 'serviceaccounts', view],
]

const server = new RealServer()
const cache = new KubeCache()
try {
  await server.start()
  const measurements = await Promise.all(RUNS.map((run) => prepare(...run)))
  await server.control('lag', { ms: String(LAG_MS) })
  console.table(await Promise.all(measurements.map((measure) => measure())))
} finally {
  await cache.close()
  await server.stop()
}

async function prepare(...[title, resource, program]: (typeof RUNS)[number]): Promise<() => Promise<object>> {
  await fillCollection(server, resource, OBJECTS)
  const kube = new KubeClient({ baseURL: server.base, session: new FreshReadSession({ warn() {} }) })
  const objects = kube.resource('v1', resource, { namespace: 'default' })
  const loaded = cache.of(objects)
  await loaded.waitForSession()
  return async () => {
    const before = await fetchedObjects(server, resource)
    const startedAt = performance.now()
    const stale = await program({ objects, view: loaded }, STEPS)
    const seconds = (performance.now() - startedAt) / 1000
    const fetched = (await fetchedObjects(server, resource)) - before
    return {
      title,
      'objects from etcd': fetched,
      'collections from etcd': Math.round(fetched / (OBJECTS + STEPS / 2)),
      'per step, s': (seconds / STEPS).toFixed(1),
      stale,
    }
  }
}
