import type { CacheStatus, ControlState, ServedResource } from '@freshread/mock-server'

/** A stored resource, with the state of its watch cache. */
export interface CacheRow extends CacheStatus {
  /** Set if no cache is running. The row then has only its freeze and lag, and its numbers are 0. */
  readonly absence?: 'not started' | 'no cache'
}

const NO_NUMBERS = {
  pending: 0,
  resourceVersion: 0,
  objects: 0,
  watchers: 0,
  waiting: 0,
  history: { length: 0, capacity: 0 },
}

/** Adds the resources without a running cache. Events never have one, and a CRD's cache starts with its first request. */
export function cacheRowsOf(
  caches: readonly CacheStatus[],
  resources: readonly ServedResource[],
  state: ControlState,
): readonly CacheRow[] {
  const running = new Set(caches.map(({ resource }) => resource))
  const absent = resources
    .filter(({ resource, storage }) => storage !== 'none' && !running.has(resource))
    .map(({ resource, storage }): CacheRow => {
      const { frozen, lagMs } = state.resources[resource] ?? state
      const absence = storage === 'cached' ? 'not started' : 'no cache'
      return { ...NO_NUMBERS, resource, ready: true, frozen, lagMs, absence }
    })
  return [...caches, ...absent]
}
