import { describe, expect, it } from 'vitest'
import {
  WIDGETS_CRD,
  forbid,
  mapsOf,
  operatorCluster,
  secretsOf,
  widgetsOf,
} from '../../../test/support/clusters/operator-cluster.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import {
  Controller,
  Informer,
  type KubeObject,
  type ObjectControllerOptions,
  controllerReference,
  generationChanged,
  setCondition,
  withFinalizer,
} from '../../index.ts'

function setUp(options: Partial<ObjectControllerOptions<KubeObject>> = {}) {
  const cluster = operatorCluster()
  const process = cluster.connect()
  const cache = cluster.createCache()
  const keys: string[] = []
  const errors: [key: string, message: string][] = []
  const controller = new Controller({ for: cache.of(mapsOf(process.kube)), reconcile: async () => {}, ...options })
    .on('reconciled', (key) => keys.push(key))
    .on('error', (error, key) => errors.push([key, (error as Error).message]))
  const start = async (started = controller) => {
    void started.run({ signal: cluster.signal })
    await cluster.clock.step(1000)
  }
  const install = () => cluster.run(cluster.server.load(WIDGETS_CRD))
  const crds = cluster.admin.resource('apiextensions.k8s.io/v1', 'customresourcedefinitions')
  const uninstall = () => cluster.run(crds.delete('widgets.example.com'))
  return { ...cluster, ...process, process, cache, controller, keys, errors, start, install, uninstall }
}

describe('a failing source', () => {
  it.each(['view', 'informer'])('holds up no key after its CRD is uninstalled, as a %s', async (kind) => {
    const reconcile = async () =>
      void (await widgetsOf(kube)
        .delete('old')
        .catch(() => {}))
    const { kube, cache, controller, keys, errors, clock, create, start, install, uninstall } = setUp({ reconcile })
    await install()
    controller.owns(kind === 'view' ? cache.of(widgetsOf(kube)) : new Informer(widgetsOf(kube)))
    await start()
    await uninstall()
    await clock.step(10_000)
    for (const name of ['a', 'b']) await create(name)
    await clock.step(2000)
    expect([keys, controller.isReady()]).toEqual([['default/a', 'default/b'], false])
    expect(errors).toContainEqual(['', expect.stringContaining('widgets')])

    await install()
    await clock.step(60_000)
    expect(controller.isReady()).toBe(true)
  })

  it.each([
    ['refused', () => statusResponse(403), '403'],
    ['unavailable', () => statusResponse(500), '500'],
  ])('holds up no key while its watch is %s, and reports that once', async (_, respond, message) => {
    const reconcile = async ({ metadata }: KubeObject) =>
      void (await secretsOf(kube).create({ metadata: { name: metadata!.name! } }))
    const { kube, process, server, cache, controller, keys, errors, clock, create, start } = setUp({ reconcile })
    controller.owns(cache.of(secretsOf(kube)))
    await start()
    process.intercept = ({ url, method }) => (url.includes('secrets') && method === 'GET' ? respond() : undefined)
    server.control.dropWatches({ resource: 'secrets' })
    await clock.step(60_000)
    for (const name of ['a', 'b']) await create(name)
    await clock.step(30_000)
    expect(keys).toEqual(['default/a', 'default/b'])
    expect(errors).toEqual([['', expect.stringContaining(message)]])
    expect(controller.isReady()).toBe(false)
  })

  it("keeps keys waiting for an informer's stale store, and says so", async () => {
    const reconcile = async ({ metadata }: KubeObject) =>
      void (await secretsOf(kube).create({ metadata: { name: metadata!.name! } }))
    const { kube, process, server, controller, keys, errors, clock, create, start, run } = setUp({ reconcile })
    controller.owns(new Informer(secretsOf(kube)))
    await start()
    process.intercept = (request) => forbid('watch', 'secrets')(request) ?? forbid('list', 'secrets')(request)
    server.control.dropWatches({ resource: 'secrets' })
    await clock.step(5000)
    for (const name of ['a', 'b']) await create(name)
    await expect(run(controller.whenIdle({ timeoutMs: 5000 }))).rejects.toThrow('the watch of secrets (v1) in default')
    expect([keys, errors[0]?.[0], controller.isReady()]).toEqual([['default/a'], '', false])
  })

  it('is reported if its cache is closed', async () => {
    const { cache, errors, start } = setUp()
    await start()
    await cache.close()
    expect(errors).toEqual([['', expect.stringContaining('configmaps (v1) in default has stopped')]])
  })
})

describe.each(['informer', 'cache'])('a shutdown that stops the %s', (kind) => {
  it.each(['before', 'after'])('%s it aborts the controller emits no error', async (order) => {
    const { kube, cache, clock, run } = setUp()
    const informer = new Informer(secretsOf(kube))
    const stop = new AbortController()
    const errors: unknown[] = []
    const controller = new Controller({
      for: kind === 'cache' ? cache.of(secretsOf(kube)) : informer,
      async reconcile() {},
    })
    const running = controller.on('error', (error) => errors.push(error)).run({ signal: stop.signal })
    await run(controller.whenIdle())
    if (order === 'after') stop.abort()
    void (kind === 'cache' ? cache.close() : informer.stop())
    stop.abort()
    await run(running)
    await clock.step(1000)
    expect(errors).toEqual([])
  })
})

