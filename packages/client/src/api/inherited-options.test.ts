import { createKubeServer } from '@freshread/mock-server'
import { describe, expect, it } from 'vitest'
import { stubClient } from '../../test/support/stubs/stub-client.ts'
import * as client from '../index.ts'
import { connect, copyFromPod, portForward } from '../node.ts'

type Kube = client.KubeClient

const OBJECT = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', namespace: 'default' } }
const RAW = { method: 'GET', path: '/api/v1/pods' }

const maps = (kube: Kube) => kube.resource('v1', 'configmaps', { namespace: 'default' })
const pods = (kube: Kube) => kube.resource('v1', 'pods', { namespace: 'default' })
const apps = (kube: Kube) => kube.resource('apps/v1', 'deployments', { namespace: 'default' })
const view = (kube: Kube) => new client.KubeCache().of(maps(kube))
const withManager = (options: object) => Object.assign(options, { fieldManager: 'test' })

const CALLS: Record<string, (kube: Kube, options: object) => Promise<unknown>> = {
  request: (kube, options) => kube.request(RAW, options),
  stream: (kube, options) => kube.stream(RAW, options),
  version: (kube, options) => kube.version(options),
  discover: (kube, options) => kube.discover(options),
  kind: (kube, options) => kube.kind('example.com/v1', 'App', options),
  kindOf: (kube, options) => kube.kindOf('example.com/v1', 'apps', options),
  'kube.apply': (kube, options) => kube.apply(OBJECT, withManager(options)),
  diffManifests: (kube, options) => client.diffManifests(kube, OBJECT, withManager(options)),
  deleteManifests: (kube, options) => client.deleteManifests(kube, OBJECT, options),
  get: (kube, options) => maps(kube).get('a', options),
  list: (kube, options) => maps(kube).list(options).all(),
  watch: (kube, options) => maps(kube).watch(options).next(),
  watchBatches: (kube, options) => maps(kube).watchBatches(options).next(),
  create: (kube, options) => maps(kube).create(OBJECT, options),
  createOrUpdate: (kube, options) => maps(kube).createOrUpdate(OBJECT, () => {}, options),
  update: (kube, options) => maps(kube).update(OBJECT, options),
  patch: (kube, options) => maps(kube).patch('a', {}, 'merge', options),
  apply: (kube, options) => maps(kube).apply(OBJECT, withManager(options)),
  delete: (kube, options) => maps(kube).delete('a', options),
  'status.get': (kube, options) => apps(kube).status.get('a', options),
  'status.update': (kube, options) => maps(kube).status.update(OBJECT, options),
  'status.patch': (kube, options) => apps(kube).status.patch('a', { status: {} }, 'merge', options),
  'status.apply': (kube, options) => maps(kube).status.apply({ ...OBJECT, status: {} } as never, withManager(options)),
  listTable: (kube, options) => client.listTable(maps(kube), options).all(),
  restartRollout: (kube, options) => client.restartRollout(apps(kube), 'a', options),
  evictPod: (kube, options) => client.evictPod(pods(kube), 'a', options),
  removeFinalizer: (kube, options) =>
    client.removeFinalizer(
      maps(kube),
      { metadata: { name: 'a', uid: '1', resourceVersion: '1', finalizers: ['a/b'] } },
      'a/b',
      options,
    ),
  retryOnConflict: (_kube, options) => client.retryOnConflict(async () => {}, options),
  podLogs: (kube, options) => client.podLogs(pods(kube), 'a', options),
  followPodLogs: (kube, options) => client.followPodLogs(pods(kube), 'a', options).next(),
  followLogs: (kube, options) => client.followLogs(apps(kube), 'a', options).next(),
  execInPod: (kube, options) => client.execInPod(pods(kube), 'a', ['true'], options),
  attachToPod: (kube, options) => client.attachToPod(pods(kube), 'a', options),
  copyFromPod: (kube, options) => copyFromPod(pods(kube), 'a', '/file', 'unused', options),
  portForward: (kube, options) => portForward(pods(kube), 'a', 80, options),
  waitFor: (kube, options) => client.waitFor(maps(kube), 'a', () => false, options),
  waitForCondition: (kube, options) => client.waitForCondition(apps(kube), 'a', 'Available', options),
  waitForDeletion: (kube, options) => client.waitForDeletion(maps(kube), 'a', options),
  waitForRollout: (kube, options) => client.waitForRollout(apps(kube), 'a', options),
  waitForManifests: (kube, options) => client.waitForManifests(kube, [OBJECT], options),
  whenSynced: (kube, options) => new client.Informer(maps(kube)).whenSynced(options),
  waitForSession: (kube, options) => new client.Informer(maps(kube)).waitForSession(options),
  'view.get': (kube, options) => view(kube).get('a', options),
  'view.list': (kube, options) => view(kube).list(options),
}

