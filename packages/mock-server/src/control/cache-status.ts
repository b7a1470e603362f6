import type { CacherState } from '@freshread/core'
import type { LaggedKV } from '@freshread/core/testing'
import type { Resource } from '../apiserver/resources/resource.ts'

/** The current state of a resource's watch cache. */
export interface CacheStatus {
  /** A name such as `pods` or `deployments.apps`. */
  readonly resource: string
  /** False while the cache is initializing. */
  readonly ready: boolean
  readonly frozen: boolean
  readonly lagMs: number
  /** The number of changes that a freeze or lag is holding back from this cache. */
  readonly pending: number
  /** The resourceVersion of the cache's last event or progress notification. */
  readonly resourceVersion: number
  readonly objects: number
  readonly watchers: number
  /** The number of reads waiting for the cache to catch up. */
  readonly waiting: number
  /** The cache's buffer of recent events, which lets a watch start at an earlier resourceVersion. */
  readonly history: {
    readonly length: number
    readonly capacity: number
    /** The oldest event, and when the cache received it, in milliseconds since the epoch. */
    readonly oldest?: { readonly resourceVersion: number; readonly time: number }
  }
}

/** A resource that the server serves, whether or not its cache is in use. */
export interface ServedResource {
  /** A name such as `pods` or `deployments.apps`. */
  readonly resource: string
  /**
   * How the resource is stored. It is `direct` without a watch cache, as for Events. It is `none` if the resource has no
   * storage of its own, as for TokenReviews and the second API group of Events.
   */
  readonly storage: 'cached' | 'direct' | 'none'
}

/** Lists each resource once, whatever its number of versions. */
export function servedResourcesOf(resources: readonly Resource[]): readonly ServedResource[] {
  const storageKeys = new Set<string>()
  return [...new Map(resources.map((each) => [qualifiedName(each), each]))].map(([resource, each]) => {
    if (!each.verbs.includes('watch') || storageKeys.has(each.storageKey)) return { resource, storage: 'none' }
    storageKeys.add(each.storageKey)
    return { resource, storage: each.strategy.watchCache === false ? 'direct' : 'cached' }
  })
}

/** The prefix of a resource's storage keys. */
export function storagePrefixOf(resource: Resource): string {
  return `/registry${resource.storagePrefix}/`
}

/** Returns `pods` for the core group, and a name such as `deployments.apps` for other groups. */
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
    // Count the changes that are held back from the cache's watch. `lagged.pendingBelow()` would return too many,
    // because it also counts the watches that the built-in controllers have on the same keys.
    pending: lagged.backlog(prefix)?.().length ?? 0,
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
