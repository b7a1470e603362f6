import { randomBytes, randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { KubeClient, KubeObject, ResourceClient } from '@freshread/client'

type ConfigMap = KubeObject & { data: Record<string, string> }

export interface Read {
  /** Cheap reads need larger batches to rise above the server's background work. */
  readonly batchSize: number
  readonly expectedObjects: number
  /** The pause before each write. */
  readonly pauseMs?: number
  readonly send: (configMaps: ResourceClient<ConfigMap>) => Promise<readonly ConfigMap[]>
}

const OBJECTS = 3000
const SELECTED = 10
const PAGE_SIZE = 500
/** The object that each write changes. Its name sorts first, so the first page includes it. */
const WRITTEN = 'object-0'

const SELECTED_LIST: Read = {
  batchSize: 40,
  expectedObjects: SELECTED,
  send: async (configMaps) => (await configMaps.list({ labelSelector: 'group=0' }).all()).items,
}

export const READS: Readonly<Record<string, Read>> = {
  GET: { batchSize: 200, expectedObjects: 1, send: async (configMaps) => [await configMaps.get(WRITTEN)] },
  'unpaged list': {
    batchSize: 8,
    expectedObjects: OBJECTS,
    send: async (configMaps) => (await configMaps.list().all()).items,
  },
  'selected list': SELECTED_LIST,
  // The server requests watch progress from etcd at most every 100 ms. A longer pause keeps lists from waiting for the
  // next request.
  'infrequent selected list': { ...SELECTED_LIST, batchSize: 10, pauseMs: 120 },
  'first page': {
    batchSize: 15,
    expectedObjects: PAGE_SIZE,
    async send(configMaps) {
      for await (const page of configMaps.list({ limit: PAGE_SIZE })) return page.items
      return []
    },
  },
}

export async function createObjects(kube: KubeClient): Promise<void> {
  for (let index = 0; index < OBJECTS; index++) {
    await configMapsOf(kube).create({
      metadata: { name: `object-${index}`, labels: { group: String(Math.floor(index / SELECTED)) } },
      data: { payload: randomBytes(1000).toString('hex') },
    })
  }
}

/** Returns the read's latency in milliseconds. Throws if the read is stale or incomplete. */
export async function writeAndRead(kube: KubeClient, { send, expectedObjects, pauseMs }: Read): Promise<number> {
  if (pauseMs) await sleep(pauseMs)
  const configMaps = configMapsOf(kube)
  const value = randomUUID()
  await configMaps.patch(WRITTEN, { data: { value } })
  const startedAt = performance.now()
  const objects = await send(configMaps)
  const latencyMs = performance.now() - startedAt
  if (objects.length !== expectedObjects) throw new Error(`Expected ${expectedObjects} objects, got ${objects.length}`)
  if (!objects.some(({ data }) => data['value'] === value)) throw new Error(`A read missed the write to ${WRITTEN}`)
  return latencyMs
}

function configMapsOf(kube: KubeClient): ResourceClient<ConfigMap> {
  return kube.resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
}
