// kube-apiserver accepts 10,000 levels of nesting in a custom resource. One such object must not stop a program.
import axios from 'axios'
import { describe, expect, it, onTestFinished } from 'vitest'
import { settle, startCluster } from '../test/support/clusters/cluster.ts'
import { clientOf } from '../test/support/kube.ts'
import { item, manualServer } from '../test/support/stubs/manual-server.ts'
import { attachFreshRead } from './axios.ts'
import { Controller, FreshReadSession, KubeCache, KubeClient, type KubeObject, withFinalizer } from './index.ts'

const DEPTH = 9990
const JSON_TYPE = { headers: { 'content-type': 'application/json' } }

function depthOf(object: unknown): number {
  let depth = 0
  for (let part = (object as { spec: unknown }).spec; typeof part === 'object'; part = Object.values(part!)[0]) depth++
  return depth
}

describe.each([
  ['arrays', `${'['.repeat(DEPTH)}9007199254740993${']'.repeat(DEPTH)}`],
  ['objects', `${'{"a":'.repeat(DEPTH)}9007199254740993${'}'.repeat(DEPTH)}`],
])('an object with deeply nested %s', (_, spec) => {
  const text = (version: number, metadata: object = {}): string =>
    JSON.stringify({ ...item('deep', version, metadata), spec: 0 }).replace('"spec":0', `"spec":${spec}`)
  const listText = (metadata?: object): string => `{"metadata":{"resourceVersion":"10"},"items":[${text(5, metadata)}]}`

  function setUp(metadata: object = {}) {
    const server = manualServer()
    const written: string[] = []
    server.overrides.set('list', () => new Response(listText(metadata), JSON_TYPE))
    server.overrides.set('get', () => new Response(text(5, metadata), JSON_TYPE))
    server.overrides.set('write', async (request) => {
      written.push(await request.text())
      return new Response(text(5, metadata), JSON_TYPE)
    })
    const cache = new KubeCache()
    onTestFinished(() => cache.close())
    const modify = async (version: number): Promise<void> => {
      const event = new TextEncoder().encode(`{"type":"MODIFIED","object":${text(version)}}\n`)
      for (const watch of server.watches) watch.enqueue(event)
      await server.clock.step(0)
    }
    return { ...server, cache, written, modify }
  }

  it('is read, reloaded and shown by a view', async () => {
    const { cache, maps, clock, modify } = setUp()
    const view = cache.of(maps, { watchList: false, resyncMs: 100, transform: (object) => void delete object.kind })
    expect(depthOf((await view.list())[0])).toBe(DEPTH)
    await clock.step(100)
    const versions: unknown[] = []
    view.onChange((object) => versions.push(object?.metadata?.resourceVersion))
    await modify(11)
    expect(versions).toEqual(['5', '11'])
    expect(depthOf(view.getSnapshot().items![0])).toBe(DEPTH)
    expect(depthOf(await view.get('deep'))).toBe(DEPTH)
    expect(view.getSnapshot().error).toBeUndefined()
  })

  it('is reconciled and cleaned up', async () => {
    const finalizer = 'example.com/deep'
    const managedFields = [{ fieldsV1: 'DEEP' }]
    const metadata = { finalizers: [finalizer], deletionTimestamp: '2026-01-01T00:00:00Z', managedFields }
    const { cache, maps, overrides, clock, written } = setUp(metadata)
    overrides.set('list', () => new Response(listText(metadata).replace('"DEEP"', spec), JSON_TYPE))
    const depths: number[] = []
    const cleanup = async (object: KubeObject) => void depths.push(depthOf(object))
    const reconcile = withFinalizer(maps, finalizer, { async apply() {}, cleanup })
    const stop = new AbortController()
    const view = cache.of(maps, { watchList: false })
    const running = new Controller({ for: view, filter: () => true, reconcile }).run({ signal: stop.signal })
    await clock.step(0)
    stop.abort()
    await running
    expect(depths).toEqual([DEPTH])
    expect(written).toHaveLength(1)
  })

  it('is written back exactly', async () => {
    const { maps, written } = setUp()
    await maps.update(await maps.get('deep'))
    await maps.createOrUpdate({ metadata: { name: 'deep' } }, (object) => void (object.metadata!.labels = {}))
    expect(written.map((body) => body.includes(spec))).toEqual([true, true])
  })

  it('passes through axios, whose adapter has parsed it', async () => {
    const adapter = async (config: never) => ({
      config,
      status: 200,
      statusText: 'OK',
      headers: JSON_TYPE.headers,
      data: JSON.parse(listText()),
    })
    const instance = () => axios.create({ baseURL: 'http://kube.test', adapter: adapter as never })
    const attached = instance()
    attachFreshRead(attached, new FreshReadSession())
    const { data } = await attached.get('/api/v1/configmaps')
    expect(depthOf(data.items[0])).toBe(DEPTH)
    const { items } = await new KubeClient({ axios: instance() }).resource('v1', 'configmaps').list().all()
    expect(depthOf(items[0])).toBe(DEPTH)
  })
})

it('is stored, patched and listed by the mock server', async () => {
  const cluster = await startCluster()
  onTestFinished(() => cluster.close())
  const run = <T>(promise: Promise<T>) => settle(cluster.clock, promise)
  const kube = clientOf(cluster)
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  const versions = [{ name: 'v1', served: true, storage: true, schema }]
  const names = { plural: 'nests', kind: 'Nest' }
  const crd = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'nests.example.com' },
  }
  await run(
    kube.apply({ ...crd, spec: { group: 'example.com', scope: 'Cluster', names, versions } }, { fieldManager: 'test' }),
  )
  const nests = kube.resource('example.com/v1', 'nests')
  const spec = { list: JSON.parse(`${'['.repeat(DEPTH - 1)}1${']'.repeat(DEPTH - 1)}`) }
  await run(nests.create({ metadata: { name: 'deep' }, spec } as KubeObject))
  await run(nests.patch('deep', { metadata: { labels: { app: 'web' } } }))
  expect(depthOf((await run(nests.list().all())).items[0])).toBe(DEPTH)
})
