import { once } from 'node:events'
import { Server, createServer } from 'node:net'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { breakConnection } from '../../test/support/clusters/cluster.ts'
import {
  type Process,
  forbid,
  mapsOf,
  operatorCluster,
  secretsOf,
  widgetsOf,
} from '../../test/support/clusters/operator-cluster.ts'
import {
  type Context,
  type Options,
  controllerOf,
  serveReplica,
  startReplica,
  withOptions,
} from '../../test/support/operator-replica.ts'
import { EventRecorder } from '../index.ts'
import { type OperatorOptions, runOperator } from '../node.ts'

function setUp() {
  const cluster = operatorCluster()
  const leases = cluster.admin.resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
  const holder = async () => (await cluster.run(leases.get('op', { consistent: true }))).spec?.holderIdentity
  const sleep = (ms: number) => new Promise<void>((resolve) => cluster.clock.setTimeout(resolve, ms))
  const serve = (options: Omit<OperatorOptions, 'name'>, process?: Process) => serveReplica(cluster, options, process)
  return { ...cluster, cluster, leases, holder, sleep, serve }
}

describe('shutdown', () => {
  it.each(['before', 'after'])('emits no error if the cache closes just %s it begins', async (order) => {
    const { cluster, clock } = setUp()
    const errors: unknown[] = []
    let close!: () => void
    const replica = startReplica(cluster, {
      controllers(context) {
        close = () => void context.cache.close()
        return [controllerOf(context).on('error', (error) => errors.push(error))]
      },
    })
    await clock.step(1000)
    if (order === 'after') replica.stop()
    close()
    replica.stop()
    await clock.step(1000)
    expect(errors).toEqual([])
    expect(replica.outcome).toBe('resolved')
  })

  it.each(['SIGINT', 'SIGTERM'] as const)(
    'on %s finishes the reconcile and its Event before the release',
    async (name) => {
      const { cluster, server, clock, create, holder, sleep } = setUp()
      const listeners = process.listeners(name)
      const finished: unknown[] = []
      for (const each of ['a', 'b']) await create(each)
      const replica = startReplica(cluster, {
        controllers(context) {
          const events = new EventRecorder(context.kube, { component: 'op' })
          const reconcile: Options['reconcile'] = async (object, { signal }) => {
            await sleep(18_000)
            events.normal(object, 'Done', '')
            finished.push([object.metadata?.name, signal.aborted])
          }
          return [controllerOf(context, { reconcile })]
        },
      })
      replica.process.intercept = (request) =>
        request.url.includes('events') ? sleep(500).then(() => server.fetch(request)) : undefined
      await clock.step(1000)
      process.listeners(name).at(-1)!(name)
      expect(process.listeners(name)).toEqual(listeners)
      await clock.step(16_000)
      expect([replica.outcome, await holder()]).toEqual(['running', expect.stringMatching(/./)])
      await clock.step(2000)
      expect([replica.outcome, finished, await holder()]).toEqual(['resolved', [['a', false]], ''])
      expect(server.journal.writes().slice(-2)).toMatchObject([{ resource: 'events' }, { resource: 'leases' }])
      expect(replica.process.warnings).toEqual([])
    },
  )

  it('aborts a reconcile after the grace period, with a warning', async () => {
    const { cluster, clock, create, holder } = setUp()
    await create('a')
    const reconcile: Options['reconcile'] = async (_, { signal }) => void (await once(signal, 'abort'))
    const replica = startReplica(cluster, { gracePeriodMs: 3000, ...withOptions({ reconcile }) })
    await clock.step(1000)
    replica.stop()
    await clock.step(3000)
    expect([replica.outcome, await holder()]).toEqual(['resolved', ''])
    expect(replica.process.warnings).toEqual(['FreshRead: aborting default/a after a grace period of 3000 ms'])
  })

  it('rejects and keeps the lease if a reconcile ignores its signal', async () => {
    const { cluster, clock, create, holder } = setUp()
    await create('a')
    const replica = startReplica(cluster, withOptions({ reconcile: () => new Promise(() => {}) }))
    await clock.step(1000)
    replica.stop()
    await clock.step(22_000)
    expect(String(replica.outcome)).toContain('The reconcile of default/a ignores its signal')
    expect(await holder()).not.toBe('')
  })

  it('resolves without a request if the signal has already aborted', async () => {
    const { admin, server } = setUp()
    await runOperator({ name: 'op', client: admin, signal: AbortSignal.abort(), ...withOptions() })
    expect(server.journal.entries()).toEqual([])
  })
})

