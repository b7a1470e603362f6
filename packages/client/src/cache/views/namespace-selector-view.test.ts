import { describe, expect, it } from 'vitest'
import { labelled, namesOf, setUpCache } from '../../../test/support/clusters/cache-setup.ts'
import { BASE } from '../../../test/support/clusters/cluster.ts'
import type { ConfigMap } from '../../../test/support/kube.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { Controller, FreshReadSession, type KubeCacheOptions, KubeClient } from '../../index.ts'
import { digest } from '../../lib/digest.ts'
import { decodeToken } from '../../session/token/token.ts'
import { trackerOf } from '../../session/tracker/version-tracker.ts'
import type { Sibling } from '../freshness/session-feed.ts'
import type { Informer } from '../informer.ts'
import type { ViewOfInformers } from './view-of-informers.ts'

const RBAC = 'rbac.authorization.k8s.io'
const MANAGED = { namespaceSelector: 'managed', labelSelector: 'app=web' }
const FORBIDDEN = { name: 'KubeError', code: 403 }

/** The namespaces `a`, `b` and `c` each have a ConfigMap named `in-<namespace>`. Only `c` is not labelled. */
async function setUp(options?: KubeCacheOptions) {
  const setup = await setUpCache({ authorize: 'rbac' }, options)
  const { cache, cluster, run, kube: admin } = setup
  /** The namespace of each open watch, or `namespaces`. */
  const watches = new Map<object, string>()
  const fetch = (url: string, init: RequestInit): Promise<Response> => {
    const { pathname, searchParams } = new URL(url)
    if (searchParams.has('watch')) {
      watches.set(init, pathname.split('/')[4] ?? 'namespaces')
      init.signal?.addEventListener('abort', () => watches.delete(init))
    }
    return cluster.fetch(new Request(url, init))
  }
  const newSession = () => new FreshReadSession({ clock: cluster.clock, random: () => 0.5, warn: () => {} })
  const kube = new KubeClient({ baseURL: BASE, session: newSession(), fetch })
  const maps = kube.resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
  const label = (name: string, managed: string | null, client = kube) =>
    run(client.resource('v1', 'namespaces').patch(name, { metadata: { labels: { managed } } }))
  /** Without a namespace, lets the user watch Namespaces. */
  const grant = async (user: string, namespace?: string) => {
    const kind = namespace ? 'Role' : 'ClusterRole'
    const base = { apiVersion: `${RBAC}/v1`, metadata: { name: user, ...(namespace && { namespace }) } }
    const resources = [namespace ? 'configmaps' : 'namespaces']
    const rules = [{ apiGroups: [''], resources, verbs: ['get', 'list', 'watch'] }]
    const binding = { roleRef: { apiGroup: RBAC, kind, name: user }, subjects: [{ kind: 'User', name: user }] }
    const objects = [
      { ...base, kind, rules },
      { ...base, kind: `${kind}Binding`, ...binding },
    ]
    await run(admin.apply(objects, { fieldManager: 'test' }))
  }
  for (const name of ['a', 'b', 'c']) {
    await run(admin.resource('v1', 'namespaces').create({ metadata: { name } }))
    await run(setup.maps.in(name).create(labelled(`in-${name}`)))
    if (name !== 'c') await label(name, 'yes', admin)
  }
  return {
    ...setup,
    admin,
    kube,
    maps,
    label,
    grant,
    view: cache.of(maps, MANAGED),
    clientOf: (user: string) => kube.with({ impersonate: { user }, session: newSession() }),
    watched: () => [...watches.values()].sort(),
    pass: (ms: number) => run(new Promise<void>((resolve) => cluster.clock.setTimeout(resolve, ms))),
  }
}

