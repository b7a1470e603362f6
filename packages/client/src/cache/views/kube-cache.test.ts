import { MemoryKV } from '@freshread/core'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { WEB, labelled, namesOf, setUpCache } from '../../../test/support/clusters/cache-setup.ts'
import { BASE, breakConnection } from '../../../test/support/clusters/cluster.ts'
import type { ConfigMap } from '../../../test/support/kube.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { FreshReadSession, KubeCache } from '../../index.ts'

const byApp = { app: ({ metadata }: ConfigMap) => [metadata.labels?.['app'] ?? ''] }

describe('informers', () => {
  it('start on first use, and are shared by the equal views of one client only', async () => {
    const { cache, maps, others, run, reads, cluster } = await setUpCache()
    const [view, equal] = [cache.of(maps, WEB), cache.of(maps.in('default'), { metadataOnly: false, ...WEB })]
    view.getSnapshot()
    await cluster.clock.step(100)
    expect([reads, view.id]).toEqual([[], equal.id])
    await run(Promise.all([view.list(), equal.get('a'), cache.of(others, WEB).list()]))
    expect([reads, cluster.sent.length]).toEqual([['watch'], 2])
  })

  it('stop idleMs after the last read, and start again without missing a write', async () => {
    const { cache, maps, run, cluster } = await setUpCache({}, { idleMs: 5000 })
    const view = cache.of(maps, WEB)
    for (const _ of [1, 2]) {
      await run(view.list())
      await cluster.clock.step(4000)
      expect(view.connection).toBe('live')
    }
    await cluster.clock.step(1000)
    expect(view.connection).toBe('connecting')
    await run(maps.create(labelled('a')))
    expect(namesOf(await run(view.list()))).toEqual(['a'])
  })

  it('run while subscribed, and stop a second later', async () => {
    const { cache, maps, cluster } = await setUpCache({}, { idleMs: 5000 })
    const view = cache.of(maps, WEB)
    const listener = () => {}
    const [first, second] = [view.subscribe(listener), view.subscribe(listener)]
    first()
    first()
    await cluster.clock.step(6000)
    expect(view.connection).toBe('live')
    second()
    await cluster.clock.step(1000)
    expect(view.connection).toBe('connecting')
  })

  it('end with close(), which rejects reads and leaves no timer', async () => {
    const { cache, maps, run, control, cluster } = await setUpCache()
    const view = cache.of(maps, WEB)
    await run(view.list())
    control.freeze()
    await run(maps.create(labelled('a')))
    const waiting = view.get('a')
    await cache.close()
    for (const read of [waiting, view.list()]) await expect(read).rejects.toThrow('The KubeCache is closed')
    await cluster.close()
    expect([view.getSnapshot().connection, cluster.clock.pendingTimers]).toEqual(['stopped', 0])
  })
})