it("refuses a test's own implementation of an informer", () => {
  const informer = { resource: mapsOf(setUp().kube), store: {}, whenSynced: async () => {} } as unknown as Informer
  expect(() => new Controller({ for: informer, reconcile: async () => {} })).toThrow('Expected an Informer')
})

describe('an optional source', () => {
  it.each(['view', 'informer'])('may be installed later and removed again, as a %s', async (kind) => {
    const test = setUp()
    const { kube, admin, cache, controller, keys, clock, run } = test
    const source = kind === 'view' ? cache.of(widgetsOf(kube)) : new Informer(widgetsOf(kube))
    controller.watches(source, () => ['default/mapped'], { optional: true })
    await test.create('a')
    await test.start()
    await run(controller.whenIdle())
    expect([keys.splice(0), controller.isReady()]).toEqual([['default/a'], true])

    await test.install()
    await run(widgetsOf(admin).create({ metadata: { name: 'w' } }))
    await clock.step(40_000)
    expect(keys).toEqual(['default/mapped'])
    await test.uninstall()
    await clock.step(40_000)
    expect([controller.isReady(), test.errors, test.warnings]).toEqual([true, [], []])
  })

  it('is reported if it is forbidden', async () => {
    const { kube, process, cache, controller, errors, start } = setUp()
    process.intercept = (request) => forbid('watch', 'secrets')(request) ?? forbid('list', 'secrets')(request)
    controller.owns(cache.of(secretsOf(kube)), { optional: true })
    await start()
    expect([errors, controller.isReady()]).toEqual([[['', expect.stringContaining('cannot list')]], false])
  })
})

describe('watches()', () => {
  const throwFor = (name: string) => (object: KubeObject | undefined) => {
    if (object?.metadata?.name === name) throw new Error('bad object')
    return [`default/${object?.metadata?.name}`]
  }

  it.each<[string, (object: KubeObject) => readonly string[] | Promise<readonly string[]>, string]>([
    ['throws', throwFor('bad'), 'bad object'],
    ['rejects', async (object) => throwFor('bad')(object), 'bad object'],
    [
      'returns a string',
      ({ metadata }) => (metadata?.name === 'bad' ? ('a/b' as never) : ['default/good']),
      'a string',
    ],
    [
      'returns a hole',
      ({ metadata }) => [metadata?.name === 'bad' ? (undefined as never) : 'default/good'],
      'undefined',
    ],
  ])('reports the object for which a mapping %s, and continues', async (_, keysOf, message) => {
    const { kube, admin, cache, controller, keys, errors, start, run } = setUp()
    for (const name of ['bad', 'good']) await run(secretsOf(admin).create({ metadata: { name } }))
    controller.watches(cache.of(secretsOf(kube)), keysOf)
    await start()
    expect([keys, errors]).toEqual([['default/good'], [['default/bad', expect.stringContaining(message)]]])
  })

  it('reconciles a change whose predicate throws', async () => {
    const { keys, errors, start, create } = setUp({ predicate: (object) => throwFor('bad')(object).length > 0 })
    await create('bad')
    await start()
    expect([keys, errors]).toEqual([['default/bad'], [['default/bad', 'bad object']]])
  })

  it('accepts a mapping that uses byIndex, and whenIdle() waits for it', async () => {
    const { kube, admin, cache, controller, keys, clock, start, run, create } = setUp()
    const indexes = { secret: ({ metadata }: KubeObject) => [metadata?.labels?.['secret'] ?? ''] }
    const users = cache.of(mapsOf(kube), { indexes })
    controller.watches(cache.of(secretsOf(kube)), async ({ metadata }) => {
      await new Promise<void>((resolve) => clock.setTimeout(resolve, 3000))
      return (await users.byIndex('secret', metadata!.name!)).map((user) => `default/${user.metadata?.name}`)
    })
    await create('a', { labels: { secret: 'tls' } })
    await create('b')
    await start()
    keys.length = 0
    await run(secretsOf(admin).create({ metadata: { name: 'tls' } }))
    await run(controller.whenIdle())
    expect(keys).toEqual(['default/a'])
  })

  it('pauses an asynchronous mapping until the sources have synced, and then maps each object once', async () => {
    const { kube, admin, process, server, cache, controller, keys, clock, start, run } = setUp()
    const mapped: unknown[] = []
    for (const name of ['a', 'b', 'c']) await run(secretsOf(admin).create({ metadata: { name } }))
    const late = new Promise<void>((resolve) => clock.setTimeout(resolve, 3000))
    process.intercept = (request) =>
      request.url.includes('configmaps') ? late.then(() => server.fetch(request)) : undefined
    controller.watches(cache.of(secretsOf(kube)), async (secret) => {
      mapped.push(secret.metadata?.name)
      return throwFor('')(secret)
    })
    await start()
    expect(mapped).toEqual(['a'])
    await clock.step(3000)
    expect([mapped.join(), keys.length]).toEqual(['a,b,c', 3])
  })

  it('adds a source after run(), and its signal removes the source', async () => {
    const { kube, admin, controller, keys, clock, start, run } = setUp()
    const secrets = new Informer(secretsOf(kube))
    const remove = new AbortController()
    await run(secretsOf(admin).create({ metadata: { name: 'early' } }))
    await start()
    controller.watches(secrets, throwFor(''), { signal: remove.signal })
    await run(secretsOf(admin).create({ metadata: { name: 'late' } }))
    await run(controller.whenIdle())
    remove.abort()
    await run(secretsOf(admin).create({ metadata: { name: 'unseen' } }))
    await clock.step(1000)
    expect([keys.toSorted(), secrets.running, controller.isReady()]).toEqual([
      ['default/early', 'default/late'],
      false,
      true,
    ])
  })

  it('stops waiting for a source that is removed', async () => {
    const { kube, process, controller, keys, clock, start, create } = setUp()
    const remove = new AbortController()
    await start()
    process.intercept = ({ url }) => (url.includes('secrets') ? new Promise(() => {}) : undefined)
    controller.owns(new Informer(secretsOf(kube)), { signal: remove.signal })
    await create('a')
    expect(keys).toEqual([])
    remove.abort()
    await clock.step(0)
    expect(keys).toEqual(['default/a'])
  })
})

