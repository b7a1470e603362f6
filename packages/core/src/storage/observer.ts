import type { GroupResource } from '../apimachinery/types.ts'

/** The types of request that a store sends to its KV (`pkg/storage/etcd3/metrics`). */
export type StorageOperation =
  | 'get'
  | 'list'
  | 'listStream'
  | 'listWithCount'
  | 'create'
  | 'update'
  | 'updateGet'
  | 'delete'
  | 'deleteGet'
  | 'getCurrentResourceVersion'

/** The amount of work that one list request took, for metrics. */
export interface ListCost {
  /** The number of objects read from the KV, before filtering. */
  readonly fetched: number
  /** The number of objects tested against the selectors. */
  readonly evaluated: number
  readonly returned: number
  /** Whether the list was read from the KV in one range request rather than in pages. */
  readonly streamed: boolean
  readonly durationMs: number
}

/** Receives a store's activity, for metrics. */
export interface StorageObserver {
  request?(operation: StorageOperation, resource: GroupResource, durationMs: number, error: unknown): void
  /** Called after each list, whether it succeeded or failed. */
  list?(resource: GroupResource, cost: ListCost): void
  /** Called for each change event that a watch receives from the KV. */
  eventReceived?(resource: GroupResource): void
  /** Called for each progress notification that a watch converts to a bookmark. */
  bookmarkReceived?(resource: GroupResource): void
  decodeError?(resource: GroupResource): void
  /** Called when a new lease replaces the shared lease. `objectCount` is the number of objects on the old lease. */
  leaseReplaced?(objectCount: number): void
}