it.each(['source', 'other view', 'live list'])(
  "a new leader sees its predecessor's writes through a %s",
  async (route) => {
    const { cluster, server, clock, create } = setUp()
    const controllers = async (context: Context) => {
      const secrets = secretsOf(context.kube)
      const children = context.cache.of(secrets)
      // Warms the cache, and pins the session's live reads.
      await secrets.create({ metadata: { generateName: 'own-' } })
      await children.list()
      const reconcile = async () => {
        const selection = { labelSelector: 'child' }
        const found =
          route === 'live list' ? (await secrets.list(selection).all()).items : await children.list(selection)
        if (found.length === 0) await secrets.create({ metadata: { generateName: 'child-', labels: { child: '' } } })
      }
      const controller = controllerOf(context, { reconcile, independentKeys: true })
      return [route === 'source' ? controller.owns(children) : controller]
    }
    const leader = startReplica(cluster, { controllers })
    await clock.step(1000)
    startReplica(cluster, { controllers })
    await clock.step(3000)
    server.control.lag(2500, { resource: 'secrets' })
    await create('a')
    leader.stop()
    await clock.step(20_000)
    expect(leader.outcome).toBe('resolved')
    expect((await server.dump('secrets')).filter(({ metadata }) => metadata.labels)).toHaveLength(1)
  },
)

it('a standby reconciles nothing, and then everything that it has seen', async () => {
  const { cluster, clock, create } = setUp()
  const keys: string[] = []
  const leader = startReplica(cluster, withOptions())
  await clock.step(1000)
  startReplica(cluster, {
    controllers(context) {
      const controller = controllerOf(context).on('reconciled', (key) => keys.push(key))
      controller.enqueue('/singleton')
      return [controller]
    },
  })
  await create('a')
  await clock.step(30_000)
  expect(keys).toEqual([])
  leader.stop()
  await clock.step(5000)
  expect(keys.toSorted()).toEqual(['/singleton', 'default/a'])
})

it.each([undefined, 3])(
  'whenIdle() waits for the election, but not for ever on a standby (shards: %s)',
  async (shards) => {
    const { cluster, server, create, run } = setUp()
    server.control.latency(300, { resource: 'leases' })
    await create('a')
    const reconcilesUntilIdle = async (options: object) => {
      const process = cluster.connect()
      const reconcile = vi.fn(async () => {})
      const controller = controllerOf({ kube: process.kube, cache: cluster.createCache() }, { reconcile })
      startReplica(cluster, { ...options, controllers: () => [controller] }, process)
      await run(controller.whenIdle())
      return reconcile.mock.calls.length
    }
    expect([await reconcilesUntilIdle({ shards }), await reconcilesUntilIdle({})]).toEqual([1, 0])
  },
)

