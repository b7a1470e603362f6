import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { byKey } from '../../test/support/by-key.ts'
import { item, manualServer, track } from '../../test/support/stubs/manual-server.ts'
import { statusResponse } from '../../test/support/stubs/stub-client.ts'
import {
  Controller,
  type ControllerRunOptions,
  Informer,
  KubeCache,
  type KubeObject,
  type ObjectControllerOptions,
  type Reconciler,
  controllerReference,
} from '../index.ts'

function setUp(items: KubeObject[] = [], options: Partial<ObjectControllerOptions<KubeObject>> = {}) {
  const server = manualServer(items)
  const informer = new Informer(server.maps, { watchList: false })
  const keys: string[] = []
  const controller = new Controller({ for: informer, ...byKey(async (key) => void keys.push(key)), ...options })
  const start = async (runOptions: Partial<ControllerRunOptions> = {}, started = controller) => {
    const abort = new AbortController()
    const running = track(started.run({ signal: abort.signal, ...runOptions }))
    const stop = async () => {
      abort.abort()
      await server.clock.step(0)
    }
    onTestFinished(stop)
    await server.clock.step(0)
    return { running, stop }
  }
  return { ...server, informer, keys, controller, start }
}

const never = () => new Promise<void>(() => {})

it('enqueue() can delay a key, and pauseUntil() holds keys until every pause has ended', async () => {
  const { controller, start, clock, keys } = setUp()
  await start()
  controller.enqueue('/a', 100)
  await clock.step(99)
  expect(keys).toEqual([])
  controller.pauseUntil(new Promise((resolve) => clock.setTimeout(() => resolve(0), 10)))
  controller.pauseUntil(new Promise((_, reject) => clock.setTimeout(() => reject(new Error('failed')), 20)))
  await clock.step(19)
  expect([keys, controller.inspect()]).toEqual([[], { name: 'configmaps', queueDepth: 1, activeWorkers: 0 }])
  await clock.step(1)
  expect(keys).toEqual(['/a'])
})

it('reports a failure to warn and the diagnostics channel, and resets the count after a success', async () => {
  const error = new Error('failed')
  const reconcile = vi.fn(async () => {}).mockRejectedValueOnce(error)
  const { controller, start, clock, warnings } = setUp([item('a', 5)], { reconcile })
  const events: unknown[] = []
  const onPublished = (message: unknown) => void events.push(message)
  subscribe('freshread:reconcile:error', onPublished)
  onTestFinished(() => void unsubscribe('freshread:reconcile:error', onPublished))
  controller.on('reconciled', (key) => events.push(key)).on('finished', ({ failures }) => events.push(failures))
  await start()
  await clock.step(5)
  expect(events).toEqual([{ key: 'default/a', error }, 1, 'default/a', 0])
  expect(warnings).toEqual(['FreshRead: failed to reconcile default/a: Error: failed'])
})

it('treats an invalid requeueAfterMs as a failure', async () => {
  const { start, warnings } = setUp([item('a', 5)], { reconcile: async () => ({ requeueAfterMs: '5s' as never }) })
  await start()
  expect(warnings[0]).toContain('reconcile: option "requeueAfterMs" must be a number of milliseconds')
})

it('continues after yielding to the event loop, with more than 1,000 keys', async () => {
  const { controller, start, keys } = setUp()
  await start()
  for (let index = 0; index < 1100; index++) controller.enqueue(`/${index}`)
  await controller.whenIdle()
  expect(keys).toHaveLength(1100)
})

