import type { GroupResource } from '../apimachinery/types.ts'
import type { MetricsRegistry } from '../metrics/registry.ts'

/** The amount of work that one list request took, for metrics. */
interface ListCost {
  /** The name of the index that was used, or `''`. */
  readonly index: string
  /** The number of objects read, before filtering. */
  readonly fetched: number
  /** The number of objects that were decoded and tested against the selectors. */
  readonly evaluated: number
  readonly returned: number
}

/** List metrics, for both the watch cache and etcd (`pkg/storage/metrics/metrics.go`). */
export interface StorageListMetrics {
  record(gr: GroupResource, storage: 'watchcache' | 'etcd', cost: ListCost): void
}

/** Returns the list metrics, and registers them on the first call. */
export function storageListMetrics(registry: MetricsRegistry): StorageListMetrics {
  return registry.shared(register)
}

function register(registry: MetricsRegistry): StorageListMetrics {
  const withIndex = ['group', 'resource', 'storage', 'index'] as const
  const withoutIndex = ['group', 'resource', 'storage'] as const
  const total = registry.counter({
    name: 'apiserver_storage_list_total',
    help: 'Lists that were served, by where from and by which index.',
    labelNames: withIndex,
  })
  const fetched = registry.counter({
    name: 'apiserver_storage_list_fetched_objects_total',
    help: 'Objects that were read to serve lists.',
    labelNames: withIndex,
  })
  const evaluated = registry.counter({
    name: 'apiserver_storage_list_evaluated_objects_total',
    help: 'Objects that were decoded and compared with the selectors of lists.',
    labelNames: withoutIndex,
  })
  const returned = registry.counter({
    name: 'apiserver_storage_list_returned_objects_total',
    help: 'Objects that lists returned.',
    labelNames: withoutIndex,
  })
  return {
    record: ({ group, resource }, storage, cost) => {
      total.labels({ group, resource, storage, index: cost.index }).inc()
      fetched.labels({ group, resource, storage, index: cost.index }).inc(cost.fetched)
      evaluated.labels({ group, resource, storage }).inc(cost.evaluated)
      returned.labels({ group, resource, storage }).inc(cost.returned)
    },
  }
}
