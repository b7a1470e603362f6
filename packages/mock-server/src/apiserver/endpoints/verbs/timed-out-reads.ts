// A client may repeat a read that has timed out waiting for the cache. The result need not include changes from after the
// first attempt, so the journal judges it by that attempt's backlog.
import type { CacheBacklog, RequestScope } from '../../request/scope.ts'
import { firstValue } from '../../wire/query.ts'

/** Many clients never send such a retry. */
const MAX_EXPECTED = 1000
/** A retry honours `Retry-After: 1`, although its timer can fire slightly early. An earlier read is a new one. */
const MIN_DELAY_MS = 990
/** Long enough for two delays, and for a consistent read that fails between them. */
const MAX_DELAY_MS = 10_000

interface TimedOutRead {
  readonly selection: string
  /** Empty for a consistent read, whose retry can have any version but 0. */
  readonly version: string
  readonly backlog: CacheBacklog | undefined
  readonly at: number
}

type ReadIdentity = Pick<TimedOutRead, 'selection' | 'version'>

const timedOut = new WeakMap<object, TimedOutRead[]>()

/** Remembers the backlog of a read of `key` that got the 504 or 429 of a lagging cache. */
export function recordTimedOutRead(scope: RequestScope, key: string, backlog: CacheBacklog | undefined): void {
  const { host } = scope
  const read = { ...identityOf(scope, key), backlog, at: host.clock.now() }
  timedOut.set(host, [...(timedOut.get(host) ?? []), read].slice(-MAX_EXPECTED))
}

/** Returns the backlog of a read's first attempt. Each timeout explains one later read. */
export function takeBacklog(scope: RequestScope, key: string): CacheBacklog | undefined {
  const { host, resource } = scope
  const now = host.clock.now()
  const reads = timedOut.get(host) ?? []
  while (reads[0] && now - reads[0].at > MAX_DELAY_MS) reads.shift()
  if (reads.length === 0) return host.cacheBacklog(resource)
  const identity = identityOf(scope, key)
  const index = reads.findIndex((read) => now - read.at >= MIN_DELAY_MS && isRetryOf(read, identity))
  return index < 0 ? host.cacheBacklog(resource) : reads.splice(index, 1)[0]!.backlog
}

function isRetryOf(earlier: TimedOutRead, { selection, version }: ReadIdentity): boolean {
  return selection === earlier.selection && version !== '0' && ['', version].includes(earlier.version)
}

function identityOf({ query }: RequestScope, key: string): ReadIdentity {
  const selectors = ['labelSelector', 'fieldSelector'].map((name) => firstValue(query, name))
  return { selection: JSON.stringify([key, selectors]), version: firstValue(query, 'resourceVersion') ?? '' }
}
