import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { isAxiosError } from 'axios'
import type { RealServer } from '../../../test/support/real-server/real-server.ts'
import { type Client, COLLECTION, httpOf } from './clients.ts'

/**
 * How long to wait for background requests. It exceeds the time that the server waits for its cache before reading
 * etcd.
 */
const SETTLE_MS = 3500

export type Verb = 'get' | 'list'

export interface Measurement {
  /** `has the write`, `stale`, or the failure. */
  readonly result: string
  readonly seconds: number
  /** kube-apiserver's requests to etcd for ConfigMaps during and just after the read, by operation. */
  readonly etcdRequests: Readonly<Record<string, number>>
}

/** Freezes the caches, creates an object and reads it. The caches thaw `stallMs` after the read starts. */
export async function measure(server: RealServer, client: Client, verb: Verb, stallMs: number): Promise<Measurement> {
  const name = randomUUID()
  if (stallMs > 0) await server.control('freeze', {})
  await client.create(name)
  const before = await etcdRequests(server)

  const finished = new AbortController()
  const stall = sleep(Math.min(stallMs, 2 ** 31 - 1), undefined, { signal: finished.signal })
  const thaw = (): Promise<void> => server.control('thaw', {})
  const thawed = stall.then(thaw, thaw)
  const startedAt = performance.now()
  const result = await read(client, verb, name).catch(describeFailure)
  const seconds = (performance.now() - startedAt) / 1000
  // A session may send a request in the background after the read, and that counts too.
  await Promise.race([thawed, sleep(SETTLE_MS)])
  await sleep(200)
  const after = await etcdRequests(server)
  finished.abort()
  await thawed

  await request(`${server.base}${COLLECTION}/${name}`, 'DELETE')
  // A consistent list waits for the cache, so the next measurement starts without lag.
  await request(`${server.base}${COLLECTION}`)
  const added = [...after].map(([operation, count]) => [operation, count - (before.get(operation) ?? 0)] as const)
  return { result, seconds, etcdRequests: Object.fromEntries(added.filter(([, count]) => count > 0)) }
}

async function read(client: Client, verb: Verb, name: string): Promise<string> {
  const objects = verb === 'get' ? [await client.get(name)] : (await client.list()).items
  return objects.some(({ metadata }) => metadata?.name === name) ? 'has the write' : 'stale'
}

export function describeFailure(error: unknown): string {
  return isAxiosError(error) && error.response ? `HTTP ${error.response.status}` : String(error)
}

/** Counts the server's requests to etcd for ConfigMaps, by operation. */
export async function etcdRequests(server: RealServer): Promise<Map<string, number>> {
  const metrics = await request(`${server.base}/metrics`)
  const series = [
    ...metrics.matchAll(/^etcd_requests_total\{group="",operation="(\w+)",resource="configmaps"\} (\S+)$/gm),
  ]
  if (series.length === 0) throw new Error('The server reports no etcd_requests_total for ConfigMaps')
  return new Map(series.map(([, operation = '', count]) => [operation, Number(count)]))
}

/** Counts the server's lists of ConfigMaps from etcd. */
export async function etcdLists(server: RealServer): Promise<number> {
  const counts = [...(await etcdRequests(server))]
  return counts.reduce((sum, [operation, count]) => sum + (operation.startsWith('list') ? count : 0), 0)
}

/** Counts the objects of a core resource that the server's lists have fetched from etcd. */
export async function fetchedObjects(server: RealServer, resource: string): Promise<number> {
  const lines = (await request(`${server.base}/metrics`)).split('\n')
  const series = lines.filter((line) => line.startsWith('apiserver_storage_list_fetched_objects_total{'))
  if (series.length === 0) throw new Error('The server reports no apiserver_storage_list_fetched_objects_total')
  return series
    .filter((line) => line.includes(`resource="${resource}"`) && line.includes('storage="etcd"'))
    .reduce((sum, line) => sum + Number(line.split(' ').at(-1)), 0)
}

/** Creates empty objects of a core resource, so that a whole list is easy to tell from a probe of one object. */
export async function fillCollection(server: RealServer, resource: string, count: number): Promise<void> {
  const http = httpOf(server.base)
  for (let index = 0; index < count; index++) {
    await http.post(`/api/v1/namespaces/default/${resource}`, { metadata: { name: `filler-${index}` } })
  }
}

export async function request(url: string, method = 'GET'): Promise<string> {
  const response = await fetch(url, { method })
  if (!response.ok) throw new Error(`${method} ${url} returned ${response.status}`)
  return response.text()
}
