import type { GroupResource } from '../apimachinery/types.ts'

/** The types of request that a store sends to its KV (`pkg/storage/etcd3/metrics`). */
export type StorageOperation =
  | 'get'
  | 'list'
  | 'listStream'
  | 'listWithCount'
  | 'create'
  | 'update'
  | 'delete'
  | 'getCurrentResourceVersion'

/** The cost of a list. */
export interface ListCost {
  /** Objects read, before any selection. */
  readonly fetched: number
  /** Objects tested against the selector. */
  readonly evaluated: number
  readonly returned: number
  /** Whether the list was read in one request rather than in pages. */
  readonly streamed: boolean
  readonly durationMs: number
}

/** Receives a store's activity, for metrics. */
export interface StorageObserver {
  request?(operation: StorageOperation, resource: GroupResource, durationMs: number, error: unknown): void
  /** Called after each list, whether it succeeded or failed. */
  list?(resource: GroupResource, cost: ListCost): void
  /** A change arrived on a watch. */
  eventReceived?(resource: GroupResource): void
  /** A progress notification arrived on a watch. */
  bookmarkReceived?(resource: GroupResource): void
  decodeError?(resource: GroupResource): void
  /** A lease was replaced after `objectCount` objects were attached to it. */
  leaseReplaced?(objectCount: number): void
}
