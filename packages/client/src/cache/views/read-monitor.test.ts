import { expect, it, onTestFinished, vi } from 'vitest'
import { startLoadedView } from '../../../test/support/clusters/loaded-view.ts'
import { item, manualServer, track } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { FreshReadSession, KubeCache, type KubeCacheOptions } from '../../index.ts'
import { delay } from '../../lib/clock.ts'
import { attachCacheMetrics } from '../../opentelemetry.ts'

async function setUp(options?: KubeCacheOptions) {
  const server = manualServer([item('a', 5)])
  // Without `waitMs`, a list would wait 25 s for a withheld write.
  const cache = new KubeCache({ waitMs: 1000, ...options })
  onTestFinished(() => cache.close())
  const view = cache.of(server.maps, { watchList: false })
  await view.waitForSession()
  await server.clock.step(0)
  server.takeRequests()
  const fallbacks: unknown[] = []
  cache.on('fallback', (event) => fallbacks.push([event.view === view, event.reason, event.waitedMs]))
  /** A write that the server has and the watch withholds. */
  const withhold = async (version: number) => {
    Object.assign(server.storage, { version, items: [item('a', version)] })
    await server.write(item('a', version))
  }
  return { ...server, cache, view, fallbacks, withhold }
}

it('counts each read under one outcome, in stats, events and metrics', async () => {
  const { cache, view, fallbacks, withhold, send, clock } = await setUp()
  const recorded: unknown[] = []
  const instrument = (value: number, attributes: object) => recorded.push([value, ...Object.values(attributes)])
  const meter = { createCounter: () => ({ add() {} }), createHistogram: () => ({ record: instrument }) }
  const detach = attachCacheMetrics(cache, { meterProvider: { getMeter: () => meter as never } })

  await view.get('a')
  await withhold(11)
  track(view.list())
  await clock.step(250)
  await send('MODIFIED', item('a', 11))
  await withhold(12)
  track(view.list())
  await clock.step(1000)
  detach()
  await view.get('a')

  expect(cache.stats()).toEqual({ fromMemory: 1, waited: 1, fromServer: 2 })
  expect(fallbacks).toEqual([
    [true, 'timeout', 1000],
    [true, 'stalled', 0],
  ])
  expect(recorded).toEqual([
    [0, 'configmaps', 'fromMemory'],
    [0.25, 'configmaps', 'waited'],
    [1, 'configmaps', 'fromServer', 'timeout'],
  ])
  expect(() => attachCacheMetrics({} as never)).toThrow('expected a KubeCache')
})

it('warns once when fallbacks persist, but not about a burst', async () => {
  const { view, withhold, clock, warnings, overrides } = await setUp()
  await withhold(11)
  // Without latency, each list of the burst would end before the next one's timer fires.
  const list = { metadata: { resourceVersion: '11' }, items: [item('a', 11)] }
  overrides.set('list', () => delay(clock, 10).then(() => Response.json(list)))
  for (let read = 0; read < 30; read++) track(view.list())
  await clock.step(1010)
  expect(warnings).toEqual([])
  overrides.clear()
  for (let read = 0; read < 30; read++) await view.list()
  expect(warnings).toEqual([expect.stringMatching(/configmaps \(v1\) keep going to the server \(reason: stalled\)/)])
})

it('warns once when an inline transform keeps opening watches', async () => {
  const { cache, maps, warnings } = await setUp()
  for (let app = 0; app < 6; app++) await cache.of(maps, { watchList: false, labelSelector: `app=${app}` }).list()
  expect(warnings).toEqual([])
  for (let read = 0; read < 20; read++) await cache.of(maps, { watchList: false, transform: () => {} }).list()
  expect(warnings).toEqual([expect.stringContaining('define the function once')])
})

it('replaces a watch that withholds a write, and then reads from memory again', async () => {
  const { view, withhold, clock, send, takeRequests } = await setUp()
  await withhold(11)
  track(view.get('a'))
  await clock.step(4999)
  expect(takeRequests()).toEqual(['get'])
  await clock.step(1)
  expect(takeRequests()).toEqual(['watch 10'])
  await send('MODIFIED', item('a', 11))
  expect([await view.get('a'), takeRequests()]).toEqual([item('a', 11), []])
})

it('does not treat the watch as stalled after a token with a version that the server has not reached', async () => {
  const { view, withhold, clock, takeRequests, fallbacks } = await setUp()
  const other = manualServer()
  await other.write(item('a', 999))
  const session = new FreshReadSession().fromToken(other.kube.session.toToken())
  track(view.get('a', { session }))
  await clock.step(10_000)
  expect(takeRequests()).toEqual(['get'])
  await withhold(11)
  track(view.get('a'))
  await clock.step(999)
  expect(fallbacks).toEqual([[true, 'timeout', 1000]])
})

it.each([
  ['a server error', () => statusResponse(501), 'live'],
  ['a refusal', () => statusResponse(403), 'reconnecting'],
])("after %s, a successful read ends the watch's backoff unless the watch was refused", async (_, fail, state) => {
  const { view, overrides, endWatch, clock, takeRequests } = await setUp({ maxDisconnectedMs: 0 })
  overrides.set('watch', fail)
  await endWatch()
  await clock.step(120_000)
  takeRequests()
  // Starts from a fresh backoff, after the session's own retries.
  while (takeRequests().length === 0) await clock.step(100)
  await clock.step(5000)
  overrides.clear()
  await view.list()
  await clock.step(0)
  expect(view.connection).toBe(state)
})

it.each([
  [0, 0],
  [1, 1],
])(
  'with maxDisconnectedMs: %i, reads while the watch reconnects cause %i warnings',
  async (maxDisconnectedMs, count) => {
    const warn = vi.fn()
    const { cluster, cache, view } = await startLoadedView({ session: { warn }, cache: { maxDisconnectedMs } })
    cluster.kube.control.dropWatches()
    await cluster.clock.step(0)
    await cluster.clock.step(10)
    for (let read = 0; read < 12; read++) await view.list()
    expect(cache.stats().fromServer).toBe(12)
    expect(warn).toHaveBeenCalledTimes(count)
  },
)
