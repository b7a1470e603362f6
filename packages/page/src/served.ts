import type { JournalEntry } from '@freshread/mock-server'
import { duration } from './ui/format.ts'

/** How a read was served. */
export type Served =
  | 'cache'
  | 'stale'
  | 'waited'
  | 'storage'
  | 'fallback'
  | 'direct'
  | 'late'
  | 'refused'
  | 'failed'
  | 'pending'

/** The label and description of each outcome. */
export const SERVED: Readonly<Record<Exclude<Served, 'pending'>, readonly [name: string, meaning: string]>> = {
  cache: ['cache', 'served from the watch cache without waiting'],
  stale: ['stale', 'served from the watch cache, which was missing an earlier write'],
  waited: ['waited', 'served from the watch cache after it caught up'],
  storage: ['storage', 'served from storage'],
  fallback: ['fallback', 'served from storage after the cache timed out'],
  direct: ['direct', 'served without the watch cache or storage, like logs, exec and metrics'],
  late: ['504 timeout', 'the cache did not reach the requested resourceVersion in time'],
  refused: ['429 retry', 'rejected with Retry-After'],
  failed: ['failed', 'failed with another error'],
}

const READS: ReadonlySet<string> = new Set(['get', 'list', 'watch'])

/** Whether an entry is a read of a resource. */
export function isRead({ verb, resource }: JournalEntry): boolean {
  return resource !== '' && READS.has(verb)
}

/** A request's resource, named like its cache: `pods`, `deployments.apps`. */
export function resourceOf({ group, resource }: JournalEntry): string {
  return group === '' ? resource : `${resource}.${group}`
}

/** The status that the client received. The journal records 502 for a connection that a schedule broke. */
export function statusOf({ status, reason }: JournalEntry): number | 'lost' {
  return reason === 'NoResponse' ? 'lost' : status
}

/** How long a read waited. Undefined if that rounds to 0 ms, as when an idle cache only confirms its version. */
export function waitLabel({ waitedMs = 0 }: Pick<JournalEntry, 'waitedMs'>): string | undefined {
  return Math.round(waitedMs) === 0 ? undefined : duration(waitedMs)
}

/** How a read was served, according to the journal. */
export function servedOf(entry: JournalEntry): Served {
  const { status, source, fallback, verb, stale } = entry
  if (status === 0) return 'pending'
  if (status === 504) return 'late'
  if (status === 429) return 'refused'
  if (fallback === 'true') return 'fallback'
  if (status >= 500) return 'failed'
  if (stale === true) return 'stale'
  if (waitLabel(entry) !== undefined) return 'waited'
  if (source !== undefined) return source
  if (status >= 400) return 'failed'
  // The journal records no source for a watch, which starts from the cache.
  return verb === 'watch' ? 'cache' : 'direct'
}