describe('rejects', () => {
  it.each([
    ['an outage', breakConnection, 'fetch failed'],
    ['a revoked permission', forbid('update', 'leases'), 'cannot update resource "leases"'],
  ])('if the lease is lost to %s, and aborts the reconcile', async (_, intercept, cause) => {
    const { cluster, clock, create } = setUp()
    const reasons: unknown[] = []
    await create('a')
    const reconcile: Options['reconcile'] = async (_object, { signal }) => {
      await once(signal, 'abort')
      reasons.push(signal.reason)
    }
    const replica = startReplica(cluster, withOptions({ reconcile }))
    await clock.step(1000)
    replica.process.intercept = intercept
    await clock.step(12_000)
    expect(replica.outcome).toMatchObject({ code: 'ERR_LEADERSHIP_LOST', message: expect.stringContaining(cause) })
    expect(reasons).toEqual([replica.outcome])
  })

  it.each([
    ['list', 'configmaps'],
    ['watch', 'configmaps'],
    ['create', 'leases'],
  ] as const)('if it may not %s %s', async (verb, resource) => {
    const { cluster, clock } = setUp()
    const replica = startReplica(cluster, { syncTimeoutMs: 5000, ...withOptions() })
    replica.process.intercept = (request) =>
      forbid(verb, resource)(request) ?? (verb === 'list' ? forbid('watch', resource)(request) : undefined)
    await clock.step(4999)
    expect(replica.outcome).toBe('running')
    await clock.step(1)
    const message = expect.stringContaining(`cannot ${verb} resource "${resource}"`)
    expect(replica.outcome).toMatchObject({ message, cause: { code: 403 } })
  })

  it('if a source is slow, but not if an optional one is missing', async () => {
    const { cluster, clock } = setUp()
    const controllers = (context: Context) => [
      controllerOf(context).owns(context.cache.of(widgetsOf(context.kube)), { optional: true }),
    ]
    const replicas = [0, 1].map(() => startReplica(cluster, { controllers, syncTimeoutMs: 5000 }))
    replicas[0]!.process.intercept = ({ url }) => (url.includes('configmaps') ? new Promise(() => {}) : undefined)
    await clock.step(5000)
    expect(replicas.map(({ outcome }) => String(outcome))).toEqual([
      'TimeoutError: Timed out after 5000 ms waiting for configmaps (v1) in default to sync: raise "syncTimeoutMs" if it is large',
      'running',
    ])
  })

  it('bad input, and names the remedy', async () => {
    const { admin: client } = setUp()
    const taken = createServer().listen(0)
    onTestFinished(() => void taken.close())
    await once(taken, 'listening')
    const twice = (context: Context) => Array.from({ length: 2 }).fill(controllerOf(context))
    const cases: [object, string][] = [
      [{ name: undefined }, 'option "name" is required'],
      [{ name: 'My Operator' }, 'option "name" must be a Lease name'],
      [{ controllers: [] }, 'option "controllers" must be a function'],
      [{ controllers: controllerOf }, 'must return an array of one or more different Controllers, got an object'],
      [{ controllers: () => [] }, 'got an empty one'],
      [{ controllers: () => [undefined] }, 'item 0 is undefined'],
      [{ controllers: twice }, 'item 1 is a repetition'],
      [{ port: '8080' }, 'option "port" must be a whole number from 0 to 65535, got "8080"'],
      [{ port: (taken.address() as { port: number }).port }, 'EADDRINUSE'],
      [{ logger: { ...console, child() {}, transports: [] } }, 'wrap winston or console'],
      [{ shards: 1.5 }, 'option "shards" must be a whole number from 1 to 128'],
      [{ host: '' }, 'option "host" must be an address'],
      [{ logger: console }, 'option "logger" must be an object with the methods debug, info, warn, error and child'],
      [{ metrics: 'up 1' }, 'option "metrics" must be a function'],
      [{ readyChecks: [() => {}] }, 'option "readyChecks" must be an object whose every value is a function'],
      [{ readyChecks: { database: true } }, 'option "readyChecks" must be an object whose every value is a function'],
      [{ onLeader: {} }, 'option "onLeader" must be a function'],
      [{ leaderElection: 'false' }, 'option "leaderElection" must be an object or false'],
      [{ leaderElection: { leaseDuration: 1 } }, 'did you mean "leaseDurationMs"?'],
      [{ leaderElection: { namespace: 'a/b' } }, 'option "namespace" must be the name of a namespace'],
      [{ leaderElection: { renewDeadlineMs: 60_000 } }, 'leaseDurationMs must be greater than renewDeadlineMs'],
      [{ shard: 2 }, 'did you mean "shards"?'],
    ]
    for (const [options, message] of cases) {
      await expect(runOperator({ name: 'op', client, ...withOptions(), ...options })).rejects.toThrow(message)
    }
  })
})

