// Servers in the states that several browser tests start from.
import { execInPod, KubeClient, podLogs } from '@freshread/client'
import { MemoryKV, StoredValue } from '@freshread/core'
import type { ServedKubeServer } from '@freshread/mock-server/http'
import { allowWarning } from '../../../test/setup/warnings.ts'
import { startServer } from './dashboard.ts'
import { DEMO_CLUSTER, workload } from './demo-workloads.ts'

type Server = ServedKubeServer['server']

export const SECRETS = '/api/v1/namespaces/default/secrets'
export const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments'
export const LONG_NAME: string = `long-${'name'.repeat(14)}`

/** Sends a POST request with a JSON body. */
export function post(server: Server, path: string, body: object): Promise<Response> {
  return server.fetch(path, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  })
}

/** Sends a request with the admin's token. A body is a merge patch. */
export function fetchAsAdmin(server: Server, path: string, init?: RequestInit): Promise<Response> {
  const headers = { authorization: `Bearer ${server.adminToken}`, 'content-type': 'application/merge-patch+json' }
  return server.fetch(path, { ...init, headers })
}

/** Has the ConfigMaps `map-0000`, `map-0001` and so on. They go straight into storage, which is faster than the API. */
export async function startWithConfigMaps(count: number): Promise<ServedKubeServer> {
  const storage = new MemoryKV()
  for (let i = 0; i < count; i++) {
    const name = `map-${String(i).padStart(4, '0')}`
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace: 'default' } }
    const put = StoredValue.fromText(JSON.stringify(object))
    await storage.txn({ key: `/registry/configmaps/default/${name}`, expectedRevision: 0, put })
  }
  return startServer({ storage })
}

/** Has two pods with two containers each, and four reads in its journal: a log, an exec, a list and a failed log. */
export async function startWithPods(): Promise<ServedKubeServer> {
  const served = await startServer({ cluster: true })
  const { url, server } = served
  const pods = new KubeClient({ baseURL: url }).resource('v1', 'pods', { namespace: 'default' })
  const containers = ['first', 'second'].map((name) => ({
    name,
    image: 'busybox',
    command: ['sh', '-c', `echo "<b>${name}</b>"; sleep 3600`],
  }))
  for (const name of ['web', 'other']) await pods.create({ metadata: { name }, spec: { containers } })
  await server.cluster.settled()
  await podLogs(pods, 'web', { container: 'first' })
  await execInPod(pods, 'web', ['true'], { container: 'first' })
  await server.fetch('/api/v1/pods')
  await server.fetch('/api/v1/namespaces/default/pods/web/log?container=missing')
  return served
}

/** Uses the kind preset, and runs these workloads. */
export async function startKind(workloads: readonly object[] = []): Promise<ServedKubeServer> {
  // Some workloads fail on purpose.
  allowWarning(/is stuck/)
  const served = await startServer({ preset: 'kind', cluster: DEMO_CLUSTER, journalBodies: true })
  await served.server.load(workloads)
  await served.server.cluster.settled()
  return served
}

/** Like {@link startKind}, with a frozen cache that has missed a change to `checkout` and the deletion of `LONG_NAME`. */
export async function startWithStaleDeployments(workloads: readonly object[]): Promise<ServedKubeServer> {
  const served = await startKind([...workloads, workload('Deployment', LONG_NAME)])
  const { server } = served
  // Waits until the cache has received the workloads.
  await fetchAsAdmin(server, `${DEPLOYMENTS}?resourceVersion=${(await server.control.state()).revision}`)
  server.control.freeze({ resource: 'deployments.apps' })
  await fetchAsAdmin(server, `${DEPLOYMENTS}/checkout`, { method: 'PATCH', body: '{"spec":{"replicas":1}}' })
  await fetchAsAdmin(server, `${DEPLOYMENTS}/${LONG_NAME}`, { method: 'DELETE' })
  server.journal.clear()
  return served
}
