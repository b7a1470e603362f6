// The mock server on which an operation runs. It can undo a case's writes, so that no case depends on an earlier one.
import type { KubeObject } from '@freshread/client'
import { type KVEvent, MemoryKV } from '@freshread/core'
import type { FakeClock } from '@freshread/core/testing'
import { type KubeServer, createKubeServer } from '@freshread/mock-server'

export const NAMESPACE = 'run'

export interface Cluster {
  readonly server: KubeServer
  /** Returns to the given objects. Only their resource versions differ afterwards. */
  readonly reset: () => Promise<void>
  readonly close: () => Promise<void>
}

export async function startCluster(given: readonly KubeObject[], clock: FakeClock): Promise<Cluster> {
  const storage = new MemoryKV({ clock })
  const server = createKubeServer({ clock, storage })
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
  return {
    server,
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
