import { array, assert, constantFrom, property } from 'fast-check'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import {
  BASE,
  CONFIG_MAPS,
  type Cluster,
  breakConnection,
  settle,
  startCluster,
} from '../../test/support/clusters/cluster.ts'
import { allowWarning } from '../../../../test/setup/warnings.ts'
import { byKey } from '../../test/support/by-key.ts'
import { type ConfigMap, clientOf } from '../../test/support/kube.ts'
import { Controller } from './controller.ts'
import type { CommonControllerOptions, Reconciler } from './options.ts'
import { Informer } from '../cache/informer.ts'
import type { KubeClient } from '../api/kube-client.ts'
import type { ResourceClient } from '../api/resource/resource-client.ts'

let cluster: Cluster
let kube: KubeClient
let maps: ResourceClient<ConfigMap>
let stop: AbortController
const run = <T>(promise: Promise<T>): Promise<T> => settle(cluster.clock, promise)

beforeEach(async () => {
  cluster = await startCluster()
  kube = clientOf(cluster)
  maps = kube.resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
  stop = new AbortController()
})
afterEach(async () => {
  stop.abort()
  await cluster.close()
})

const map = (name: string, more: Partial<ConfigMap> = {}): ConfigMap => ({
  ...more,
  metadata: { name, labels: { test: 'yes' }, ...more.metadata },
})

interface Started {
  readonly controller: Controller<ConfigMap>
  readonly informer: Informer<ConfigMap>
  readonly running: Promise<void>
  readonly errors: unknown[]
}

interface Setup extends CommonControllerOptions<ConfigMap> {
  readonly informer?: Informer<ConfigMap>
  /** Receives each key, whether its object exists or not. */
  readonly reconcile?: Reconciler<string>
}

async function start(setup: Setup): Promise<Started> {
  const { informer = new Informer(maps, { labelSelector: 'test=yes' }), reconcile = async () => {}, ...options } = setup
  const controller = new Controller({ ...options, for: informer, ...byKey(reconcile) })
  const errors: unknown[] = []
  controller.on('error', (error) => errors.push(error))
  const running = controller.run({ signal: stop.signal })
  await run(informer.whenSynced())
  return { controller, informer, running, errors }
}

