import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { widgetDefinition } from '../../../../../test/support/widgets.ts'
import { type Cluster, settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { type ConfigMap, clientOf } from '../../../test/support/kube.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { ResourceClient } from './resource-client.ts'

let cluster: Cluster
let maps: ResourceClient<ConfigMap>
const run = <T>(promise: Promise<T>): Promise<T> => settle(cluster.clock, promise)
const mapsOfAnother = (): ResourceClient<ConfigMap> =>
  clientOf(cluster).resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
const count = (object: ConfigMap): void => {
  object.data = { n: String(Number(object.data?.['n'] ?? 0) + 1) }
}

beforeEach(async () => {
  cluster = await startCluster()
  maps = mapsOfAnother()
})
afterEach(() => cluster.close())

it('creates what is not there, changes what is, and leaves alone what is right', async () => {
  const object: ConfigMap = { metadata: { name: 'a', labels: { x: 'y' } } }
  expect(await run(maps.createOrUpdate(object, count))).toMatchObject({
    data: { n: '1' },
    metadata: { labels: { x: 'y' } },
  })
  expect(object.data).toBeUndefined()
  expect((await run(maps.createOrUpdate(object, count))).data).toEqual({ n: '2' })
  expect((await run(maps.createOrUpdate(object, ({ metadata }) => ({ metadata, data: { n: '7' } })))).data).toEqual({
    n: '7',
  })
  const from = cluster.sent.length
  await run(maps.createOrUpdate(object, ({ data }) => void Object.assign(data!, { n: '7' })))
  expect(cluster.sent.slice(from)).toEqual([expect.stringContaining('/a')])
})

it('lets nothing be lost when others write too, though the cache stands still', async () => {
  cluster.kube.control.freeze()
  const clients = Array.from({ length: 4 }, mapsOfAnother)
  await run(Promise.all(clients.map((client) => client.createOrUpdate({ metadata: { name: 'a' } }, count))))
  expect((await run(mapsOfAnother().get('a'))).data).toEqual({ n: '4' })
})

describe('tries', () => {
  const object = { metadata: { name: 'a' } }
  const interfering = () =>
    vi.fn(async (map: ConfigMap) => {
      await mapsOfAnother().createOrUpdate(object, count)
      map.data = { n: 'lost' }
    })

  it('lets 20 concurrent calls on one object all succeed', async () => {
    await run(Promise.all(Array.from({ length: 20 }, () => maps.createOrUpdate(object, count, { tries: 20 }))))
    expect((await run(maps.get('a'))).data).toEqual({ n: '20' })
  })

  it.each([
    [undefined, 10],
    [1, 1],
    [7, 7],
  ])('of %s allows %i attempts, and is named in the conflict', async (tries, attempts) => {
    await run(maps.create(object))
    const mutate = interfering()
    await expect(run(maps.createOrUpdate(object, mutate, { tries }))).rejects.toMatchObject({
      code: 409,
      reason: 'Conflict',
      message: expect.stringContaining(`(tries: ${attempts}). Raise the option "tries"`),
    })
    expect(mutate).toHaveBeenCalledTimes(attempts)
  })

  it('is not named in other errors', async () => {
    const failed = maps.createOrUpdate(object, () => Promise.reject(new Error('mine')))
    await expect(run(failed)).rejects.toThrow(/^mine$/)
  })

  it.each([0, 1.5, NaN, '3'])('cannot be %j', async (tries) => {
    await expect(maps.createOrUpdate(object, count, { tries: tries as number })).rejects.toThrow(
      /createOrUpdate: .*"tries"/,
    )
  })
})

it('obeys an inherited signal', async () => {
  const options = Object.create({ signal: AbortSignal.abort(new Error('stopped')) }) as { signal: AbortSignal }
  await expect(run(maps.createOrUpdate({ metadata: { name: 'a' } }, count, options))).rejects.toThrow('stopped')
})

it('refuses bad input, naming it', async () => {
  await expect(maps.createOrUpdate({ metadata: {} }, count)).rejects.toThrow('metadata.name')
  await expect(maps.createOrUpdate({ metadata: { name: 'a' } }, undefined as never)).rejects.toThrow('mutate')
})

it('corrects drift that a frozen cache does not show', async () => {
  await run(maps.create({ metadata: { name: 'a' }, data: { v: 'wanted' } }))
  await cluster.clock.step(100)
  cluster.kube.control.freeze()
  await run(mapsOfAnother().patch('a', { data: { v: 'drift' } }))
  await run(maps.createOrUpdate({ metadata: { name: 'a' } }, (map) => void (map.data = { v: 'wanted' })))
  expect((await run(mapsOfAnother().get('a'))).data).toEqual({ v: 'wanted' })
})

it('retries when an async mutate returns a new object during a concurrent write', async () => {
  const metadata = { name: 'a' }
  await run(maps.create({ metadata }))
  const stored = maps.createOrUpdate({ metadata }, async ({ data }) => {
    await mapsOfAnother().patch('a', { data: { theirs: '1' } })
    return { metadata, data: { ...data, ours: '1' } }
  })
  expect((await run(stored)).data).toEqual({ ours: '1', theirs: '1' })
  await expect(run(maps.createOrUpdate({ metadata }, () => ({ metadata: { name: 'b' } })))).rejects.toThrow('must keep')
})

it('keeps the digits of a large integer, and so writes nothing if mutate changes nothing', async () => {
  cluster.instead.push(() => new Response('{"metadata":{"name":"a"},"size":9007199254740993}'))
  await run(maps.createOrUpdate({ metadata: { name: 'a' } }, () => {}))
  expect(cluster.sent).toHaveLength(1)
})

it('keeps a part that the object uses twice as one part for mutate', async () => {
  const labels = {}
  const object = { metadata: { name: 'shared', labels, annotations: labels } }
  const created = await run(maps.createOrUpdate(object, ({ metadata }) => void (metadata.labels!['app'] = 'web')))
  expect(created.metadata).toHaveProperty('annotations', { app: 'web' })
})

it("accepts a template from another namespace if mutate moves it into the client's", async () => {
  const template = { metadata: { name: 'moved', namespace: 'templates' } }
  for (const _ of ['create', 'update']) {
    const stored = await run(maps.createOrUpdate(template, ({ metadata }) => void (metadata.namespace = 'default')))
    expect(stored.metadata.namespace).toBe('default')
  }
})

describe('a status', () => {
  type Widget = KubeObject & { status?: object; size?: number }
  const metadata = { name: 'a' }

  async function widgetsWith(version: object) {
    const warn = vi.fn()
    const kube = clientOf(cluster, { warn })
    await run(
      kube.apply(widgetDefinition({ 'x-kubernetes-preserve-unknown-fields': true }, version), { fieldManager: 'test' }),
    )
    return { warn, widgets: kube.resource<Widget>('example.com/v1', 'widgets', { namespace: 'default' }) }
  }

  describe.each([{ phase: 'Ready' }, { conditions: [{ type: 'Ready' }] }])('of %j', (status) => {
    it.each([false, true])('causes one warning if the server ignores it (the object exists: %s)', async (exists) => {
      const { warn, widgets } = await widgetsWith({ subresources: { status: {} } })
      if (exists) await run(widgets.create({ metadata }))
      const write = () => run(widgets.createOrUpdate({ metadata }, (widget) => ({ ...widget, status })))
      await write()
      expect(warn).toHaveBeenCalledWith(expect.stringContaining('ignored the status of widgets "a"'))
      await write()
      expect(warn).toHaveBeenCalledOnce()
    })

    it('causes no warning if the server stores it', async () => {
      const { warn, widgets } = await widgetsWith({})
      for (const each of [status, { ...status, more: 1 }])
        await run(widgets.createOrUpdate({ metadata }, (widget) => ({ ...widget, status: each })))
      expect(warn).not.toHaveBeenCalled()
    })

    it('causes no warning if mutate leaves it alone', async () => {
      const { warn, widgets } = await widgetsWith({ subresources: { status: {} } })
      await run(widgets.create({ metadata }))
      await run(widgets.status.patch('a', { status }))
      await run(widgets.createOrUpdate({ metadata }, (widget) => ({ ...widget, size: 1 })))
      await run(widgets.createOrUpdate({ metadata }, () => ({ metadata, size: 2 })))
      expect(warn).not.toHaveBeenCalled()
    })
  })
})

describe('a source from another namespace', () => {
  const OTHER = 'kube-public'
  const copyOf = (data: Record<string, string>) => () => ({ metadata: { name: 'a' }, data })
  let source: ConfigMap
  beforeEach(async () => {
    source = await run(maps.create({ metadata: { name: 'a' }, data: { v: 'source' } }))
  })

  it.each<[string, () => Promise<ResourceClient<ConfigMap>>]>([
    ['in()', async () => maps.in(OTHER)],
    ['resource()', async () => clientOf(cluster).resource<ConfigMap>('v1', 'configmaps', { namespace: OTHER })],
    ['kind()', () => clientOf(cluster).with({ namespace: OTHER }).kind('v1', 'ConfigMap', { namespace: OTHER })],
  ])('is copied to the namespace chosen with %s', async (_, open) => {
    const target = await run(open())
    for (const v of ['created', 'updated']) {
      await run(target.createOrUpdate(source, copyOf({ v })))
      expect((await run(maps.in(OTHER).get('a'))).data).toEqual({ v })
    }
    expect(await run(maps.get('a'))).toEqual(source)
  })

  it('is refused by a client that only has a default namespace', async () => {
    const target = await run(clientOf(cluster).with({ namespace: OTHER }).kind('v1', 'ConfigMap'))
    await expect(run(target.createOrUpdate(source, copyOf({ v: 'copy' })))).rejects.toMatchObject({ code: 400 })
    await expect(run(target.get('a'))).rejects.toMatchObject({ code: 404 })
  })

  it('reaches mutate once for each call after in()', async () => {
    const mutate = vi.fn(copyOf({ v: 'copy' }))
    for (const _ of ['create', 'update']) await run(maps.in(OTHER).createOrUpdate(source, mutate))
    expect(mutate).toHaveBeenCalledTimes(2)
  })

  it('names an existing copy after in(), which mutate can change in place', async () => {
    await run(maps.in(OTHER).create({ metadata: { name: 'a' } }))
    const stored = await run(maps.in(OTHER).createOrUpdate(source, count))
    expect(stored).toMatchObject({ metadata: { namespace: OTHER }, data: { n: '1' } })
  })

  it('is refused if the new object keeps its namespace, with advice for a copy', async () => {
    await expect(run(maps.in(OTHER).createOrUpdate(source, count))).rejects.toThrow(`To store a copy in "${OTHER}"`)
  })

  it('may be of another kind if mutate returns a new object', async () => {
    const secrets = clientOf(cluster).resource('v1', 'secrets').in(OTHER)
    for (const v of ['created', 'updated']) {
      const stored = await run(secrets.createOrUpdate(source, copyOf({ v: btoa(v) })))
      expect(stored.data).toEqual({ v: btoa(v) })
    }
  })
})

describe('an object with finalizers and owners', () => {
  const name = 'a'
  const data = { v: 'new' }
  const finalizers = ['example.com/cleanup']
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Secret', name: 'owner', uid: 'uid' }]

  async function metadataAfter(mutate: (map: ConfigMap) => ConfigMap | void) {
    await run(maps.create({ metadata: { name, finalizers, ownerReferences } } as ConfigMap))
    const { metadata }: KubeObject = await run(maps.createOrUpdate({ metadata: { name } }, mutate))
    return { finalizers: metadata!.finalizers, ownerReferences: metadata!.ownerReferences }
  }

  it.each<[string, (map: ConfigMap) => ConfigMap | void, object]>([
    ['returns a new object', () => ({ metadata: { name }, data }), { finalizers, ownerReferences }],
    [
      'returns undefined lists',
      () => ({ metadata: { name, finalizers: undefined, ownerReferences: undefined } }),
      { finalizers, ownerReferences },
    ],
    ['copies the metadata', (map) => ({ ...map, data }), { finalizers, ownerReferences }],
    [
      'returns other finalizers',
      () => ({ metadata: { name, finalizers: ['example.com/other'] } }),
      { finalizers: ['example.com/other'], ownerReferences },
    ],
    ['returns empty lists', () => ({ metadata: { name, finalizers: [], ownerReferences: [] } }), {}],
    ['deletes a field of its argument', (map: KubeObject) => void delete map.metadata!.finalizers, { ownerReferences }],
  ])('loses only the lists that mutate mentions, if it %s', async (_, mutate, expected) => {
    expect(await metadataAfter(mutate)).toEqual(expected)
  })

  it('is not written if mutate returns an equal copy', async () => {
    await metadataAfter((map) => ({ ...map }))
    expect(cluster.sent.filter((line) => line.startsWith('PUT'))).toEqual([])
  })
})
