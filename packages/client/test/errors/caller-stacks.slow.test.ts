// The stack of each rejection shows the line that awaits the call, within Node's default of ten frames.
import { CoreV1Api, KubeConfig } from '@kubernetes/client-node'
import { create } from 'axios'
import * as undici from 'undici'
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { attachFreshRead } from '../../src/axios.ts'
import { makeApi } from '../../src/client-node.ts'
import * as client from '../../src/index.ts'
import { copyFromPod, copyToPod, portForward } from '../../src/node.ts'
import { freshReadInterceptor } from '../../src/undici.ts'
import { POD, PODS, type Reply, reply, instantSession } from '../support/stubs/recording-server.ts'
import { statusResponse, stubClient } from '../support/stubs/stub-client.ts'
import { startTransport } from '../support/start-transport.ts'
import { startScriptedServer, transports } from '../support/stubs/transports.ts'
import { collect } from '../../../../test/support/collect.ts'

type Respond = Parameters<typeof stubClient>[0]
type Context = ReturnType<typeof setUp>
type Call = (context: Context, limits: client.CallLimits) => Promise<unknown>

beforeEach(() => {
  // vitest raises the limit.
  const limit = Error.stackTraceLimit
  Error.stackTraceLimit = 10
  return () => void (Error.stackTraceLimit = limit)
})

function setUp(respond: Respond, options: client.KubeClientOptions = {}) {
  const { kube, clock } = stubClient(
    async (url, request) => {
      await new Promise<void>((resolve) => clock.setTimeout(resolve, 1))
      return respond(url, request)
    },
    { namespace: 'default', webSocket: failingSocket, ...options },
  )
  const of = (apiVersion: string, name: string) =>
    kube.resource<client.KubeObject>(apiVersion, name, { namespace: 'default' })
  const pods = of('v1', 'pods')
  const cache = new client.KubeCache()
  onTestFinished(() => cache.close().then(() => kube.close()))
  return {
    kube,
    pods,
    jobs: of('batch/v1', 'jobs'),
    deployments: of('apps/v1', 'deployments'),
    view: () => cache.of(pods, { indexes: { all: () => ['x'] } }),
    selected: () => cache.of(pods.in(''), { namespaceSelector: 'team=a' }),
    informer: () => new client.Informer(pods).on('error', () => {}).start(),
    /** Steps the clock until the promise has settled. */
    async settle<T>(promise: Promise<T>): Promise<T> {
      const state = { isSettled: false }
      const result = promise.finally(() => (state.isSettled = true))
      while (!state.isSettled) await clock.step(1000)
      return result
    },
  }
}

function failingSocket(): client.WebSocketLike {
  const socket = Object.assign(new EventTarget(), { close() {}, send() {} })
  setImmediate(() => ['error', 'close'].forEach((type) => socket.dispatchEvent(new Event(type))))
  return socket as unknown as client.WebSocketLike
}

async function theCaller(call: () => Promise<unknown>): Promise<Error> {
  try {
    await call()
  } catch (error) {
    return error as Error
  }
  throw new Error('The call succeeded')
}

const framesOf = ({ stack }: Error): string[] => stack!.match(/^ {4}at .*/gm) ?? []
const tenFrames = (error: Error): string => framesOf(error).slice(0, 10).join('\n')
const SHARED = 'One of several calls'

const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a', namespace: 'default', finalizers: ['a.io/b'] } }
const get = { method: 'GET', path: `${PODS}/a` }
const container = 'main'