describe('namespaceSelector', () => {
  it("reflects changes to a namespace's labels without reading from the server, and counts each read once in stats()", async () => {
    const { view, cache, run, label, control } = await setUp()
    expect(namesOf(await run(view.list()))).toEqual(['in-a', 'in-b'])
    expect([await view.get('in-c', { namespace: 'c' }), await view.list({ namespace: 'c' })]).toEqual([undefined, []])
    control.lag(300)
    await label('c', 'yes')
    expect(await run(view.get('in-c', { namespace: 'c' }))).toHaveProperty('metadata.name', 'in-c')
    await label('a', null)
    expect(namesOf(await run(view.list()))).toEqual(['in-b', 'in-c'])
    expect(cache.stats()).toEqual({ fromMemory: 2, waited: 3, fromServer: 0 })
  })

  it("reflects namespace label changes from another session's token, and emits one fallback event for this view", async () => {
    const { view, cache, admin, run, label, control } = await setUp()
    await run(view.waitForSession())
    const fallbacks: unknown[] = []
    cache.on('fallback', (event) => fallbacks.push(event.view === view))
    control.lag(1500)
    await label('c', 'yes', admin)
    await label('a', null, admin)
    const session = new FreshReadSession().fromToken(admin.session.toToken())
    expect(namesOf(await run(view.list({ session })))).toEqual(['in-b', 'in-c'])
    expect(fallbacks).toEqual([true])
  })

  it('supports list() with a labelSelector, and byIndex()', async () => {
    const { cache, maps, run } = await setUp()
    const indexes = { name: ({ metadata }: ConfigMap) => [metadata.name!] }
    const view = cache.of(maps, { namespaceSelector: 'managed', indexes })
    await run(maps.in('a').create(labelled('db', 'db')))
    expect(namesOf(await run(view.list({ labelSelector: 'app=db' })))).toEqual(['db'])
    expect(namesOf(await view.byIndex('name', 'in-b'))).toEqual(['in-b'])
    expect(await view.byIndex('name', 'in-c')).toEqual([])
  })

  it('reports the objects of namespaces that join and leave to each listener', async () => {
    const { view, run, label, maps } = await setUp()
    const logs: string[][] = [[], []]
    for (const log of logs) {
      view.onChange((object, before) => log.push(object ? `+${object.metadata.name}` : `-${before!.metadata.name}`))
      await run(view.waitForSession())
    }
    await label('c', 'yes')
    await run(view.waitForSession())
    await label('b', 'still')
    await label('a', null)
    await run(view.waitForSession())
    await run(maps.in('a').create(labelled('unseen')))
    await run(view.waitForServer())
    for (const log of logs) expect(log).toEqual(['+in-a', '+in-b', '+in-c', '-in-a'])
  })

  it('keeps the items of a snapshot while a new namespace loads', async () => {
    const { view, label, pass } = await setUp()
    const shown = new Set<string>()
    view.subscribe(() => shown.add(`${view.getSnapshot().connection} ${namesOf(view.getSnapshot().items)}`))
    await pass(500)
    shown.delete('connecting undefined')
    expect([...shown].at(-1)).toBe('live in-a,in-b')
    expect([...shown].filter((each) => !each.endsWith(' in-a,in-b'))).toEqual([])
    shown.clear()
    await label('c', 'yes')
    await pass(500)
    await label('a', null)
    await pass(500)
    shown.delete('connecting in-a,in-b,in-c')
    expect([...shown]).toEqual(['connecting in-a,in-b', 'live in-a,in-b,in-c', 'live in-b,in-c'])
    expect(view.getSnapshot()).toBe(view.getSnapshot())
  })

  it.each(['read', 'subscribed'])('stops the watch of a namespace that leaves a %s view', async (use) => {
    const { view, cache, admin, run, label, pass, watched } = await setUp({ idleMs: Infinity })
    if (use === 'subscribed') view.subscribe(() => {})
    await run(view.list())
    expect(watched()).toEqual(['a', 'b', 'namespaces'])
    await label('a', null, admin)
    await pass(100)
    expect(watched()).toEqual(['b', 'namespaces'])
    await cache.close()
    expect([watched(), view.connection]).toEqual([[], 'stopped'])
    await expect(view.list()).rejects.toThrow('The KubeCache is closed')
  })

  it('does not show a deleted object again after waitForSession() when its namespace matches again', async () => {
    const { view, maps, admin, run, label, pass, control } = await setUp({ waitMs: 60_000 })
    view.subscribe(() => {})
    await run(view.waitForSession())
    control.lag(5000, { resource: 'configmaps' })
    await run(maps.in('a').delete('in-a'))
    // This read keeps the lagging watch of the namespace open after it has left.
    const read = view.list()
    await label('a', null)
    await run(view.waitForSession())
    await label('a', 'yes', admin)
    await pass(200)
    expect(namesOf(view.getSnapshot().items)).toEqual(['in-b'])
    await run(read)
  })

  it('stops every watch after the last subscriber has left', async () => {
    const { view, pass, watched } = await setUp()
    const unsubscribe = view.subscribe(() => {})
    await pass(500)
    unsubscribe()
    await pass(1500)
    expect([watched(), view.getSnapshot().items]).toEqual([[], undefined])
  })

  it.each(['unsubscribes', 'closes the cache'])('stops if a listener %s during a join', async (action) => {
    const { view, cache, label, pass, watched } = await setUp()
    const keepers = [view.subscribe(() => {})]
    const seen: unknown[] = []
    const unsubscribe = view.onChange((object) => {
      if (seen.push(object?.metadata.name) < 3) return
      if (action === 'unsubscribes') unsubscribe()
      else void cache.close()
    })
    keepers.push(view.subscribe(() => {}))
    await pass(500)
    await label('c', 'yes')
    await label('a', null)
    await pass(500)
    for (const keeper of keepers) keeper()
    await pass(1500)
    expect([seen, watched()]).toEqual([['in-a', 'in-b', 'in-c'], []])
  })

  it('throws with the option namespaces, an invalid selector, a get without a namespace, or a cluster-scoped resource', async () => {
    const { view, cache, kube, maps, run } = await setUp()
    expect(() => cache.of(maps, { ...MANAGED, namespaces: ['a'] })).toThrow('"namespaces" and "namespaceSelector"')
    expect(() => cache.of(maps, { namespaceSelector: 'a b' })).toThrow('Invalid label selector "a b"')
    await expect(view.get('in-a')).rejects.toThrow('A namespace is required for configmaps')
    for (const namespaceSelector of ['managed', 'nothing']) {
      const nodes = cache.of(kube.resource('v1', 'nodes'), { namespaceSelector })
      await expect(run(nodes.list())).rejects.toThrow('nodes is cluster-scoped')
      await expect(run(nodes.waitForSession())).rejects.toThrow('nodes is cluster-scoped')
    }
  })

  it('has one id for equal views', async () => {
    const { view, cache, maps } = await setUp()
    expect(cache.of(maps.in('a'), { ...MANAGED }).id).toBe(view.id)
    expect(cache.of(maps, { ...MANAGED, namespaceSelector: '' }).id).not.toBe(view.id)
  })

  it('applies timeoutMs and signal while it waits for the watch of the Namespaces', async () => {
    const { view, run, label, control } = await setUp({ waitMs: 60_000 })
    await run(view.waitForSession())
    control.freeze()
    await label('c', 'yes')
    await expect(run(view.list({ timeoutMs: 500 }))).rejects.toThrow('waiting for a read from a view of configmaps')
    await expect(run(view.waitForSession({ timeoutMs: 500 }))).rejects.toMatchObject({ name: 'TimeoutError' })
    await expect(view.list({ signal: AbortSignal.abort('gone') })).rejects.toBe('gone')
  })
})

