import { describe, expect, it } from 'vitest'
import { WEB, labelled, namesOf, setUpCache } from '../../../test/support/clusters/cache-setup.ts'
import { clientOf } from '../../../test/support/kube.ts'
import { type CacheView, FreshReadSession } from '../../index.ts'

async function setUp() {
  const setup = await setUpCache()
  const { cluster, run } = setup
  const secrets = clientOf(cluster).resource('v1', 'secrets', { namespace: 'default' })
  const open = (token: string) => new FreshReadSession({ clock: cluster.clock }).fromToken(token)
  return {
    ...setup,
    open,
    /** A new session with the token of `others`. */
    caller: () => open(setup.others.client.session.toToken()),
    /** Raises the storage's version without an event for any ConfigMap. */
    writeElsewhere: () => run(secrets.create({ metadata: { generateName: 'other-' } })),
  }
}

describe('a token with a live list', () => {
  /** Returns the number of requests for 30 lists that pass the token on, and take turns with views and selectors. */
  async function countRequests(replicas: number, selectors: readonly string[]): Promise<number> {
    const { cache, kube, maps, others, cluster, run, open, writeElsewhere } = await setUp()
    for (const app of ['web', 'db']) await run(maps.create(labelled(app, app)))
    const views = Array.from({ length: replicas }, () => {
      const client = kube.with({ session: new FreshReadSession({ clock: cluster.clock }) })
      return cache.of(client.resource('v1', 'configmaps', { namespace: 'default' }))
    })
    for (const view of views) await run(view.list())
    await writeElsewhere()
    await run(others.list(WEB).all())
    let token = others.client.session.toToken()
    for (let count = 0; count < 30; count++) {
      await writeElsewhere()
      const session = open(token)
      const view: CacheView = views[count % replicas]!
      await run(view.list({ labelSelector: selectors[count % selectors.length], session }))
      token = session.toToken()
    }
    return cache.stats().fromServer
  }

  it.each([1, 2])('costs no request for lists with the same selector, on %i replicas', async (replicas) => {
    expect(await countRequests(replicas, ['app=web'])).toBe(0)
  })

  it.each([1, 2])('costs each of %i replicas one request for another selector', async (replicas) => {
    expect(await countRequests(replicas, ['app=db'])).toBe(replicas)
  })

  it.each([1, 2])('costs each of %i replicas a few requests for three other selectors', async (replicas) => {
    expect(await countRequests(replicas, ['app=db', 'app', 'tier'])).toBeLessThanOrEqual(3 * replicas)
  })

  it('costs two requests for 30 different selectors', async () => {
    const selectors = Array.from({ length: 30 }, (_, index) => `id=${index}`)
    expect(await countRequests(1, selectors)).toBe(2)
  })

  it.each(['addition', 'removal'])('waits for the %s that the list has shown', async (change) => {
    const { cache, kube, maps, others, control, run, caller } = await setUp()
    await run(maps.create(labelled('a')))
    const view = cache.of(maps)
    await run(view.list())
    control.lag(300)
    const writer = kube.with({ session: new FreshReadSession() })
    const writable = writer.resource('v1', 'configmaps', { namespace: 'default' })
    await run<unknown>(
      change === 'addition' ? writable.create(labelled('b')) : writable.patch('a', labelled('a', 'db')),
    )
    const { items } = await run(others.list(WEB).all())
    expect(namesOf(await run(view.list({ ...WEB, session: caller() })))).toEqual(namesOf(items))
    expect(cache.stats().fromServer).toBe(0)
  })
})

describe.each([2, 10, 20])('a token of 60 creates in %i of 40 namespaces', (count) => {
  it.each(['in turns', 'in order'])('%s', async (order) => {
    const { cache, kube, maps, others, reads, run, caller } = await setUp()
    const namespaces = Array.from({ length: 40 }, (_, index) => `n${index}`)
    await run(Promise.all(namespaces.map((name) => kube.resource('v1', 'namespaces').create({ metadata: { name } }))))
    const view = cache.of(maps, { namespaces, ...WEB })
    await run(view.list())
    for (let index = 0; index < 60; index++) {
      const namespace = namespaces[order === 'in turns' ? index % count : Math.floor((index * count) / 60)]!
      await run(others.in(namespace).create(labelled(`m${index}`)))
    }
    reads.length = 0
    expect(await run(view.list({ session: caller() }))).toHaveLength(60)
    // Only a namespace that shares its summary with others can need a list.
    expect(reads.length).toBeLessThanOrEqual(Math.max(0, count - 5))
  })
})

describe('a token of creates that the view does not select', () => {
  async function setUpCreates(count: number) {
    const setup = await setUp()
    const { cache, maps, others, reads, run } = setup
    await run(Promise.all(Array.from({ length: 30 }, (_, index) => maps.create(labelled(`web-${index}`)))))
    const view = cache.of(maps, WEB)
    await run(view.list())
    for (let index = 0; index < count; index++) await run(others.create(labelled(`db-${index}`, 'db')))
    reads.length = 0
    return { ...setup, view }
  }

  it('does not slow down the gets of other objects', async () => {
    const { view, reads, run, caller } = await setUpCreates(40)
    for (let index = 0; index < 20; index++) await run(view.get(`web-${index}`, { session: caller() }))
    expect(reads).toEqual([])
  })

  it('makes only the first get wait if the names do not fit in the token', async () => {
    const { view, cache, run, caller } = await setUpCreates(100)
    const waits: number[] = []
    cache.on('fallback', ({ waitedMs }) => waits.push(waitedMs))
    for (const index of [0, 1, 2]) await run(view.get(`web-${index}`, { session: caller() }))
    expect(waits).toEqual([100, 0, 0])
  })

  it('still covers an earlier write to a selected object', async () => {
    const { view, kube, others, control, run, open } = await setUpCreates(0)
    control.freeze()
    await run(others.patch('web-0', { data: { changed: 'yes' } }))
    let token = others.client.session.toToken()
    for (let index = 0; index < 40; index++) {
      const client = kube.with({ session: open(token) })
      await run(client.resource('v1', 'configmaps', { namespace: 'default' }).create(labelled(`db-${index}`, 'db')))
      token = client.session.toToken()
    }
    expect(await run(view.get('web-0', { session: open(token) }))).toHaveProperty('data.changed', 'yes')
  })
})