describe('a controller', () => {
  it('runs once for each object that is there or changes', async () => {
    for (const name of ['a', 'b']) await run(maps.create(map(name)))
    const keys: string[] = []
    const { running } = await start({ reconcile: async (key) => void keys.push(key) })
    await cluster.clock.step(1000)
    expect(keys).toEqual(['default/a', 'default/b'])
    await run(maps.patch('a', { data: { k: '1' } }))
    await run(maps.delete('b'))
    await cluster.clock.step(1000)
    expect(keys.slice(2)).toEqual(['default/a', 'default/b'])
    stop.abort()
    await run(running)
    await run(maps.patch('a', { data: { k: '2' } }))
    await cluster.clock.step(1000)
    expect(keys).toHaveLength(4)
  })

  it('reconciles only changes into, within and out of its filter', async () => {
    const keys: string[] = []
    await start({ filter: ({ data }) => data?.['on'] === 'yes', reconcile: async (key) => void keys.push(key) })
    await run(maps.create(map('a')))
    for (const on of ['yes', 'no', 'never']) await run(maps.patch('a', { data: { on } }))
    expect(keys).toEqual(['default/a', 'default/a'])
  })

  it('does not run again before its informer has seen what the last run wrote', async () => {
    await run(maps.create(map('a', { data: { wanted: '3' } })))
    cluster.kube.control.lag(800)
    const informer = new Informer(maps, { labelSelector: 'test=yes' })
    const made: string[] = []
    // Counts in the store what it has made, as a ReplicaSet does; a store from the past would have it make more.
    const { controller, errors } = await start({
      informer,
      async reconcile(key) {
        if (key !== 'default/a') return
        const have = informer.store.list().filter(({ metadata }) => metadata.name !== 'a').length
        for (let i = have; i < 3; i++) {
          const { metadata } = await maps.create({ metadata: { generateName: 'made-', labels: { test: 'yes' } } })
          made.push(metadata.name!)
        }
      },
    })
    for (let i = 0; i < 20; i++) {
      controller.enqueue('default/a')
      await cluster.clock.step(100)
    }
    await cluster.clock.step(5000)
    expect(errors).toEqual([])
    expect(made).toHaveLength(3)
  })

  it('makes nothing twice, whatever breaks [slow]', async () => {
    allowWarning('is unreachable')
    const steps = array(constantFrom('want', 'lag', 'no lag', 'drop', 'restart', 'lose', 'refuse', 'delete', 'time'), {
      minLength: 3,
      maxLength: 20,
    })
    const made = (): ConfigMap[] => informer.store.list().filter(({ metadata }) => metadata.name !== 'a')
    let informer: Informer<ConfigMap>
    await assert(
      property(steps, async (script) => {
        stop.abort()
        await cluster.close()
        cluster = await startCluster()
        stop = new AbortController()
        maps = clientOf(cluster).resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
        await run(maps.create(map('a')))
        informer = new Informer(maps, { labelSelector: 'test=yes' })
        let wanted = 1
        const tooMany: number[] = []
        const { controller } = await start({
          informer,
          async reconcile(key) {
            if (key !== 'default/a') return
            for (let i = made().length; i < wanted; i++) {
              await maps.create({ metadata: { generateName: 'made-', labels: { test: 'yes' } } })
            }
          },
        })
        informer.on('add', () => void (made().length > wanted && tooMany.push(made().length)))
        informer.on('delete', () => controller.enqueue('default/a')).on('error', () => {})
        for (const step of script) {
          const { control } = cluster.kube
          if (step === 'want') wanted++
          else if (step === 'lag' || step === 'no lag') control.lag(step === 'lag' ? 900 : 0)
          else if (step === 'drop') control.dropWatches()
          else if (step === 'restart') await run(control.restart())
          else if (step === 'lose' || step === 'refuse') {
            // Of a write that is done the answer may be lost.
            cluster.instead.push(async (request) => {
              if (step === 'lose') await cluster.kube.fetch(request)
              return breakConnection()
            })
          } else if (step === 'delete' && made()[0]) {
            const { metadata } = made()[0]!
            await run(cluster.kube.fetch(new Request(`${BASE}${CONFIG_MAPS}/${metadata.name}`, { method: 'DELETE' })))
          }
          controller.enqueue('default/a')
          await cluster.clock.step(300)
        }
        await cluster.clock.step(60_000)
        expect(made()).toHaveLength(wanted)
        expect(tooMany).toEqual([])
      }),
      { numRuns: 15 },
    )
  })

  it('waits for its deletes too, which have no version', async () => {
    for (const name of ['a', 'b']) await run(maps.create(map(name)))
    const informer = new Informer(maps, { labelSelector: 'test=yes' })
    cluster.kube.control.lag(800)
    const seen: boolean[] = []
    const { controller } = await start({
      informer,
      async reconcile(key) {
        if (key !== 'default/a') return
        seen.push(!!informer.store.get('b', 'default'))
        if (informer.store.get('b', 'default')) await maps.delete('b')
      },
    })
    for (let i = 0; i < 10; i++) {
      controller.enqueue('default/a')
      await cluster.clock.step(100)
    }
    await cluster.clock.step(5000)
    expect(seen[0]).toBe(true)
    expect(seen.slice(1)).not.toContain(true)
    expect(seen.length).toBeGreaterThan(1)
  })

  it('with independentKeys, works on others while a key waits for its writes', async () => {
    for (const name of ['a', 'b']) await run(maps.create(map(name)))
    const { informer } = await start({})
    await cluster.clock.step(1000)
    cluster.kube.control.freeze()
    const keys: string[] = []
    const second = new Controller({
      for: informer,
      independentKeys: true,
      ...byKey(async (key) => {
        keys.push(key)
        if (key.endsWith('a')) await maps.patch('a', { data: { k: '1' } })
      }),
    })
    void second.run({ signal: stop.signal })
    await cluster.clock.step(1000)
    second.enqueue('default/a')
    second.enqueue('default/b')
    await cluster.clock.step(1000)
    expect(keys).toEqual(['default/a', 'default/b', 'default/b'])
  })

  it('tries again what fails, each time later, and from the beginning after a success', async () => {
    await run(maps.create(map('a')))
    const at: number[] = []
    const failures: number[] = []
    const { errors } = await start({
      baseDelayMs: 100,
      maxDelayMs: 400,
      async reconcile(_, context) {
        at.push(cluster.clock.now())
        failures.push(context.failures)
        if (at.length < 6) throw new Error(`try ${at.length}`)
      },
    })
    await cluster.clock.step(5000)
    expect(at.slice(1).map((time, i) => Math.round(time - at[i]!))).toEqual([100, 200, 400, 400, 400])
    expect(failures).toEqual([0, 1, 2, 3, 4, 5])
    expect(errors).toHaveLength(5)
  })

  it('never works on a key twice at a time, but on several keys', async () => {
    for (const name of ['a', 'b', 'c']) await run(maps.create(map(name)))
    const working = new Set<string>()
    let most = 0
    const { controller, errors } = await start({
      concurrency: 2,
      async reconcile(key) {
        if (working.has(key)) throw new Error(`${key} twice`)
        working.add(key)
        most = Math.max(most, working.size)
        await new Promise<void>((resolve) => void cluster.clock.setTimeout(resolve, 50))
        working.delete(key)
      },
    })
    for (let i = 0; i < 50; i++) {
      for (const name of ['a', 'b', 'c']) controller.enqueue(`default/${name}`, i % 3)
      await cluster.clock.step(10)
    }
    expect(errors).toEqual([])
    expect(most).toBe(2)
  })

  it('reconciles the owner of what changes, and whom a source names', async () => {
    const owner = await run(maps.create(map('a')))
    const secrets = kube.resource<ConfigMap>('v1', 'secrets', { namespace: 'default' })
    const keys: string[] = []
    const informer = new Informer(maps, { labelSelector: 'test=yes' })
    void new Controller({ for: informer, ...byKey(async (key) => void keys.push(key)) })
      .owns(new Informer(secrets))
      .watches(new Informer(kube.resource('v1', 'namespaces')), () => ['x/y'])
      .run({ signal: stop.signal })
    await cluster.clock.step(1000)
    expect(new Set(keys)).toEqual(new Set(['default/a', 'x/y']))
    keys.length = 0
    const reference = { apiVersion: 'v1', kind: 'ConfigMap', name: 'a', uid: owner.metadata.uid, controller: true }
    for (const uid of [owner.metadata.uid, 'another']) {
      const metadata = { name: `s-${uid}`, ownerReferences: [{ ...reference, uid }] }
      await run(secrets.create({ metadata }))
    }
    await cluster.clock.step(1000)
    expect(keys).toEqual(['default/a', 'default/a'])
  })

  it('runs again when asked to, and leaves no timer when it ends', async () => {
    await run(maps.create(map('a')))
    const idle = cluster.clock.pendingTimers
    let runs = 0
    const { running } = await start({
      reconcile: async () => {
        runs++
        return { requeueAfterMs: 1000 }
      },
    })
    await cluster.clock.step(3500)
    expect(runs).toBe(4)
    stop.abort()
    await run(running)
    await cluster.clock.step(2000)
    expect(runs).toBe(4)
    expect(cluster.clock.pendingTimers).toBeLessThanOrEqual(idle)
  })

  it('refuses wrong options by name', () => {
    const informer = new Informer(maps)
    const reconcile = async (): Promise<void> => {}
    expect(() => new Controller({ for: {} as never, reconcile })).toThrow('option "for"')
    expect(() => new Controller({ for: informer, reconcile: undefined as never })).toThrow('option "reconcile"')
    expect(() => new Controller({ for: informer, reconcile, concurrency: 0 })).toThrow('option "concurrency"')
    expect(() => new Controller({ for: informer, reconcile, concurency: 2 } as never)).toThrow(
      'unknown option "concurency"',
    )
  })
})

