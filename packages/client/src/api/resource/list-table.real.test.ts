import { afterAll, beforeAll, describe, expect, expectTypeOf, it, onTestFinished } from 'vitest'
import { settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { clientOf } from '../../../test/support/kube.ts'
import { statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { ConfigMap } from '../types/objects.generated.ts'
import { type Table, listTable } from './list-table.ts'
import { configMap as baseConfigMap, crd } from '../../../../../test/support/objects.ts'

const names = ({ rows }: Table) => rows.map(({ cells }) => cells[0])
const columns = ({ columnDefinitions }: Table) => columnDefinitions.map(({ name }) => name)

describe('against a server', () => {
  const server = startTableServer()
  const kube = server.client()
  const namespace = `tables-${Date.now()}`
  const maps = kube.resource('v1', 'configmaps', { namespace })
  const labelSelector = `test=${namespace}`
  const configMap = (name: string, inNamespace = namespace) =>
    baseConfigMap(name, { namespace: inNamespace, labels: { test: namespace, name } }, { key: name })
  beforeAll(async () => {
    const namespaces = [namespace, `${namespace}-2`].map((name) => ({
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name },
    }))
    await kube.apply(
      [...namespaces, configMap('a'), configMap('b'), configMap('c'), configMap('d', `${namespace}-2`)],
      { fieldManager: 'test' },
    )
  })
  afterAll(() => server.close())

  it("returns a built-in kind's columns and rows, with each object's metadata", async () => {
    const table = await listTable(maps).all()
    expect(columns(table)).toEqual(['Name', 'Data', 'Age'])
    expect(table.rows[0]!.cells).toEqual(['a', 1, expect.stringMatching(/^\d+s$/)])
    expect(table.rows[0]!.object).toMatchObject({ kind: 'PartialObjectMetadata', metadata: { name: 'a', namespace } })
    expectTypeOf(table.rows[0]!.object).toEqualTypeOf<KubeObject>()
  })

  it('includeObject returns whole objects', async () => {
    const { rows } = await listTable(maps, { includeObject: 'Object' }).all()
    expect(rows[0]!.object).toMatchObject(configMap('a'))
    expectTypeOf(rows[0]!.object).toEqualTypeOf<ConfigMap>()
  })

  it("returns a CRD's printer columns", async () => {
    const group = `${namespace}.example.com`
    const additionalPrinterColumns = [
      { name: 'Size', type: 'integer', jsonPath: '.spec.size' },
      { name: 'Note', type: 'string', jsonPath: '.spec.note', priority: 1 },
    ]
    await kube.apply([crd('Thing', { group, scope: 'Cluster', versions: [{ additionalPrinterColumns }] })], {
      fieldManager: 'test',
    })
    await kube.apply(
      { apiVersion: `${group}/v1`, kind: 'Thing', metadata: { name: 'a' }, spec: { size: 3 } },
      { fieldManager: 'test' },
    )
    expect(await listTable(kube.resource(`${group}/v1`, 'things')).all()).toMatchObject({
      columnDefinitions: [
        { name: 'Name' },
        { name: 'Size', type: 'integer', priority: 0 },
        { name: 'Note', priority: 1 },
      ],
      rows: [{ cells: ['a', 3, null] }],
    })
  })

  it.each([
    [{ labelSelector: 'name in (a,c)' }, ['a', 'c']],
    [{ fieldSelector: 'metadata.name=b' }, ['b']],
    [{ limit: 1 }, ['a', 'b', 'c']],
  ])('with %j, returns %j', async (options, expected) => {
    expect(names(await listTable(maps, options).all())).toEqual(expected)
  })

  it('has columns even if nothing matches', async () => {
    const table = await listTable(maps, { labelSelector: 'name=x' }).all()
    expect(table.rows).toEqual([])
    expect(columns(table)).toEqual(['Name', 'Data', 'Age'])
  })

  it('lists all namespaces', async () => {
    const { rows } = await listTable(maps.in(''), { labelSelector }).all()
    expect(new Set(rows.map(({ object }) => object.metadata?.namespace))).toEqual(
      new Set([namespace, `${namespace}-2`]),
    )
  })

  it('yields pages, and resumes from a continue token', async () => {
    const pages: Table[] = []
    for await (const page of listTable(maps, { limit: 2 })) pages.push(page)
    expect(pages.map(names)).toEqual([['a', 'b'], ['c']])
    expect(columns(pages[1]!)).toEqual(['Name', 'Data', 'Age'])
    expect(names(await listTable(maps, { continue: pages[0]!.metadata.continue }).all())).toEqual(['c'])
  })

  it('does not share a request with a concurrent list', async () => {
    const [list, table] = await Promise.all([maps.list().all(), listTable(maps).all()])
    expect(list.items).toHaveLength(3)
    expect(columns(table)).toEqual(['Name', 'Data', 'Age'])
  })

  it('names a wrong scope', async () => {
    await expect(listTable(kube.resource('v1', 'nodes', { namespace })).all()).rejects.toThrow('cluster-scoped')
  })
})

it("includes the session's writes although the cache lags", async () => {
  const cluster = await startCluster()
  onTestFinished(() => cluster.close())
  const mapsOf = () => clientOf(cluster).resource('v1', 'configmaps', { namespace: 'default' })
  const [mine, others] = [mapsOf(), mapsOf()]
  const read = async (maps: typeof mine) =>
    names(await settle(cluster.clock, listTable(maps, { resourceVersion: '0' }).all()))
  cluster.kube.control.lag(2000)
  await settle(cluster.clock, mine.create({ metadata: { name: 'a' } }))
  expect(await read(others)).toEqual([])
  expect(await read(mine)).toEqual(['a'])
})

describe('against a stub', () => {
  function stub(...responses: (object | number)[]) {
    const client = stubClient(() => {
      const next = responses.shift()
      return typeof next === 'number' ? statusResponse(next) : Response.json(next)
    })
    return { ...client, things: client.kube.resource('example.com/v1', 'things') }
  }
  const page = (name: string, next?: string) => ({
    kind: 'Table',
    metadata: { continue: next },
    rows: [{ cells: [name], object: { metadata: { name, uid: name } } }],
  })
  const thing = { metadata: { name: 'a', creationTimestamp: '2025-12-31T23:54:30Z' }, spec: { size: 3 } }
  const list = { apiVersion: 'example.com/v1', kind: 'ThingList', items: [thing, { metadata: { name: 'b' } }] }

  it('shows names and ages if the server returns no Table', async () => {
    const table = await listTable(stub(list).things).all()
    expect(columns(table)).toEqual(['Name', 'Age'])
    expect(table.rows).toEqual([
      { cells: ['a', '5m30s'], object: { metadata: thing.metadata } },
      { cells: ['b', '<unknown>'], object: { metadata: { name: 'b' } } },
    ])
  })

  it('includeObject also works without a Table', async () => {
    const { rows } = await listTable(stub(list).things, { includeObject: 'Object' }).all()
    expect(rows[0]!.object).toEqual({ apiVersion: 'example.com/v1', kind: 'Thing', ...thing })
  })

  it.each([{ kind: 'Table', rows: null }, { kind: 'ThingList', items: null }, { kind: 'ThingList' }])(
    'has no rows for %j',
    async (body) => expect((await listTable(stub(body).things).all()).rows).toEqual([]),
  )

  it('omits a cell that has no column', async () => {
    const { things } = stub({ kind: 'Table', columnDefinitions: [{ name: 'Name' }], rows: [{ cells: ['a', '5s'] }] })
    expect((await listTable(things).all()).rows).toEqual([{ cells: ['a'], object: {} }])
  })

  it('rejects a response that is neither a Table nor a list', async () => {
    await expect(listTable(stub({ ok: true }).things).all()).rejects.toThrow('is not a list')
  })

  it('starts over if its continue token expires', async () => {
    const { things } = stub(page('old', 'next'), 410, page('a', 'next'), page('b'))
    expect(names(await listTable(things, { limit: 1 }).all())).toEqual(['a', 'b'])
  })

  it('filters the rows itself if the server ignores shardSelector', async () => {
    const shardSelector = "shardRange(object.metadata.uid, '0x0000000000000000', '0x0000000000000001')"
    expect((await listTable(stub(page('a')).things, { shardSelector }).all()).rows).toEqual([])
  })

  it("rejects with the signal's reason", async () => {
    const signal = AbortSignal.abort(new Error('Cancelled'))
    await expect(listTable(stub(list).things, { signal }).all()).rejects.toThrow('Cancelled')
  })

  it.each([
    [{ includeObject: true }, 'option "includeObject" must be'],
    [{ continue: 7 }, 'option "continue" must be'],
    [{ namespace: 'a' }, 'call .in("a")'],
  ])('names the remedy for %j', async (options, message) => {
    await expect((async () => listTable(stub().things, options as never).all())()).rejects.toThrow(message)
  })

  it('names the remedy for an argument that is no resource client', () => {
    expect(() => listTable('pods' as never)).toThrow('expected a resource client')
  })
})
