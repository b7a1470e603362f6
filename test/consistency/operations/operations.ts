// Every public operation that sends a request.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as client from '@freshread/client'
import { attachFreshRead } from '@freshread/client/axios'
import { attachKubeConfig, freshReadHttpLibrary, makeApi } from '@freshread/client/client-node'
import { migrateStorage } from '@freshread/client/extension'
import { copyFromPod, copyToPod, portForward, runOperator } from '@freshread/client/node'
import { useConnection, useLiveList, useLiveObject, usePodLogs } from '@freshread/client/react'
import * as tanstack from '@freshread/client/tanstack-query'
import { freshReadInterceptor } from '@freshread/client/undici'
import * as k8s from '@kubernetes/client-node'
import { QueryClient, QueryObserver } from '@tanstack/query-core'
import { create as createAxios } from 'axios'
import { APP, CRD, DEPLOYMENT, FAILED_JOB_STATUS, JOB, RUNNING, configMap, pod, podStatus } from './fixtures.ts'
import { dispatcherOf, renderUntil } from './hosts.ts'
import { BASE, type Kind, type Operation, type World } from './run.ts'

type Run = Operation['run']
type Details = Partial<Operation>
type HasClient = Pick<World, 'kube'>

const FINALIZER = 'example.com/keep'
const LONG = { timeoutMs: 120_000 }
const [A, B] = [configMap('a'), configMap('b')]
const NEW = configMap('new')
const KEPT = configMap('a', { finalizers: [FINALIZER] })
const CHANGE = { data: { color: 'red' } }

const own = ({ kube }: HasClient) => ({ namespace: kube.namespace! })
const path = ({ kube }: HasClient) => `/api/v1/namespaces/${kube.namespace}/configmaps`
const maps = (w: HasClient) => w.kube.resource('v1', 'configmaps', own(w))
const pods = (w: HasClient) => w.kube.resource('v1', 'pods', own(w))
const jobs = (w: HasClient) => w.kube.resource('batch/v1', 'jobs', own(w))
const apps = (w: HasClient) => w.kube.resource('apps/v1', 'deployments', own(w))
const INDEXED = { indexes: { all: () => ['all'] } }
const view = (w: World) => w.cache.of(maps(w), INDEXED)
const informer = (w: World) => new client.Informer(maps(w), { signal: w.signal })

const ofKind =
  (kind: Kind) =>
  (name: string, run: Run, details: Details = {}): Operation => ({ name, kind, run, given: [A], ...details })
const [read, write, wait, stream] = [ofKind('Read'), ofKind('Write'), ofKind('Wait'), ofKind('Stream')]

const ON_POD = { given: [pod(RUNNING)] }
const ON_APP = { given: [DEPLOYMENT] }
const OWN_LIMITS = { hasClientTimeout: false }
const EXEC = { ...ON_POD, ...OWN_LIMITS }
const CHANGES: Details = { meanwhile: (kube) => maps({ kube }).patch('a', CHANGE, 'merge') }
const isChanged = (object: unknown): boolean => JSON.stringify(object ?? '').includes('"red"')

async function first<T>(values: AsyncIterable<T>): Promise<T> {
  for await (const value of values) return value
  throw new Error('The stream ended without a value')
}

/** Resolves when `start` calls `done`. Rejects if the promise that `start` returns is rejected. */
function until(start: (done: () => void) => unknown): Promise<void> {
  return new Promise((resolve, reject) => void Promise.resolve(start(resolve)).catch(reject))
}