describe("the session's earlier writes", () => {
  it('gives each of 200 keys the next free number', async () => {
    const numbers = new Set<number>()
    const { controller, informer } = await start({
      async reconcile(key) {
        if (!key.startsWith('parent/')) return
        numbers.add(informer.store.size)
        await maps.create({ metadata: { generateName: 'child-', labels: { test: 'yes' } } })
      },
    })
    cluster.kube.control.lag(20)
    for (let i = 0; i < 200; i++) controller.enqueue(`parent/${i}`)
    while (controller.pendingKeys().length > 0) await cluster.clock.step(100)
    expect([numbers.size, informer.store.size]).toEqual([200, 200])
  })

  it('waits for another caller, whose continuous writes do not starve it', async () => {
    await run(maps.create(map('a')))
    const seen: number[] = []
    const { controller, informer } = await start({
      filter: () => false,
      reconcile: async () => void seen.push(Number(informer.store.get('a', 'default')?.data?.['n'])),
    })
    cluster.kube.control.lag(100)
    for (let n = 0; n < 20; n++) {
      await maps.patch('a', { data: { n: String(n) } })
      if (n === 5) controller.enqueue('x/y')
      await cluster.clock.step(30)
    }
    expect(seen).toEqual([5])
  })

  it('stops during the wait without starting the reconcile', async () => {
    const keys: string[] = []
    const { controller, running } = await start({ reconcile: async (key) => void keys.push(key) })
    cluster.kube.control.freeze()
    await run(maps.create(map('a')))
    controller.enqueue('x/y')
    await cluster.clock.step(50)
    stop.abort()
    await running
    expect(keys).toEqual([])
  })
})

