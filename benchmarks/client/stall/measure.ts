import { isAxiosError } from 'axios'
import type { RealServer } from '../../../test/support/real-server/real-server.ts'
import { httpOf } from './clients.ts'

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
