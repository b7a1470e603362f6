import type { KeyValue, SelectionPredicate } from '@freshread/core'
import type { RequestScope } from '../../request/scope.ts'
import { takeNamedVersion } from './named-versions.ts'

/** The storage key or key prefix that a read covers, and the read's selectors. */
interface ReadRange {
  readonly key: string
  readonly recursive: boolean
  readonly predicate?: SelectionPredicate
}

/**
 * Detects a stale read from the watch cache. A read is stale if the cache lacks a change that affects the result and
 * was committed before the read began.
 *
 * Call this before a read that has a resourceVersion. After the read has produced data or a 404, call the returned
 * function, which sets `trace.stale`. Returns `undefined` if no changes are being held back from the cache.
 */
export function beginStaleCheck(scope: RequestScope, range: ReadRange): (() => void) | undefined {
  const { host, resource, trace } = scope
  const backlog = host.cacheBacklog(resource)
  if (backlog === undefined) return undefined
  const key = `/registry${range.key}`
  const isInRange = (other: string): boolean => (range.recursive ? other.startsWith(`${key}/`) : other === key)
  // If the resource has a conversion webhook, ignore the selectors and assume that every change in the key range
  // affects the read. The backlog holds unconverted objects, on which the selectors could give a wrong result.
  const predicate = resource.conversion === undefined ? range.predicate : undefined
  const isSelected = (version: KeyValue | undefined): boolean => {
    try {
      return version !== undefined && (predicate?.matches(backlog.decode(version.value)) ?? true)
    } catch {
      // An object that cannot be decoded would make an up-to-date read fail, so it counts as affecting the result.
      return true
    }
  }
  return () => {
    if (trace.source !== 'cache' || takeNamedVersion(scope, range.key)) return
    const changes = new Map<string, { cached: KeyValue | undefined; stored: KeyValue | undefined }>()
    for (const { type, kv, previous } of backlog.remaining()) {
      if (!isInRange(kv.key)) continue
      changes.set(kv.key, { cached: previous, ...changes.get(kv.key), stored: type === 'delete' ? undefined : kv })
    }
    trace.stale = [...changes.values()].some(({ cached, stored }) => isSelected(cached) || isSelected(stored))
  }
}
