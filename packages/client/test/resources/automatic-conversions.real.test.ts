// The harm that a version's own toStorage and fromStorage must not do. `KUBE_API=http://127.0.0.1:18080` uses a real server.
import { afterAll, afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import { allowWarning, expectWarning } from '../../../../test/setup/warnings.ts'
import { admissionWebhook, defineResource, migrateStorage } from '../../src/extension.ts'
import { responseOf, reviewRequest } from '../support/reviews.ts'
import { type Release, type Spec, cluster, define, image, install, keyed, metadata, same } from './two-versions.ts'
import { uniqueName } from '../support/clusters/webhook-cluster.ts'

beforeEach(() => allowWarning('is saved in clear text'))
afterEach(() => cluster.reset())
afterAll(() => cluster.close())

const [text, int] = [z.string().optional(), z.int().optional()]
const strict = (spec: Spec) => ({ image: new URL(spec.image).href })

test.each<[string, Spec, (spec: Spec) => Spec]>([
  ['password', { password: 'hunter2' }, () => ({ hash: 'x' })],
  ['count', { count: 50 }, ({ count }) => ({ count: Math.min(count, 10) })],
  ['keys[*]', { keys: { hunter2: 'a ' } }, ({ keys }) => ({ keys: { hunter2: keys.hunter2.trim() } })],
])('saving spec.%s warns once, without its value', async (path, spec, to) => {
  const shared = { hash: text, count: int, keys: z.record(image, image).optional() }
  const { v2 } = await install({ v1: shared, v2: { ...shared, password: text }, to, from: same })
  using warn = vi.spyOn(console, 'warn')
  for (const name of ['a', 'b']) await v2.create({ metadata: { name }, spec })
  expect(warn.mock.calls).toEqual([
    [
      `FreshRead: converting App default/a: spec.${path} of v2 does not survive a round trip through v1, so its value is saved ` +
        'in clear text in an annotation, and reads back as written. To decide what is kept, use the option "convert". This is logged once.',
    ],
  ])
})

test('a field that only the storage version has causes no warning, because no annotation is stored', async () => {
  const { v1, v2 } = await install({
    v1: { size: int, note: text },
    v2: { size: int },
    to: same,
    from: ({ size }) => ({ size }),
  })
  using warn = vi.spyOn(console, 'warn')
  await v1.create({ metadata, spec: { size: 1, note: 'a' } })
  await v2.patch('a', { spec: { size: 2 } })
  expect((await v1.get('a')).metadata!.annotations).toBeUndefined()
  expect(warn).not.toHaveBeenCalled()
})

describe.each(['v1', 'v2'] as const)('stored as %s', (storage) => {
  const key = (privateKey: z.ZodType): Release => ({
    storage,
    v1: { keySize: int },
    v2: { privateKey: privateKey.optional() },
    to: ({ privateKey }) => ({ keySize: privateKey?.size }),
    from: ({ keySize }) => ({ privateKey: keySize && { size: keySize } }),
  })

  test.each([
    [{}, 2048, { size: 2048 }],
    [{ size: 2048 }, null, {}],
  ])('a saved field stays in the object %j when its sibling becomes %j', async (before, keySize, after) => {
    const { v1, v2 } = await install(key(z.object({ size: int, rotationPolicy: text })))
    await v2.create({ metadata, spec: { privateKey: { ...before, rotationPolicy: 'Always' } } })
    await v1.patch('a', { spec: { keySize } })
    expect((await v2.get('a')).spec).toEqual({ privateKey: { ...after, rotationPolicy: 'Always' } })
  })

  test('a saved field is dropped with a warning if its object would be invalid', async () => {
    const { v1, v2 } = await install(key(z.object({ size: z.int(), rotationPolicy: text })))
    await v2.create({ metadata, spec: { privateKey: { size: 1, rotationPolicy: 'Always' } } })
    expectWarning('the saved value of spec.privateKey.rotationPolicy of v2 is dropped')
    await v1.patch('a', { spec: { keySize: null } })
    expect((await v2.get('a')).spec).toEqual({})
  })

  test.each([
    ['a CEL rule', { 'x-kubernetes-validations': [{ rule: '!(has(self.size) && has(self.rotationPolicy))' }] }],
    ['a property count', { maxProperties: 1 }],
    ['oneOf', { oneOf: [{ required: ['size'] }, { required: ['rotationPolicy'] }] }],
  ])('a saved field is dropped with a warning if %s may forbid it beside an edit', async (_, rule) => {
    const { v1, v2 } = await install(key(z.object({ size: int, rotationPolicy: text }).meta(rule)))
    await v2.create({ metadata, spec: { privateKey: { rotationPolicy: 'Always' } } })
    expectWarning('the saved value of spec.privateKey.rotationPolicy of v2 is dropped')
    await v1.patch('a', { spec: { keySize: 1 } })
    expect((await v2.get('a')).spec).toEqual({ privateKey: { size: 1 } })
  })

  const [cpu, memory] = ['cpu', 'memory'].map((type) => ({ type, target: 80 }))
  const metric = z.object({ type: image, target: z.int() })
  describe.each([
    ['with keys', keyed(metric, 'type')],
    ['without keys', z.array(metric)],
  ])('in a list %s', (_, list) => {
    test.each([
      [[memory], 80, [cpu, memory]],
      [[memory, cpu], null, [memory]],
      [[cpu], null, undefined],
    ])('the other items of %j stay when the shown one becomes %j', async (metrics, target, expected) => {
      const { v1, v2 } = await install({
        storage,
        v1: { target: int },
        v2: { metrics: list.optional() },
        to: (spec) => ({ target: spec.metrics?.find(({ type }: Spec) => type === 'cpu')?.target }),
        from: (spec) => ({ metrics: spec.target && [{ type: 'cpu', target: spec.target }] }),
      })
      await v2.create({ metadata, spec: { metrics } })
      await v1.patch('a', { spec: { target } })
      expect((await v2.get('a')).spec.metrics).toEqual(expected)
    })
  })

  test('a write that fromStorage rejects is refused', async () => {
    const functions = storage === 'v1' ? { to: same, from: strict } : { to: strict, from: same }
    const clients = await install({ storage, v1: { image }, v2: { image }, ...functions })
    const other = clients[storage === 'v1' ? 'v2' : 'v1']
    await expect(other.create({ metadata, spec: { image: 'no URL' } })).rejects.toThrow(
      'fromStorage rejects the result',
    )
    await other.create({ metadata, spec: { image: 'https://example.com/' } })
    await expect(other.patch('a', { spec: { image: 'no URL' } })).rejects.toThrow('fromStorage rejects the result')
    expect((await other.list().all()).items).toHaveLength(1)
  })
})

test('an apply succeeds although fromStorage rejects a part of its object', async () => {
  const shape = { url: text, path: text }
  const from = (spec: Spec) => (spec.url ? spec : expect.fail('needs a URL'))
  const { v1, v2 } = await install({ v1: shape, v2: shape, to: same, from })
  await v2.apply({ metadata, spec: { url: 'a' } }, { fieldManager: 'user' })
  await v1.apply({ metadata, spec: { url: 'a' } }, { fieldManager: 'operator' })
  const { spec } = await v2.apply({ metadata, spec: { path: 'b' } }, { fieldManager: 'user' })
  expect(spec).toEqual({ url: 'a', path: 'b' })
})

/** Sends one object of the other version to the webhook, as the API server does. */
async function toStorageVersion(App: ReturnType<typeof define>, object: Spec): Promise<Spec> {
  const objects = [{ apiVersion: `${App.group}/${App.storage === 'v1' ? 'v2' : 'v1'}`, ...object }]
  const request = { uid: 'uid', desiredAPIVersion: `${App.group}/${App.storage}`, objects }
  const review = reviewRequest({ apiVersion: 'apiextensions.k8s.io/v1', kind: 'ConversionReview', request })
  return responseOf(App.conversionWebhook!.fetch(review))
}

const oldMetadata = { ...metadata, uid: 'uid', creationTimestamp: '2020-01-01T00:00:00Z' }

describe('after the storage version has changed, an old object can be read', () => {
  test.each([
    { storage: 'v1', to: same, from: strict },
    { storage: 'v2', to: strict, from: same },
  ] as const)('in $storage although fromStorage rejects it', async (release) => {
    const App = define({ v1: { image }, v2: { image }, ...release })
    const { result } = await toStorageVersion(App, { metadata: oldMetadata, spec: { image: 'no URL' } })
    expect(result).toEqual({ status: 'Success' })
  })

  test('although it has a kept value that needs convert', async () => {
    const App = define({ v1: { image }, v2: { image }, to: same, from: same })
    const annotations = { 'kept.conversion.freshread.dev/note': '{"format":1,"from":"v1","value":1}' }
    const { result } = await toStorageVersion(App, { metadata: { ...oldMetadata, annotations }, spec: { image: 'a' } })
    expect(result).toEqual({ status: 'Success' })
  })
})

test('a recent object of an unserved version can be read although fromStorage rejects it', async () => {
  const spec = z.object({ image })
  const names = { group: `${uniqueName()}.example.com`, kind: 'App', plural: 'apps' }
  const v1 = { spec, served: false, toStorage: same, fromStorage: () => expect.fail('rejected') }
  const App = defineResource({ ...names, storage: 'v2', versions: { v1, v2: { spec } } } as never)
  const recent = { ...oldMetadata, creationTimestamp: new Date().toISOString() }
  const { result } = await toStorageVersion(App as never, { metadata: recent, spec: { image: 'a' } })
  expect(result).toEqual({ status: 'Success' })
})

describe('a write that fromStorage rejects', () => {
  const release: Release = { v1: { image }, v2: { image }, to: same, from: strict }
  const [good, bad] = [{ image: 'https://example.com/' }, { image: 'no URL' }]

  test('can be repaired by mutate', async () => {
    const { v2 } = await install({ ...release, mutate: (object) => void (object.spec = good) })
    expect((await v2.create({ metadata, spec: bad })).spec).toEqual(good)
    expect((await v2.patch('a', { spec: bad })).spec).toEqual(good)
  })

  test('gets 422 from validate if it is an update', async () => {
    const { App, group, v2 } = await install(release)
    await v2.create({ metadata, spec: good })
    const validate = () => [{ field: 'spec.image', message: 'must be a URL' }]
    const webhook = admissionWebhook({ for: { apiVersion: `${group}/v1` as string, resource: 'apps' }, validate })
    await cluster.install(App.crd, [App.conversionWebhook, webhook])
    await expect(v2.patch('a', { spec: bad })).rejects.toMatchObject({ code: 422 })
  })
})

describe('a field of the status', () => {
  const READY = new Set(['Running'])
  const onlyPhase = ({ phase }: Spec): Spec => ({ phase })

  function defineWith(
    field: z.ZodRawShape,
    store: typeof same,
    show: (status: Spec, name?: string) => Spec,
    group: string,
  ) {
    const [spec, phase] = [z.object({}), z.object({ phase: z.string() })]
    const v1 = {
      spec,
      status: phase.extend(field),
      toStorage: ({ status }: Spec) => ({ spec: {}, status: status && store(status) }),
      fromStorage: ({ status, metadata: { name } }: Spec) => ({ spec: {}, status: status && show(status, name) }),
    }
    const versions = { v1, v2: { spec, status: phase } }
    return defineResource({ group, kind: 'App', plural: 'apps', storage: 'v2', versions } as never) as ReturnType<
      typeof define
    >
  }

  /** Writes a status, and returns it after a new webhook process has converted a patch of the phase. */
  async function afterFailure(
    field: z.ZodRawShape,
    store: typeof same,
    show: Parameters<typeof defineWith>[2],
    written: Spec,
  ) {
    const group = `${uniqueName()}.example.com`
    const [first, second] = [defineWith(field, store, show, group), defineWith(field, store, show, group)]
    await cluster.install(first.crd, [first.conversionWebhook])
    const v1 = cluster.kube.resource(`${group}/v1`, 'apps', { namespace: 'default' })
    for (const name of ['a', 'b']) {
      await v1.create({ kind: 'App', metadata: { name }, spec: {} } as never)
      await v1.status.patch(name, { status: { phase: 'Running', ...written } })
    }
    await cluster.install(second.crd, [second.conversionWebhook])
    return ((await v1.status.patch('a', { status: { phase: 'Failed' } })) as Spec).status as Spec
  }

  describe.each([
    ['leaves it out', onlyPhase],
    ['copies it with a spread', (status: Spec) => ({ ...status })],
  ])('whose toStorage %s', (_, store) => {
    test.each<[string, (status: Spec, name?: string) => Spec, boolean]>([
      ['is computed with ===', (status) => ({ ...status, ready: status.phase === 'Running' }), false],
      ['is computed with a constant set', (status) => ({ ...status, ready: READY.has(status.phase) }), false],
      ['keeps its value if the function only has a fallback', (status) => ({ ...status, ready: false }), true],
      [
        'keeps its value if the fallback depends on the name',
        (status, name) => ({ ...status, ready: name === 'b' }),
        true,
      ],
    ])('%s', async (_title, show, ready) => {
      const status = await afterFailure({ ready: z.boolean() }, store, show, { ready: true })
      expect(status).toEqual({ phase: 'Failed', ready })
    })
  })

  test('keeps an optional value that toStorage copies, instead of its fallback', async () => {
    const show = (status: Spec) => ({ ...status, message: 'none' })
    expect((await afterFailure({ message: text }, same, show, { message: 'disk full' })).message).toBe('disk full')
  })

  test('warns if a computed list replaces the written one', async () => {
    const show = (status: Spec) => ({ ...status, phases: [status.phase] })
    expectWarning('the written value of status.phases of v1 is dropped')
    await afterFailure({ phases: z.array(image).optional() }, onlyPhase, show, { phases: ['Pending'] })
  })
})

test.each<[string, Spec, typeof same, typeof same]>([
  ['derives from another field', { tag: 'a', policy: 'Never' }, same, (spec) => ({ ...spec, policy: spec.tag })],
  [
    'is an empty list',
    { tag: 'a', metrics: [{ name: 'memory', target: 1 }] },
    ({ tag, metrics }) => ({ tag, cpu: metrics?.find(({ name }: Spec) => name === 'cpu')?.target }),
    ({ tag, cpu }) => ({ tag, metrics: cpu === undefined ? [] : [{ name: 'cpu', target: cpu }] }),
  ],
])('an optional field of the spec keeps its value if its fallback %s', async (_, spec, to, from) => {
  const metrics = z.array(z.object({ name: image, target: z.int() })).optional()
  const { v2 } = await install({ v1: { tag: image, cpu: int }, v2: { tag: image, policy: text, metrics }, to, from })
  expect((await v2.create({ metadata, spec })).spec).toEqual(spec)
})

test('an optional field of the spec keeps its value if its fallback compares a string', async () => {
  const tagged = z.object({ tag: image })
  const App = defineResource({
    group: `${uniqueName()}.example.com`,
    kind: 'App',
    plural: 'apps',
    storage: 'v2',
    versions: {
      v1: {
        spec: tagged.extend({ policy: text }),
        toStorage: ({ spec: { tag } }) => ({ spec: { tag } }),
        fromStorage: ({ spec: { tag } }) => ({ spec: { tag, policy: tag === 'latest' ? 'Always' : 'IfNotPresent' } }),
      },
      v2: { spec: tagged },
    },
  })
  await cluster.install(App.crd, [App.conversionWebhook])
  const v1 = App.client(cluster.kube, { namespace: 'default', version: 'v1' })
  expect((await v1.create({ metadata, spec: { tag: 'a', policy: 'Never' } })).spec.policy).toBe('Never')
})

describe('saved values that exceed the annotations', () => {
  const PACKED = 'packed.conversion.freshread.dev/annotations'
  const hosts = keyed(z.object({ name: image, port: z.int() }), 'name').optional()
  const spec = { hosts: Array.from({ length: 2000 }, (_, port) => ({ name: `host-${port}`, port })) }
  const App = define({ storage: 'v2', v1: { hosts, note: text }, v2: {}, to: () => ({}), from: () => ({}) })
  const annotationsOf = async (object: Spec): Promise<Spec> =>
    (await toStorageVersion(App, object)).convertedObjects[0].metadata.annotations

  // Release 0.2.0 would erase values under a version's own key if they lacked their markers.
  test('are only in the packed annotation', async () => {
    expect(Object.keys(await annotationsOf({ metadata: oldMetadata, spec }))).toEqual([PACKED])
  })

  test('survive a write after release 0.2.0 has returned them unopened', async () => {
    const annotations = await annotationsOf({ metadata: oldMetadata, spec })
    expect(await annotationsOf({ metadata: { ...oldMetadata, annotations }, spec: {} })).toEqual(annotations)
  })
})

test.each([800, 3000])(
  'an object with %i items that the new storage version lacks is listed and migrated',
  { timeout: 60_000 },
  async (length) => {
    const only = (spec: Spec) => ({ image: spec.image })
    const hosts = keyed(z.object({ name: image, address: image, port: z.int(), up: z.boolean() }), 'name').optional()
    const release: Release = { v1: { image, hosts }, v2: { image }, to: only, from: only }
    const items = Array.from({ length }, (_, at) => ({
      name: `host-${at}`,
      address: `10.0.0.${at}`,
      port: at,
      up: true,
    }))
    const spec = { image: 'a', hosts: items }
    const first = await install(release)
    await first.v1.create({ metadata, spec })
    const { App, v1, v2 } = await install({ ...release, group: first.group, storage: 'v2' })
    expect((await v2.list().all()).items).toHaveLength(1)
    allowWarning('default/a have spec.hosts of v1')
    expectWarning('App default/a has large values')
    await migrateStorage(cluster.kube, App)
    expect((await v1.get('a')).spec).toEqual(spec)
  },
)

test('a function that rejects the stand-in of a missing field gets the real object', async () => {
  const first = await install({ v1: { image }, v2: { image }, to: same, from: same })
  await first.v1.create({ metadata, spec: { image: 'a' } })
  const parse = ({ url, ...rest }: Spec) => ({ ...rest, url: url === undefined ? undefined : new URL(url).href })
  const shape = { image, url: image }
  const { v2 } = await install({ group: first.group, v1: shape, v2: shape, to: parse, from: parse })
  expect((await v2.list().all()).items.map(({ spec }) => spec)).toEqual([{ image: 'a' }])
})
