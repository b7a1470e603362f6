import type { KeyValue, SelectionPredicate } from '@freshread/core'
import type { RequestScope } from '../../request/scope.ts'

/** The objects that a read asks for. */
interface ReadRange {
  readonly key: string
  readonly recursive: boolean
  readonly predicate?: SelectionPredicate
}

/**
 * Starts a staleness check before a read with a resourceVersion. Call the returned function once the read has data or a
 * 404. It marks the read as stale if the cache still lacks a relevant change that was committed before the read began.
 * Returns `undefined` if the cache has no backlog.
 */
export function beginStaleCheck({ host, resource, trace }: RequestScope, range: ReadRange): (() => void) | undefined {
  const backlog = host.cacheBacklog(resource)
  if (backlog === undefined) return undefined
  const key = `/registry${range.key}`
  const isInRange = (other: string): boolean => (range.recursive ? other.startsWith(`${key}/`) : other === key)
  // With a conversion webhook, treat every change in the range as relevant. The backlog holds unconverted objects, so the
  // predicate cannot be evaluated on them.
  const predicate = resource.conversion === undefined ? range.predicate : undefined
  const isSelected = (version: KeyValue | undefined): boolean => {
    try {
      return version !== undefined && (predicate?.matches(backlog.decode(version.value)) ?? true)
    } catch {
      // Treat an object that cannot be decoded as relevant, because it would have made an up-to-date read fail.
      return true
    }
  }
  return () => {
    if (trace.source !== 'cache') return
    const changes = new Map<string, { cached: KeyValue | undefined; stored: KeyValue | undefined }>()
    for (const { type, kv, previous } of backlog.remaining()) {
      if (!isInRange(kv.key)) continue
      changes.set(kv.key, { cached: previous, ...changes.get(kv.key), stored: type === 'delete' ? undefined : kv })
    }
    trace.stale = [...changes.values()].some(({ cached, stored }) => isSelected(cached) || isSelected(stored))
  }
}