const READS = [
  read('KubeClient.version', (w) => w.kube.version()),
  read('KubeClient.discover', async (w) => assert.match(JSON.stringify(await w.kube.discover()), /configmaps.*jobs/)),
  read('KubeClient.kind', (w) => w.kube.kind('example.com/v1', 'App'), { given: [CRD] }),
  read('KubeClient.kindOf', (w) => w.kube.kindOf('example.com/v1', 'apps'), { given: [CRD] }),
  read(
    'resolveKind',
    (w) => client.resolveKind(w.kube.resource('example.com/v1', 'apps'), { metadata: { name: 'a', uid: '1' } }),
    { given: [CRD] },
  ),
  read('KubeClient.request', (w) => w.kube.request({ method: 'GET', path: path(w) })),
  read('KubeClient.stream', (w) => w.kube.stream({ method: 'GET', path: path(w) })),
  read('ResourceClient.get', (w) => maps(w).get('a')),
  read('ResourceClient.get (with timeoutMs)', (w) => maps(w).get('a', LONG), LONG),
  read('ResourceClient.list', async (w) => assert.equal((await maps(w).list({ limit: 1 }).all()).items.length, 2), {
    given: [A, B],
  }),
  read('ResourceClient.watch', (w) => first(maps(w).watch())),
  read('ResourceClient.watchBatches', (w) => first(maps(w).watchBatches())),
  read('ResourceClient.patch (idempotent)', (w) => maps(w).patch('a', CHANGE, 'merge', { idempotent: true })),
  read('status.get', (w) => apps(w).status.get('a'), ON_APP),
  read('scale.get', (w) => apps(w).scale.get('a'), ON_APP),
  read('listTable', (w) => first(client.listTable(maps(w)))),
  read('podLogs', async (w) => assert.equal(await client.podLogs(pods(w), 'a'), 'hello\n'), ON_POD),
  read('followPodLogs', (w) => first(client.followPodLogs(pods(w), 'a')), ON_POD),
  read('listQuery', (w) => tanstack.listQuery(maps(w)).queryFn(w)),
  read('objectQuery', (w) => tanstack.objectQuery(maps(w), 'a').queryFn(w)),
]

async function inFolder(use: (folder: string) => Promise<unknown>): Promise<unknown> {
  const folder = mkdtempSync(join(tmpdir(), 'freshread-operations-'))
  return use(folder).finally(() => rmSync(folder, { recursive: true }))
}

async function forwardPort(w: World): Promise<void> {
  const onError = (error: unknown): void => void w.network.emit('error', error)
  const { port, address } = await portForward(pods(w), 'a', 80, { signal: w.signal, onError })
  const socket = connect(port, address).on('error', () => {})
  await once(w.network, 'upgrade').finally(() => socket.destroy())
}

const SCALE = { metadata: { name: 'a' }, spec: { replicas: 2 } }
const MIGRATED = { storage: 'v1', crd: CRD, versions: { v1: { spec: {} } } }
const REVIEW = { kind: 'Review', only: /accessreviews/ } as const
const COPY: Details = { ...EXEC, realIo: 'each' }
const finalizing = (w: World) => client.withFinalizer(maps(w), FINALIZER, { async apply() {}, async cleanup() {} })