describe.each(['memory', 'the server'])('a read from %s', (source) => {
  async function filled() {
    const setup = await setUpCache()
    const { kube, maps, run, overrides } = setup
    for (const name of ['n', 'n-1']) await run(kube.resource('v1', 'namespaces').create({ metadata: { name } }))
    for (const [namespace, name, app] of [
      ['n', 'c', 'web'],
      ['n', 'a', 'db'],
      ['n-1', 'b', 'web'],
      ['default', 'd', 'web'],
    ]) {
      await run(maps.in(namespace!).create({ ...labelled(name!, app), data: { n: '1' } }))
    }
    if (source === 'the server') for (const verb of ['watch', 'get']) overrides.set(verb, () => statusResponse(403))
    const viewOf = async (options: Parameters<typeof setup.cache.of<ConfigMap>>[1]) => {
      const view = setup.cache.of(maps.in(''), { labelSelector: 'app', ...options })
      await run(view.list())
      await setup.cluster.clock.step(0)
      setup.reads.length = 0
      return view
    }
    return { ...setup, viewOf }
  }

  it("selects by namespace, label and index, in the server's order", async () => {
    const { viewOf, run, reads } = await filled()
    const view = await viewOf({ namespaces: ['n', 'n-1'], indexes: byApp })
    expect(namesOf(await run(view.list()))).toEqual(['b', 'a', 'c'])
    expect(namesOf(await run(view.list({ namespace: 'n', labelSelector: 'app in (db)' })))).toEqual(['a'])
    expect(namesOf(await run(view.byIndex('app', 'web')))).toEqual(['b', 'c'])
    expect(await run(view.get('a', { namespace: 'n-1' }))).toBeUndefined()
    expect(reads.includes('list')).toBe(source === 'the server')
  })

  it('keeps the labels that a transform drops, and accepts one string from an index', async () => {
    const { viewOf, run } = await filled()
    const indexes = { namespace: ({ metadata }: ConfigMap) => metadata.namespace as never }
    const view = await viewOf({ transform: () => ({ metadata: {} }), indexes })
    expect(namesOf(await run(view.list({ labelSelector: 'app!=web' })))).toEqual(['a'])
    expect(namesOf(await run(view.byIndex('namespace', 'n')))).toEqual(['a', 'c'])
  })

  it('applies metadataOnly and transform once, and returns copies', async () => {
    const { viewOf, run } = await filled()
    const transform = ({ metadata }: ConfigMap) => void (metadata.labels!['app'] += '!')
    const view = await viewOf({ metadataOnly: true, transform })
    const read = () =>
      run(
        Promise.all([
          view.get('b', { namespace: 'n-1' }),
          view.get('b', { namespace: 'n-1' }),
          view.list({ namespace: 'n-1' }),
        ]),
      )
    for (const object of (await read()).flat()) object!.metadata.labels!['app'] = 'changed'
    const results = (await read()).flat().map((object) => [object!.metadata.labels, object!.data])
    expect(results).toEqual([1, 2, 3].map(() => [{ app: 'web!' }, undefined]))
  })
})

describe('a lagging watch', () => {
  it('delays the first read by waitMs, and later ones not at all', async () => {
    const { cache, maps, run, control, cluster, reads } = await setUpCache({}, { waitMs: 300 })
    const view = cache.of(maps, WEB)
    await run(view.list())
    control.freeze()
    await run(maps.create(labelled('a')))
    const first = view.get('a')
    await cluster.clock.step(299)
    expect(reads).toEqual(['watch'])
    await cluster.clock.step(1)
    expect(namesOf([(await first)!, (await view.get('a'))!])).toEqual(['a', 'a'])
  })

  it("does not let one caller's abort or timeout end another's read", async () => {
    const { cache, maps, run, control } = await setUpCache()
    const view = cache.of(maps, WEB)
    await run(view.list())
    control.freeze()
    await run(maps.create(labelled('a')))
    const controller = new AbortController()
    const results = Promise.allSettled([
      view.list({ signal: controller.signal }),
      view.list({ timeoutMs: 1500 }),
      view.list(),
    ])
    controller.abort('enough')
    expect(await run(results)).toMatchObject([
      { reason: 'enough' },
      { reason: { message: 'Timed out after 1500 ms waiting for a read from a view of configmaps' } },
      { value: [labelled('a')] },
    ])
  })

  it('makes waitForSession relist if a write has not arrived after 25 seconds', async () => {
    const { maps, run, control, follow, cluster, reads } = await setUpCache()
    const { informer, events } = await follow(WEB)
    control.freeze()
    await run(maps.create(labelled('a')))
    const waiting = informer.waitForSession()
    await cluster.clock.step(24_900)
    expect(events).toEqual([])
    reads.length = 0
    await run(waiting)
    expect(events).toEqual(['add a'])
    expect(reads[0]).toBe('list')
  })

  it("makes waitForServer wait for other clients' writes", async () => {
    const { others, run, control, follow, reads } = await setUpCache()
    const { informer, events } = await follow(WEB)
    control.lag(500)
    await run(others.create(labelled('a')))
    await run(informer.waitForServer())
    expect([events, reads]).toEqual([['add a'], ['metadata list']])
  })

  it('does not delay a read while it reconnects', async () => {
    const { cache, maps, run, control, overrides } = await setUpCache()
    const view = cache.of(maps, WEB)
    await run(view.list())
    overrides.set('watch', breakConnection)
    control.dropWatches()
    const created = await run(maps.create(labelled('a')))
    expect(await view.get('a')).toEqual(created)
  })

  it('is bypassed once it has been down for maxDisconnectedMs', async () => {
    const { cache, maps, others, run, control, cluster, overrides } = await setUpCache()
    const view = cache.of(maps, WEB)
    await run(view.list())
    overrides.set('watch', breakConnection)
    control.dropWatches()
    await run(others.create(labelled('a')))
    await cluster.clock.step(9000)
    expect([await view.list(), view.connection]).toEqual([[], 'reconnecting'])
    await cluster.clock.step(2000)
    expect(namesOf(await run(view.list()))).toEqual(['a'])
  })
})