describe('namespaceSelector while the watch of the Namespaces lags', () => {
  async function setUpLagging() {
    const setup = await setUp()
    await setup.run(setup.view.list())
    setup.control.lag(60_000, { resource: 'namespaces' })
    const namespaces = setup.admin.resource('v1', 'namespaces')
    const create = (name: string) => setup.run(namespaces.create({ metadata: { name, labels: { managed: 'yes' } } }))
    return { ...setup, create }
  }
  type Setup = Awaited<ReturnType<typeof setUpLagging>>

  /** Each makes another client add a namespace to the view, and returns its name. */
  const JOINS: Record<string, (setup: Setup) => Promise<string>> = {
    created: ({ create }) => create('d').then(() => 'd'),
    labelled: ({ label, admin }) => label('c', 'yes', admin).then(() => 'c'),
  }

  describe.each(Object.entries(JOINS))('in a namespace that another client has %s', (_, join) => {
    it('lists an own write', async () => {
      const setup = await setUpLagging()
      const { view, maps, run } = setup
      await run(maps.in(await join(setup)).create(labelled('mine')))
      expect(namesOf(await run(view.list()))).toContain('mine')
    })

    it('gets an own write', async () => {
      const setup = await setUpLagging()
      const { view, maps, run } = setup
      const namespace = await join(setup)
      await run(maps.in(namespace).create(labelled('mine')))
      expect(await run(view.get('mine', { namespace }))).toHaveProperty('metadata.name', 'mine')
    })

    it('waits for an own write', async () => {
      const setup = await setUpLagging()
      const { view, maps, run } = setup
      view.subscribe(() => {})
      await run(maps.in(await join(setup)).create(labelled('mine')))
      await run(view.waitForSession())
      expect(namesOf(view.getSnapshot().items)).toContain('mine')
    })

    it.each([0, 40])("reflects a token's write, followed by %i others", async (count) => {
      const setup = await setUpLagging()
      const { view, run, others } = setup
      const namespace = await join(setup)
      await run(others.in(namespace).create(labelled('mine')))
      for (let index = 0; index < count; index++) await run(others.in('a').create(labelled(`later-${index}`)))
      const read = () => ({ session: new FreshReadSession().fromToken(others.client.session.toToken()) })
      expect(await run(view.get('mine', { namespace, ...read() }))).toHaveProperty('metadata.name', 'mine')
      expect(namesOf(await run(view.list(read())))).toContain('mine')
    })

    it.each(['get', 'list', 'view', 'conflict'])('lists an object that a %s has shown', async (kind) => {
      const setup = await setUpLagging()
      const { view, cache, maps, others, run } = setup
      const namespace = await join(setup)
      await run(others.in(namespace).create(labelled('theirs')))
      if (kind === 'get') await run(maps.in(namespace).get('theirs'))
      else if (kind === 'list') await run(maps.in('').list().all())
      else if (kind === 'view') await run(cache.of(maps.in('')).list())
      else await expect(run(maps.in(namespace).create(labelled('theirs')))).rejects.toMatchObject({ code: 409 })
      expect(namesOf(await run(view.list()))).toContain('theirs')
    })
  })

  it('lists an object that has left the other view in which it was seen', async () => {
    const { view, cache, maps, others, create, run, pass } = await setUpLagging()
    const pending = cache.of(maps.in(''), { labelSelector: 'app=pending' })
    await create('d')
    await run(others.in('d').create(labelled('job', 'pending')))
    expect(namesOf(await run(pending.list()))).toEqual(['job'])
    await run(others.in('d').patch('job', { metadata: { labels: { app: 'web' } } }))
    await pass(100)
    expect(namesOf(await run(view.list()))).toContain('job')
  })

  it('gets an own write in a newly matching namespace, although another view listed that namespace earlier', async () => {
    const { view, cache, maps, label, admin, run, pass } = await setUpLagging()
    await run(maps.in('c').create(labelled('first')))
    await run(cache.of(maps.in('c')).list())
    expect(await run(view.get('first', { namespace: 'c' }))).toBeUndefined()
    await label('c', 'yes', admin)
    await run(maps.in('c').create(labelled('mine')))
    await pass(100)
    expect(await run(view.get('mine', { namespace: 'c' }))).toHaveProperty('metadata.name', 'mine')
  })

  it('lists an own write in a newly matching namespace, although it was checked after a collection delete', async () => {
    const { view, maps, label, admin, run } = await setUpLagging()
    await run(maps.in('c').deleteCollection({ labelSelector: 'app=db' }))
    expect(namesOf(await run(view.list()))).toEqual(['in-a', 'in-b'])
    await label('c', 'yes', admin)
    await run(maps.in('c').patch('in-c', { data: { by: 'me' } }))
    // The version of this create becomes the upper bound of the collection delete, and is newer than the patch.
    await run(maps.in('a').create(labelled('later')))
    expect(namesOf(await run(view.list()))).toContain('in-c')
  })

  it('keeps showing an own write when an earlier removal of its namespace arrives', async () => {
    const { view, maps, admin, run, label, pass, control } = await setUp()
    await run(view.list())
    control.lag(5000, { resource: 'namespaces' })
    await label('a', null, admin)
    await pass(3000)
    await label('a', 'yes', admin)
    await run(maps.in('a').create(labelled('mine')))
    expect(namesOf(await run(view.list()))).toContain('mine')
    await pass(2100)
    expect(namesOf(await run(view.list()))).toContain('mine')
  })

  it('sends one GET for a non-matching namespace after a write to it, and none if the selector excludes the object', async () => {
    const { view, maps, cluster, run } = await setUpLagging()
    const requestsAfter = async (namespace: string, object: ConfigMap) => {
      await run(maps.in(namespace).create(object))
      cluster.sent.length = 0
      for (const _ of [1, 2, 3]) await run(view.list())
      return [...cluster.sent]
    }
    expect(await requestsAfter('a', labelled('member'))).toEqual([])
    expect(await requestsAfter('c', labelled('db', 'db'))).toEqual([])
    expect(await requestsAfter('c', labelled('web'))).toEqual(['/api/v1/namespaces/c'])
  })

  it("does not look up a namespace for a get that a token's summary rules out", async () => {
    const { view, others, cluster, run } = await setUpLagging()
    for (let index = 0; index < 30; index++) await run(others.in('c').create(labelled(`m${index}`)))
    const session = new FreshReadSession().fromToken(others.client.session.toToken())
    cluster.sent.length = 0
    await run(view.get('in-c', { namespace: 'c', session }))
    expect(cluster.sent).toEqual([])
  })

  it('sends no request when another view receives an event in a matching namespace', async () => {
    const { view, cache, maps, others, cluster, run, pass } = await setUpLagging()
    cache.of(maps.in('')).subscribe(() => {})
    await run(others.in('a').create(labelled('theirs')))
    await pass(100)
    cluster.sent.length = 0
    await run(view.list())
    expect(cluster.sent).toEqual([])
  })

  it('sends no request for a get after another view has returned a different object', async () => {
    const { view, cache, maps, others, cluster, run } = await setUpLagging()
    await run(others.in('c').create(labelled('theirs')))
    await run(cache.of(maps.in('c')).list())
    cluster.sent.length = 0
    await run(view.get('in-c', { namespace: 'c' }))
    expect(cluster.sent).toEqual([])
  })

  it('loads a namespace once after the session labels it, and stops its watch after the label is removed', async () => {
    const { view, cluster, run, label, pass, watched } = await setUpLagging()
    await label('c', 'yes')
    cluster.sent.length = 0
    for (let count = 0; count < 20; count++) await run(view.get('in-c', { namespace: 'c' }))
    expect(cluster.sent.filter((url) => url.includes('/c/configmaps'))).toHaveLength(1)
    await label('c', null)
    await pass(61_000)
    expect(watched()).toEqual(['a', 'b', 'namespaces'])
  })
})

