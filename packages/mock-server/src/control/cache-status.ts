import type { CacherState } from '@freshread/core'
import type { LaggedKV } from '@freshread/core/testing'
import type { Resource } from '../apiserver/resources/resource.ts'

/** A resource's watch cache at this moment. */
export interface CacheStatus {
  /** `pods`, `deployments.apps`. */
  readonly resource: string
  /** Whether it can be read; not while it is being filled. */
  readonly ready: boolean
  readonly frozen: boolean
  readonly lagMs: number
  /** Changes held back between the storage and this cache. */
  readonly pending: number
  /** What it has reached: of its last change, or of the last word that there is none. */
  readonly resourceVersion: number
  readonly objects: number
  readonly watchers: number
  /** Reads that wait for it to catch up. */
  readonly waiting: number
  /** Past events, from which watches can begin. */
  readonly history: {
    readonly length: number
    readonly capacity: number
    /** The oldest event and when the cache heard of it, in milliseconds since the epoch. */
    readonly oldest?: { readonly resourceVersion: number; readonly time: number }
  }
}

/** What the keys of a resource begin with in the storage. */
export function storagePrefixOf(resource: Resource): string {
  return `/registry${resource.storagePrefix}/`
}

/** `pods`, or `deployments.apps` where there is a group. */
export function qualifiedName({ resource, group }: Resource): string {
  return group === '' ? resource : `${resource}.${group}`
}

export function cacheStatusOf(resource: Resource, state: CacherState, lagged: LaggedKV): CacheStatus {
  const prefix = storagePrefixOf(resource)
  const { frozen, ms } = lagged.state(prefix)
  const { oldestEvent: oldest } = state
  return {
    resource: qualifiedName(resource),
    ready: state.ready,
    frozen,
    lagMs: ms,
    pending: lagged.pendingBelow(prefix),
    resourceVersion: state.resourceVersion,
    objects: state.objects,
    watchers: state.watchers,
    waiting: state.waiters,
    history: {
      length: state.historyLength,
      capacity: state.historyCapacity,
      ...(oldest && { oldest: { resourceVersion: oldest.resourceVersion, time: oldest.recordTime } }),
    },
  }
}
