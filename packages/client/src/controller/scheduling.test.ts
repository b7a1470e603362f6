import { once } from 'node:events'
import { FakeClock } from '@freshread/core/testing'
import { array, assert, constantFrom, nat, property, tuple } from 'fast-check'
import { describe, expect, it, onTestFinished } from 'vitest'
import { item, manualServer, track } from '../../test/support/stubs/manual-server.ts'
import { Controller, Informer, type KubeObject, type ObjectControllerOptions } from '../index.ts'
import { WorkQueue } from './queue/work-queue.ts'

async function start(count: number, options: Partial<ObjectControllerOptions<KubeObject>>) {
  const server = manualServer(Array.from({ length: count }, (_, index) => item(`o${index}`, 5)))
  const stop = new AbortController()
  const keys: string[] = []
  const errors: unknown[] = []
  const controller = new Controller({
    for: new Informer(server.maps, { watchList: false }),
    ...options,
    async reconcile(object, context) {
      keys.push(object.metadata!.name!)
      return options.reconcile?.(object, context)
    },
  }).on('error', (error) => errors.push(error))
  const running = track(controller.run({ signal: stop.signal }))
  onTestFinished(() => stop.abort())
  await server.clock.step(0)
  return { ...server, controller, keys, errors, stop, running }
}

describe('timeoutMs', () => {
  it('aborts the signal, counts as a failure, and frees the worker but not the key', async () => {
    const { promise: hang, resolve: endHang } = withResolvers()
    const seen: [failures: number, signal: AbortSignal][] = []
    const { controller, clock, keys, errors } = await start(2, {
      timeoutMs: 1000,
      async reconcile({ metadata }, { failures, signal }) {
        if (metadata?.name !== 'o0') return
        seen.push([failures, signal])
        await hang
      },
    })
    await clock.step(999)
    expect([keys, controller.isReady()]).toEqual([['o0'], true])
    controller.enqueue('default/o0')
    await clock.step(60_000)
    expect([keys, controller.isReady(), errors]).toEqual([['o0', 'o1'], false, [seen[0]![1].reason]])
    expect(String(errors[0])).toBe('TimeoutError: Timed out after 1000 ms waiting for the reconcile of default/o0')

    endHang()
    await clock.step(5000)
    expect([seen.map(([failures, { aborted }]) => [failures, aborted]), controller.isReady()]).toEqual([
      [
        [0, true],
        [1, false],
      ],
      true,
    ])
  })

  it('aborts the signal of a running reconcile on stop, but not that of one that has ended', async () => {
    const signals: AbortSignal[] = []
    const { stop } = await start(2, {
      timeoutMs: 1000,
      async reconcile(_, { signal }) {
        if (signals.push(signal) === 2) await once(signal, 'abort')
      },
    })
    stop.abort()
    expect(signals.map(({ aborted }) => aborted)).toEqual([false, true])
  })

  it('ends run() despite a hang, and keeps its key out of the next run', async () => {
    const { promise: hang, resolve: endHang } = withResolvers()
    const { controller, clock, keys, stop, running } = await start(1, { timeoutMs: 1000, reconcile: () => hang })
    stop.abort()
    await clock.step(1000)
    expect(running.state).toBe('resolved')
    const again = new AbortController()
    onTestFinished(() => again.abort())
    void controller.run({ signal: again.signal })
    await clock.step(5000)
    expect(keys).toEqual(['o0'])
    endHang()
    await clock.step(0)
    expect(keys).toEqual(['o0', 'o0'])
  })
})

it.each([
  [0, 900],
  [0.999, 1100],
])(
  'resyncMs with the random number %d runs each object again after %i ms, until it is deleted',
  async (random, periodMs) => {
    const missing: string[] = []
    const { kube, clock, keys, send } = await start(0, {
      resyncMs: 1000,
      predicate: (_, before) => !before,
      reconcileMissing: async (key) => void missing.push(key),
    })
    Object.assign(kube.session.options, { random: () => random })
    await send('ADDED', item('a', 11))
    await clock.step(periodMs - 1)
    expect(keys).toEqual(['a'])
    await clock.step(periodMs + 1)
    expect(keys).toEqual(['a', 'a', 'a'])
    await send('DELETED', item('a', 12))
    await clock.step(5000)
    expect([keys.length, missing]).toEqual([3, []])
  },
)

it('resyncMs follows the filter, even through changes that the predicate skips', async () => {
  const { clock, keys, send } = await start(0, {
    resyncMs: 1000,
    predicate: (_, before) => !before,
    filter: ({ metadata }) => metadata?.labels?.['app'] === 'web',
  })
  await send('ADDED', item('leaves', 11))
  await send('ADDED', item('joins', 12, { labels: {} }))
  await send('MODIFIED', item('leaves', 13, { labels: {} }))
  await send('MODIFIED', item('joins', 14))
  await clock.step(2500)
  expect(keys).toEqual(['leaves', 'joins', 'joins'])
})

