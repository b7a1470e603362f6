import { expect, it } from 'vitest'
import { setup } from '../../test/cacher-setup.ts'
import { cacherMetrics } from './metrics.ts'
import { FeatureGates } from '../features/feature-gates.ts'
import { MetricsRegistry } from '../metrics/registry.ts'

const gr = { group: 'apps', resource: 'deployments' }

/** Upper bounds of a histogram's buckets as they are exposed. */
function bounds(registry: MetricsRegistry, name: string): number[] {
  const lines = registry.toText().matchAll(new RegExp(`^${name}_bucket\\{.*le="([^"]+)"`, 'gm'))
  return [...lines].map(([, le]) => Number(le === '+Inf' ? Infinity : le))
}

it.each<[string, number[], (metrics: ReturnType<typeof cacherMetrics>) => void]>([
  [
    'apiserver_watch_cache_read_wait_seconds',
    [0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3],
    (metrics) => metrics.readWait.observe(1),
  ],
  [
    'apiserver_watch_cache_initialization_duration_seconds',
    [0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 180, 600],
    (metrics) => metrics.initializationDuration.observe(1),
  ],
  [
    'apiserver_watch_events_dispatch_duration_seconds',
    [0.0001, 0.0005, 0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5],
    (metrics) => metrics.dispatchDuration.total.observe(1),
  ],
])('gives %s the same buckets as kube-apiserver', (name, expected, observe) => {
  const registry = new MetricsRegistry()
  observe(cacherMetrics(registry, gr))
  expect(bounds(registry, name)).toEqual([...expected, Infinity])
})

it('counts a wait of exactly three seconds in the last finite bucket, and a longer one in +Inf', () => {
  const registry = new MetricsRegistry()
  const { readWait } = cacherMetrics(registry, gr)
  readWait.observe(3)
  readWait.observe(3.001)
  const series = 'apiserver_watch_cache_read_wait_seconds_bucket{group="apps",resource="deployments"'
  expect(registry.toText()).toContain(`${series},le="3"} 1\n`)
  expect(registry.toText()).toContain(`${series},le="+Inf"} 2\n`)
})

it('exposes the last 15 digits of the resourceVersion', async () => {
  const at = await setup()
  at.delegator.cacher.watchCache.updateResourceVersion(1e15 + 7)
  expect(at.metrics.toText()).toContain('apiserver_watch_cache_resource_version{group="",resource="configmaps"} 7\n')
  await at.close()
})

it("exposes every series under upstream's name, with a description", () => {
  const registry = new MetricsRegistry()
  const metrics = cacherMetrics(registry, gr, new FeatureGates({ emulatedVersion: '1.38' }))
  const { eventsReceived, eventsDispatched, initializations, initializationErrors, initEvents } = metrics
  const { capacityIncrease, capacityDecrease, terminatedWatchers, filteredEvents } = metrics
  const { current, total, skippedEvents } = metrics.stalls!
  const counters = [eventsReceived, eventsDispatched, initializations, initializationErrors, initEvents]
  for (const counter of [...counters, capacityIncrease, capacityDecrease, terminatedWatchers, filteredEvents])
    counter.inc()
  for (const gauge of [metrics.resourceVersion, metrics.capacity, metrics.shardedWatches, current]) gauge.set(1)
  for (const histogram of [metrics.readWait, metrics.initializationDuration, metrics.dispatchDuration.total])
    histogram.observe(1)
  for (const counter of [total, skippedEvents]) counter.inc()
  metrics.consistentRead(true, 'false')
  metrics.consistencyCheck('success')
  const described = Array.from(registry.toText().matchAll(/^# HELP (\w+) \[\w+\] \w/gm), ([, name]) => name)
  expect(described.sort()).toEqual([
    'apiserver_init_events_total',
    'apiserver_storage_consistency_checks_total',
    'apiserver_terminated_watchers_total',
    'apiserver_watch_cache_consistent_read_total',
    'apiserver_watch_cache_events_dispatched_total',
    'apiserver_watch_cache_events_received_total',
    'apiserver_watch_cache_initialization_duration_seconds',
    'apiserver_watch_cache_initialization_errors_total',
    'apiserver_watch_cache_initializations_total',
    'apiserver_watch_cache_read_wait_seconds',
    'apiserver_watch_cache_resource_version',
    'apiserver_watch_cache_stalled_watchers',
    'apiserver_watch_cache_watcher_skipped_events_total',
    'apiserver_watch_cache_watcher_stalls_total',
    'apiserver_watch_events_dispatch_duration_seconds',
    'apiserver_watch_filtered_events_total',
    'apiserver_watch_shards_total',
    'watch_cache_capacity',
    'watch_cache_capacity_decrease_total',
    'watch_cache_capacity_increase_total',
  ])
})
