import type { GroupResource } from '../apimachinery/types.ts'
import type { FeatureGates } from '../features/feature-gates.ts'
import { storageListMetrics } from '../storage/list-metrics.ts'
import type {
  Counter,
  CounterSeries,
  Gauge,
  GaugeSeries,
  Histogram,
  HistogramSeries,
  MetricOptions,
  MetricsRegistry,
} from '../metrics/registry.ts'

/*
 * Metrics of the watch cache (`pkg/storage/cacher/metrics/metrics.go`). Registration is idempotent, so any number of
 * caches can share a registry.
 */

const groupResource = ['group', 'resource'] as const

/** The watch cache metrics of one resource. */
export interface CacherMetrics {
  readonly readWait: HistogramSeries
  consistentRead(success: boolean, fallback: 'true' | 'false' | 'skipped'): void
  readonly eventsReceived: CounterSeries
  readonly eventsDispatched: CounterSeries
  readonly resourceVersion: GaugeSeries
  readonly initializations: CounterSeries
  readonly initializationErrors: CounterSeries
  readonly initializationDuration: HistogramSeries
  readonly capacity: GaugeSeries
  readonly capacityIncrease: CounterSeries
  readonly capacityDecrease: CounterSeries
  readonly initEvents: CounterSeries
  readonly terminatedWatchers: CounterSeries
  readonly shardedWatches: GaugeSeries
  readonly filteredEvents: CounterSeries
  readonly dispatchDuration: {
    readonly storageToCache: HistogramSeries
    readonly cacheToWatcher: HistogramSeries
    readonly total: HistogramSeries
    /**
     * The time that an event spent in the cacher's queue and in the watcher's queue. These series exist from Kubernetes
     * 1.38. In earlier versions, both times are part of `cacheToWatcher`.
     */
    readonly queues?: { readonly cacher: HistogramSeries; readonly watcher: HistogramSeries }
  }
  /**
   * Metrics of slow watchers that are catching up from the event history. They exist only if the
   * `WatchCacheStallResume` feature gate is on.
   */
  readonly stalls?:
    | { readonly current: GaugeSeries; readonly total: CounterSeries; readonly skippedEvents: CounterSeries }
    | undefined
  consistencyCheck(status: 'success' | 'failure' | 'error'): void
  /** Records a list that was served from the cache. */
  listed(index: string, fetched: number, returned: number): void
}

/** Registers the watch cache metrics, and returns the series of one resource. */
export function cacherMetrics(registry: MetricsRegistry, gr: GroupResource, gates?: FeatureGates): CacherMetrics {
  return new ResourceMetrics(registry, gr, gates)
}

/** Looks up each metric series on first use, because most of a server's resources are never used. */
class ResourceMetrics implements CacherMetrics {
  readonly stalls: CacherMetrics['stalls']
  readonly #hasQueueStages: boolean
  readonly #all: ReturnType<typeof register>
  readonly #labels: { readonly group: string; readonly resource: string }
  #dispatchDuration: CacherMetrics['dispatchDuration'] | undefined

  constructor(registry: MetricsRegistry, { group, resource }: GroupResource, gates: FeatureGates | undefined) {
    this.#all = registry.shared(register)
    this.#labels = { group, resource }
    this.#hasQueueStages = gates?.isAtLeast('1.38') ?? false
    this.stalls = gates?.enabled('WatchCacheStallResume') ? stallMetrics(registry, this.#labels) : undefined
  }

  get readWait(): HistogramSeries {
    return this.#all.readWait.labels(this.#labels)
  }

  get eventsReceived(): CounterSeries {
    return this.#all.eventsReceived.labels(this.#labels)
  }

  get eventsDispatched(): CounterSeries {
    return this.#all.eventsDispatched.labels(this.#labels)
  }

  get resourceVersion(): GaugeSeries {
    return this.#all.resourceVersion.labels(this.#labels)
  }

  get initializations(): CounterSeries {
    return this.#all.initializations.labels(this.#labels)
  }

  get initializationErrors(): CounterSeries {
    return this.#all.initializationErrors.labels(this.#labels)
  }

  get initializationDuration(): HistogramSeries {
    return this.#all.initializationDuration.labels(this.#labels)
  }

  get capacity(): GaugeSeries {
    return this.#all.capacity.labels(this.#labels)
  }

  get capacityIncrease(): CounterSeries {
    return this.#all.capacityIncrease.labels(this.#labels)
  }

  get capacityDecrease(): CounterSeries {
    return this.#all.capacityDecrease.labels(this.#labels)
  }

  get initEvents(): CounterSeries {
    return this.#all.initEvents.labels(this.#labels)
  }

  get terminatedWatchers(): CounterSeries {
    return this.#all.terminatedWatchers.labels(this.#labels)
  }

  get shardedWatches(): GaugeSeries {
    return this.#all.shardedWatches.labels(this.#labels)
  }

  get filteredEvents(): CounterSeries {
    return this.#all.filteredEvents.labels(this.#labels)
  }

  get dispatchDuration(): CacherMetrics['dispatchDuration'] {
    return (this.#dispatchDuration ??= {
      storageToCache: this.#stage('storage_to_cache'),
      cacheToWatcher: this.#stage(this.#hasQueueStages ? 'watcher_to_client_handler' : 'cache_to_watcher'),
      ...(this.#hasQueueStages && {
        queues: { cacher: this.#stage('cacher_queue_latency'), watcher: this.#stage('watcher_queue_latency') },
      }),
      total: this.#stage('total'),
    })
  }