it.each(['o0', '/o0'])("treats %s as the object's own key, and leaves other keys unchanged", async (key) => {
  const { promise: hang, resolve: endHang } = withResolvers()
  const missing: string[] = []
  const reconcileMissing = async (other: string) => void missing.push(other)
  const { controller, clock, keys } = await start(1, { concurrency: 2, reconcile: () => hang, reconcileMissing })
  for (const each of [key, 'singleton']) controller.enqueue(each)
  await clock.step(0)
  expect([keys, missing]).toEqual([['o0'], ['singleton']])
  endHang()
  await clock.step(0)
  expect(keys).toEqual(['o0', 'o0'])
})

it('yields to the event loop between reconciles that only compute', async () => {
  const { kube, clock, controller, keys } = await start(10, {})
  let now = clock.now()
  let ranBeforeTurn = 0
  Object.assign(kube.session.options.clock, { monotonic: () => now })
  controller.on('reconciled', () => (now += 15))
  for (const name of keys.splice(0)) controller.enqueue(`default/${name}`)
  setImmediate(() => (ranBeforeTurn = keys.length))
  await controller.whenIdle()
  expect([ranBeforeTurn, keys.length]).toEqual([2, 10])
})

it.each([0, 10])('a change goes ahead of the start-up backlog, with debounceMs %i', async (debounceMs) => {
  const reconcile = () => new Promise<void>((resolve) => test.then(({ clock }) => clock.setTimeout(resolve, 100)))
  const test = start(200, { debounceMs, reconcile })
  const { clock, keys, send } = await test
  await clock.step(10)
  await send('ADDED', item('new', 11))
  await send('MODIFIED', item('o150', 12))
  await clock.step(300)
  expect(keys).toEqual(['o0', 'new', 'o150', 'o1'])
})

it.each([
  [undefined, 2000],
  [10, 200 + 100 + 29],
])('with retriesPerSecond %s, 200 failing keys run %i times in 3 s', async (retriesPerSecond, expected) => {
  const { clock, keys, send } = await start(200, {
    ...(retriesPerSecond && { retriesPerSecond }),
    reconcile: () => Promise.reject(new Error('failed')),
  })
  await clock.step(3000)
  expect(keys).toHaveLength(expected)
  await send('MODIFIED', item('o199', 11))
  expect(keys.slice(expected)).toEqual(['o199'])
})

it('the queue loses no key, repeats none, and lets at most four overtake the backlog', async () => {
  const steps = array(tuple(constantFrom('normal', 'low', 'get', 'get', 'done', 'fail', 'time'), nat(9)), {
    maxLength: 150,
    size: 'max',
  })
  await assert(
    property(steps, async (script) => {
      const clock = new FakeClock()
      const queue = new WorkQueue(clock, { baseDelayMs: 10, maxDelayMs: 100 }, () => {})
      queue.limitRetries(0.1)
      const [owed, processing] = [new Set<string>(), new Set<string>()]
      let overtakes = 0
      const take = () => {
        const backlog = queue.depthOf('low')
        const key = queue.get()
        if (key === undefined) return
        overtakes = backlog > 0 && queue.depthOf('low') === backlog ? overtakes + 1 : 0
        expect([processing.has(key), overtakes <= 4]).toEqual([false, true])
        processing.add(key)
        owed.delete(key)
      }
      for (const [step, number] of script) {
        const key = String(number)
        if (step === 'get') take()
        else if (step === 'time') await clock.step(number * 10)
        else if (step === 'normal' || step === 'low') queue.add(key, step)
        else if (!processing.delete(key)) continue
        else if (step === 'fail') queue.addRateLimited(key)
        if (step === 'done' || step === 'fail') queue.done(key)
        if (['normal', 'low', 'fail'].includes(step)) owed.add(key)
      }
      for (const key of processing) queue.done(key)
      processing.clear()
      await clock.step(200_000)
      while (queue.depth > 0) take()
      expect([owed.size, clock.pendingTimers]).toEqual([0, 0])
    }),
    { seed: 1, numRuns: 100 },
  )
})

it.each(['timeoutMs', 'resyncMs', 'retriesPerSecond'])('refuses 0 for %s', (name) => {
  const options = { for: new Informer(manualServer().maps), reconcile: async () => {}, [name]: 0 }
  expect(() => new Controller(options)).toThrow(`option "${name}" must be a number greater than 0, or Infinity`)
})

function withResolvers() {
  let resolve!: () => void
  return { promise: new Promise<void>((given) => (resolve = given)), resolve }
}