const WRITES = [
  write('ResourceClient.create', (w) => maps(w).create(NEW)),
  write('ResourceClient.create (with timeoutMs)', (w) => maps(w).create(NEW, LONG), LONG),
  write('ResourceClient.update', (w) => maps(w).update({ ...A, ...CHANGE })),
  write('ResourceClient.patch', (w) => maps(w).patch('a', CHANGE, 'merge')),
  write('ResourceClient.apply', (w) => maps(w).apply(NEW, { fieldManager: 'checker' })),
  write('ResourceClient.delete', (w) => maps(w).delete('a')),
  write('ResourceClient.deleteCollection', (w) => maps(w).deleteCollection({ fieldSelector: 'metadata.name=a' })),
  write('ResourceClient.createOrUpdate', (w) => maps(w).createOrUpdate(A, (old) => ({ ...old, ...CHANGE }))),
  write('status.update', (w) => apps(w).status.update(DEPLOYMENT), ON_APP),
  write('status.patch', (w) => apps(w).status.patch('a', { status: { replicas: 1 } }, 'merge'), ON_APP),
  write('status.apply', (w) => apps(w).status.apply({ ...DEPLOYMENT, status: {} }, { fieldManager: 'a' }), ON_APP),
  write('scale.update', (w) => apps(w).scale.update(SCALE), ON_APP),
  write('scale.patch', (w) => apps(w).scale.patch('a', SCALE, 'merge'), ON_APP),
  write('restartRollout', (w) => client.restartRollout(apps(w), 'a'), ON_APP),
  write('evictPod', (w) => client.evictPod(pods(w), 'a'), ON_POD),
  write('withFinalizer', async (w) => finalizing(w)(await maps(w).get('a'), { signal: w.signal, failures: 0 })),
  write('removeFinalizer', async (w) => client.removeFinalizer(maps(w), await maps(w).get('a'), FINALIZER), {
    given: [KEPT],
  }),
  write('KubeClient.apply', (w) => w.kube.apply([NEW], { fieldManager: 'checker' })),
  write('KubeClient.apply (prune)', (w) => w.kube.apply([NEW], { fieldManager: 'checker', prune: { applySet: 'a' } }), {
    realIo: 'each',
  }),
  write('KubeClient.apply (a CRD)', (w) => w.kube.apply([CRD, APP], { fieldManager: 'checker', timeoutMs: 60_000 }), {
    except: [/^GET .*customresourcedefinitions/, 'Wait'],
    only: /^GET .*(customresourcedefinitions|example)/,
    timeoutMs: 60_000,
  }),
  write('diffManifests', (w) =>
    client.diffManifests(w.kube, [{ ...A, ...CHANGE }], { fieldManager: 'a', force: true }),
  ),
  write('deleteManifests', (w) => client.deleteManifests(w.kube, [A], { wait: false })),
  // The row above covers the read of protected objects, which has the same path as the wait's.
  write(
    'deleteManifests (waiting)',
    (w) => client.deleteManifests(w.kube, [A], { wait: true, keepProtected: false, ...LONG }),
    {
      given: [KEPT],
      meanwhile: (kube) => maps({ kube }).patch('a', { metadata: { finalizers: null } }, 'merge'),
      except: [/^GET .*configmaps/, 'Wait'],
      ...LONG,
    },
  ),
  write('migrateStorage', (w) => migrateStorage(w.kube, MIGRATED as never), {
    given: [CRD, APP],
    except: [/^GET \/apis\/example.com\/v1$/, 'Wait'],
    realIo: 'each',
  }),
  write('CacheView.list (access review)', (w) => view(w).list({ as: w.kube.with({ token: 'user' }) }), REVIEW),
  write(
    'KubeClient.upgrade',
    (w) => w.kube.upgrade({ method: 'GET', path: '/api/v1/namespaces/default/pods/a/portforward' }, ['v4']),
    EXEC,
  ),
  write('execInPod', (w) => client.execInPod(pods(w), 'a', ['true']), EXEC),
  write('attachToPod', (w) => client.attachToPod(pods(w), 'a'), EXEC),
  write('copyToPod', (w) => copyToPod(pods(w), 'a', join(import.meta.dirname, 'fixtures.ts'), '/tmp'), COPY),
  write('copyFromPod', (w) => inFolder((folder) => copyFromPod(pods(w), 'a', '/file', folder)), COPY),
  write('portForward', forwardPort, { ...ON_POD, realIo: 'each', hasClientTimeout: /^GET .*pods\/a$/ }),
]

/** Returns two variants of a wait operation: with `timeoutMs` and without. */
function waits(
  name: string,
  run: (w: World, limits: object) => Promise<unknown>,
  details: Details,
  untimed?: Details,
): Operation[] {
  return [
    wait(`${name} (with timeoutMs)`, (w) => run(w, LONG), { ...details, ...LONG, hasClientTimeout: false }),
    wait(name, (w) => run(w, {}), { ...details, ...untimed }),
  ]
}

const WAIT_FOR: Details = { ...CHANGES, outlastsDenial: true }
const ROLLED_OUT = { observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1 }
const AVAILABLE = { status: { ...ROLLED_OUT, conditions: [{ type: 'Available', status: 'True' }] } }
const ROLLS_OUT: Details = { ...ON_APP, meanwhile: (kube) => apps({ kube }).status.patch('a', AVAILABLE, 'merge') }
const STARTS: Details = {
  given: [pod(podStatus('Pending', { waiting: { reason: 'ContainerCreating' } }))],
  meanwhile: (kube) => pods({ kube }).status.patch('a', { status: RUNNING }, 'merge'),
  except: [/\/log/, 'Read'],
  hasClientTimeout: true,
}

async function failedJob(w: World, limits: object): Promise<void> {
  const error = await client.waitForJob(jobs(w), 'a', limits).catch((cause: unknown) => cause)
  if (!client.isJobFailedError(error)) throw error
  assert.equal(error.failure.exitCode, 3, 'The exit code was lost')
}

