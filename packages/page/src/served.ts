import type { JournalEntry, ReportedEntry } from '@freshread/mock-server'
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
  refused: ['429 rejected', 'rejected by a throttle, a fault or a late cache'],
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
export function servedOf(entry: ReportedEntry): Served {
  const { status, source, fallback, verb, stale, details } = entry
  if (status === 0) return 'pending'
  if (status === 429) return 'refused'
  if (details.isInjected) return status < 400 ? 'direct' : 'failed'
  if (isCacheTimeout(entry)) return 'late'
  // A cache or storage also serves the fact that an object does not exist.
  if (status >= 400 && !(status === 404 && source !== undefined)) return 'failed'
  if (fallback === 'true') return 'fallback'
  if (stale === true) return 'stale'
  if (waitLabel(entry) !== undefined) return 'waited'
  // The journal records no source for a watch, which starts from the cache.
  return source ?? (verb === 'watch' ? 'cache' : 'direct')
}

function isCacheTimeout({ verb, status, source, waitedMs, resourceVersion, details }: ReportedEntry): boolean {
  if (source !== 'cache' || waitedMs === undefined) return false
  if (verb !== 'watch') return status === 504
  // A streaming list has the status 200, and reports its 504 in an ERROR event.
  const { before, after } = details
  return (after?.cache ?? after?.storage ?? Infinity) < (Number(resourceVersion) || (before.storage ?? 0))
}

/** The short label of an outcome, as the journal and the legend show it. */
export function labelOf(served: Served): string {
  return served === 'pending' ? 'waits' : SERVED[served][0]
}