it.each([false, true])(
  "owns() wakes a recreated owner for its predecessor's child (metadataOnly: %s)",
  async (metadataOnly) => {
    const { kube, admin, cache, clock, start, run, create } = setUp()
    const keys: string[] = []
    const controller = new Controller({ for: cache.of(mapsOf(kube), { metadataOnly }), reconcile: async () => {} })
    controller.owns(cache.of(secretsOf(kube))).on('reconciled', (key) => keys.push(key))
    const reference = { ...controllerReference(await create('a')), uid: 'predecessor' }
    const references = {
      child: reference,
      kind: { ...reference, kind: 'Pod' },
      group: { ...reference, apiVersion: 'a.b/v1' },
    }
    for (const [name, owner] of Object.entries(references)) {
      await run(secretsOf(admin).create({ metadata: { name, ownerReferences: [owner] } }))
    }
    await start(controller)
    const reconcilesAfter = async (name: string) => {
      keys.length = 0
      await run(secretsOf(admin).delete(name))
      await clock.step(1000)
      return keys.length
    }
    expect([await reconcilesAfter('kind'), await reconcilesAfter('group'), await reconcilesAfter('child')]).toEqual([
      0, 0, 1,
    ])
  },
)

it('withFinalizer restores a finalizer that a PUT strips, despite generationChanged', async () => {
  const { kube, admin, cache, clock, start, run, install } = setUp()
  const cleaned: unknown[] = []
  await install()
  const reconcile = withFinalizer(widgetsOf(kube), 'example.com/ours', {
    apply: async () => {},
    cleanup: async ({ metadata }) => void cleaned.push(metadata?.name),
  })
  await run(widgetsOf(admin).create({ metadata: { name: 'w' } }))
  await start(new Controller({ for: cache.of(widgetsOf(kube)), predicate: generationChanged, reconcile }))
  const { metadata } = await run(widgetsOf(admin).get('w', { consistent: true }))
  await run(widgetsOf(admin).update({ metadata: { ...metadata, finalizers: ['example.com/other'] } }))
  await clock.step(1000)
  await run(widgetsOf(admin).delete('w'))
  await clock.step(1000)
  expect(cleaned).toEqual(['w'])
})

it.each([
  ['requires', { message: { type: 'string' } }, ''],
  ['does not declare', {}, undefined],
])('a condition without a message can be applied if the schema %s one', async (_, declared, message) => {
  const { kube, server, run } = setUp()
  const text = { type: 'string' }
  const properties = { type: text, status: text, reason: text, lastTransitionTime: text, ...declared }
  const conditions = { type: 'array', items: { type: 'object', properties, required: Object.keys(properties) } }
  const openAPIV3Schema = { type: 'object', properties: { status: { type: 'object', properties: { conditions } } } }
  const version = { name: 'v1', served: true, storage: true, subresources: { status: {} }, schema: { openAPIV3Schema } }
  await run(server.load({ ...WIDGETS_CRD, spec: { ...(WIDGETS_CRD as { spec: object }).spec, versions: [version] } }))
  const widget = await run(widgetsOf(kube).create({ metadata: { name: 'w' } }))
  const condition = { type: 'Ready', status: 'True', reason: 'Available' }
  setCondition(widget, condition)
  const stored = await run(widgetsOf(kube).status.apply(widget, { fieldManager: 'test' }))
  expect(stored).toHaveProperty('status.conditions', [
    { ...condition, message, lastTransitionTime: expect.any(String) },
  ])
  expect(setCondition(stored, condition)).toBe(false)
})