it('run() resolves only after the reconciles in flight', async () => {
  const finishers: (() => void)[] = []
  const { controller, informer, running } = await start({
    concurrency: 2,
    reconcile: () => new Promise<void>((resolve) => void finishers.push(resolve)),
  })
  for (const key of ['x/a', 'x/b', 'x/c']) controller.enqueue(key)
  await cluster.clock.step(10)
  stop.abort()
  for (const finish of finishers) {
    expect(await Promise.race([running, cluster.clock.step(10).then(() => informer.running)])).toBe(true)
    finish()
  }
  await running
  expect([finishers.length, informer.running]).toEqual([2, false])
})

describe('scheduling', () => {
  it.each([
    [0, 11],
    [-5, 11],
    [30 * 86_400_000, 1],
    [Infinity, 1],
    [NaN, 2],
  ])('with requeueAfterMs %d reconciles %i times in 10 ms', async (requeueAfterMs, expected) => {
    // Platform timers fire at once on overflow.
    const setTimer = cluster.clock.setTimeout.bind(cluster.clock)
    cluster.clock.setTimeout = (callback, ms) => setTimer(callback, ms < 2 ** 31 ? ms : 1)
    let runs = 0
    const { controller, errors } = await start({ reconcile: async () => (++runs < 100 ? { requeueAfterMs } : {}) })
    controller.enqueue('default/a')
    await cluster.clock.step(10)
    expect([runs, errors.length > 0]).toEqual([expected, Number.isNaN(requeueAfterMs)])
  })

  it('yields to the event loop while a key enqueues itself', async () => {
    let runs = 0
    const { controller } = await start({ reconcile: async (key) => void (++runs < 5000 && controller.enqueue(key)) })
    controller.enqueue('default/a')
    await new Promise((resolve) => setImmediate(resolve))
    expect(runs).toBeLessThan(5000)
    expect(controller.pendingKeys()).toEqual(['default/a'])
  })

  it('never shows a reconcile a half-applied relist', async () => {
    const sizes: number[] = []
    const { informer, controller } = await start({ reconcile: async () => void sizes.push(informer.store.size) })
    informer.stop()
    for (const name of ['a', 'b']) await run(maps.create(map(name)))
    informer.start()
    await cluster.clock.step(500)
    expect([sizes, controller.pendingKeys()]).toEqual([[2, 2], []])
  })

  it('holds a key while it cannot confirm its writes', async () => {
    await run(maps.create(map('a')))
    const sizes: number[] = []
    const { informer, controller } = await start({
      async reconcile(key) {
        if (key !== 'x/y' || sizes.push(informer.store.size) > 1) return
        await maps.deleteCollection()
        cluster.instead.push(() => new Response('', { status: 500 }))
        controller.enqueue(key)
      },
    })
    cluster.kube.control.lag(1000)
    controller.enqueue('x/y')
    await cluster.clock.step(3000)
    expect(sizes).toEqual([1, 0])
  })
})