function setUp() {
  return stubClient(() => Response.json({ kind: 'Status', code: 418 }, { status: 418 }))
}

describe('an AbortController in place of the options', () => {
  it.each(Object.entries(CALLS))('aborts %s', async (_, call) => {
    const { kube, requests } = setUp()
    await using _kube = { [Symbol.asyncDispose]: () => kube.close() }
    const controller = new AbortController()
    controller.abort(new Error('stopped'))
    await expect(call(kube, controller)).rejects.toThrow('stopped')
    expect(requests.filter(({ signal }) => !signal.aborted)).toEqual([])
  })

  it('ends the candidacy of a LeaderElector', async () => {
    const { kube, requests } = setUp()
    const controller = new AbortController()
    controller.abort()
    const leases = kube.resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
    const elector = new client.LeaderElector(leases, { name: 'a', identity: 'me' })
    await elector.run(async () => {}, controller)
    expect(requests).toEqual([])
  })
})

describe('a signal in place of the options', () => {
  it.each(Object.entries(CALLS))('is refused by %s', async (_, call) => {
    const { kube, requests } = setUp()
    await using _kube = { [Symbol.asyncDispose]: () => kube.close() }
    await expect(async () => call(kube, new AbortController().signal)).rejects.toThrow('Pass { signal }')
    expect(requests).toEqual([])
  })
})

describe('options from a class', () => {
  class Rehearsal {
    readonly #mode = 'All'
    get dryRun() {
      return this.#mode
    }
    get description() {
      return `dryRun=${this.#mode}`
    }
  }

  it.each(['create', 'update', 'patch', 'apply', 'delete', 'status.update', 'evictPod'])(
    'keep %s a dry run, and may have other getters',
    async (name) => {
      const { kube, requests } = setUp()
      await expect(CALLS[name]!(kube, new Rehearsal())).rejects.toMatchObject({ code: 418 })
      expect(requests[0]!.url + (await requests[0]!.text())).toMatch(/dryRun(=|":\[")All/)
    },
  )

  it('keep their preconditions', async () => {
    const { kube, requests } = setUp()
    const preconditions = Object.create({ uid: '1' })
    await expect(maps(kube).delete('a', { preconditions })).rejects.toMatchObject({ code: 418 })
    expect(await requests[0]!.json()).toMatchObject({ preconditions: { uid: '1' } })
  })

  it("select connect()'s server, beside an option of the client", async () => {
    const kube = connect(Object.create({ server: 'https://staging.test', token: 't', namespace: 'web' }))
    expect(kube).toMatchObject({ server: 'https://staging.test', namespace: 'web' })
    await kube.close()
  })

  it('are validated', () => {
    expect(() => new client.FreshReadSession(Object.create({ maxWaitMs: 'long' }))).toThrow('"maxWaitMs" must be')
  })
})

describe('a method of a class as an option', () => {
  class Tenant {
    readonly #name: string
    constructor(name: string) {
      this.#name = name
    }
    headers() {
      return { 'x-tenant': this.#name }
    }
    transform(object: client.KubeObject) {
      return { ...object, tenant: this.#name }
    }
  }
  class Customer extends Tenant {}

  it.each([Tenant, Customer])('is called on its instance of $name', async (Options) => {
    const sent: unknown[] = []
    const fetch = async (_url: unknown, init: RequestInit) => {
      sent.push(new Headers(init.headers).get('x-tenant'))
      return Response.json(OBJECT)
    }
    for (const name of ['a', 'b']) {
      await using kube = new client.KubeClient(Object.assign(new Options(name), { baseURL: 'https://a.test', fetch }))
      await maps(kube).get('a')
    }
    expect(sent).toEqual(['a', 'b'])
  })

  it('shares a view between calls with one instance, but not between instances', async () => {
    await using server = createKubeServer()
    await using kube = new client.KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch })
    await using cache = new client.KubeCache()
    await maps(kube).create(OBJECT)
    const [a, b] = [new Tenant('a'), new Tenant('b')]
    const seen = []
    for (const tenant of [a, a, b]) seen.push(await cache.of(maps(kube), tenant).get('a'))
    expect(seen).toMatchObject([{ tenant: 'a' }, { tenant: 'a' }, { tenant: 'b' }])
    expect(server.journal.entries({ verb: 'watch' })).toHaveLength(2)
  })

  it("leaves a getter's function and a default's function as they are", () => {
    const warn = () => {}
    class Settings {
      get warn() {
        return warn
      }
    }
    for (const options of [new Settings(), Object.create({ warn })])
      expect(new client.FreshReadSession(options).options.warn).toBe(warn)
  })
})
