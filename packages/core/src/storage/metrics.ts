import type { GroupResource } from '../apimachinery/types.ts'
import type { StorageObserver } from './observer.ts'
import { storageListMetrics } from './list-metrics.ts'
import type { CounterSeries, HistogramSeries, MetricsRegistry } from '../metrics/registry.ts'

const durationBuckets = [
  0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60,
]
const groupResource = ['group', 'resource'] as const
const operation = ['operation', 'group', 'resource'] as const

/**
 * Returns an observer that records storage metrics. The metrics have upstream's names, such as `etcd_requests_total`,
 * even if the KV is in memory (`pkg/storage/etcd3/metrics/metrics.go`).
 */
export function storageObserver(registry: MetricsRegistry): StorageObserver {
  return registry.shared(register)
}

function register(registry: MetricsRegistry): StorageObserver {
  const requestDuration = registry.histogram({
    name: 'etcd_request_duration_seconds',
    help: 'Seconds that requests to the storage took.',
    labelNames: operation,
    buckets: durationBuckets,
  })
  const requests = registry.counter({
    name: 'etcd_requests_total',
    help: 'Requests to the storage.',
    labelNames: operation,
  })
  const requestErrors = registry.counter({
    name: 'etcd_request_errors_total',
    help: 'Requests to the storage that failed.',
    labelNames: operation,
  })
  const listDuration = registry.histogram({
    name: 'apiserver_storage_list_duration_seconds',
    help: 'Seconds that it took to read lists from the storage.',
    labelNames: ['streamed', 'group', 'resource'],
    buckets: durationBuckets,
  })
  const eventsReceived = registry.counter({
    name: 'apiserver_storage_events_received_total',
    help: 'Events received by storage watches.',
    labelNames: groupResource,
    stability: 'BETA',
  })
  const bookmarks = registry.counter({
    name: 'etcd_bookmark_total',
    help: 'Progress notifications that watches on the storage were sent.',
    labelNames: groupResource,
  })
  const leaseObjects = registry.histogram({
    name: 'etcd_lease_object_counts',
    help: 'Objects that hung on one lease when it was given up for another.',
    buckets: [10, 50, 100, 500, 1000, 2500, 5000],
  })
  const decodeErrors = registry.counter({
    name: 'apiserver_storage_decode_errors_total',
    help: 'Stored objects that could not be decoded.',
    labelNames: groupResource,
  })
  const lists = storageListMetrics(registry)
  const labels = ({ group, resource }: GroupResource): { group: string; resource: string } => ({ group, resource })

  /** Caches the metric series of each operation and resource, to avoid a lookup by labels on every request. */
  const known = new Map<string, { readonly duration: HistogramSeries; readonly count: CounterSeries }>()

  return {
    request: (name, gr, durationMs, error) => {
      const key = `${name} ${gr.resource} ${gr.group}`
      let series = known.get(key)
      if (series === undefined) {
        const of = { operation: name, ...labels(gr) }
        known.set(key, (series = { duration: requestDuration.labels(of), count: requests.labels(of) }))
      }
      series.duration.observe(durationMs / 1000)
      series.count.inc()
      if (error !== undefined) requestErrors.labels({ operation: name, ...labels(gr) }).inc()
    },
    list: (gr, cost) => {
      listDuration.labels({ streamed: String(cost.streamed), ...labels(gr) }).observe(cost.durationMs / 1000)
      const { fetched, evaluated, returned } = cost
      lists.record(gr, 'etcd', { index: '', fetched, evaluated, returned })
    },
    eventReceived: (gr) => eventsReceived.labels(labels(gr)).inc(),
    bookmarkReceived: (gr) => bookmarks.labels(labels(gr)).inc(),
    decodeError: (gr) => decodeErrors.labels(labels(gr)).inc(),
    leaseReplaced: (count) => leaseObjects.labels().observe(count),
  }
}

/** The number and size of a resource's objects. */
export interface ObjectStats {
  readonly count: () => number
  /** The estimated size of all objects in bytes, or `undefined` to omit that metric. */
  readonly size: (() => number) | undefined
}

/**
 * Reports the number and estimated size of a resource's objects whenever metrics are collected. Upstream polls once a
 * minute instead. Returns a function that stops the reporting.
 */
export function observeObjects(registry: MetricsRegistry, gr: GroupResource, { count, size }: ObjectStats): () => void {
  const objects = registry.gauge({
    name: 'apiserver_resource_objects',
    help: 'Objects that are stored.',
    labelNames: groupResource,
  })
  const sizes = registry.gauge({
    name: 'apiserver_resource_size_estimate_bytes',
    help: 'Bytes that the stored objects take, about.',
    labelNames: groupResource,
  })
  const of = { group: gr.group, resource: gr.resource }
  return registry.onCollect(() => {
    objects.labels(of).set(count())
    if (size !== undefined) sizes.labels(of).set(size())
  })
}
