import { parseRequestedVersion } from '../storage/validate-list-options.ts'
import type { ListOptions } from '../storage/storage.ts'
import { decodeContinueKey } from '../cacher/watch-cache.ts'

/** Whether the cache or storage serves a list (`pkg/storage/cacher/delegator/interface.go: Result`). */
export interface DelegateDecision {
  /** Whether storage must serve the list. */
  readonly shouldDelegate: boolean
  /** Whether the list is a consistent read, which must reflect the latest state in storage. */
  readonly consistentRead: boolean
}

/** The cache's state and capabilities that {@link shouldDelegateList} depends on. */
export interface DelegateHelper {
  /** The resourceVersion that the cache has reached. */
  readonly resourceVersion: number
  /** Whether snapshots are enabled. */
  readonly snapshots: boolean
  /** Whether storage supports progress requests. */
  readonly supportsProgress: boolean
  /** Whether the cache serves lists with a limit, as it does from Kubernetes 1.31. Default true. */
  readonly paginates?: boolean
  readonly resourcePrefix: string
  /**
   * Whether the cache has a snapshot that can serve a list at exactly `resourceVersion`. The caller must first check
   * that the cache has reached that version.
   */
  canServeExact(resourceVersion: bigint): boolean
}

const fromCache: DelegateDecision = { shouldDelegate: false, consistentRead: false }
const fromStorage: DelegateDecision = { shouldDelegate: true, consistentRead: false }

/**
 * Decides whether the cache or storage serves a list (`interface.go: ShouldDelegateList`). Throws 400 for an invalid
 * continue token.
 */
export function shouldDelegateList(options: ListOptions, cache: DelegateHelper): DelegateDecision {
  const { predicate, recursive, resourceVersion } = options
  if (cache.paginates === false && predicate.limit > 0 && resourceVersion !== '0') return fromStorage
  switch (options.resourceVersionMatch) {
    case 'Exact':
      return exact(parseRequestedVersion(resourceVersion), recursive, cache)
    case 'NotOlderThan':
      return fromCache
    case '':
      if (predicate.continue !== '') {
        if (!recursive || !cache.snapshots) return fromStorage
        const position = decodeContinueKey(predicate.continue, cache.resourcePrefix)
        if (position.resourceVersion > 0n) return exact(position.resourceVersion, recursive, cache)
        return consistent(cache)
      }
      if (predicate.limit > 0 && resourceVersion !== '' && resourceVersion !== '0') {
        return exact(parseRequestedVersion(resourceVersion), recursive, cache)
      }
      return resourceVersion === '' ? consistent(cache) : fromCache
    default:
      return fromStorage
  }
}

function exact(resourceVersion: bigint, recursive: boolean, cache: DelegateHelper): DelegateDecision {
  if (!recursive || !cache.snapshots) return fromStorage
  // If the cache has not reached the version yet, it must wait. That requires progress requests, because an idle
  // resource has no events that would advance the cache.
  if (resourceVersion > cache.resourceVersion) return cache.supportsProgress ? fromCache : fromStorage
  return cache.canServeExact(resourceVersion) ? fromCache : fromStorage
}

function consistent(cache: DelegateHelper): DelegateDecision {
  return { shouldDelegate: !cache.supportsProgress, consistentRead: true }
}