const CALLS = Object.entries<Call>({
  get: ({ pods }, limits) => pods.get('a', limits),
  create: ({ pods }, limits) => pods.create(pod, limits),
  update: ({ pods }, limits) => pods.update(pod, limits),
  "update in the object's namespace": ({ pods }, limits) => pods.in('').update(pod, limits),
  patch: ({ pods }, limits) => pods.patch('a', {}, 'merge', limits),
  apply: ({ pods }, limits) => pods.apply(pod, { ...limits, fieldManager: 'test' }),
  'apply without a kind': ({ pods }, limits) =>
    pods.apply({ metadata: pod.metadata }, { ...limits, fieldManager: 'test' }),
  createOrUpdate: ({ pods }, limits) => pods.createOrUpdate(pod, () => {}, limits),
  delete: ({ pods }, limits) => pods.delete('a', limits),
  deleteCollection: ({ pods }, limits) => pods.deleteCollection(limits),
  'deleteCollection of a shard': ({ pods }, limits) =>
    pods.deleteCollection({
      ...limits,
      shardSelector: "shardRange(object.metadata.uid, '0x0000000000000000', '0x8000000000000000')",
    }),
  'status.update': ({ pods }, limits) => pods.status.update(pod, limits),
  'status.apply': ({ pods }, limits) => pods.status.apply(pod, { ...limits, fieldManager: 'test' }),
  'scale.get': ({ deployments }, limits) => deployments.scale.get('a', limits),
  'list().all': ({ pods }, limits) => pods.list(limits).all(),
  list: ({ pods }, limits) => collect(pods.list(limits)),
  'listTable().all': ({ pods }, limits) => client.listTable(pods, limits).all(),
  listTable: ({ pods }, limits) => collect(client.listTable(pods, limits)),
  watch: ({ pods }, limits) => collect(pods.watch(limits)),
  watchBatches: ({ pods }, limits) => collect(pods.watchBatches(limits)),
  'kube.request': ({ kube }, limits) => kube.request(get, limits),
  'kube.stream': ({ kube }, limits) => kube.stream(get, limits),
  'kube.kind': ({ kube }, limits) => kube.kind('v1', 'Pod', limits),
  'kube.discover': ({ kube }, limits) => kube.discover(limits),
  'kube.version': ({ kube }, limits) => kube.version(limits),
  'kube.apply': ({ kube }, limits) => kube.apply(pod, { fieldManager: 'test', ...limits }),
  'kube.apply with prune': ({ kube }, limits) =>
    kube.apply(pod, { fieldManager: 'test', ...limits, prune: { applySet: 'a' } }),
  diffManifests: ({ kube }, limits) => client.diffManifests(kube, pod, { fieldManager: 'test', ...limits }),
  'diffManifests with prune': ({ kube }, limits) =>
    client.diffManifests(kube, pod, { fieldManager: 'test', ...limits, prune: { applySet: 'a' } }),
  deleteManifests: ({ kube }, limits) => client.deleteManifests(kube, pod, limits),
  retryOnConflict: ({ pods }, limits) => client.retryOnConflict(() => pods.update(pod, limits)),
  restartRollout: ({ deployments }, limits) => client.restartRollout(deployments, 'a', limits),
  removeFinalizer: ({ pods }, limits) => client.removeFinalizer(pods, pod, 'a.io/b', limits),
  resolveKind: ({ pods }, limits) => client.resolveKind(pods, { metadata: {} }, limits),
  waitFor: ({ pods }, limits) => client.waitFor(pods, 'a', () => false, limits),
  waitForCondition: ({ pods }, limits) => client.waitForCondition(pods, 'a', 'Ready', limits),
  waitForDeletion: ({ pods }, limits) => client.waitForDeletion(pods, 'a', limits),
  waitForRollout: ({ deployments }, limits) => client.waitForRollout(deployments, 'a', limits),
  waitForJob: ({ jobs }, limits) => client.waitForJob(jobs, 'a', limits),
  podLogs: ({ pods }, limits) => client.podLogs(pods, 'a', limits),
  followPodLogs: ({ pods }, limits) => collect(client.followPodLogs(pods, 'a', limits)),
  followLogs: ({ jobs }, limits) => collect(client.followLogs(jobs, 'a', limits)),
  evictPod: ({ pods }, limits) => client.evictPod(pods, 'a', limits),
  execInPod: ({ pods }, limits) => client.execInPod(pods, 'a', ['ls'], { ...limits, container }),
  attachToPod: ({ pods }, limits) => client.attachToPod(pods, 'a', limits),
  copyFromPod: ({ pods }, limits) => copyFromPod(pods, 'a', '/a', 'never-written', limits),
  copyToPod: ({ pods }, limits) => copyToPod(pods, 'a', import.meta.filename, '/a', limits),
  portForward: ({ pods }, limits) => portForward(pods, 'a', 80, limits),
  'view.get': ({ view }, limits) => view().get('a', limits),
  'view.get as a user': ({ view, kube }, limits) => view().get('a', { ...limits, as: kube.with({ token: 'a' }) }),
  'view.list': ({ view }, limits) => view().list(limits),
  'view.byIndex': ({ view }, limits) => view().byIndex('all', 'x', limits),
  'view.waitForServer': ({ view }, limits) => view().waitForServer(limits),
  'list with a namespaceSelector': ({ selected }, limits) => selected().list(limits),
  'waitForSession with a namespaceSelector': ({ selected }, limits) => selected().waitForSession(limits),
  'informer.whenSynced': ({ informer }, limits) => informer().whenSynced(limits),
  'informer.waitForFresh': ({ informer }, limits) => informer().waitForFresh('5', limits),
})

