import { beforeEach, describe, expect, it } from 'vitest'
import { BASE, type Cluster, settle, startCluster } from '../../test/support/clusters/cluster.ts'
import {
  Controller,
  EventRecorder,
  FreshReadSession,
  Informer,
  KubeCache,
  KubeClient,
  type KubeObject,
  type ResourceClient,
  removeFinalizer,
  withFinalizer,
} from '../index.ts'

let cluster: Cluster
let kube: KubeClient
let secrets: ResourceClient
let cache: KubeCache
let signal: AbortSignal
let warnings: string[]
let intercept: (request: Request) => Promise<Response> | undefined

const run = <T>(promise: Promise<T>): Promise<T> => settle(cluster.clock, promise)
const reconcile = async (): Promise<void> => {}

beforeEach(async () => {
  cluster = await startCluster()
  const stop = new AbortController()
  signal = stop.signal
  warnings = []
  intercept = () => undefined
  const warn = (message: string): void => void warnings.push(message)
  const fetch = (url: string, init: RequestInit): Promise<Response> =>
    intercept(new Request(url, init)) ?? cluster.kube.fetch(new Request(url, init))
  kube = new KubeClient({ baseURL: BASE, session: new FreshReadSession({ clock: cluster.clock, warn }), fetch })
  secrets = kube.resource<KubeObject>('v1', 'secrets', { namespace: 'default' })
  cache = new KubeCache()
  return async () => {
    stop.abort()
    await cache.close()
    await cluster.close()
  }
})

it.each([{ requeue: true }, { requeueAfter: 5 }, { RequeueAfter: '5s' }, { requeueAfterSeconds: 5 }])(
  'fails and retries a reconcile that returns %j',
  async (result) => {
    await run(secrets.create({ metadata: { name: 'a' } }))
    const results = [result, undefined]
    const controller = new Controller({ for: cache.of(secrets), reconcile: async () => results.shift() as never })
    const errors: unknown[] = []
    controller.on('error', (error) => void errors.push(error))
    void controller.run({ signal })
    await run(new Promise((resolve) => controller.on('reconciled', resolve)))
    expect(errors).toMatchObject([{ name: 'TypeError', message: expect.stringContaining('return { requeueAfterMs }') }])
    expect(results).toEqual([])
  },
)

it("quotes a transform's error when whenIdle() times out", async () => {
  await run(secrets.create({ metadata: { name: 'a' } }))
  const transform = (): never => {
    throw new Error('no such key')
  }
  const controller = new Controller({ for: cache.of(secrets, { transform }), reconcile })
  controller.on('error', () => {})
  void controller.run({ signal })
  await expect(run(controller.whenIdle({ timeoutMs: 5000 }))).rejects.toThrow('no such key')
})

it('retries an Event whose write hangs, so that later Events and whenIdle() finish', async () => {
  const controller = new Controller({ for: cache.of(secrets), reconcile })
  void controller.run({ signal })
  await run(controller.whenIdle())
  intercept = (request) => {
    intercept = () => undefined
    return new Promise((_, reject) => request.signal.addEventListener('abort', () => reject(request.signal.reason)))
  }
  const recorder = new EventRecorder(kube, { component: 'test' })
  for (const reason of ['Hung', 'Later']) {
    recorder.normal({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'a' } }, reason, '')
  }
  await run(controller.whenIdle({ timeoutMs: 11_000 }))
  expect((await kube.resource('v1', 'events').list().all()).items).toMatchObject([
    { reason: 'Hung' },
    { reason: 'Later' },
  ])
  expect(warnings).toEqual([])
})

describe('isReady()', () => {
  it('is false after cache.close(), and whenIdle() rejects', async () => {
    const controller = new Controller({ for: cache.of(secrets), reconcile })
    void controller.run({ signal })
    await run(controller.whenIdle())
    await cache.close()
    expect(controller.isReady()).toBe(false)
    await expect(run(controller.whenIdle())).rejects.toThrow('The KubeCache is closed')
  })

  it('is false while any informer is stopped', async () => {
    const owned = new Informer(secrets)
    const controller = new Controller({ for: cache.of(secrets), reconcile }).owns(owned)
    void controller.run({ signal })
    await run(controller.whenIdle())
    owned.stop()
    expect(controller.isReady()).toBe(false)
    owned.start()
    expect(controller.isReady()).toBe(true)
  })
})

it.each([
  [2, 0],
  [3, 1],
  [5, 1],
])('after %i failed waits for a source, has warned %i times and continues', async (failures, expected) => {
  let attempts = 0
  const waitForSource = async (): Promise<void> => {
    if (++attempts <= failures) throw new Error('list refused')
  }
  const controller = new Controller({ for: cache.of(secrets), reconcile })
  void controller.run({ signal, waitForSource })
  await run(controller.whenIdle())
  const message = 'FreshRead: a Controller is delayed because its wait for secrets (v1) keeps failing: list refused'
  expect(warnings).toEqual(Array.from({ length: expected }, () => message))
})

describe('with a transform that filters finalizers', () => {
  const [OURS, OTHER] = ['example.com/ours', 'example.com/other']
  const transform = ({ metadata }: KubeObject): KubeObject => ({
    metadata: { ...metadata, finalizers: metadata?.finalizers?.filter((name) => name === OURS) ?? [] },
  })

  it('withFinalizer keeps the others', async () => {
    await secrets.create({ metadata: { name: 'a', finalizers: [OTHER] } })
    const controller = new Controller({
      for: cache.of(secrets, { transform }),
      reconcile: withFinalizer(secrets, OURS, { apply: reconcile, cleanup: reconcile }),
    })
    void controller.run({ signal })
    await run(controller.whenIdle())
    expect((await secrets.delete('a')) as KubeObject).toHaveProperty('metadata.finalizers', [OTHER, OURS])
    await run(controller.whenIdle())
    expect([(await secrets.get('a')).metadata?.finalizers, warnings]).toEqual([[OTHER], []])
  })

  it('removeFinalizer keeps the others', async () => {
    const created = await secrets.create({ metadata: { name: 'a', finalizers: [OURS, OTHER] } })
    await removeFinalizer(secrets, transform(created), OURS)
    expect((await secrets.get('a')).metadata?.finalizers).toEqual([OTHER])
  })
})
