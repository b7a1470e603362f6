import { MeterProvider, MetricReader } from '@opentelemetry/sdk-metrics'
import { array, assert, constantFrom, property } from 'fast-check'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { BASE, type Cluster, settle, startCluster } from '../../test/support/clusters/cluster.ts'
import {
  Controller,
  type ControllerSource,
  EventRecorder,
  FreshReadSession,
  Informer,
  KubeCache,
  KubeClient,
  type KubeObject,
  type ObjectControllerOptions,
  type ResourceClient,
  controllerReference,
  generationChanged,
  setControllerReference,
  withFinalizer,
} from '../index.ts'
import { attachControllerMetrics } from '../opentelemetry.ts'

let cluster: Cluster
let kube: KubeClient
let otherClient: KubeClient
let cache: KubeCache
let signal: AbortSignal
let warnings: string[]
let intercept: (request: Request) => Promise<Response>

const run = <T>(promise: Promise<T>): Promise<T> => settle(cluster.clock, promise)
const budgets = (client = kube) => client.resource('policy/v1', 'poddisruptionbudgets', { namespace: 'default' })
const secrets = (client = kube) => client.resource('v1', 'secrets', { namespace: 'default' })
const named = (name: string): KubeObject => ({ metadata: { name, namespace: 'default' } })
const events = async () => (await run(kube.resource('v1', 'events').list().all())).items

beforeEach(async () => {
  cluster = await startCluster()
  const stop = new AbortController()
  signal = stop.signal
  warnings = []
  intercept = (request) => cluster.kube.fetch(request)
  const session = () => new FreshReadSession({ clock: cluster.clock, warn: (message) => warnings.push(message) })
  kube = new KubeClient({ baseURL: BASE, session: session(), fetch: (url, init) => intercept(new Request(url, init)) })
  otherClient = new KubeClient({ baseURL: BASE, session: session(), fetch: cluster.kube.fetch })
  cache = new KubeCache()
  return async () => {
    stop.abort()
    await cache.close()
    await cluster.close()
  }
})

type SourceOf = (resource: ResourceClient, options?: { metadataOnly: boolean }) => ControllerSource

describe.each<[string, SourceOf]>([
  ['a view', (resource, options) => cache.of(resource, options)],
  ['an Informer', (resource, options) => new Informer(resource, options)],
])('a controller for %s', (_, sourceOf) => {
  async function start(options: Omit<ObjectControllerOptions<KubeObject>, 'for'>): Promise<Controller> {
    const controller = new Controller({ for: sourceOf(budgets()), ...options })
    void controller.run({ signal })
    await run(controller.whenIdle())
    return controller
  }

  it('passes a copy of the object, then the key once it is gone', async () => {
    await budgets().create(named('a'))
    const seen: unknown[] = []
    const controller = await start({
      async reconcile({ metadata }, context) {
        seen.push(context.signal === signal && metadata!.name)
        metadata!.name = 'changed'
      },
      reconcileMissing: async (key) => void seen.push(key),
    })
    for (const key of ['default/a', 'other/a']) controller.enqueue(key)
    await controller.whenIdle()
    await budgets(otherClient).delete('a')
    await controller.whenIdle()
    expect(seen).toEqual(['a', 'a', 'other/a', 'default/a'])
  })

  it('with generationChanged, backs off although each failure writes the status', async () => {
    let runs = 0
    await start({
      predicate: generationChanged,
      baseDelayMs: 1000,
      async reconcile() {
        if (++runs < 10) await budgets().status.patch('a', { status: { expectedPods: runs } })
        throw new Error('failed')
      },
    })
    await budgets().create(named('a'))
    await cluster.clock.step(5000)
    expect(runs).toBe(3)
  })

  it('with debounceMs, waits for a pause, but ten periods at most', async () => {
    const times: number[] = []
    await start({ debounceMs: 100, reconcile: async () => void times.push(cluster.clock.now() - startedAt) })
    const startedAt = cluster.clock.now()
    for (let minAvailable = 0; minAvailable < 15; minAvailable++) {
      await budgets().apply({ ...named('a'), spec: { minAvailable } }, { fieldManager: 'test' })
      await cluster.clock.step(90)
    }
    await cluster.clock.step(1000)
    expect(times).toEqual([1000, 14 * 90 + 100])
  })

  it('gives a metadata-only owner its real kind, and reconciles it for the children that pass the predicate', async () => {
    await budgets().create(named('a'))
    const partial = await budgets().get('a', { metadataOnly: true })
    expect(() => controllerReference(partial)).toThrow('resolveKind')
    const controller = new Controller({
      for: sourceOf(budgets(), { metadataOnly: true }),
      async reconcile(owner) {
        await secrets().create(setControllerReference(owner, named('child')))
        new EventRecorder(kube, { component: 'test' }).normal(owner, 'Created', 'child')
      },
    }).owns(sourceOf(secrets()), { predicate: (object) => !object })
    void controller.run({ signal })
    await run(controller.whenIdle())
    await secrets(otherClient).delete('child')
    await controller.whenIdle()
    const owner = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', uid: partial.metadata?.uid }
    expect((await secrets().get('child')).metadata?.ownerReferences).toMatchObject([owner])
    expect([await events(), warnings]).toMatchObject([[{ involvedObject: owner, count: 2 }], []])
  })

  it('whenIdle() skips the debounce and five backoffs, unless skipDelays is false', async () => {
    const reconcile = vi.fn<() => Promise<void>>().mockRejectedValue(new Error('failed'))
    const controller = await start({ debounceMs: 1000, reconcile })
    await budgets(otherClient).create(named('a'))
    await controller.whenIdle({ skipDelays: false })
    expect(reconcile).toHaveBeenCalledTimes(0)
    await controller.whenIdle()
    expect(reconcile).toHaveBeenCalledTimes(6)
  })

  it('is ready from its sync until it stops', async () => {
    let respond!: () => void
    const gate = new Promise<void>((resolve) => (respond = resolve))
    intercept = (request) => gate.then(() => cluster.kube.fetch(request))
    const stop = new AbortController()
    const controller = new Controller({ for: sourceOf(budgets()), reconcile: async () => {} })
    void controller.run({ signal: stop.signal })
    await expect(run(controller.whenIdle({ timeoutMs: 3000 }))).rejects.toThrow('a source is behind')
    expect(controller.isReady()).toBe(false)
    respond()
    await run(controller.whenIdle())
    expect(controller.isReady()).toBe(true)
    stop.abort()
    expect(controller.isReady()).toBe(false)
  })
})

