import type { JournalEntry, ReportedEntry } from '@freshread/mock-server'
import { isEvents } from './objects/resources.ts'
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

/** The status that the client received. It received none if the connection broke, or if it had given up. */
export function statusOf({ status, reason, details }: ReportedEntry): number | 'lost' {
  return reason === 'NoResponse' || details.isAbandoned ? 'lost' : status
}

/** Whether the client received an error, or no response. */
export function hasFailed(entry: ReportedEntry): boolean {
  return entry.status >= 400 || statusOf(entry) === 'lost'
}

/** How long a read waited. Undefined if that rounds to 0 ms, as when an idle cache only confirms its version. */
export function waitLabel({ waitedMs = 0 }: Pick<JournalEntry, 'waitedMs'>): string | undefined {
  return Math.round(waitedMs) === 0 ? undefined : duration(waitedMs)
}

/** How a read was served, according to the journal. */
export function servedOf(entry: ReportedEntry): Served {
  const { source, fallback, verb, stale, details } = entry
  // A watch has the status 200, and reports a failure in an ERROR event.
  const status = details.watchError?.code ?? entry.status
  if (status === 0) return 'pending'
  if (status === 429) return 'refused'
  if (details.isInjected) return status < 400 ? 'direct' : 'failed'
  if (status === 504 && source === 'cache' && entry.waitedMs !== undefined) return 'late'
  // A cache or storage also serves the fact that an object does not exist.
  if (status >= 400 && !(status === 404 && source !== undefined)) return 'failed'
  if (fallback === 'true') return 'fallback'
  if (stale === true) return 'stale'
  if (waitLabel(entry) !== undefined) return 'waited'
  if (verb !== 'watch') return source ?? 'direct'
  // The journal records no source for a watch. Only Events have no cache.
  return isEvents({ name: resourceOf(entry) }) ? 'storage' : 'cache'
}

/** The short label of an outcome, as the journal and the legend show it. */
export function labelOf(served: Served): string {
  return served === 'pending' ? 'waits' : SERVED[served][0]
}