it('reports its connection, clears the error on resuming, and retries when the browser is online', async () => {
  const window = new EventTarget()
  vi.stubGlobal('addEventListener', window.addEventListener.bind(window))
  onTestFinished(() => void vi.unstubAllGlobals())
  const { follow, control, cluster, overrides } = await setUpCache()
  const { informer } = await follow(WEB)
  const states: string[] = []
  informer.on('connection', (state) => states.push(state))
  overrides.set('watch', breakConnection)
  control.dropWatches()
  await cluster.clock.step(60_000)
  expect([states, informer.lastError]).toEqual([['reconnecting'], expect.any(Error)])
  overrides.clear()
  window.dispatchEvent(new Event('online'))
  await cluster.clock.step(0)
  expect([states, informer.lastError]).toEqual([['reconnecting', 'live'], undefined])
  // A watch that the server ends after its timeout is renewed without a change of state.
  await cluster.clock.step(500_000)
  expect(states).toHaveLength(2)
  window.dispatchEvent(new Event('offline'))
  informer.stop()
  expect(states.slice(2)).toEqual(['reconnecting', 'stopped'])
})

it('keeps the identity of snapshots and objects until they change, and freezes them', async () => {
  const { cache, maps, run } = await setUpCache()
  const view = cache.of(maps, WEB)
  const { subscribe, getSnapshot } = view
  let latest = getSnapshot()
  expect(latest).toEqual({ items: undefined, connection: 'connecting', error: undefined })
  subscribe(() => (latest = getSnapshot()))
  await run(maps.create(labelled('b')).then(() => view.waitForSession()))
  const before = latest
  expect(getSnapshot()).toBe(before)
  await run(maps.create(labelled('a')).then(() => view.waitForSession()))
  expect(namesOf(latest.items)).toEqual(['a', 'b'])
  expect(latest.items![1]).toBe(before.items![0])
  expect(() => (latest.items![0]!.metadata.labels!['app'] = 'changed')).toThrow(TypeError)
})

it('reflects a scale write and the delete of a namespace that stays Terminating, without a further read', async () => {
  const { cache, kube, run, control, reads } = await setUpCache()
  const namespaces = kube.resource('v1', 'namespaces')
  const deployments = kube.resource('apps/v1', 'deployments', { namespace: 'default' })
  const template = { ...labelled('a'), spec: { containers: [{ name: 'a', image: 'a' }] } }
  await run(deployments.create({ ...labelled('a'), spec: { selector: { matchLabels: { app: 'web' } }, template } }))
  await run(namespaces.create(labelled('n')))
  const read = () => run(Promise.all([cache.of(deployments, WEB).get('a'), cache.of(namespaces).get('n')]))
  await read()
  control.lag(300)
  await run(deployments.scale.patch('a', { spec: { replicas: 3 } }))
  await run(namespaces.delete('n'))
  expect(await read()).toMatchObject([{ spec: { replicas: 3 } }, { status: { phase: 'Terminating' } }])
  expect(reads).toEqual(['watch', 'watch'])
})

