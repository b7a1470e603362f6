import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { BASE, type Cluster, settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { clientOf } from '../../../test/support/kube.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import { KubeClient } from '../kube-client.ts'
import { crd as baseCrd } from '../../../../../test/support/objects.ts'

let cluster: Cluster
const run = <T>(promise: Promise<T>): Promise<T> => settle(cluster.clock, promise)
beforeEach(async () => {
  cluster = await startCluster()
})
afterEach(() => cluster.close())

/** A client of a server without aggregated discovery. */
function legacyClient(intercept?: (path: string) => Promise<Response> | undefined): KubeClient {
  return new KubeClient({
    baseURL: BASE,
    session: new FreshReadSession({ clock: cluster.clock }),
    fetch: (url, init) =>
      intercept?.(new URL(url).pathname) ??
      cluster.fetch(new Request(url, { ...init, headers: { accept: 'application/json' } })),
  })
}

const crdVersion = (name: string, storage = false) => ({ name, storage })
const crd = (plural: string, kind: string, versions: object[]) => baseCrd(kind, { plural, scope: 'Cluster', versions })

describe.each([
  ['aggregated discovery', () => clientOf(cluster)],
  ['a server without aggregated discovery', () => legacyClient()],
])('discover with %s', (_, createClient) => {
  it('describes each resource', async () => {
    const { resources, failures } = await run(createClient().discover())
    expect(failures).toEqual([])
    expect(resources.find(({ shortNames }) => shortNames.includes('deploy'))).toEqual({
      apiVersion: 'apps/v1',
      group: 'apps',
      version: 'v1',
      name: 'deployments',
      singularName: 'deployment',
      kind: 'Deployment',
      namespaced: true,
      verbs: ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'],
      shortNames: ['deploy'],
      categories: ['all'],
      subresources: ['scale', 'status'],
    })
    expect(resources.find(({ kind }) => kind === 'Node')).toMatchObject({ group: '', namespaced: false })
    expect(resources.filter(({ name }) => name.includes('/'))).toEqual([])
  })

  it('puts the core group first', async () => {
    const { resources } = await run(createClient().discover())
    const events = resources.filter(({ name }) => name === 'events')
    expect(events.map(({ apiVersion }) => apiVersion)).toEqual(['v1', 'events.k8s.io/v1'])
  })

  it.each([
    [false, ['v1/widgets', 'v1beta1/gadgets']],
    [true, ['v1/widgets', 'v1beta1/gadgets', 'v1beta1/widgets']],
  ])('with allVersions: %s, lists %j', async (allVersions, expected) => {
    const widgets = crd('widgets', 'Widget', [crdVersion('v1beta1', true), crdVersion('v1')])
    await run(
      clientOf(cluster).apply([widgets, crd('gadgets', 'Gadget', [crdVersion('v1beta1', true)])], {
        fieldManager: 'test',
      }),
    )
    const { resources } = await run(createClient().discover({ allVersions }))
    const custom = resources.filter(({ group }) => group === 'example.com')
    expect(custom.map(({ version, name }) => `${version}/${name}`).toSorted()).toEqual(expected)
  })

  it('reports a broken APIService promptly, and lists the rest', async () => {
    const service = { namespace: 'default', name: 'missing' }
    await run(
      clientOf(cluster).apply(
        {
          apiVersion: 'apiregistration.k8s.io/v1',
          kind: 'APIService',
          metadata: { name: 'v1.broken.example.com' },
          spec: { group: 'broken.example.com', version: 'v1', service, groupPriorityMinimum: 100, versionPriority: 1 },
        },
        { fieldManager: 'test' },
      ),
    )
    await cluster.clock.step(100)
    const began = cluster.clock.now()
    const { resources, failures } = await run(createClient().discover())
    expect(failures).toMatchObject([{ apiVersion: 'broken.example.com/v1', error: { code: 503 } }])
    expect(resources).toContainEqual(expect.objectContaining({ kind: 'Pod' }))
    expect(cluster.clock.now() - began).toBeLessThan(2000)
  })
})

it('discover takes two requests, and retries a transient failure', async () => {
  cluster.instead.push(() => new Response('busy', { status: 429, headers: { 'retry-after': '1' } }))
  await run(clientOf(cluster).discover())
  expect(cluster.sent).toEqual(['/api', '/apis', '/api'])
})

it('discover fails if the list of groups is forbidden', async () => {
  const kube = legacyClient((path) => (path === '/apis' ? respondWith(403) : undefined))
  await expect(run(kube.discover())).rejects.toMatchObject({ code: 403 })
})

it('discover accepts a server without the core group', async () => {
  const kube = legacyClient((path) => (path === '/api' ? respondWith(404) : undefined))
  const { resources } = await run(kube.discover())
  expect(resources).toContainEqual(expect.objectContaining({ group: 'apps' }))
})

it('discover reports a group that never responds once timeoutMs has passed', async () => {
  const kube = legacyClient((path) => (path === '/apis/apps/v1' ? new Promise(() => {}) : undefined))
  const { failures } = await run(kube.discover({ timeoutMs: 5000 }))
  expect(failures).toMatchObject([{ apiVersion: 'apps/v1', error: { name: 'TimeoutError' } }])
})

it('discover rejects when aborted, instead of reporting failures', async () => {
  const controller = new AbortController()
  const kube = legacyClient((path) => void (path === '/apis/apps/v1' && controller.abort(new Error('enough'))))
  await expect(run(kube.discover({ signal: controller.signal }))).rejects.toThrow('enough')
})

it("version returns the server's version", async () => {
  const version = await run(clientOf(cluster).version())
  expect(version).toMatchObject({ major: '1', gitVersion: expect.stringMatching(/^v1\.\d+\.\d+/) })
})

async function respondWith(status: number): Promise<Response> {
  return new Response('refused', { status })
}
