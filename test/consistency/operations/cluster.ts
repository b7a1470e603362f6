// The mock server on which an operation runs. It can undo a case's writes, so that no case depends on an earlier one.
import type { KubeObject } from '@freshread/client'
import { type KVEvent, MemoryKV } from '@freshread/core'
import type { FakeClock } from '@freshread/core/testing'
import { type KubeServer, createKubeServer } from '@freshread/mock-server'

export const NAMESPACE = 'run'
const WRITE_INTERVAL_MS = 1000

/** A steady lag of every watch cache, in a cluster that keeps receiving writes. */
export interface Lag {
  readonly ms: number
  /** Turns on `ConsistentListFromCacheSkipTimeoutFallback`, so that a consistent list gets 429 instead of reading etcd. */
  readonly hasGate: boolean
}

export interface Cluster {
  readonly server: KubeServer
  /** Returns the last value of each key that has changed since the last reset, or `null` after a delete. */
  readonly changes: () => Record<string, unknown>
  /** Returns to the given objects. Only their resource versions differ afterwards. */
  readonly reset: () => Promise<void>
  readonly close: () => Promise<void>
}

export async function startCluster(given: readonly KubeObject[], clock: FakeClock, lag?: Lag): Promise<Cluster> {
  const storage = new MemoryKV({ clock })
  const featureGates = lag?.hasGate ? { ConsistentListFromCacheSkipTimeoutFallback: true } : {}
  const server = createKubeServer({ clock, storage, featureGates })
  await server.ready()
  await server.load([{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: NAMESPACE } }, ...given.map(inNamespace)])
  const initial = server.control.snapshot()
  let events: KVEvent[] = []
  const watchChanges = () =>
    storage.watch({
      key: '/registry/',
      prefix: true,
      previous: true,
      startRevision: storage.revision + 1,
      onResponse: (response) => void (response.type === 'events' && events.push(...response.events)),
    })
  let watch = watchChanges()
  if (lag) {
    await clock.step(0)
    server.control.lag(lag.ms)
    await keepWriting(storage, clock)
  }
  return {
    server,
    changes: () => Object.fromEntries(events.map(({ type, kv }) => [kv.key, type === 'put' ? kv.value.object : null])),
    async reset() {
      if (events.length === 0) return
      watch.cancel()
      // Restoring the whole server is slow, so do it only for a CRD, which also changes the server's routes.
      if (events.some(({ kv }) => kv.key.includes('customresourcedefinitions'))) await server.control.restore(initial)
      else for (const event of events.toReversed()) await undo(storage, event)
      await clock.step(0)
      events = []
      watch = watchChanges()
    },
    close: () => server.close().then(() => storage.close()),
  }
}

function inNamespace(object: KubeObject): KubeObject {
  if (object.kind === 'CustomResourceDefinition') return object
  return { ...object, metadata: { ...object.metadata, namespace: NAMESPACE } }
}

async function undo(storage: MemoryKV, { kv: { key }, previous }: KVEvent): Promise<void> {
  const { kv } = await storage.get(key)
  await storage.txn({ key, expectedRevision: kv?.modRevision ?? 0, put: previous?.value })
}

/** Keeps advancing the storage's revision. Otherwise, a lagging cache would catch up. */
async function keepWriting(storage: MemoryKV, clock: FakeClock): Promise<void> {
  const { kv } = await storage.get(`/registry/namespaces/${NAMESPACE}`)
  await storage.txn({ key: `/unrelated/${clock.now()}`, expectedRevision: 0, put: kv!.value })
  clock.setTimeout(() => void keepWriting(storage, clock), WRITE_INTERVAL_MS)
}