it.each(['delivered', 'pending'])('reads a write to restored storage, with abandoned writes %s', async (writes) => {
  const storage = new MemoryKV()
  onTestFinished(() => storage.close())
  const { cache, maps, run, control, reads } = await setUpCache({ storage })
  const backup = storage.snapshot()
  const view = cache.of(maps, WEB)
  await run(maps.create(labelled('a')).then(() => view.list()))
  if (writes === 'pending') control.freeze()
  for (const name of 'bcdefgh') await run(maps.create(labelled(name)))
  storage.restore(backup)
  await run(control.restart())
  control.thaw()
  await run(maps.create(labelled('new')))
  expect(namesOf(await run(view.list()))).toEqual(['new'])
  await run(view.waitForSession())
  await run(maps.create(labelled('h')))
  reads.length = 0
  expect([namesOf(await run(view.list())), reads]).toEqual([['h', 'new'], []])
})

it('lets a token with a version from the future delay only its own read', async () => {
  const { cache, maps, run, reads } = await setUpCache()
  const view = cache.of(maps, WEB)
  await run(view.list())
  const session = new FreshReadSession().importPins({ version: 1, servers: { [BASE]: { configmaps: '999999' } } })
  const delayed = view.list({ session })
  expect([await view.list(), await run(delayed), reads]).toEqual([[], [], ['watch', 'list']])
})

it('sends no request for a get after a live list', async () => {
  const { cache, maps, run, reads, cluster } = await setUpCache()
  await run(
    cluster.kube.load(
      Array.from({ length: 501 }, (_, n) => ({ apiVersion: 'v1', kind: 'ConfigMap', ...labelled(`m${n}`) })),
    ),
  )
  const view = cache.of(maps, WEB)
  await run(view.waitForSession())
  await run(maps.create(labelled('other', 'db')))
  await run(maps.list({ labelSelector: 'app=db' }).all())
  reads.length = 0
  for (const name of ['m1', 'm2', 'm3']) await run(view.get(name))
  expect(reads).toEqual([])
})

it('replaces more than 1,000 unconfirmed 404s with one list', async () => {
  const { maps, run, reads, follow } = await setUpCache()
  const { informer } = await follow()
  await run(Promise.allSettled(Array.from({ length: 1001 }, (_, n) => maps.get(`absent-${n}`))))
  reads.length = 0
  for (const _ of [1, 2, 3]) await run(informer.waitForSession())
  expect(reads).toEqual(['metadata list'])
})

it('throws an error that explains each invalid option or argument', async () => {
  const { cache, kube, maps, run } = await setUpCache()
  await run(maps.create(labelled('a')))
  const view = cache.of(maps)
  expect(() => new KubeCache({ wait: 1 } as never)).toThrow('did you mean "waitMs"')
  expect(() => cache.of('pods' as never)).toThrow('kube.resource()')
  expect(() => cache.of(maps, { namespaces: [''] })).toThrow('an array of namespace names')
  const reads: [() => Promise<unknown>, string | RegExp][] = [
    [() => view.get('default/a'), 'Invalid name "default/a"'],
    [() => view.get('a', { timeout: 1 } as never), 'did you mean "timeoutMs"'],
    [() => view.get('a', { namespace: 'other' }), 'does not include the namespace "other"'],
    [() => view.list({ session: 'token' as never }), 'must be a FreshReadSession'],
    [() => view.list({ labelSelector: 'a=b c' }), 'Invalid label selector "a=b c"'],
    [() => view.byIndex('toString', 'a'), 'Unknown index "toString"'],
    [() => cache.of(maps.in('')).get('a'), 'A namespace is required for configmaps'],
    [() => cache.of(maps, { labelSelector: 'a=b c' }).get('a'), /found 'c'/],
    [() => cache.of(kube.resource('example.com/v1', 'widgets')).get('a'), /not f[io]u?nd/],
  ]
  for (const [read, message] of reads) await expect(run(read())).rejects.toThrow(message)
})