describe('probes', () => {
  it('are not ready before the sync, and ready for a leader and a standby', async () => {
    const { cluster, clock, serve } = setUp()
    const slow = cluster.connect()
    slow.intercept = () => new Promise(() => {})
    const replicas = [await serve(withOptions()), await serve(withOptions()), await serve(withOptions(), slow)]
    await clock.step(5000)
    expect(await Promise.all(replicas.flatMap(({ get }) => [get('/healthz'), get('/readyz?verbose')]))).toEqual([
      ...Array.from({ length: 4 }, () => '200 ok\n'),
      '200 ok\nthe sources have not synced yet\n',
      '503 failed\nthe sources have not synced yet\n',
    ])
    expect(await replicas[0]!.get('/')).toMatch(/^404/)
  })

  it('listen only on the host', async () => {
    const { serve } = setUp()
    const listen = vi.spyOn(Server.prototype, 'listen')
    onTestFinished(() => listen.mockRestore())
    await serve({ host: '127.0.0.1', ...withOptions() })
    expect((listen.mock.contexts.at(-1) as Server).address()).toMatchObject({ address: '127.0.0.1' })
  })

  it('fail while a watch is refused', async () => {
    const { server, clock, serve } = setUp()
    const { replica, get } = await serve(withOptions())
    replica.process.intercept = forbid('watch', 'configmaps')
    server.control.dropWatches()
    await clock.step(2000)
    for (const path of ['/healthz', '/readyz']) {
      expect(await get(path)).toMatch(
        /^503 failed\ncontroller configmaps: the watch of configmaps .* cannot watch resource/,
      )
    }
    expect(await get('/livez')).toMatch(/^200 ok\n.*cannot watch resource/)
    replica.process.intercept = undefined
    await clock.step(40_000)
    expect(await get('/readyz')).toBe('200 ok\n')
  })

  it('fail while a reconcile outlives the default timeout [slow]', async () => {
    const { clock, create, serve } = setUp()
    await create('a')
    const { get } = await serve(withOptions({ reconcile: () => new Promise(() => {}) }))
    expect(await get('/healthz')).toBe('200 ok\n')
    await clock.step(300_000)
    expect(await get('/healthz')).toMatch(/^503 .*the reconcile of default\/a has timed out/s)
    expect(await get('/livez')).toMatch(/^503/)
    expect(await get('/metrics')).toContain('controller_runtime_reconcile_timeouts_total{controller="configmaps"} 1')
  })

  it('fail while reconciles wait for a watch that has stalled', async () => {
    const { cluster, clock, server, serve, run } = setUp()
    const process = cluster.connect()
    const { get } = await serve(withOptions(), process)
    process.intercept = ({ url, method }) =>
      method === 'GET' && url.includes('configmaps') ? new Promise(() => {}) : undefined
    server.control.freeze({ resource: 'configmaps' })
    await run(mapsOf(process.kube).create({ metadata: { name: 'a' } }))
    await run(mapsOf(process.kube).create({ metadata: { name: 'b' } }))
    server.control.deliver(1, { resource: 'configmaps' })
    await clock.step(31_000)
    expect(await get('/healthz')).toMatch(/^503 .*reconciles have waited 31 s for the session's writes/s)
    expect(await get('/livez')).toMatch(/^200/)
  })

  it('fail while a reconcile that ignores its signal keeps a shard from moving [slow]', async () => {
    const { cluster, clock, create, serve } = setUp()
    for (const name of ['a', 'b', 'c', 'd']) await create(name)
    const { get } = await serve({
      shards: 2,
      ...withOptions({ concurrency: 4, reconcile: () => new Promise(() => {}) }),
    })
    startReplica(cluster, { shards: 2, ...withOptions() })
    await clock.step(19_000)
    expect(await get('/healthz')).toBe('200 ok\n')
    await clock.step(6000)
    expect(await get('/healthz')).toMatch(/^503 failed\nshard \d has stopped, because the reconcile of default/)
    expect(await get('/livez')).toMatch(/^503/)
  })

  it('keep a standby alive during an outage', async () => {
    const { cluster, server, clock, serve } = setUp()
    startReplica(cluster, withOptions())
    await clock.step(1000)
    const { replica, get } = await serve(withOptions())
    replica.process.intercept = breakConnection
    server.control.dropWatches()
    await clock.step(60_000)
    expect(await get('/healthz')).toMatch(/^503/)
    expect(await get('/livez')).toMatch(/^200/)
  })

  it('fail liveness if a source has stopped', async () => {
    const { serve } = setUp()
    const controllers = vi.fn(withOptions().controllers)
    const { get } = await serve({ controllers })
    await controllers.mock.calls[0]![0].cache.close()
    expect(await get('/livez')).toMatch(/^503 .*has stopped/s)
  })

  it('fail only readiness while a reconcile lacks a permission', async () => {
    const { cluster, clock, create, serve } = setUp()
    const process = cluster.connect()
    const reconcile = async () => void (await secretsOf(process.kube).create({ metadata: { name: 'child' } }))
    process.intercept = forbid('create', 'secrets')
    await create('a')
    const { get } = await serve(withOptions({ reconcile }), process)
    expect([await get('/healthz'), await get('/readyz')]).toEqual([
      expect.stringMatching(/^200/),
      expect.stringMatching(/^503 .*missing for default\/a: .*cannot create resource "secrets"/s),
    ])
    process.intercept = undefined
    await clock.step(5000)
    expect(await get('/readyz')).toBe('200 ok\n')
  })
})

it("/metrics has controller-runtime's names, and separate series for controllers of one name", async () => {
  const { create, serve } = setUp()
  await create('a')
  const reconcile = vi.fn(async () => ({ requeueAfterMs: 60_000 })).mockRejectedValueOnce(new Error('failed'))
  const { get } = await serve({
    controllers: (context) => [controllerOf(context), controllerOf(context, { reconcile, concurrency: 3 })],
  })
  expect((await get('/metrics')).split('\n')).toEqual(
    expect.arrayContaining([
      'controller_runtime_reconcile_total{controller="configmaps",result="success"} 1',
      'controller_runtime_reconcile_total{controller="configmaps",result="error"} 0',
      'controller_runtime_reconcile_total{controller="configmaps-2",result="error"} 1',
      'controller_runtime_reconcile_total{controller="configmaps-2",result="requeue_after"} 1',
      'controller_runtime_reconcile_errors_total{controller="configmaps-2"} 1',
      'controller_runtime_reconcile_time_seconds_count{controller="configmaps-2"} 2',
      'controller_runtime_max_concurrent_reconciles{controller="configmaps-2"} 3',
      'controller_runtime_active_workers{controller="configmaps"} 0',
      'workqueue_depth{name="configmaps",controller="configmaps",priority="0"} 0',
      'workqueue_adds_total{name="configmaps-2",controller="configmaps-2"} 2',
      'workqueue_retries_total{name="configmaps-2",controller="configmaps-2"} 1',
      'workqueue_queue_duration_seconds_count{name="configmaps",controller="configmaps"} 1',
      'leader_election_master_status{name="op"} 1',
      'rest_client_requests_total{code="201",method="POST",host="kube.test"} 1',
      'freshread_cache_reads_total{resource="configmaps",outcome="fromMemory",reason=""} 3',
      'freshread_events_dropped_total 0',
      expect.stringMatching(/^process_resident_memory_bytes \d+/),
    ]),
  )
})

it('limits retries by default', async () => {
  const { cluster, server, clock, run } = setUp()
  const names = Array.from({ length: 200 }, (_, index) => `o${index}`)
  await run(server.load(names.map((name) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }))))
  const reconcile = vi.fn(() => Promise.reject(new Error('failed')))
  startReplica(cluster, withOptions({ reconcile }))
  await clock.step(3000)
  expect(reconcile).toHaveBeenCalledTimes(200 + 100 + 29)
})