/** These pass on the refusal of a request that they do not await, so the stack shows that call too. */
const FAILS_WITH_BACKGROUND_CALL = new Set(['followLogs', 'waitForSession with a namespaceSelector'])

const forbidden: Respond = () => statusResponse(403)
const silent: Respond = () => new Promise(() => {})
const LIMITS = { timeoutMs: 10_000 }

describe.for(
  Object.entries<Respond>({
    'an error response': forbidden,
    'a timeout': silent,
    'a network error': () => Promise.reject(new TypeError('fetch failed', { cause: { code: 'ECONNRESET' } })),
  }),
)('after %s', ([, respond]) => {
  test.for(CALLS)('%s shows its caller', async ([name, call]) => {
    const context = setUp(respond)
    const error = await context.settle(theCaller(() => call(context, LIMITS)))
    expect(tenFrames(error)).toContain('theCaller')
    expect(error.stack!.includes(SHARED)).toBe(respond === forbidden && FAILS_WITH_BACKGROUND_CALL.has(name))
  })
})

test.for(CALLS)('%s of a closed client shows its caller', async ([, call]) => {
  const context = setUp(silent)
  await context.kube.close()
  expect(tenFrames(await context.settle(theCaller(() => call(context, LIMITS))))).toContain('theCaller')
})

test.for(CALLS)('%s with an invalid option shows its caller', async ([, call]) => {
  const context = setUp(forbidden)
  const error = await context.settle(theCaller(() => call(context, { timeoutMs: Number.NaN })))
  expect(tenFrames(error)).toContain('theCaller')
})

test.for(CALLS)("%s does not alter an abort reason, even if that is another call's error", async ([, call]) => {
  const earlier = setUp(forbidden)
  const reason = await earlier.settle(theCaller(() => earlier.pods.get('a')))
  const { stack } = reason
  const controller = new AbortController()
  const context = setUp((url, request) => {
    controller.abort(reason)
    return silent(url, request)
  })
  await context.settle(theCaller(() => call(context, { signal: controller.signal })))
  expect(reason.stack).toBe(stack)
})

test.for(
  Object.entries<(fail: () => never) => [client.KubeClientOptions, Call]>({
    fetch: (fail) => [{ fetch: fail }, ({ pods }) => pods.get('a')],
    headers: (fail) => [{ headers: fail }, ({ pods }) => pods.list().all()],
    mutate: (fail) => [{}, ({ pods }) => pods.createOrUpdate(pod, fail)],
    onOpen: (fail) => [{}, ({ pods }) => collect(pods.watch({ onOpen: fail }))],
  }),
)("an error from the application's %s is not altered", async ([, prepare]) => {
  const own = new TypeError('mine')
  const { stack } = own
  const [options, call] = prepare(() => {
    throw own
  })
  const context = setUp(() => Response.json(POD), options)
  expect(await context.settle(theCaller(() => call(context, {})))).toBe(own)
  expect(own.stack).toBe(stack)
})

test.for(
  Object.entries<[Respond, Call]>({
    'deleteManifests with wait': [
      ({ pathname }) =>
        Response.json(pathname === '/api/v1' ? { resources: [{ name: 'pods', kind: 'Pod', namespaced: true }] } : pod),
      ({ kube }, limits) => client.deleteManifests(kube, pod, { ...limits, wait: true }),
    ],
    'EventRecorder.flush': [
      silent,
      ({ kube }) => {
        const recorder = new client.EventRecorder(kube, { component: 'a' })
        recorder.normal(pod, 'Created', 'a')
        return recorder.flush(LIMITS)
      },
    ],
  }),
)('a timeout of %s shows its caller', async ([, [respond, call]]) => {
  const context = setUp(respond)
  const error = await context.settle(theCaller(() => call(context, LIMITS)))
  expect(error.name).toBe('TimeoutError')
  expect(tenFrames(error)).toContain('theCaller')
})