it('attachControllerMetrics reports the queue, durations and errors, and keeps the warning', async () => {
  const reader = new (class extends MetricReader {
    protected async onShutdown() {}
    protected async onForceFlush() {}
  })()
  const reconcile = () =>
    new Promise<void>((_, reject) => void cluster.clock.setTimeout(() => reject(new RangeError()), 2000))
  const controller = new Controller({
    name: 'test',
    for: new Informer(budgets()),
    reconcile,
    reconcileMissing: reconcile,
  })
  const detach = attachControllerMetrics(controller, { meterProvider: new MeterProvider({ readers: [reader] }) })
  for (const key of ['/a', '/b', '/c']) controller.enqueue(key)
  void controller.run({ signal })
  await cluster.clock.step(3000)
  const { metrics } = (await reader.collect()).resourceMetrics.scopeMetrics[0]!
  expect(
    Object.fromEntries(metrics.map(({ descriptor, dataPoints }) => [descriptor.name, dataPoints[0]])),
  ).toMatchObject({
    'freshread.controller.queue.depth': { value: 2, attributes: { 'freshread.controller': 'test' } },
    'freshread.controller.workers.active': { value: 1 },
    'freshread.controller.reconcile.duration': { value: { count: 1, sum: 2 } },
    'freshread.controller.reconcile.errors': { value: 1, attributes: { 'error.type': 'RangeError' } },
  })
  detach()
  expect([warnings.length, controller.listenerCount('finished')]).toEqual([1, 0])
})

it('status.apply accepts a whole object, changes only its status, and checks its version', async () => {
  const budget = await budgets().create({ ...named('a'), spec: { minAvailable: 1 } })
  const changed = { ...budget, spec: { minAvailable: 2 }, status: { expectedPods: 3 } }
  expect(await budgets().status.apply(changed, { fieldManager: 'test' })).toMatchObject({
    spec: budget.spec,
    status: { expectedPods: 3 },
  })
  await expect(budgets().status.apply(changed, { fieldManager: 'test' })).rejects.toMatchObject({ code: 409 })
})

