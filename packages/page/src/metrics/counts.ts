import type { ReportedEntry } from '@freshread/mock-server'
import { isRead } from '../served.ts'
import { duration } from '../ui/format.ts'

type Counts = readonly (readonly [label: string, count: number])[]

const WAIT_BOUNDS_MS = [5, 50, 100, 200, 400, 800, 1500, 3000, Infinity]
const LIST_OUTCOMES = [
  'from the cache',
  'fell back to storage',
  'bypassed the cache',
  'rejected with 429',
  'failed',
] as const

/** The reads that the legend and the metrics count. */
export function completedReads(journal: readonly ReportedEntry[]): readonly ReportedEntry[] {
  return journal.filter((entry) => isRead(entry) && entry.status !== 0)
}

/** A histogram of how long reads waited for the cache. Each read is in exactly one bucket. */
export function countByWait(reads: readonly ReportedEntry[]): Counts {
  const buckets = Map.groupBy(reads, ({ waitedMs = 0 }) => WAIT_BOUNDS_MS.find((bound) => waitedMs <= bound))
  return WAIT_BOUNDS_MS.map((bound) => [
    bound === Infinity ? '> 3 s' : `≤ ${duration(bound)}`,
    buckets.get(bound)?.length ?? 0,
  ])
}

/** Counts the lists that requested the latest state, by outcome. */
export function countConsistentLists(reads: readonly ReportedEntry[]): Counts {
  const outcomes = Map.groupBy(reads, listOutcomeOf)
  return LIST_OUTCOMES.map((outcome) => [outcome, outcomes.get(outcome)?.length ?? 0])
}

function isConsistentList({ verb, resourceVersion, url }: ReportedEntry): boolean {
  return verb === 'list' && !resourceVersion && !/[?&]continue=[^&]/.test(url)
}

/** The outcome of a list that requested the latest state. Undefined for any other request, and while it is pending. */
export function listOutcomeOf(entry: ReportedEntry): (typeof LIST_OUTCOMES)[number] | undefined {
  const { status, source, fallback } = entry
  if (status === 0 || !isConsistentList(entry)) return undefined
  if (status === 429) return 'rejected with 429'
  if (status >= 400) return 'failed'
  if (fallback === 'true') return 'fell back to storage'
  // Some resources, such as Events, have no cache.
  return source === 'cache' ? 'from the cache' : 'bypassed the cache'
}