const WAITS = [
  wait('waitFor (with timeoutMs)', (w) => client.waitFor(maps(w), 'a', isChanged, LONG), { ...WAIT_FOR, ...LONG }),
  // Without a timeout, waitFor() retries for ever, like a stream.
  wait('waitFor', (w) => client.waitFor(maps(w), 'a', isChanged), { ...WAIT_FOR, except: [/./, 'Stream'] }),
  ...waits('waitForCondition', (w, limits) => client.waitForCondition(apps(w), 'a', 'Available', limits), ROLLS_OUT),
  ...waits('waitForRollout', (w, limits) => client.waitForRollout(apps(w), 'a', limits), ROLLS_OUT),
  ...waits(
    'waitForManifests',
    (w, limits) => client.waitForManifests(w.kube, [DEPLOYMENT, A], limits),
    { ...ROLLS_OUT, given: [DEPLOYMENT, A] },
    // Without a timeout, a wait gives up only if its first read fails. Which request comes first depends on whether
    // discovery is cached, so any request up to the first object's GET may give up. Interrupt only the very first
    // request, and the requests after that GET.
    { only: /^GET \/apis\/apps\/v1$|watch=true|configmaps/ },
  ),
  ...waits('waitForDeletion', (w, limits) => client.waitForDeletion(maps(w), 'a', limits), {
    meanwhile: (kube) => maps({ kube }).delete('a'),
  }),
  ...waits(
    'waitForJob',
    failedJob,
    {
      // Do not interrupt the request for Events, which only add detail to the error's message.
      only: /jobs|pods/,
      except: [/pods/, 'Exit code'],
      given: [JOB, pod(podStatus('Failed', { terminated: { exitCode: 3, reason: 'Error' } }))],
      async meanwhile(kube) {
        const ownerReferences = [client.controllerReference(await jobs({ kube }).get('a'))]
        await pods({ kube }).patch('a', { metadata: { ownerReferences } }, 'merge')
        await jobs({ kube }).status.patch('a', { status: FAILED_JOB_STATUS }, 'merge')
      },
    },
    // Without a timeout, the final list of the Job's pods gets only the retries of an ordinary read. Start no
    // interruption at the watch: the watch would survive it, but the list that follows could still fail.
    { ...OWN_LIMITS, only: /^(?!.*watch=).*(jobs|pods)/, except: [/pods/, 'Read'] },
  ),
  ...waits('podLogs (waitForStart)', (w, all) => client.podLogs(pods(w), 'a', { waitForStart: true, ...all }), STARTS),
  ...waits(
    'followPodLogs (waitForStart)',
    (w, limits) => first(client.followPodLogs(pods(w), 'a', { waitForStart: true, ...limits })),
    STARTS,
  ),
]

const EVENTS = (['normal', 'warning'] as const).map((type) =>
  ofKind('Event')(`EventRecorder.${type}, EventRecorder.flush`, async (w) => {
    const recorder = new client.EventRecorder(w.kube, { component: 'checker' })
    recorder[type](configMap('a', own(w)), 'Checked', 'A message')
    await recorder.flush()
    assert.equal(recorder.dropped, 0, 'The Event was dropped')
  }),
)

const seesChange = (name: string, start: (w: World, see: (data: unknown) => void) => unknown) =>
  stream(name, (w) => until((done) => start(w, (data) => isChanged(data) && done())), CHANGES)
const seesObject = (name: string, start: (w: World, see: (data: unknown) => void) => unknown) =>
  stream(name, (w) => until((done) => start(w, (data) => data && done())))
const hook = (name: string, use: (w: World) => unknown, details?: Details) =>
  stream(name, (w) => renderUntil(w, () => use(w)), details)
const controller = (w: World, see: (data: unknown) => void) =>
  new client.Controller({ for: view(w), reconcile: async (object) => see(object) })

function observe(w: World, see: (data: unknown) => void, query: (queries: QueryClient) => object): void {
  const queries = new QueryClient({ defaultOptions: { queries: { gcTime: Infinity } } })
  const unsubscribe = new QueryObserver(queries, query(queries) as never).subscribe(({ data }) => see(data))
  w.signal.addEventListener('abort', () => (unsubscribe(), queries.clear()))
}

