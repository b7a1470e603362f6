import { MemoryKV, StoredValue, type KubeObject } from '@freshread/core'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createKubeServer, type KubeServerOptions } from '../../index.ts'

const PODS = 'http://localhost/api/v1/namespaces/default/pods'
const POD = {
  metadata: { name: 'a' },
  spec: {
    containers: [{ name: 'c', image: 'i', readinessProbe: { httpGet: { port: 80 } } }],
    volumes: [{ name: 'v', emptyDir: { mode: 0o700 } }],
  },
}

type Pod = KubeObject & { spec: { containers: unknown[]; volumes: { emptyDir: object }[] } }

function start(options: KubeServerOptions) {
  const server = createKubeServer(options)
  onTestFinished(() => server.close())
  return async (method: string, path: string, body?: object): Promise<Pod> => {
    const headers = { 'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json' }
    const response = await server.fetch(PODS + path, { method, headers, body: JSON.stringify(body) })
    if (!response.ok) throw new Error(await response.text())
    return (await response.json()) as Pod
  }
}

describe('a gated field', () => {
  it.each<[KubeServerOptions, object]>([
    [{}, {}],
    [{ featureGates: { EmptyDirVolumeMode: true } }, { mode: 0o700 }],
    [{ emulatedVersion: '1.38' }, { mode: 0o700 }],
    [{ emulatedVersion: '1.38', featureGates: { EmptyDirVolumeMode: false } }, {}],
  ])('with %j is stored as %j', async (options, emptyDir) => {
    const { spec } = await start(options)('POST', '', POD)
    expect(spec.volumes[0]!.emptyDir).toEqual(emptyDir)
  })

  it('survives an update on an older version', async () => {
    const storage = new MemoryKV()
    const { spec } = await start({ storage, emulatedVersion: '1.38' })('POST', '', POD)
    const labelled = await start({ storage })('PATCH', '/a', { metadata: { labels: { a: 'b' } } })
    expect(labelled.spec).toEqual(spec)
  })

  it('gets its default in a pod that an older version stored', async () => {
    const { metadata, ...pod } = await start({})('POST', '', POD)
    const storage = new MemoryKV()
    const put = StoredValue.fromObject({ ...pod, metadata: { ...metadata, resourceVersion: '' } })
    await storage.txn({ key: '/registry/pods/default/a', expectedRevision: 0, put })
    const { spec } = await start({ storage, emulatedVersion: '1.38' })('GET', '/a')
    expect(spec.containers[0]).toHaveProperty('readinessProbe.httpGet.protocol', 'HTTP1')
  })

  it('with a default does not count as a change to a pod that an older version stored', async () => {
    const storage = new MemoryKV()
    const stored = await start({ storage })('POST', '', POD)
    const labelled = { ...stored, metadata: { ...stored.metadata, labels: { a: 'b' } } }
    const updated = await start({ storage, emulatedVersion: '1.38' })('PUT', '/a', labelled)
    expect(updated.metadata.generation).toBe(1)
  })
})