describe('withFinalizer', () => {
  const OURS = 'example.com/ours'

  it('covers every side effect and keeps other finalizers, whatever happens around its requests', async () => {
    const faults = array(constantFrom('none', 'add finalizer', 'delete', 'refuse', 'lose response'), { maxLength: 10 })
    const other = secrets(otherClient)
    const scenario = property(faults, async ([...script]) => {
      const foreign = ['example.com/other']
      const name = (await other.create({ metadata: { generateName: 's-', finalizers: foreign } })).metadata!.name!
      const stored = async () => (await other.get(name)).metadata!
      intercept = async (request) => {
        const fault = script.shift()
        if (fault === 'delete') await other.delete(name)
        if (fault === 'add finalizer') {
          if (!(await stored()).deletionTimestamp) foreign.push(`example.com/other-${foreign.length}`)
          await other.patch(name, { metadata: { finalizers: foreign, labels: { n: `${script.length}` } } }, 'strategic')
        }
        const response = fault !== 'refuse' && (await cluster.kube.fetch(request))
        return response && fault !== 'lose response' ? response : new Response('', { status: 500 })
      }
      let exists = false
      const reconcile = withFinalizer(secrets(), OURS, {
        apply: async () => void (exists = true),
        async cleanup() {
          await secrets().get(name)
          exists = false
        },
      })
      for (let round = 0; round < 3 || (round < 15 && (await stored()).finalizers?.includes(OURS)); round++) {
        if (round === 2) await other.delete(name)
        const current = await other.get(name)
        await Promise.allSettled([run(reconcile(current, { signal, failures: 0 }))])
        expect(!exists || (await stored()).finalizers?.includes(OURS)).toBe(true)
      }
      expect(new Set((await stored()).finalizers)).toEqual(new Set(foreign))
    })
    await assert(scenario, { numRuns: 20, examples: [[['none', 'add finalizer']], [['none', 'delete']]] })
  })

  it('keeps the finalizer while cleanup requeues or is aborted, and leaves a recreated object alone', async () => {
    const create = () => secrets().create({ metadata: { name: 'a', finalizers: [OURS] } })
    await create()
    const deleted = (await secrets().delete('a')) as KubeObject
    const finalize = (result: { requeueAfterMs?: number }, until = signal) =>
      withFinalizer(secrets(), OURS, { apply: async () => {}, cleanup: async () => result })(deleted as never, {
        signal: until,
        failures: 0,
      })
    expect(await finalize({ requeueAfterMs: 5 })).toEqual({ requeueAfterMs: 5 })
    await expect(finalize({}, AbortSignal.abort())).rejects.toThrow('aborted')
    await expect(create()).rejects.toThrow('already exists')
    await finalize({})
    await create()
    await finalize({})
    expect((await secrets().get('a')).metadata?.finalizers).toEqual([OURS])
  })
})

describe('EventRecorder', () => {
  const object = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'x'.repeat(253), uid: '1' } }
  let recorder: EventRecorder
  beforeEach(() => void (recorder = new EventRecorder(kube, { component: 'test' })))
  const recorded = () => run(recorder.flush()).then(events)

  it('counts repeats, drops a flood, and recreates an expired Event', async () => {
    for (let i = 0; i < 30; i++) recorder.warning(object, 'BackOff', 'again')
    recorder.normal(object, 'Started', 'once')
    expect(await recorded()).toMatchObject([
      { reason: 'BackOff', count: 25 },
      { reason: 'Started', count: 1 },
    ])
    await kube.resource('v1', 'events', { namespace: 'default' }).deleteCollection()
    await cluster.clock.step(300_000)
    recorder.warning(object, 'BackOff', 'again')
    expect(await recorded()).toMatchObject([{ reason: 'BackOff', count: 31 }])
  })

  it('combines the messages of one reason from the tenth on, until they pause for ten minutes', async () => {
    for (let i = 1; i <= 12; i++) recorder.normal(object, 'Created', `pod ${i}`)
    await cluster.clock.step(601_000)
    recorder.normal(object, 'Created', 'later')
    expect((await recorded()).slice(8)).toMatchObject([
      { message: 'pod 9' },
      { message: '(combined from similar events): pod 12', count: 3 },
      { message: 'later' },
    ])
  })

  it('warns once when Events are forbidden', async () => {
    intercept = async () => new Response('', { status: 403 })
    for (const reason of ['First', 'Second']) recorder.normal(object, reason, '')
    await recorder.flush()
    expect(warnings).toEqual([expect.stringContaining('dropped the Event First')])
  })
})
