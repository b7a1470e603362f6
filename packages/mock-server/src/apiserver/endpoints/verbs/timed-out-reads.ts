// A client may repeat a read after its 504. The result need not include changes from after the first attempt, so the
// journal judges it by that attempt's backlog.
import type { CacheBacklog, RequestScope } from '../../request/scope.ts'
import { firstValue } from '../../wire/query.ts'

/** Many clients never send such a retry. */
const MAX_EXPECTED = 1000
/** Long enough for two delays, and for a consistent read that fails between them. */
const RETRY_WITHIN_MS = 10_000

interface TimedOutRead {
  readonly key: string
  readonly version: string | undefined
  readonly backlog: CacheBacklog
  readonly at: number
}

const timedOut = new WeakMap<object, TimedOutRead[]>()

/** Remembers the backlog of a read of `key` that got a 504. */
export function recordTimedOutRead({ host, query }: RequestScope, key: string, backlog: CacheBacklog): void {
  const read = { key, version: firstValue(query, 'resourceVersion'), backlog, at: host.clock.now() }
  timedOut.set(host, [...(timedOut.get(host) ?? []), read].slice(-MAX_EXPECTED))
}

/** Returns the first attempt's backlog, if this read of `key` repeats one that got a 504. Each 504 explains one read. */
export function takeEarlierBacklog({ host, query }: RequestScope, key: string): CacheBacklog | undefined {
  const reads = timedOut.get(host)?.filter(({ at }) => host.clock.now() - at <= RETRY_WITHIN_MS)
  if (!reads) return undefined
  timedOut.set(host, reads)
  const index = reads.findIndex((read) => read.key === key && read.version === firstValue(query, 'resourceVersion'))
  return index < 0 ? undefined : reads.splice(index, 1)[0]!.backlog
}
