import { MemoryKV, StoredValue } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createKubeServer, type KubeServerOptions } from '../../../server/kube-server.ts'

const SERVICES = '/api/v1/namespaces/default/services'
const fixed = { type: 'NodePort', clusterIP: '10.0.0.99', ports: [{ port: 80, nodePort: 30080 }] }
const samePort = { ...fixed, clusterIP: '' }

interface Result {
  code: number
  message?: string
  spec: { clusterIP: string; ports: { nodePort: number }[] }
}

function start(options: KubeServerOptions = {}) {
  const kube = createKubeServer(options)
  onTestFinished(() => kube.close())
  const send = async (method: string, path: string, body: object = {}) => {
    const headers = { 'content-type': `application/${method === 'PATCH' ? 'merge-patch+' : ''}json` }
    const response = await kube.fetch(SERVICES + path, { method, headers, body: JSON.stringify(body) })
    return { ...((await response.json()) as Result), code: response.status }
  }
  const create = (name: string, spec: object = {}, metadata: object = {}) =>
    send('POST', '', { metadata: { name, ...metadata }, spec: { ports: [{ port: 80 }], ...spec } })
  return { kube, send, create }
}

function sharedStorage() {
  const clock = new FakeClock()
  return { clock, storage: new MemoryKV({ clock }) }
}

describe('Service allocation', () => {
  it('gives concurrent Services on two replicas distinct IPs and ports', async () => {
    const shared = sharedStorage()
    const replicas = [start(shared), start(shared)]
    await Promise.all(replicas.map(({ kube }) => kube.ready()))
    const created = await Promise.all(
      Array.from({ length: 40 }, (_, i) =>
        replicas[i % 2]!.create(`s${i}`, { type: 'NodePort' }, { annotations: { a: 'x'.repeat(i < 20 ? 70_000 : 1) } }),
      ),
    )
    expect(new Set(created.map(({ spec }) => spec.clusterIP)).size).toBe(40)
    expect(new Set(created.map(({ spec }) => spec.ports[0]!.nodePort)).size).toBe(40)
    const rivals = await Promise.all(replicas.map(({ create }, i) => create(`rival${i}`, samePort)))
    expect(rivals.map(({ code }) => code).toSorted((a, b) => a - b)).toEqual([201, 422])
  })

  it('releases IPs and ports after a dry run, a failed write, a type change and a finalized deletion', async () => {
    const { create, send } = start()
    expect((await send('POST', '?dryRun=All', { metadata: { name: 'a' }, spec: fixed })).code).toBe(201)
    expect((await create('Invalid', fixed)).code).toBe(422)
    expect((await create('a', fixed)).code).toBe(201)
    await send('PATCH', '/a', { spec: { type: 'ExternalName', externalName: 'example.com' } })
    expect((await create('b', fixed, { finalizers: ['example.com/hold'] })).code).toBe(201)
    await send('DELETE', '/b')
    expect((await create('c', fixed)).code).toBe(422)
    await send('PATCH', '/b', { metadata: { finalizers: null } })
    expect((await create('c', fixed)).code).toBe(201)
  })

  it('does not reallocate the IP or port of a Service that an earlier release stored without allocation records', async () => {
    const shared = sharedStorage()
    const spec = { ...fixed, clusterIPs: [fixed.clusterIP] }
    const put = StoredValue.fromObject({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'old', namespace: 'default' },
      spec,
    })
    await shared.storage.txn({ key: '/registry/services/specs/default/old', expectedRevision: 0, put })
    const { create, send } = start(shared)
    expect((await create('a', fixed)).message).toContain('IP is already allocated')
    expect((await create('a', samePort)).message).toContain('port is already allocated')
    await send('DELETE', '/old')
    expect((await create('a', fixed)).code).toBe(201)
  })

  it('reuses the leaked IP and port of a removed Service after a minute', async () => {
    const { clock, storage } = sharedStorage()
    const { create } = start({ clock, storage })
    await create('a', fixed)
    await storage.txn({ key: '/registry/services/specs/default/a', expectedRevision: storage.revision, put: undefined })
    expect((await create('b', fixed)).code).toBe(422)
    await clock.step(61_000)
    expect((await create('b', fixed)).code).toBe(201)
  })

  it('reserves the IPs and ports of loaded Services, even outside the configured ranges', async () => {
    const source = start({ serviceClusterIPRange: '10.96.0.0/12,fd00::/108' })
    await source.create('a', { ...samePort, ipFamilyPolicy: 'RequireDualStack' })
    const [dumped] = await source.kube.dump('services')
    const { kube, create } = start()
    await kube.load(dumped!)
    expect((await kube.load(dumped!))[0]!['spec']).toEqual(dumped!['spec'])
    const reserved = (await kube.dump('ipaddresses.networking.k8s.io')).map(({ metadata }) => metadata.name)
    expect(reserved).toEqual(['10.0.0.1', '10.96.1.1', 'fd00::101'])
    expect((await create('b', samePort)).message).toContain('port is already allocated')
    await expect(kube.load({ ...dumped!, metadata: { ...dumped!.metadata, name: 'c', uid: 'c' } })).rejects.toThrow(
      'already allocated',
    )
  })

  it.each(['', '10.0.0.0', '10.0.0.0/30', 'fd00::/48', '10.0.0.0/24,10.1.0.0/24'])('rejects the range %j', (range) => {
    expect(() => createKubeServer({ serviceClusterIPRange: range })).toThrow('option serviceClusterIPRange must be')
  })
})