/** Starts interruptions only at the list that `waitForServer()` sends after the informer or view has loaded. */
const LOADED = { only: /^(?!.*watch=true)/, isCached: true, ...OWN_LIMITS }
/** Marks a read from a view, which falls back to the server until its view has loaded. */
const FALLS_BACK = { isCached: true }

const STREAMS = [
  seesChange('Informer.start', (w, see) => informer(w).on('add', see).on('update', see).start()),
  stream('Informer.whenSynced', (w) =>
    new client.Informer(maps(w), { signal: w.signal, watchList: false }).start().whenSynced(),
  ),
  stream('Informer.waitForFresh', (w) => informer(w).start().waitForFresh('1')),
  stream('Informer.waitForSession', (w) => informer(w).start().waitForSession()),
  read('Informer.waitForServer', (w) => informer(w).start().waitForServer(), LOADED),
  seesChange('CacheView.onChange', (w, see) => view(w).onChange(see)),
  seesObject('CacheView.subscribe', (w, see) => view(w).subscribe(() => see(view(w).getSnapshot().items))),
  read('CacheView.get', (w) => view(w).get('a'), FALLS_BACK),
  read('CacheView.list', (w) => view(w).list(), FALLS_BACK),
  read('CacheView.byIndex', (w) => view(w).byIndex('all', 'all'), FALLS_BACK),
  stream('CacheView.waitForSession', (w) => view(w).waitForSession()),
  read('CacheView.waitForServer', (w) => view(w).waitForServer(), LOADED),
  seesObject('Controller.run', (w, see) => controller(w, see).run({ signal: w.signal })),
  stream('LeaderElector.run', (w) => {
    const leases = w.kube.resource('coordination.k8s.io/v1', 'leases', own(w))
    const elector = new client.LeaderElector(leases, { name: 'a', identity: 'checker' }).on('error', () => {})
    return until((done) => elector.run(done, { signal: w.signal }))
  }),
  stream(
    'runOperator',
    (w) =>
      until((done) =>
        runOperator({
          name: 'checker',
          client: w.kube,
          signal: w.signal,
          host: '127.0.0.1',
          port: 0,
          syncTimeoutMs: 600_000,
          controllers: ({ cache }) => [controller({ ...w, cache }, done)],
        }),
      ),
    // Interrupt only the watches and Lease requests. Once the operator leads, it stops if it cannot renew its Lease.
    { realIo: 'first', only: /watch=true|leases/ },
  ),
  stream('followLogs', (w) => first(client.followLogs(pods(w), 'a', { signal: w.signal })), ON_POD),
  hook('useLiveList', (w) => isChanged(useLiveList(view(w)).items), CHANGES),
  hook('useLiveObject', (w) => useLiveObject(view(w), 'a').object),
  hook('useConnection', (w) => useConnection(view(w)).connection === 'live'),
  hook('usePodLogs', (w) => usePodLogs(w.cache.of(pods(w)), 'a').lines.length > 0, ON_POD),
  seesObject('liveListQuery', (w, see) => observe(w, see, (all) => tanstack.liveListQuery(all, view(w)))),
  seesObject('liveObjectQuery', (w, see) => observe(w, see, (all) => tanstack.liveObjectQuery(all, view(w), 'a'))),
]

interface Call {
  readonly method: 'GET' | 'POST'
  readonly headers: Record<string, string>
  readonly body?: string
}

/** A read and a write through another HTTP client. `send` resolves with the response's status. */
function adapter(
  name: string,
  send: (w: World, call: Call) => Promise<number>,
  details: Details = OWN_LIMITS,
): Operation[] {
  const headers = { 'content-type': 'application/json' }
  const run = (call: Call) => async (w: World) => assert.match(String(await send(w, call)), /^20/)
  return [
    read(`${name} (a read)`, run({ method: 'GET', headers }), details),
    write(`${name} (a write)`, run({ method: 'POST', headers, body: JSON.stringify(NEW) }), details),
  ]
}

function kubeConfigOf(w: World): k8s.KubeConfig {
  const config = new k8s.KubeConfig()
  config.loadFromClusterAndUser({ name: 'a', server: BASE, skipTLSVerify: true }, { name: 'a' })
  config.applySecurityAuthentication = async (request) => request.setDispatcher(dispatcherOf(w) as never)
  return config
}

