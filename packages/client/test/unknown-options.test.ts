// Every public function, method and constructor throws for an option that it does not know. `src/workloads/` and
// `src/extension/` have tests of their own.
import { readFileSync } from 'node:fs'
import { QueryClient } from '@tanstack/query-core'
import { createElement } from 'react'
import { renderToString } from 'react-dom/server'
import { describe, expect, it, onTestFinished } from 'vitest'
import { publicNames } from '../../../test/consistency/operations/exports.ts'
import { makeInformer, makeKubeClient } from '../src/client-node.ts'
import * as client from '../src/index.ts'
import * as node from '../src/node.ts'
import * as telemetry from '../src/opentelemetry.ts'
import * as hooks from '../src/react.ts'
import * as tanstack from '../src/tanstack-query.ts'
import { parseManifests } from '../src/yaml.ts'
import { stubClient } from './support/stubs/stub-client.ts'

const POD = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a', namespace: 'default', uid: 'a' } }
const GET = { method: 'GET', path: '/api/v1/pods' }
const DISCOVERY = { resources: [{ name: 'pods', kind: 'Pod', namespaced: true }] }
const nothing = async (): Promise<void> => {}

/** Objects to call methods on. Discovery is cached, so that no check can rely on the first request. */
async function setUp() {
  const { kube, requests, warnings } = stubClient(() => Response.json(DISCOVERY))
  const cache = new client.KubeCache()
  onTestFinished(() => cache.close().then(() => kube.close()))
  const pods: client.ResourceClient = await kube.kind('v1', 'Pod', { namespace: 'default' })
  requests.length = 0
  const informer = new client.Informer(pods)
  const leases = kube.resource<client.Lease>('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
  const controller = new client.Controller({ for: informer, reconcile: nothing })
  return { kube, pods, leases, cache, view: cache.of(pods), informer, controller, requests, warnings }
}

async function kubeConfig() {
  const config = new (await import('@kubernetes/client-node')).KubeConfig()
  config.loadFromClusterAndUser({ name: 'c', server: 'https://kube.test', skipTLSVerify: false }, { name: 'u' })
  return config
}

function render(useHook: () => unknown): void {
  renderToString(createElement(() => (useHook(), null)))
}

/** `o` has the unknown option. A name's suffix in brackets is an object inside the options, or another argument. */
type Call = (given: Awaited<ReturnType<typeof setUp>>, o: Record<string, never>) => unknown

const CANDIDATE = { name: 'a', identity: 'me' }
const OPERATOR = { name: 'a', controllers: () => [] }
const CALLS: Record<string, Call> = {
  FreshReadSession: (_, o) => new client.FreshReadSession(o),
  'FreshReadSession [retryBudget]': (_, o) => new client.FreshReadSession({ retryBudget: o }),
  'FreshReadSession.fetch': ({ kube }, o) => kube.session.fetch(`https://kube.test${GET.path}`, { freshRead: o }),
  'FreshReadSession.fromToken': ({ kube: { session } }, o) => session.fromToken(session.toToken(), o),
  RetryBudget: (_, o) => new client.RetryBudget(o),
  freshReadToken: (_, o) => client.freshReadToken(o),
  createKubeProxy: ({ kube }, o) => client.createKubeProxy({ client: () => kube, resources: ['pods'], ...o }),

  KubeClient: (_, o) => new client.KubeClient({ baseURL: 'https://kube.test', ...o }),
  'KubeClient.apply': ({ kube }, o) => kube.apply(POD, { fieldManager: 'a', ...o }),
  'KubeClient.apply [prune]': ({ kube }, o) => kube.apply(POD, { fieldManager: 'a', prune: { applySet: 'a', ...o } }),
  'KubeClient.apply [no objects]': ({ kube }, o) => kube.apply([], { fieldManager: 'a', ...o }),
  'KubeClient.discover': ({ kube }, o) => kube.discover(o),
  'KubeClient.kind': ({ kube }, o) => kube.kind('v1', 'Pod', o),
  'KubeClient.kindOf': ({ kube }, o) => kube.kindOf('v1', 'pods', o),
  'KubeClient.fetch': ({ kube }, o) => kube.fetch(GET.path, { freshRead: o }),
  'KubeClient.request': ({ kube }, o) => kube.request(GET, o),
  'KubeClient.request [request]': ({ kube }, o) => kube.request({ ...GET, ...o }),
  'KubeClient.resource': ({ kube }, o) => kube.resource('v1', 'pods', o),
  'KubeClient.stream': ({ kube }, o) => kube.stream(GET, o),
  'KubeClient.stream [request]': ({ kube }, o) => kube.stream({ ...GET, ...o }),
  'KubeClient.upgrade': ({ kube }, o) => kube.upgrade({ ...GET, ...o }, []),
  'KubeClient.version': ({ kube }, o) => kube.version(o),
  'KubeClient.with': ({ kube }, o) => kube.with(o),
  'KubeClient.with [impersonate]': ({ kube }, o) => kube.with({ impersonate: { user: 'jane', ...o } }),
  deleteManifests: ({ kube }, o) => client.deleteManifests(kube, POD, o),
  diffManifests: ({ kube }, o) => client.diffManifests(kube, POD, { fieldManager: 'a', ...o }),
  parseManifests: (_, o) => parseManifests('', o),

  'ResourceClient.apply': ({ pods }, o) => pods.apply(POD, { fieldManager: 'a', ...o }),
  'ResourceClient.create': ({ pods }, o) => pods.create(POD, o),
  'ResourceClient.createOrUpdate': ({ pods }, o) => pods.createOrUpdate(POD, nothing, o),
  'ResourceClient.delete': ({ pods }, o) => pods.delete('a', o),
  'ResourceClient.delete [preconditions]': ({ pods }, o) => pods.delete('a', { preconditions: o }),
  'ResourceClient.deleteCollection': ({ pods }, o) => pods.deleteCollection({ labelSelector: 'a', ...o }),
  'ResourceClient.get': ({ pods }, o) => pods.get('a', o),
  'ResourceClient.list': ({ pods }, o) => pods.list(o).all(),
  'ResourceClient.patch': ({ pods }, o) => pods.patch('a', {}, 'merge', o),
  'ResourceClient.update': ({ pods }, o) => pods.update(POD, o),
  'ResourceClient.watch': ({ pods }, o) => pods.watch(o).next(),
  'ResourceClient.watchBatches': ({ pods }, o) => pods.watchBatches(o).next(),
  'status.apply': ({ pods }, o) => pods.status.apply(POD, { fieldManager: 'a', ...o }),
  'status.get': ({ pods }, o) => pods.status.get('a', o),
  'status.patch': ({ pods }, o) => pods.status.patch('a', {}, 'merge', o),
  'status.update': ({ pods }, o) => pods.status.update(POD, o),
  'scale.get': ({ pods }, o) => pods.scale.get('a', o),
  'scale.patch': ({ pods }, o) => pods.scale.patch('a', {}, 'merge', o),
  'scale.update': ({ pods }, o) => pods.scale.update({ metadata: POD.metadata, spec: { replicas: 1 } }, o),
  listTable: ({ pods }, o) => client.listTable(pods, o).all(),
  restartRollout: ({ kube }, o) => client.restartRollout(kube.resource('apps/v1', 'deployments').in('a'), 'a', o),
  retryOnConflict: (_, o) => client.retryOnConflict(nothing, o),
  runAction: (_, o) => client.runAction({ key: 'a', ...o }, nothing),

  KubeCache: (_, o) => new client.KubeCache(o),
  'KubeCache.of': ({ cache, pods }, o) => cache.of(pods, o),
  'CacheView.byIndex': ({ view }, o) => view.byIndex('namespace', 'a', o),
  'CacheView.get': ({ view }, o) => view.get('a', o),
  'CacheView.list': ({ view }, o) => view.list(o),
  'CacheView.waitForServer': ({ view }, o) => view.waitForServer(o),
  'CacheView.waitForServer [namespaceSelector]': ({ cache, pods }, o) =>
    cache.of(pods.in(''), { namespaceSelector: 'a' }).waitForServer(o),
  'CacheView.waitForSession': ({ view }, o) => view.waitForSession(o),
  'CacheView.waitForSession [namespaceSelector]': ({ cache, pods }, o) =>
    cache.of(pods.in(''), { namespaceSelector: 'a' }).waitForSession(o),
  Informer: ({ pods }, o) => new client.Informer(pods, o),
  'Informer.waitForFresh': ({ informer }, o) => informer.waitForFresh('1', o),
  'Informer.waitForServer': ({ informer }, o) => informer.waitForServer(o),
  'Informer.waitForSession': ({ informer }, o) => informer.waitForSession(o),
  'Informer.whenSynced': ({ informer }, o) => informer.whenSynced(o),

  Controller: ({ view }, o) => new client.Controller({ for: view, reconcile: nothing, ...o }),
  'Controller.owns': ({ controller, view }, o) => controller.owns(view, o),
  'Controller.run': ({ controller }, o) => controller.run({ signal: AbortSignal.abort(), ...o }),
  'Controller.watches': ({ controller, view }, o) => controller.watches(view, () => [], o),
  'Controller.whenIdle': ({ controller }, o) => controller.whenIdle(o),
  EventRecorder: ({ kube }, o) => new client.EventRecorder(kube, { component: 'a', ...o }),
  'EventRecorder.flush': ({ kube }, o) => new client.EventRecorder(kube, { component: 'a' }).flush(o),
  LeaderElector: ({ leases }, o) => new client.LeaderElector(leases, { ...CANDIDATE, ...o }),
  'LeaderElector.run': ({ leases }, o) => new client.LeaderElector(leases, CANDIDATE).run(nothing, o),
  removeFinalizer: ({ pods }, o) => client.removeFinalizer(pods, POD, 'example.com/a', o),
  resolveKind: ({ pods }, o) => client.resolveKind(pods, POD, o),
  withFinalizer: ({ pods }, o) =>
    client.withFinalizer(pods, 'example.com/a', { apply: nothing, cleanup: nothing, ...o }),

  connect: (_, o) => node.connect({ config: {}, ...o }),
  copyFromPod: ({ pods }, o) => node.copyFromPod(pods, 'a', '/a', 'a', o),
  copyToPod: ({ pods }, o) => node.copyToPod(pods, 'a', 'a', '/a', o),
  listContexts: (_, o) => node.listContexts({ config: {}, ...o }),
  portForward: ({ pods }, o) => node.portForward(pods, 'a', 80, o),
  runOperator: ({ kube }, o) => node.runOperator({ ...OPERATOR, client: kube, ...o }),
  'runOperator [leaderElection]': ({ kube }, o) => node.runOperator({ ...OPERATOR, client: kube, leaderElection: o }),

  attachCacheMetrics: ({ cache }, o) => telemetry.attachCacheMetrics(cache, o),
  attachControllerMetrics: ({ controller }, o) => telemetry.attachControllerMetrics(controller, o),
  attachOpenTelemetry: ({ kube }, o) => telemetry.attachOpenTelemetry(kube.session, o),
  listQuery: ({ pods }, o) => new QueryClient().fetchQuery(tanstack.listQuery(pods, o)),
  liveObjectQuery: ({ view }, o) => tanstack.liveObjectQuery(new QueryClient(), view, 'a', o),
  useLiveList: ({ view }, o) => render(() => hooks.useLiveList(view, o)),
  useLiveObject: ({ view }, o) => render(() => hooks.useLiveObject(view, 'a', o)),
  usePodLogs: ({ view }, o) => render(() => hooks.usePodLogs(view, 'a', o)),
  makeInformer: async (_, o) => makeInformer(await kubeConfig(), GET.path, async () => ({ items: [] }), '', o),
  makeKubeClient: async (_, o) => makeKubeClient(await kubeConfig(), o),
}

/** These take no options, or only the options of the HTTP library that they wrap. `request` and `emit` are for adapters. */
const WITHOUT_OPTIONS = `
  ApplyError EditConflictError KubeError ResourceClient
  CacheView.followInformers CacheView.getSnapshot CacheView.onChange CacheView.subscribe
  Controller.enqueue Controller.inspect Controller.isReady Controller.pauseUntil Controller.pendingKeys
  EventRecorder.normal EventRecorder.warning
  FreshReadSession.clear FreshReadSession.close FreshReadSession.emit
  FreshReadSession.exportPins FreshReadSession.importPins FreshReadSession.request FreshReadSession.stats
  FreshReadSession.toToken
  Informer.hasReached Informer.on Informer.retryNow Informer.start Informer.stop
  KubeCache.close KubeCache.stats KubeClient.close ResourceClient.in ResourceClient.subresource
  RetryBudget.queueFor RetryBudget.refill RetryBudget.trySpend
  annotationsChanged attachDebugLog attachFreshRead attachKubeConfig controllerOf controllerReference findCondition
  formatManifests formatQuantity freshMutation freshReadHttpLibrary freshReadInterceptor generationChanged hasFinalizer
  isAlreadyExists isApplyError isConditionTrue isConflict isForbidden isGone isJobFailedError isKubeError isNotFound
  labelsChanged liveListQuery makeApi makeKubeConfig matchFields matchLabels matchSelector mayHaveBeenApplied mergeEdit microTime
  nextCondition objectQuery parseQuantity parseRequest removeCondition resourceKey setCondition setControllerReference
  setOwnerReference systemClock triesOf useConnection wrapFetch
`
  .trim()
  .split(/\s+/)

it('covers every public name', async () => {
  const exportsOf = (entry: string, folder: string): string[] =>
    [
      ...readFileSync(new URL(`../src/${entry}.ts`, import.meta.url), 'utf8').matchAll(
        /export \{([^}]+)\} from '(.*)'/g,
      ),
    ]
      .filter(([, , path]) => path!.startsWith(`./${folder}/`))
      .flatMap(([, list]) => list!.match(/\w+/g)!)
  const elsewhere = [...exportsOf('index', 'workloads'), ...exportsOf('extension', 'extension')]
  const names = [...(await publicNames())].filter((name) => !elsewhere.includes(name))
  const covered = [...Object.keys(CALLS).filter((name) => !name.includes('[')), ...WITHOUT_OPTIONS]
  expect(names.filter((name) => !covered.includes(name)).join(' ')).toBe('')
})

describe.each(Object.entries(CALLS))('%s', (_, call) => {
  it('throws for an unknown option before it sends', async () => {
    const given = await setUp()
    const calling = (async () => call(given, { xyzzy: 1 } as never))()
    const message = expect.stringMatching(/unknown option "(\w+\.)?xyzzy"; \w/)
    await expect(calling).rejects.toMatchObject({ name: 'TypeError', message })
    expect(given.requests.map(({ method }) => method)).toEqual([])
    expect(given.warnings).toEqual([])
  })
})

it.each([30_000, AbortSignal.abort()])('a wait throws for the bare limit %o', async (limit) => {
  const { informer } = await setUp()
  await expect(informer.whenSynced(limit as never)).rejects.toThrow('the last argument must be an object of options')
})

it.each(['list', 'listTable'])("all() of %s refuses the list's options, and sends nothing", async (name) => {
  const { pods, requests } = await setUp()
  const listing = name === 'list' ? pods.list() : client.listTable(pods)
  await expect(async () => Reflect.apply(listing.all, listing, [{ labelSelector: 'app=old' }])).rejects.toThrow(
    'pass them to list()',
  )
  expect(requests).toEqual([])
})