  #stage(stage: string): HistogramSeries {
    return this.#all.dispatchDuration.labels({ ...this.#labels, stage })
  }

  consistentRead(success: boolean, fallback: 'true' | 'false' | 'skipped'): void {
    this.#all.consistentReads.labels({ ...this.#labels, success: String(success), fallback }).inc()
  }

  consistencyCheck(status: 'success' | 'failure' | 'error'): void {
    this.#all.consistencyChecks.labels({ ...this.#labels, status }).inc()
  }

  listed(index: string, fetched: number, returned: number): void {
    this.#all.lists.record(this.#labels, 'watchcache', { index, fetched, evaluated: 0, returned })
  }
}

function stallMetrics(registry: MetricsRegistry, labels: Readonly<Record<string, string>>): CacherMetrics['stalls'] {
  const options = (name: string, help: string): MetricOptions => ({
    name: `apiserver_watch_cache_${name}`,
    help,
    labelNames: groupResource,
  })
  return {
    current: registry.gauge(options('stalled_watchers', 'Watchers that are catching up from history.')).labels(labels),
    total: registry.counter(options('watcher_stalls_total', "Overflows of a watcher's buffer.")).labels(labels),
    skippedEvents: registry
      .counter(options('watcher_skipped_events_total', 'Events that a watcher was already past.'))
      .labels(labels),
  }
}

function register(registry: MetricsRegistry) {
  const counter = (name: string, help: string): Counter => registry.counter({ name, help, labelNames: groupResource })
  const gauge = (name: string, help: string): Gauge => registry.gauge({ name, help, labelNames: groupResource })
  const histogram = (name: string, help: string, buckets: readonly number[]): Histogram =>
    registry.histogram({ name, help, labelNames: groupResource, buckets })
  return {
    consistentReads: registry.counter({
      name: 'apiserver_watch_cache_consistent_read_total',
      help: 'Consistent reads from the watch cache, by success and fallback to storage.',
      labelNames: ['group', 'resource', 'success', 'fallback'],
    }),
    dispatchDuration: registry.histogram({
      name: 'apiserver_watch_events_dispatch_duration_seconds',
      help: 'Seconds that an event spent on its way to a watcher, by stage.',
      labelNames: ['group', 'resource', 'stage'],
      buckets: [0.0001, 0.0005, 0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5],
    }),
    consistencyChecks: registry.counter({
      name: 'apiserver_storage_consistency_checks_total',
      help: 'Comparisons of the watch cache with its storage, by outcome.',
      labelNames: ['group', 'resource', 'status'],
    }),
    lists: storageListMetrics(registry),
    readWait: histogram(
      'apiserver_watch_cache_read_wait_seconds',
      'Seconds that reads waited for the watch cache to become fresh enough, whether it did or not.',
      [0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3],
    ),
    eventsReceived: counter(
      'apiserver_watch_cache_events_received_total',
      'Events that the watch cache received from storage.',
    ),
    eventsDispatched: counter(
      'apiserver_watch_cache_events_dispatched_total',
      'Items that the watch cache has handed on to its watchers, new resource versions without a change included.',
    ),
    resourceVersion: gauge(
      'apiserver_watch_cache_resource_version',
      'Resource version that the watch cache has reached, modulo 10^15.',
    ),
    initializations: counter(
      'apiserver_watch_cache_initializations_total',
      'How often the watch cache was filled from its storage.',
    ),
    initializationErrors: counter(
      'apiserver_watch_cache_initialization_errors_total',
      'How often the watch cache failed to be filled or to follow its storage.',
    ),
    initializationDuration: histogram(
      'apiserver_watch_cache_initialization_duration_seconds',
      'Seconds that it took to fill the watch cache.',
      [0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 180, 600],
    ),
    capacity: gauge('watch_cache_capacity', "Capacity of the watch cache's history of events."),
    capacityIncrease: counter('watch_cache_capacity_increase_total', "How often the watch cache's history has grown."),
    capacityDecrease: counter('watch_cache_capacity_decrease_total', "How often the watch cache's history has shrunk."),
    initEvents: counter(
      'apiserver_init_events_total',
      'Events read for watches before those that happen while they run.',
    ),
    terminatedWatchers: counter(
      'apiserver_terminated_watchers_total',
      'Watchers that were ended since they were too slow.',
    ),
    shardedWatches: gauge('apiserver_watch_shards_total', 'Open watches of a part of the resource by hash.'),
    filteredEvents: counter('apiserver_watch_filtered_events_total', 'Watch events filtered out by a shard selector.'),
  }
}