const callApi = (w: World, api: k8s.CoreV1Api, { body }: Call): Promise<number> =>
  (body ? api.createNamespacedConfigMap({ ...own(w), body: NEW }) : api.listNamespacedConfigMap(own(w))).then(() => 200)

const ADAPTERS = [
  ...adapter('wrapFetch, FreshReadSession.request', async (w, call) => {
    return (await client.wrapFetch(w.network.fetch, w.session)(BASE + path(w), call)).status
  }),
  ...adapter('FreshReadSession.fetch', async (w, call) => {
    const { fetch } = globalThis
    globalThis.fetch = w.network.fetch
    w.defer(() => (globalThis.fetch = fetch))
    return (await w.session.fetch(BASE + path(w), call)).status
  }),
  ...adapter('attachFreshRead', async (w, { body, ...call }) => {
    const axios = createAxios({ baseURL: BASE, adapter: 'fetch', env: { fetch: w.network.fetch } })
    attachFreshRead(axios, w.session)
    return (await axios.request({ url: path(w), ...(body && { data: body }), ...call })).status
  }),
  ...adapter('KubeClient.fetch', async (w, call) => (await w.kube.fetch(path(w), call)).status, {}),
  ...adapter(
    'attachFreshRead (with a client)',
    async (w, { body, ...call }) => {
      const axios = createAxios()
      attachFreshRead(axios, w.kube)
      return (await axios.request({ url: path(w), ...(body && { data: body }), ...call })).status
    },
    {},
  ),
  ...adapter('freshReadInterceptor', async (w, call) => {
    const dispatcher = dispatcherOf(w).compose(freshReadInterceptor(w.session))
    return (await dispatcher.request({ origin: BASE, path: path(w), ...call })).statusCode
  }),
  ...adapter('makeApi', (w, call) => callApi(w, makeApi(kubeConfigOf(w), k8s.CoreV1Api, w.session), call)),
  ...adapter('attachKubeConfig', (w, call) => {
    const config = kubeConfigOf(w)
    attachKubeConfig(config, w.session)
    return callApi(w, config.makeApiClient(k8s.CoreV1Api), call)
  }),
  ...adapter('freshReadHttpLibrary', (w, call) => {
    const options = { baseServer: new k8s.ServerConfiguration(BASE, {}), authMethods: { default: kubeConfigOf(w) } }
    const httpApi = freshReadHttpLibrary(w.session)
    return callApi(w, new k8s.CoreV1Api(k8s.createConfiguration({ ...options, httpApi })), call)
  }),
  // The proxy sends each request once, and leaves retries to the page. It reports a refused connection as 502.
  read(
    'createKubeProxy',
    (w) => {
      const proxy = client.createKubeProxy({ client: () => w.kube, resources: ['configmaps'] })
      const fetch = (url: string, init: RequestInit): Promise<Response> => proxy(new Request(url, init))
      return maps({ kube: new client.KubeClient({ ...own(w), baseURL: BASE, fetch, session: w.session }) }).get('a')
    },
    OWN_LIMITS,
  ),
]

export const OPERATIONS: readonly Operation[] = [...READS, ...WRITES, ...WAITS, ...EVENTS, ...STREAMS, ...ADAPTERS]

const MANY = Array.from({ length: 50 }, (_, index) => configMap(`many-${index}`))

/** Operations on many objects. If the cluster is down, they must wait once in total, not once per object. */
export const BULK_OPERATIONS: readonly Operation[] = [
  write('KubeClient.apply', (w) => w.kube.apply(MANY, { fieldManager: 'checker' })),
  write('diffManifests', (w) => client.diffManifests(w.kube, MANY, { fieldManager: 'checker' })),
  write('deleteManifests', (w) => client.deleteManifests(w.kube, MANY, { wait: false })),
]

/** Sends a get every 100 ms for two seconds, and resolves with whether each succeeded. */
export const OVERLAPPING_READS: Operation = read('overlapping gets', (w) => {
  const get = async (_: unknown, index: number): Promise<boolean> => {
    await until((done) => w.clock.setTimeout(done, index * 100))
    return maps(w)
      .get('a')
      .then(Boolean, () => false)
  }
  return Promise.all(Array.from({ length: 20 }, get))
})
