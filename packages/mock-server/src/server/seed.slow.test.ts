import { FakeClock } from '@freshread/core/testing'
import { expect, it, onTestFinished } from 'vitest'
import { explore } from '../explore/explore.ts'
import { createKubeServer, type KubeServer, type KubeServerOptions } from './kube-server.ts'

const labels = { app: 'web' }
const containers = [{ name: 'web', image: 'nginx' }]
const metadata = { name: 'web' }
const spec = {
  replicas: 3,
  selector: { matchLabels: labels },
  template: { metadata: { labels }, spec: { containers } },
}
const claim = { metadata, spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } }
const customKinds = [{ apiVersion: 'a.dev/v1', kind: 'Task' }]
const objects = [
  { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec },
  { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata, spec: { ...spec, volumeClaimTemplates: [claim] } },
  {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata,
    spec: {
      template: {
        spec: { containers: [{ name: 'job', image: 'busybox', command: ['echo'] }], restartPolicy: 'Never' },
      },
    },
  },
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata,
    spec: { type: 'LoadBalancer', selector: labels, ports: [{ port: 80 }] },
  },
  { apiVersion: 'a.dev/v1', kind: 'Task', metadata: { generateName: 'task-' } },
]

function start(options: KubeServerOptions = {}) {
  const server = createKubeServer({ seed: 7, clock: new FakeClock(), customKinds, ...options })
  onTestFinished(() => server.close())
  return server
}

async function post(server: KubeServer, path: string, body: object) {
  const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }
  const response = await server.fetch(`/api/v1/namespaces/default/${path}`, init)
  expect(response.status).toBe(201)
  return response.json()
}

async function generate(server: KubeServer, generateName = 'a-') {
  const { name, uid } = (await post(server, 'secrets', { metadata: { generateName } })).metadata
  return { name, uid }
}

async function deploy(server: KubeServer) {
  await server.load(objects)
  await server.cluster.settled()
  return server.dump()
}

it.each<KubeServerOptions>([{ cluster: true }, { cluster: { nodes: 3, delays: 'realistic' } }, { preset: 'kind' }])(
  'a cluster stores the same objects, in concurrent servers and after reset() (%j)',
  async (given) => {
    const options = { ...given, initialResourceVersion: 1 }
    const server = start(options)
    const first = await deploy(server)
    for (const other of await Promise.all([deploy(start(options)), deploy(start(options))]))
      expect(other).toEqual(first)
    await server.reset()
    expect(await deploy(server)).toEqual(first)
    expect(new Set(first.map((object) => object.metadata.uid)).size).toBe(first.length)
  },
)

it("a seed generates a fixed name and uid, because users' test snapshots depend on them", async () => {
  expect(await generate(start())).toMatchInlineSnapshot(`
    {
      "name": "a-k75cr",
      "uid": "11946dbb-9097-457d-b2f5-7f1a62f90aa7",
    }
  `)
})

it('a different seed generates a different name and uid', async () => {
  expect(await generate(start({ seed: 0 }))).not.toEqual(await generate(start()))
})

it("creating unrelated objects does not change an object's generated name and uid", async () => {
  const server = start()
  await generate(server, 'other-')
  expect(await generate(server)).toEqual(await generate(start()))
})

it('generated names and uids do not collide with those of a loaded dump from the same seed', async () => {
  const [source, target] = [start(), start()]
  for (let i = 0; i < 20; i++) await generate(source)
  await target.load(await source.dump('secrets'))
  expect(await generate(target)).toEqual(await generate(source))
})

it('admin and service account tokens stay random despite a seed', async () => {
  expect(start({ tokens: {} }).adminToken).not.toBe(start({ tokens: {} }).adminToken)
  const token = async (server: KubeServer) => {
    await post(server, 'serviceaccounts', { metadata })
    return (await post(server, 'serviceaccounts/web/token', { spec: {} })).status.token
  }
  expect(await token(start())).not.toBe(await token(start()))
})

it('explore() accepts schedules.seed and customKinds', async () => {
  const { schedules } = await explore({
    server: { customKinds },
    setup: async (server) => void (await server.load(objects.at(-1)!)),
    run: async ({ server }) => {
      const { name } = await generate(server)
      await server.fetch(`/api/v1/namespaces/default/secrets/${name}?resourceVersion=0`)
    },
    eventually: async (server) => expect(await server.dump('tasks.a.dev')).toHaveLength(1),
    schedules: { faults: ['stale'], upTo: 1, limit: 5, seed: 7 },
  })
  expect(schedules).toBeGreaterThan(1)
})