test('a timeout keeps its class, name and message', async () => {
  const { pods, settle } = setUp(silent)
  const error = await settle(theCaller(() => pods.get('a', LIMITS)))
  expect(error).toBeInstanceOf(DOMException)
  expect(error.stack!.split('\n')[0]).toBe(`TimeoutError: Timed out after 10000 ms waiting for GET ${PODS}/a`)
})

test('a message that quotes a stack stays whole', async () => {
  const message = `The webhook failed${'\n    at check (hook.js:1:2)'.repeat(12)}\nand gave up`
  const { pods, settle } = setUp(() => statusResponse(400, { message }))
  expect((await settle(theCaller(() => pods.list().all()))).stack).toContain(message)
})

test('a frozen error is passed on', async () => {
  const frozen = Object.freeze(new TypeError('fetch failed'))
  const { pods, settle } = setUp(() => Promise.reject(frozen))
  expect(await settle(theCaller(() => pods.create(pod)))).toBe(frozen)
})

test.for([0, 5])('a stackTraceLimit of %i applies, and is kept', async (limit) => {
  Error.stackTraceLimit = limit
  const { pods, settle } = setUp(silent)
  expect(framesOf(await settle(theCaller(() => pods.get('a', LIMITS)))).length).toBeLessThanOrEqual(limit)
  expect(Error.stackTraceLimit).toBe(limit)
})

describe('an error that several callers share', () => {
  async function failTogether(count: number): Promise<Error[]> {
    const informer = setUp(silent).informer()
    const errors = Array.from({ length: count }, (_, index) => {
      const wait = async (): Promise<void> => void (await informer.whenSynced())
      return theCaller(Object.defineProperty(wait, 'name', { value: `waiter${index}` }))
    })
    informer.stop()
    return Promise.all(errors)
  }

  test('stays one object', async () => {
    expect(new Set(await failTogether(3)).size).toBe(1)
  })

  test('shows each caller under a heading of its own', async () => {
    const [error] = await failTogether(2)
    expect(error!.stack!.match(/One of several calls|waiter\d/g)).toEqual([SHARED, 'waiter1', SHARED, 'waiter0'])
  })

  test('does not grow', async () => {
    const [error] = await failTogether(100)
    expect(framesOf(error!).length).toBeLessThanOrEqual(10)
  })
})

const reset: Reply = (response) => void response.destroy(new Error('reset'))
const truncated: Reply = (response) => {
  response.writeHead(200, { 'content-length': 100 }).write('{', () => response.destroy(new Error('reset')))
}
const always = (send: Reply): Reply[] => Array.from({ length: 20 }, () => send)

describe.for(transports)('with $name', (transport) => {
  describe.for(Object.entries({ reset, truncated, 'not JSON': reply(200, 'text\n') }))(
    'a response that is %s',
    ([, send]) => {
      test.for(['list', 'watch'] as const)('shows the caller of %s', async (verb) => {
        const { pods, replies } = await startTransport(transport)
        replies.push(...always(send))
        expect(tenFrames(await theCaller(() => collect<unknown>(pods[verb]())))).toContain('theCaller')
      })
    },
  )
})

test.for(
  Object.entries<(server: string, session: client.FreshReadSession) => Promise<unknown>>({
    fetch: (server, session) => session.fetch(server + PODS),
    axios(baseURL, session) {
      const http = create({ baseURL, proxy: false })
      attachFreshRead(http, session)
      return http.get(PODS)
    },
    undici(server, session) {
      const dispatcher = new undici.Agent().compose(freshReadInterceptor(session))
      return undici.fetch(server + PODS, { dispatcher })
    },
    'client-node'(server, session) {
      const config = new KubeConfig()
      config.loadFromClusterAndUser({ name: 'c', server, skipTLSVerify: true }, { name: 'u' })
      return makeApi(config, CoreV1Api, session).listNamespacedPod({ namespace: 'default' })
    },
  }),
)('the adapter for %s shows the caller of a request that fails', async ([, send]) => {
  const { url, replies } = await startScriptedServer({})
  replies.push(...always(reset))
  expect(tenFrames(await theCaller(() => send(url, instantSession({ waitForServerMs: 0 }))))).toContain('theCaller')
})

test.for(
  Object.entries({
    'a path': 'deploy.yaml',
    'an incomplete item': 'kind: List\nitems: [{}]',
  }),
)('an apply of %s shows its caller', async ([, text]) => {
  const { kube } = setUp(forbidden)
  expect(tenFrames(await theCaller(() => kube.apply(text, { fieldManager: 'test' })))).toContain('theCaller')
})