describe('namespaceSelector with "as"', () => {
  it.each(['managed', 'nothing'])('reads nothing for an invalid token: %s', async (namespaceSelector) => {
    const { cache, maps, cluster, run, clientOf } = await setUp()
    const as = clientOf('jane')
    cluster.sent.length = 0
    cluster.instead.push(() => statusResponse(401))
    const read = cache.of(maps, { namespaceSelector }).list({ as })
    await expect(run(read)).rejects.toMatchObject({ ...FORBIDDEN, cause: { code: 401 } })
    expect(cluster.sent).toEqual(['POST /apis/authorization.k8s.io/v1/selfsubjectaccessreviews'])
    expect(as.session.toToken()).toBe(new FreshReadSession().toToken())
  })

  it('records nothing for a user who is denied', async () => {
    const { view, run, clientOf } = await setUp()
    const as = clientOf('jane')
    await expect(run(view.list({ as }))).rejects.toMatchObject(FORBIDDEN)
    expect(as.session.toToken()).toBe(new FreshReadSession().toToken())
  })

  it("does not show the service's own error to a user who is denied", async () => {
    const { cache, run, clientOf } = await setUp()
    const view = cache.of(clientOf('nobody').resource('v1', 'configmaps'), MANAGED)
    await expect(run(view.list({ as: clientOf('jane') }))).rejects.toThrow(/^configmaps is forbidden: the user/)
  })

  it('names in the token only the namespaces of the returned objects', async () => {
    const { view, maps, run, grant, clientOf } = await setUp()
    for (const namespace of ['a', 'b']) await grant('jane', namespace)
    await run(maps.in('b').delete('in-b'))
    const as = clientOf('jane')
    await run(view.list({ as }))
    await run(view.get('missing', { namespace: 'b', as }))
    const pins = decodeToken(as.session.toToken(), 0)
    expect(pins).toMatchObject([{ resource: 'configmaps', facts: [{ namespace: digest('a') }] }])
  })

  it('does not show in the token that a namespace matches, after a 404 in it', async () => {
    const { view, run, grant, clientOf } = await setUp()
    await grant('jane', 'a')
    const as = clientOf('jane')
    const live = as.resource('v1', 'configmaps', { namespace: 'a' }).get('missing')
    await expect(run(live)).rejects.toMatchObject({ code: 404 })
    const before = as.session.toToken()
    await run(view.get('missing', { namespace: 'a', as }))
    expect(as.session.toToken()).toBe(before)
  })

  it('does not report an outage as a denial', async () => {
    const { view, cluster, run, grant, clientOf } = await setUp()
    for (const namespace of ['a', 'b']) await grant('jane', namespace)
    const denial = () => Response.json({ status: { allowed: false } })
    cluster.instead.push(denial, ...Array.from({ length: 20 }, () => () => statusResponse(500)))
    await expect(run(view.list({ as: clientOf('jane') }))).rejects.toMatchObject({ code: 500 })
  })

  it.each(['view', 'live list'])(
    'does not return a deleted object again after a %s has shown the user that it is gone',
    async (source) => {
      const { view, cache, admin, others, run, control } = await setUp()
      const as = admin.with({ session: new FreshReadSession({ clock: admin.session.options.clock }) })
      await run<unknown>(source === 'view' ? view.list({ as }) : as.resource('v1', 'configmaps').list().all())
      await run(view.list())
      control.lag(500, { resource: 'configmaps' })
      await run(others.in('a').delete('in-a'))
      // This replica loads after the delete, while the first still has the object.
      const ahead = cache.of(others, { ...MANAGED, watchList: false })
      await run(others.in('a').deleteCollection())
      expect(namesOf(await run(ahead.list({ as })))).toEqual(['in-b'])
      const next = as.with({ session: new FreshReadSession().fromToken(as.session.toToken()) })
      expect(namesOf(await run(view.list({ as: next })))).toEqual(['in-b'])
    },
  )

  it('returns 403 regardless of whether the namespace matches or exists', async () => {
    const { view, run, grant, clientOf } = await setUp()
    await grant('jane', 'a')
    const as = clientOf('jane')
    expect(namesOf(await run(view.list({ namespace: 'a', as })))).toEqual(['in-a'])
    for (const namespace of ['b', 'c', 'missing']) {
      await expect(run(view.list({ namespace, as }))).rejects.toMatchObject(FORBIDDEN)
      await expect(run(view.get('in-b', { namespace, as }))).rejects.toMatchObject(FORBIDDEN)
    }
  })

  it('lists only if the user may list every matching namespace, and names no namespace in the 403', async () => {
    const { view, run, grant, clientOf, label, control } = await setUp()
    await grant('jane', 'a')
    const as = clientOf('jane')
    const message = expect.stringMatching(/^configmaps is forbidden: .* in API group "" at the cluster scope$/)
    await expect(run(view.list({ as }))).rejects.toMatchObject({ ...FORBIDDEN, message })
    control.lag(300)
    await label('b', null)
    expect(namesOf(await run(view.list({ as })))).toEqual(['in-a'])
  })
})

