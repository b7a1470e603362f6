import { afterAll, expect, test } from 'vitest'
import { send } from '../../../test/requests.ts'
import { createKubeServer } from '../kube-server.ts'

const server = createKubeServer()
afterAll(() => server.close())

const SERVICES = '/apis/apiregistration.k8s.io/v1/apiservices'

const post = async (path: string, body: object): Promise<number> => (await send(server, 'POST', path, body)).status

const service = (version: string, group: string, priority: number): object => ({
  apiVersion: 'apiregistration.k8s.io/v1',
  kind: 'APIService',
  metadata: { name: `${version}.${group}` },
  spec: {
    group,
    version,
    groupPriorityMinimum: priority,
    versionPriority: 20,
    service: { name: 'backend', namespace: 'default' },
  },
})

const reason = async (name: string): Promise<unknown> => {
  const { status } = (await (await server.fetch(`${SERVICES}/${name}`)).json()) as {
    status: { conditions?: { status: string; reason: string }[] }
  }
  return status.conditions?.map((condition) => `${condition.status} ${condition.reason}`)
}

const groups = async (): Promise<string[]> => {
  const list = (await (await server.fetch('/apis')).json()) as {
    groups: { name: string; versions: { version: string }[] }[]
  }
  return list.groups.map(({ name, versions }) => [name, ...versions.map(({ version }) => version)].join(' '))
}

test('an APIService for another server adds an unavailable API group', async () => {
  const before = await groups()
  expect(await post(SERVICES, service('v1', 'away.example.com', 17_600))).toBe(201)
  expect(await post(SERVICES, service('v9', 'apps', 100))).toBe(201)
  await expect.poll(() => reason('v1.away.example.com')).toEqual(['False ServiceNotFound'])
  const after = await groups()
  expect(after).toEqual(expect.arrayContaining(['away.example.com v1', 'apps v9 v1']))
  expect(after.indexOf('away.example.com v1')).toBe(after.indexOf('autoscaling v2 v1') - 1)
  for (const path of ['/apis/away.example.com/v1', '/apis/away.example.com/v1/things', '/apis/apps/v9/deployments']) {
    const response = await server.fetch(path)
    expect([response.status, await response.text()]).toEqual([503, 'service unavailable\n'])
  }
  expect((await server.fetch('/apis/apps/v1/deployments')).status).toBe(200)

  const backend = { metadata: { name: 'backend' }, spec: { ports: [{ port: 443 }] } }
  expect(await post('/api/v1/namespaces/default/services', backend)).toBe(201)
  await expect.poll(() => reason('v9.apps')).toEqual(['False EndpointsNotFound'])
  const slice = {
    metadata: { name: 'backend', labels: { 'kubernetes.io/service-name': 'backend' } },
    addressType: 'IPv4',
    ports: [{ port: 443 }],
    endpoints: [{ addresses: ['10.1.2.3'] }],
  }
  expect(await post('/apis/discovery.k8s.io/v1/namespaces/default/endpointslices', slice)).toBe(201)
  await expect.poll(() => reason('v9.apps')).toEqual(['False FailedDiscoveryCheck'])

  for (const name of ['v1.away.example.com', 'v9.apps']) await server.fetch(`${SERVICES}/${name}`, { method: 'DELETE' })
  await expect.poll(groups).toEqual(before)
  expect((await server.fetch('/apis/away.example.com/v1')).status).toBe(404)
})
