/* oxlint-disable typescript/no-explicit-any -- these calls are mistakes that only JavaScript allows */
import { Readable } from 'node:stream'
import { afterAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import {
  Controller,
  Informer,
  KubeCache,
  KubeError,
  listTable,
  setControllerReference,
  waitFor,
  waitForCondition,
  waitForDeletion,
  waitForRollout,
} from '../../index.ts'
import { deployment as baseDeployment } from '../../../../../test/support/objects.ts'

const server = startTableServer()
afterAll(() => server.close())

let count = 0
let name: string, warnings: string[], kube: any, maps: any, secrets: any, deployments: any

beforeEach(async () => {
  name = `mistake-${count++}`
  warnings = []
  kube = server.client({ warn: (message) => warnings.push(message) })
  await kube.resource('v1', 'namespaces').create({ metadata: { name } })
  const open = (apiVersion: string, plural: string) => kube.resource(apiVersion, plural, { namespace: name })
  ;[maps, secrets, deployments] = [open('v1', 'configmaps'), open('v1', 'secrets'), open('apps/v1', 'deployments')]
  await maps.create({ metadata: { name, labels: { app: 'web' } }, data: { a: '1' } })
  await secrets.create({ metadata: { name }, stringData: { a: 'first' } })
  await deployments.create(deployment(3))
})

function deployment(replicas: unknown, ownName = name) {
  return { ...baseDeployment('web', 'web', { replicas }), metadata: { name: ownName, namespace: name } }
}

const mapsPath = () => `/api/v1/namespaces/${name}/configmaps`
const operation = (path: string, value: unknown) => [{ op: 'add', path, value }]

describe('spec.replicas that is not a finite number', () => {
  it.each<[string, (replicas: number) => unknown]>([
    ['scale.patch', (replicas) => deployments.scale.patch(name, { spec: { replicas } })],
    ['scale.update', (replicas) => deployments.scale.update({ metadata: { name }, spec: { replicas } })],
    ['a strategic patch', (replicas) => deployments.patch(name, { spec: { replicas } }, 'strategic')],
    ['a JSON Patch', (replicas) => deployments.patch(name, operation('/spec/replicas', replicas), 'json')],
    ['a JSON Patch of spec', (replicas) => deployments.scale.patch(name, operation('/spec', { replicas }), 'json')],
    ['update', (replicas) => deployments.update(deployment(replicas))],
    ['apply', (replicas) => deployments.apply(deployment(replicas), { fieldManager: 'test', force: true })],
    ['kube.apply', (replicas) => kube.apply(deployment(replicas), { fieldManager: 'test', force: true })],
    ['createOrUpdate', (replicas) => deployments.createOrUpdate(deployment(1), () => deployment(replicas))],
  ])('is refused in %s', async (_, write) => {
    await expect(write(Number(undefined))).rejects.toThrow('spec.replicas is NaN')
    await expect(write(1 / 0)).rejects.toThrow('spec.replicas is Infinity')
    expect((await deployments.get(name)).spec.replicas).toBe(3)
  })

  it.each([
    [
      'a JSON Patch without a value',
      () => deployments.scale.patch(name, operation('/spec/replicas', undefined), 'json'),
    ],
    ['a boxed NaN', () => deployments.scale.patch(name, { spec: { replicas: Object(NaN) } })],
  ])('is refused as %s', async (_, write) => {
    await expect(write()).rejects.toThrow('was not sent: spec.replicas is')
  })

  it('only causes a warning in a write of the status, which ignores the spec', async () => {
    await deployments.status.update(deployment(NaN))
    expect(warnings).toEqual([expect.stringContaining('spec.replicas is NaN')])
  })

  it('only causes a warning in the status of any write', async () => {
    await deployments.patch(name, { spec: {}, status: { replicas: NaN } })
    expect(warnings).toContainEqual(expect.stringContaining('status.replicas is NaN'))
  })
})

it.each<[string, () => unknown]>([
  ['spec.minReadySeconds is NaN', () => deployments.patch(name, { spec: { minReadySeconds: NaN } })],
  [
    'spec.minReadySeconds is -Infinity',
    () => deployments.patch(name, operation('/spec/minReadySeconds', -1 / 0), 'json'),
  ],
  ['data.a is an invalid Date', () => maps.patch(name, { data: { a: new Date('') } })],
  ['data is a Promise', () => maps.update({ metadata: { name }, data: Promise.resolve({}) })],
  ['the body is a Promise', () => maps.patch(name, Promise.resolve({ data: {} }))],
  ['metadata.labels is a Map', () => maps.update({ metadata: { name, labels: new Map([['a', 'b']]) } })],
  ['scales to zero', () => deployments.scale.patch(name, { spec: { replicas: null } })],
  ['scales to zero', () => deployments.scale.update({ metadata: { name }, spec: { replicas: undefined } })],
  ['metadata.labels is undefined', () => maps.patch(name, operation('/metadata/labels', undefined), 'json')],
  ['data.a is NaN', () => maps.patch(name, { data: { a: NaN, b: NaN } })],
  ['"headers"', () => kube.request({ path: mapsPath(), headers: { 'x-a': 'b' } })],
  ['"params"', () => kube.request({ path: mapsPath(), params: { labelSelector: 'a=b' } })],
  ['"data"', () => kube.stream({ path: mapsPath(), data: {} }).then((body: any) => body.cancel())],
  ['omit the option to delete every object', () => maps.deleteCollection({ labelSelector: undefined })],
  ['omit the option to delete every object', () => maps.deleteCollection({ fieldSelector: '' })],
  ['filter the result', () => maps.list(() => false).all()],
  ['is empty or undefined', () => maps.deleteCollection({ labelSelector: ' ', shardSelector: undefined })],
  ['spec.replicas is NaN', () => deployments.create(deployment(NaN, 'new'))],
  ['scales to zero', () => deployments.scale.update({ metadata: { name } })],
  ['scales to zero', () => deployments.scale.update({ metadata: { name }, spec: {} })],
  [
    'scales to zero',
    () => deployments.scale.update({ metadata: { name, resourceVersion: '1' }, spec: { replica: 2 } }),
  ],
  ['scales to zero', () => deployments.scale.patch(name, operation('/spec/replicas', null), 'json')],
  ['"params"', () => kube.request({ method: 'DELETE', path: mapsPath(), params: { dryRun: 'All' } })],
  ['filter the result', () => listTable(maps, (() => false) as never)],
  ['is a field', () => maps.deleteCollection({ labelSelector: `metadata.name!=${name}` })],
  ['with a space', () => maps.deleteCollection({ fieldSelector: `metadata.name!= ${name}` })],
  ['has the value "undefined"', () => maps.deleteCollection({ labelSelector: 'app notin (undefined)' })],
  ['data.a is a function', () => maps.patch(name, { data: { a: Date.now, b: '1' } })],
  ['data is a function', () => maps.update({ metadata: { name }, data: () => ({}) })],
  [
    'stringData is a function',
    () => secrets.apply({ metadata: { name }, stringData: () => ({}) }, { fieldManager: 'test' }),
  ],
  ['begins or ends with a space', () => maps.list({ fieldSelector: 'metadata.name!= keep' }).all()],
  ['begins or ends with a space', () => maps.list({ fieldSelector: 'metadata.name!=a ,metadata.name!=b' }).all()],
  ['is a field', () => maps.list({ labelSelector: 'app=web, metadata.name!=a' }).all()],
])('refuses with a TypeError: %s (%#)', async (text, mistake) => {
  await expect((async () => mistake())()).rejects.toMatchObject({
    name: 'TypeError',
    message: expect.stringContaining(text),
  })
  expect((await maps.get(name)).data).toEqual({ a: '1' })
  expect((await deployments.get(name)).metadata.generation).toBe(1)
  expect(warnings).toEqual([])
})

it.each<[string, () => unknown]>([
  ['has the value "undefined"', () => maps.deleteCollection({ labelSelector: 'app=undefined' })],
  ['describe is a function', () => maps.patch(name, { describe() {}, data: { b: '1' } })],
  [
    'data.a is null',
    () => secrets.apply({ metadata: { name }, data: { a: null } }, { fieldManager: 'test', force: true }),
  ],
  ['data.a looks like plain text', () => secrets.patch(name, { data: { a: 'changeMe' } })],
  [
    'stringData.a is null',
    () => secrets.apply({ metadata: { name }, stringData: { a: null } }, { fieldManager: 'test', force: true }),
  ],
  ['data.password looks like plain text', () => secrets.patch(name, { data: { password: 'changeme' } })],
  ['data.a looks like plain text', () => secrets.patch(name, operation('/data/a', 'Password1234'), 'json')],
  ['data.a looks like plain text', () => secrets.create({ metadata: { name: 'b' }, data: { a: 'mySecretPass' } })],
  ["For all namespaces, pass ''", () => maps.in('*').list().all()],
  ['no namespace can be named "My_Team"', () => kube.resource('v1', 'pods', { namespace: 'My_Team' })],
  ['no namespace can be named "a,b"', () => kube.kind('v1', 'Pod', { namespace: 'a,b' })],
  ['labelSelector has the value "undefined"', () => maps.list({ labelSelector: `app=${undefined}` }).all()],
  ['fieldSelector has the value "undefined"', () => maps.list({ fieldSelector: 'metadata.name!=undefined' }).all()],
  ['begins or ends with a space', () => maps.list({ fieldSelector: 'metadata.name=a ' }).all()],
  ['is a field', () => maps.list({ labelSelector: 'app=web, metadata.name=a' }).all()],
  ['.all()', () => Array.from(maps.list())],
  ['.all()', () => maps.list().map],
])('warns once: %s (%#)', async (text, mistake) => {
  await mistake()
  await Promise.resolve(mistake()).catch(() => {})
  expect(warnings).toEqual([expect.stringContaining(text)])
  expect(warnings[0]).not.toMatch(/changeme|Password1234|mySecretPass/)
})

it.each<[string, () => unknown]>([
  ['an optional number of replicas', () => deployments.scale.patch(name, { spec: { replicas: undefined } })],
  ['only an optional label', () => maps.patch(name, { metadata: { labels: { app: undefined } } })],
  ['only an optional key', () => maps.patch(name, { metadata: { labels: { a: 'b' } }, data: { a: undefined } })],
  ['only an optional field', () => deployments.patch(name, { spec: { paused: undefined } }, 'strategic')],
  ['an optional key of a Secret', () => secrets.update({ metadata: { name }, stringData: { a: undefined, b: 'b' } })],
  ['only an optional key of a Secret', () => secrets.patch(name, { stringData: { a: undefined } })],
  ['a bundled library that probes a list', () => maps.list().length],
  ['an optional label', () => maps.patch(name, { metadata: { labels: { a: 'b', c: undefined } } })],
  ['an optional map', () => maps.patch(name, { metadata: { labels: undefined }, data: { a: '2' } })],
  ['a removed label', () => maps.patch(name, { metadata: { labels: { app: null } } })],
  [
    'undefined in an apply',
    () => maps.apply({ metadata: { name, labels: { a: undefined } } }, { fieldManager: 'test' }),
  ],
  ['a removed key', () => secrets.patch(name, { data: { a: null } })],
  ['encoded text', () => secrets.patch(name, { data: { a: btoa('changeme'), b: btoa('abc'), c: '' } })],
  ['random bytes', () => secrets.patch(name, { data: { a: 'q83vEjRWeJq83vAB', b: '/+8A', c: 'u8w=' } })],
  ['words in a ConfigMap', () => maps.patch(name, { data: { password: 'changeme' } })],
  [
    'a Scale of zero',
    async () => deployments.scale.update(await deployments.scale.patch(name, { spec: { replicas: 0 } })),
  ],
  ['a key that is removed in both fields', () => secrets.patch(name, { data: { a: null }, stringData: { a: null } })],
  ['an object with a type tag', () => maps.patch(name, { data: { a: '2', [Symbol.toStringTag]: 'DaemonSet' } })],
  ['a body that converts itself', () => secrets.patch(name, { data: { a: 'changeme' }, toJSON: () => ({}) })],
  [
    'a body with a pipe method',
    () =>
      maps.patch(
        name,
        new (class {
          data = { a: '2' }
          pipe() {}
        })(),
      ),
  ],
  [
    'a toJSON that copies its object',
    () =>
      maps.patch(name, {
        data: { a: '2' },
        toJSON() {
          return { ...this }
        },
      }),
  ],
  [
    'an operation that converts itself',
    () =>
      deployments.patch(
        name,
        [{ op: 'add', path: '/spec/replicas', toJSON: () => operation('/spec/replicas', 2)[0] }],
        'json',
      ),
  ],
  ['spaces within a value', () => maps.list({ fieldSelector: 'metadata.name=a \\= b \\, c' }).all()],
  ['all namespaces', () => maps.in('').list().all()],
  ['a deletion without selectors', () => maps.deleteCollection()],
  ['one of two selectors', () => maps.deleteCollection({ labelSelector: 'app=web', fieldSelector: undefined })],
  ['a label that starts with undefined', () => maps.list({ labelSelector: 'app=undefined-behaviour' }).all()],
])('does not warn of %s', async (_, call) => {
  await call()
  expect(warnings).toEqual([])
})

it.each<[string, () => unknown]>([
  [".in('')", () => maps.list({ namespace: '*' }).all()],
  [".in('')", () => maps.list({ namespace: 'all' }).all()],
  ['.in("shop")', () => maps.list({ namespace: 'shop' }).all()],
  ['cannot be sent as JSON', () => kube.request({ method: 'POST', path: mapsPath(), body: Readable.from(['{}']) })],
  ['cannot be sent as JSON', () => kube.request({ method: 'POST', path: mapsPath(), body: (async function* () {})() })],
  ['timeoutMs', () => waitFor(maps, name, Boolean, '2s' as never)],
  ['{ timeoutMs: 2 }', () => waitFor(maps, name, Boolean, 2 as never)],
  ['{ signal }', () => waitFor(maps, name, Boolean, new AbortController().signal as never)],
  ['{ signal }', () => waitForDeletion(maps, 'gone', new AbortController().signal as never)],
  ['{ timeoutMs: 5000 }', () => waitForRollout(deployments, name, 5000 as never)],
  ['{ timeoutMs: 5000 }', () => waitForCondition(deployments, name, 'Available', 5000 as never)],
  ['use timeoutMs', () => maps.list({ timeoutSeconds: 5 }).all()],
  ['controller.signal', () => maps.get(name, { signal: new AbortController() })],
  ['kube.apply(', () => maps.apply({ kind: 'List', items: [] }, { fieldManager: 'test' })],
  [
    'ownerReferences',
    async () => maps.in('default').create({ ...(await maps.get(name)), metadata: { name, resourceVersion: '1' } }),
  ],
  ['Number()', () => deployments.scale.patch(name, { spec: { replicas: '5' } })],
  [
    "toString('base64')",
    () =>
      kube.apply(
        {
          apiVersion: 'v1',
          kind: 'Secret',
          metadata: { name, namespace: name },
          data: { a: Buffer.from('a') },
        },
        { fieldManager: 'test' },
      ),
  ],
  [
    "toString('base64')",
    () => maps.apply({ metadata: { name }, binaryData: { b: Buffer.from('a') } }, { fieldManager: 'test' }),
  ],
  ['waitForManifests(', () => kube.apply([], { fieldManager: 'test', wait: true })],
  ['also accepts "tries"', () => maps.createOrUpdate({ metadata: { name } }, () => {}, { retries: 9 })],
  ["toString('base64')", () => secrets.patch(name, { data: { a: Buffer.from('a') } })],
  ['JSON.stringify()', () => maps.create({ metadata: { name: 'b' }, data: { a: { b: 1 } } })],
  ['stream()', () => kube.request({ path: '/readyz' })],
])('names the remedy %s (%#)', async (remedy, mistake) => {
  await expect((async () => mistake())()).rejects.toThrow(remedy)
})

describe('a cache', () => {
  it.each([{}, { namespaceSelector: 'a=b' }])('explains the options of a list in a view with %j', async (options) => {
    const cache = new KubeCache()
    onTestFinished(() => cache.close())
    const view = cache.of(maps.in(''), options)
    await expect(view.list({ fieldSelector: 'a=b' } as never)).rejects.toThrow('pass it to cache.of()')
    expect(await view.list({ namespace: '*' })).toEqual([])
    expect(warnings).toEqual([expect.stringContaining('no namespace can be named "*"')])
  })

  it.each(['key', 'name'])("refuses a %s that cannot find an object in an informer's store", async (form) => {
    const informer = new Informer(maps.in('')).start()
    await informer.whenSynced()
    expect(informer.store.get('missing', name)).toBeUndefined()
    expect(warnings).toEqual([])
    const key = form === 'key' ? `${name}/missing` : name
    expect(() => informer.store.get(key)).toThrow('store.get(name, namespace)')
    expect(() => informer.store.get(key, { namespace: name } as never)).toThrow('store.get(name, namespace)')
    // A reference to a cluster-scoped object has no namespace.
    expect(informer.store.get(key, undefined)).toBeUndefined()
    informer.stop()
    expect(warnings).toEqual([expect.stringContaining('store.get(name, namespace)')])
  })

  it("refuses a number in place of an informer's limits", async () => {
    const informer = new Informer(maps).start()
    onTestFinished(() => informer.stop())
    await expect((async () => informer.whenSynced(5000 as never))()).rejects.toThrow('{ timeoutMs: 5000 }')
  })
})

describe('a controller', () => {
  async function reconcileWith(reconcile: any, during?: () => unknown) {
    const cache = new KubeCache()
    const stop = new AbortController()
    const controller = new Controller({ for: cache.of(maps, { labelSelector: 'app=web' }), reconcile })
    const running = controller.run({ signal: stop.signal })
    await controller.whenIdle()
    await during?.()
    await controller.whenIdle()
    stop.abort()
    await running
    await cache.close()
  }

  it.each([{ requeue: false }, { requeue: true, requeueAfterMs: 60_000 }, { metadata: {} }, null, 1, false])(
    'accepts the result %j',
    async (result) => {
      await reconcileWith(async () => result)
      expect(warnings).toEqual([])
    },
  )

  it.each([
    [
      { code: 507, reason: 'full', pwd: 'hunter2', config: { a: 1 } },
      '{ code: 507, reason: "full", pwd: …, config: … }',
    ],
    [{ message: 'disk full' }, 'disk full'],
    [Object.defineProperty({}, 'message', { get: () => JSON.parse('') }), 'an object'],
    [Object.assign(Object.create(null), { code: 1 }), '{ code: 1 }'],
    [new RangeError('disk full'), 'RangeError: disk full'],
  ])('logs the thrown value %#', async (thrown, text) => {
    await reconcileWith(() => Promise.reject(thrown))
    expect(warnings[0]).toBe(`FreshRead: failed to reconcile ${name}/${name}: ${text}`)
  })
})

describe('a namespaced owner', () => {
  const role = (metadata: object) => ({ apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata })

  it('cannot own a ClusterRole', async () => {
    const owner = await maps.get(name)
    expect(() => setControllerReference(owner, role({ name }))).toThrow(/cluster-scoped.*withFinalizer/)
    expect(() => setControllerReference(owner, role({ name }))).not.toThrow(/set metadata.namespace/)
  })

  it('cannot own an object of an unknown scope without a namespace', async () => {
    const owner = await maps.get(name)
    expect(() => setControllerReference(owner, { metadata: { name } })).toThrow(
      /set metadata.namespace.*cluster-scoped/,
    )
  })

  it('cannot own a ClusterRole that has its namespace, which the server drops', async () => {
    const owner = await maps.get(name)
    expect(() => setControllerReference(owner, role({ name, namespace: name }))).toThrow('cluster-scoped')
  })
})

describe('statusCode of a KubeError', () => {
  it('can be read without a warning', async () => {
    const error = await maps.get('missing').catch((thrown: unknown) => thrown)
    expect(error.statusCode ?? 500).toBe(500)
    expect(warnings).toEqual([])
  })

  it('stays absent, and can be assigned', async () => {
    const error = await maps.get('missing').catch((thrown: unknown) => thrown)
    expect('statusCode' in error).toBe(false)
    expect(Object.getPrototypeOf(error)).toBe(KubeError.prototype)
    expect(error).toBeInstanceOf(Error)
    expect(Object.assign(error, { statusCode: 410 }).statusCode).toBe(410)
    expect(warnings).toEqual([])
  })
})

it.each(['postgres', 'postgres-auth'])(
  'keeps the name of the Secret %s, which contains one of its values',
  async (own) => {
    const secret = { metadata: { name: own }, stringData: { username: 'postgres' } }
    await secrets.create(secret)
    await expect(secrets.create(secret)).rejects.toThrow(`secrets "${own}" already exists`)
  },
)

describe('deleteCollection', () => {
  const shardSelector = "shardRange(object.metadata.uid, '0x0000000000000000', '0x10000000000000000')"
  const namesOf = ({ items }: any) => items.map(({ metadata }: any) => metadata.name)

  it.each([{}, { shardSelector }])('deletes one page with limit, and the rest with continue (%j)', async (options) => {
    for (const each of 'abcde') await maps.create({ metadata: { name: each, labels: { app: 'old' } } })
    const selection = { labelSelector: 'app=old', ...options }
    const first = await maps.deleteCollection({ ...selection, limit: 2 })
    expect(namesOf(first)).toEqual(['a', 'b'])
    expect(namesOf(await maps.list({ labelSelector: 'app=old' }).all())).toEqual(['c', 'd', 'e'])
    const second = await maps.deleteCollection({ ...selection, limit: 1, continue: first.metadata.continue })
    expect(namesOf(second)).toEqual(['c'])
    const rest = await maps.deleteCollection({ ...selection, continue: second.metadata.continue })
    expect(namesOf(rest)).toEqual(['d', 'e'])
  })

  it("does not repeat a deletion with a limit that a webhook's 429 has interrupted", async () => {
    const message = 'admission webhook "a.example.com" denied the request: slow down'
    const stub = stubClient(() => statusResponse(429, { message, details: { retryAfterSeconds: 1 } }))
    await expect(stub.kube.resource('v1', 'nodes').deleteCollection({ limit: 3 })).rejects.toMatchObject({ code: 429 })
    expect(stub.requests).toHaveLength(1)
  })

  it.each([[() => false], [[]], [Promise.resolve({})], [new URLSearchParams('a=b')], [true]])(
    'refuses %s as its options, which would select everything',
    async (options) => {
      await expect((async () => maps.deleteCollection(options))()).rejects.toThrow('labelSelector')
      expect(await maps.get(name)).toBeDefined()
    },
  )

  it.each([0, -1, NaN, 1.5, '', null])('refuses the limit %j, with which the server may delete all', async (limit) => {
    await expect((async () => maps.deleteCollection({ limit }))()).rejects.toThrow('"limit" must be')
    expect(await maps.get(name)).toBeDefined()
  })
})
