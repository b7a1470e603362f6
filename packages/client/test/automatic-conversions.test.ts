// The harm that a version's own toStorage and fromStorage must not do. `KUBE_API=http://127.0.0.1:18080` uses a real server.
import { afterAll, afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import { allowWarning, expectWarning } from '../../../test/setup/warnings.ts'
import { defineResource, migrateStorage } from '../src/extension.ts'
import { responseOf, reviewRequest } from './reviews.ts'
import { type Release, type Spec, cluster, define, image, install, keyed, metadata, same } from './two-versions.ts'
import { uniqueName } from './webhook-cluster.ts'

beforeEach(() => allowWarning('is saved in clear text'))
afterEach(() => cluster.reset())
afterAll(() => cluster.close())

const [text, int] = [z.string().optional(), z.int().optional()]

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
    const strict = (spec: Spec) => ({ image: new URL(spec.image).href })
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

test('an old object that fromStorage rejects can still be read in a new storage version', async () => {
  const to = (spec: Spec) => ({ image: new URL(spec.image).href })
  const { group, conversionWebhook } = define({ storage: 'v2', v1: { image }, v2: { image }, to, from: same })
  const stored = { ...metadata, uid: 'uid', creationTimestamp: '2020-01-01T00:00:00Z' }
  const objects = [{ apiVersion: `${group}/v1`, metadata: stored, spec: { image: 'no URL' } }]
  const request = { uid: 'uid', desiredAPIVersion: `${group}/v2`, objects }
  const review = reviewRequest({ apiVersion: 'apiextensions.k8s.io/v1', kind: 'ConversionReview', request })
  expect(await responseOf(conversionWebhook!.fetch(review))).toMatchObject({ result: { status: 'Success' } })
})

describe('a required field of the status', () => {
  const RUNNING = 'Running'

  test.each<[string, (status: Spec, name?: string) => Spec, boolean]>([
    ['is computed from a string', (status) => ({ ...status, ready: status.phase === 'Running' }), false],
    ['is computed from a constant', (status) => ({ ...status, ready: status.phase === RUNNING }), false],
    ['keeps its value if the function only has a fallback', (status) => ({ ...status, ready: false }), true],
    [
      'keeps its value if the fallback depends on the name',
      (status, name) => ({ ...status, ready: name === 'b' }),
      true,
    ],
  ])('%s', async (_, show, ready) => {
    const [spec, phase] = [z.object({}), z.object({ phase: z.string() })]
    const App = defineResource({
      group: `${uniqueName()}.example.com`,
      kind: 'App',
      plural: 'apps',
      storage: 'v2',
      versions: {
        v1: {
          spec,
          status: phase.extend({ ready: z.boolean() }),
          toStorage: ({ status }) => ({ spec: {}, status: status && { phase: status.phase } }),
          fromStorage: ({ status, metadata: { name } }) => ({
            spec: {},
            status: status && (show(status, name) as never),
          }),
        },
        v2: { spec, status: phase },
      },
    })
    await cluster.install(App.crd, [App.conversionWebhook])
    const v1 = App.client(cluster.kube, { namespace: 'default', version: 'v1' })
    for (const name of ['a', 'b']) {
      await v1.create({ metadata: { name }, spec: {} })
      await v1.status.patch(name, { status: { phase: 'Running', ready: true } })
    }
    expect((await v1.status.patch('a', { status: { phase: 'Failed' } })).status).toEqual({ phase: 'Failed', ready })
  })
})

test('an optional field of the spec is computed from a string that the function has never seen', async () => {
  const spec = z.object({ scheme: z.string() })
  const App = defineResource({
    group: `${uniqueName()}.example.com`,
    kind: 'App',
    plural: 'apps',
    storage: 'v2',
    versions: {
      v1: {
        spec: spec.extend({ secure: z.boolean().optional() }),
        toStorage: (v1) => ({ spec: { scheme: v1.spec.scheme } }),
        fromStorage: (v2) => ({ spec: { ...v2.spec, secure: v2.spec.scheme === 'https' } }),
      },
      v2: { spec },
    },
  })
  await cluster.install(App.crd, [App.conversionWebhook])
  const v1 = App.client(cluster.kube, { namespace: 'default', version: 'v1' })
  expect((await v1.create({ metadata, spec: { scheme: 'ftp', secure: true } })).spec.secure).toBe(false)
})

test.each([800, 6000])(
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