describe('stopping', () => {
  it.each(['resolves', 'rejects'])(
    'reports nothing for a reconcile that then %s, and starts no other',
    async (ending) => {
      const reconcile = vi.fn<Reconciler<KubeObject>>(async (_, { signal }) => {
        await new Promise((resolve) => signal.addEventListener('abort', resolve))
        if (ending === 'rejects') throw signal.reason
      })
      const { controller, start, warnings } = setUp([item('a', 5), item('b', 6)], { reconcile, independentKeys: true })
      const onFinished = vi.fn()
      controller.on('finished', onFinished)
      await (await start()).stop()
      expect([reconcile.mock.calls.length, onFinished.mock.calls, warnings]).toEqual([1, [], []])
    },
  )

  it('leaves a running informer running, without listeners, keys or timers of its own', async () => {
    const { controller, informer, kube, start, clock } = setUp([item('a', 5)], { debounceMs: 100 })
    await informer.start().whenSynced()
    const { stop, running } = await start()
    controller.enqueue('/b', 100)
    await stop()
    const listeners = [...informer.eventNames(), ...(kube.session.listenerCount('write') ? ['write'] : [])]
    expect([running.state, informer.running, listeners]).toEqual(['resolved', true, []])
    informer.stop()
    await clock.step(0)
    expect(clock.pendingTimers).toBe(0)
  })

  it('ends run() and whenIdle() before the sync, and allows another run', async () => {
    const { controller, start, overrides, keys } = setUp([item('a', 5)])
    overrides.set('list', () => new Promise(() => {}))
    const { stop, running } = await start()
    const idle = track(controller.whenIdle())
    expect((await start()).running.state).toBe('Controller: already running; await the previous run() first')
    await stop()
    expect([running.state, idle.state]).toEqual(['resolved', 'resolved'])
    overrides.clear()
    await start()
    expect(keys).toEqual(['default/a'])
  })

  it('rejects run() if its informer is stopped before the sync', async () => {
    const { informer, start, overrides, clock } = setUp()
    overrides.set('list', () => new Promise(() => {}))
    const { running } = await start()
    informer.stop()
    await clock.step(0)
    expect(running.state).toBe('The Informer of configmaps is stopped')
  })
})

describe('whenIdle', () => {
  it('names what it was waiting for', async () => {
    const { controller, start, clock } = setUp([item('a', 5)], { reconcile: never })
    const beforeRun = track(controller.whenIdle({ timeoutMs: 10 }))
    await clock.step(10)
    await start()
    const duringRun = track(controller.whenIdle({ timeoutMs: 10 }))
    await clock.step(10)
    expect([beforeRun.state, duringRun.state]).toEqual([
      expect.stringContaining('the controller configmaps to be idle (call run() first)'),
      expect.stringContaining('(default/a is pending)'),
    ])
  })

  it("waits for another client's write, and lists again after reconciling it", async () => {
    const { controller, start, storage, send, clock, keys, takeRequests } = setUp()
    await start()
    Object.assign(storage, { version: 11, items: [item('a', 11)] })
    const idle = track(controller.whenIdle())
    await clock.step(0)
    expect(idle.state).toBe('pending')
    await send('ADDED', item('a', 11))
    expect([idle.state, keys]).toEqual(['resolved', ['default/a']])
    expect(takeRequests().slice(2)).toEqual(['metadata list', 'metadata list'])
  })

  it('rejects if its list fails or times out, but resolves if the controller stops meanwhile', async () => {
    const { controller, start, overrides, clock } = setUp()
    const { stop } = await start()
    overrides.set('metadata list', () => statusResponse(403))
    await expect(controller.whenIdle()).rejects.toMatchObject({ code: 403 })
    overrides.set('metadata list', () => new Promise(() => {}))
    const waits = [track(controller.whenIdle({ timeoutMs: 10 })), track(controller.whenIdle())]
    await clock.step(10)
    await stop()
    expect(waits.map(({ state }) => state)).toEqual([expect.stringContaining('Timed out'), 'resolved'])
  })
})