describe('namespaceSelector with a forbidden namespace', () => {
  async function setUpOperator() {
    const setup = await setUp()
    await setup.grant('operator')
    await setup.grant('operator', 'b')
    const maps = setup.clientOf('operator').resource<ConfigMap>('v1', 'configmaps')
    return { ...setup, view: setup.cache.of(maps, MANAGED) }
  }
  const DENIAL = { ...FORBIDDEN, message: expect.stringContaining('in the namespace "a"') }

  it('rejects the calls that cover it, until the permission is granted', async () => {
    const { view, run, grant } = await setUpOperator()
    await expect(run(view.list())).rejects.toMatchObject(DENIAL)
    await expect(run(view.waitForSession())).rejects.toMatchObject(DENIAL)
    await expect(run(view.waitForServer())).rejects.toMatchObject(DENIAL)
    expect(namesOf(await run(view.list({ namespace: 'b' })))).toEqual(['in-b'])
    await grant('operator', 'a')
    await run(view.waitForSession())
    expect(namesOf(view.getSnapshot().items)).toEqual(['in-a', 'in-b'])
  })

  it("has the other namespaces' items and the error in its snapshot, until that namespace stops matching", async () => {
    const { view, pass, label } = await setUpOperator()
    view.subscribe(() => {})
    await pass(500)
    expect(view.getSnapshot()).toMatchObject({ items: [{ metadata: { name: 'in-b' } }], error: DENIAL })
    await label('a', null)
    await pass(500)
    expect(view.getSnapshot()).toMatchObject({ items: [{}], error: undefined, connection: 'live' })
  })

  it('keeps no history of the other namespaces for it', async () => {
    const { view, pass, run, admin } = await setUpOperator()
    const informers: Informer[] = []
    ;(view as unknown as ViewOfInformers).followInformers((informer) => {
      informers.push(informer)
      return () => {}
    })
    await pass(500)
    const maps = admin.resource<ConfigMap>('v1', 'configmaps', { namespace: 'b' })
    const { metadata } = await run(maps.create(labelled('brief')))
    await run(maps.delete('brief'))
    await pass(120_000)
    const member = informers.find(({ resource }) => resource.namespace === 'b')!
    const feeds = [...trackerOf(member.resource.client.session).followers.get('configmaps')!] as Sibling[]
    const { history } = feeds.find(({ judge }) => judge.store === member.store)!.judge
    expect(history.between(metadata.resourceVersion!, member.store.resourceVersion)).toBeUndefined()
  })

  it('lets a controller report it and serve the other namespaces, as they come and go', async () => {
    const { view, run, pass, label, grant, admin } = await setUpOperator()
    const stopped = new AbortController()
    const log: unknown[] = []
    const controller = new Controller({ for: view, reconcile: async ({ metadata }) => void log.push(metadata.name) })
    const running = controller.on('error', (error) => log.push(error)).run({ signal: stopped.signal })
    await run(controller.whenIdle())
    expect([log.splice(0), controller.isReady()]).toMatchObject([[DENIAL, 'in-b'], true])

    await grant('operator', 'c')
    await label('c', 'yes')
    await label('b', null)
    await run(controller.whenIdle())
    await run(admin.resource('v1', 'configmaps', { namespace: 'b' }).create(labelled('unseen')))
    await run(controller.whenIdle())
    expect(log.splice(0)).toEqual(['in-c'])

    await grant('operator', 'a')
    await pass(40_000)
    expect(log).toEqual(['in-a'])
    stopped.abort()
    await run(running)
  })

  it('reports that the Namespaces are forbidden', async () => {
    const { cache, run, clientOf } = await setUp()
    const view = cache.of(clientOf('nobody').resource('v1', 'configmaps'), MANAGED)
    const denial = { ...FORBIDDEN, message: expect.stringContaining('namespaces is forbidden') }
    await expect(run(view.waitForSession())).rejects.toMatchObject(denial)
    await expect(run(view.list())).rejects.toMatchObject(denial)
    expect(view.getSnapshot()).toMatchObject({ items: undefined, error: denial })
  })
})
