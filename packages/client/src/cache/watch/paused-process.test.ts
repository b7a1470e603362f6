import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { clientOf } from '../../../test/support/kube.ts'
import { PAUSES, pausableClock } from '../../../test/support/pausable-clock.ts'
import { type Clock, systemClock } from '../../lib/clock.ts'
import { KubeCache } from '../views/kube-cache.ts'

const EIGHT_HOURS_MS = 8 * 3_600_000

/** A live view whose watch has silently missed the ConfigMap `missed`. */
async function setUp(sessionClock?: Clock) {
  const cluster = await startCluster()
  const { clock, pause } = pausableClock(cluster.clock)
  const run = <T>(promise: Promise<T>) => settle(cluster.clock, promise)
  const kube = clientOf(cluster, { clock: sessionClock ?? clock })
  const cache = new KubeCache()
  onTestFinished(() => (cache.close(), cluster.close()))
  let isDropped = false
  cluster.instead.push(async (request) => {
    const response = await cluster.kube.fetch(request)
    const gateway = new TransformStream({ transform: (chunk, out) => void (isDropped || out.enqueue(chunk)) })
    return new Response(response.body!.pipeThrough(gateway), response)
  })
  const view = cache.of(kube.resource('v1', 'configmaps', { namespace: 'default' }))
  await run(view.waitForSession())
  isDropped = true
  const others = clientOf(cluster).resource('v1', 'configmaps', { namespace: 'default' })
  await run(others.create({ metadata: { name: 'missed' } }))
  cluster.sent.length = 0
  return { cluster, kube, view, pause, run }
}

describe.each(PAUSES)('after a %s', (kind) => {
  describe.each([60_000, EIGHT_HOURS_MS])('of %i ms', (ms) => {
    it('a view is not live, and reads from the server before any timer has fired', async () => {
      const { view, pause, run } = await setUp()
      pause(kind, ms)
      expect(view.connection).toBe('reconnecting')
      expect(await run(view.get('missed'))).toBeDefined()
    })

    it('a view catches up within a second, without a read', async () => {
      const { cluster, view, pause } = await setUp()
      pause(kind, ms)
      await cluster.clock.step(1000)
      expect(view.getSnapshot()).toMatchObject({ connection: 'live', items: [{ metadata: { name: 'missed' } }] })
      expect(cluster.sent.filter((url) => !url.includes('watch='))).toHaveLength(ms === EIGHT_HOURS_MS ? 1 : 0)
    })
  })

  it('reads stay with the server if the resumed watch has expired', async () => {
    const { cluster, view, pause, run } = await setUp()
    const expired = { type: 'ERROR', object: { kind: 'Status', code: 410, reason: 'Expired' } }
    cluster.instead.push(
      () => new Response(`${JSON.stringify(expired)}\n`),
      () => new Response(new ReadableStream()),
    )
    pause(kind, 120_000)
    await cluster.clock.step(2000)
    expect(await run(view.get('missed'))).toBeDefined()
  })

  it.each([
    [15_000, 'reconnecting'],
    [60_000, 'live'],
  ])('of %i ms during a Retry-After of 30 s, a view is %s', async (ms, connection) => {
    const { cluster, view, pause } = await setUp()
    const throttled = { type: 'ERROR', object: { kind: 'Status', code: 429, details: { retryAfterSeconds: 30 } } }
    cluster.instead.push(() => new Response(`${JSON.stringify(throttled)}\n`))
    // The first pause replaces the watch with the throttled one.
    pause(kind, 10_000)
    await cluster.clock.step(2000)
    pause(kind, ms)
    await cluster.clock.step(2000)
    expect(view.connection).toBe(connection)
  })

  it('a read with "as" is reviewed again', async () => {
    const { cluster, kube, view, pause, run } = await setUp()
    const as = kube.with({ impersonate: { user: 'jane' } })
    await run(view.list({ as }))
    pause(kind, 5000)
    await run(view.list({ as }))
    expect(cluster.sent.filter((url) => url.includes('accessreviews'))).toHaveLength(2)
  })

  it('of a few seconds, a view keeps its watch', async () => {
    const { cluster, pause } = await setUp()
    pause(kind, 8000)
    await cluster.clock.step(30_000)
    expect(cluster.sent).toEqual([])
  })
})

it('tolerates the slow timers of a hidden tab, but not its sleep', async () => {
  const { view, pause } = await setUp()
  vi.stubGlobal('document', { hidden: true })
  onTestFinished(() => void vi.unstubAllGlobals())
  pause('freeze', 60_000)
  expect(view.connection).toBe('live')
  pause('sleep', 60_000)
  expect(view.connection).toBe('reconnecting')
})

it.each([
  ['the system clock', systemClock],
  ['a clock that wraps it', { ...systemClock }],
])('stays live when a fake Date jumps ahead, on %s', async (_, clock) => {
  const { view } = await setUp(clock)
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + EIGHT_HOURS_MS })
  onTestFinished(() => void vi.useRealTimers())
  expect(view.connection).toBe('live')
})