describe('the wait for writes', () => {
  it('uses waitForSource instead of starting the informer, and retries it with backoff', async () => {
    const { informer, controller, start, clock, keys, requests } = setUp()
    const waitForSource = vi.fn(async () => {})
    await start({ waitForSource })
    expect([waitForSource.mock.calls, requests]).toEqual([[[informer]], []])
    informer.start()
    onTestFinished(() => informer.stop())
    waitForSource.mockRejectedValueOnce(new Error('behind')).mockRejectedValueOnce(new Error('behind'))
    controller.enqueue('/a')
    await clock.step(599)
    expect(keys).toEqual([])
    await clock.step(1)
    expect(keys).toEqual(['/a'])
  })

  it.each(['informer', 'view'])('absorbs changes to its key, and ends when the %s stops', async (kind) => {
    const { informer, maps, start, write, send, clock } = setUp()
    const cache = new KubeCache()
    const reconcile = vi.fn(async () => {})
    const source = kind === 'view' ? cache.of(maps, { watchList: false }) : informer
    const controller = new Controller({ for: source, reconcile })
    const onFinished = vi.fn()
    controller.on('finished', onFinished).on('error', () => {})
    await start({}, controller)
    await write(item('a', 12))
    await send('ADDED', item('a', 11))
    await send('MODIFIED', item('a', 12))
    expect(reconcile).toHaveBeenCalledTimes(1)
    await write(item('a', 14))
    await send('MODIFIED', item('a', 13))
    informer.stop()
    await cache.close()
    await clock.step(0)
    // A closed view fails the read of the object, so only the event shows that the wait has ended.
    expect(onFinished).toHaveBeenCalledTimes(2)
  })
})

it('reads each object of a view of all namespaces, and skips a missing one', async () => {
  const { maps, start, clock, warnings } = setUp([item('a', 5, { namespace: 'shop' }), item('b', 6)])
  const cache = new KubeCache()
  onTestFinished(() => cache.close())
  const seen: KubeObject[] = []
  const controller = new Controller({
    for: cache.of(maps.in(''), { watchList: false }),
    predicate: (object) => object?.metadata?.name === 'a',
    reconcile: async (object) => void seen.push(object),
  })
  await start({}, controller)
  controller.enqueue('shop/missing')
  await clock.step(0)
  expect([seen, warnings]).toEqual([[item('a', 5, { namespace: 'shop' })], []])
})

it('owns() finds a cluster-scoped owner until it is deleted', async () => {
  const owner = item('owner', 5, { namespace: undefined })
  const { controller, start, send, keys } = setUp([owner])
  const children = manualServer([item('orphan', 6)])
  controller.owns(new Informer(children.maps, { watchList: false }))
  await start()
  const owned = { ownerReferences: [controllerReference(owner)] }
  await children.send('ADDED', item('child', 11, owned))
  await send('DELETED', { ...owner, metadata: { ...owner.metadata, resourceVersion: '11' } })
  await children.send('DELETED', item('child', 12, owned))
  expect(keys).toEqual(['/owner', '/owner', '/owner'])
})

it('names bad input and the remedy', async () => {
  const { controller, informer } = setUp()
  const { signal } = new AbortController()
  const create = (options: object) => () => new Controller({ reconcile: never, ...options } as never)
  const calls: [() => unknown, string][] = [
    [create({}), 'option "for" is required'],
    [create({ for: [] }), 'Controller: option "for" must be an Informer, or a view'],
    [create({ informer }), 'unknown option "informer"; the options are for,'],
    [() => controller.owns('pods' as never), 'a source must be an Informer'],
    [
      () => controller.owns(informer, { predicate: true as never }),
      'Controller: option "predicate" must be a function',
    ],
    [() => controller.enqueue('/a', '1s' as never), 'Controller.enqueue: option "afterMs" must be'],
    [() => controller.whenIdle({ signal, skipDelays: 0 as never }), 'Controller.whenIdle: option "skipDelays" must be'],
    [() => controller.run({} as never), 'option "signal" is required'],
    [
      () => controller.run({ signal, waitForSource: true as never }),
      'Controller.run: option "waitForSource" must be a function',
    ],
  ]
  for (const [call, message] of calls) await expect((async () => call())()).rejects.toThrow(message)
})
