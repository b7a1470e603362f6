import type { JournalEntry } from '@freshread/mock-server'
import { duration } from '../ui/format.ts'

type Counts = readonly (readonly [label: string, count: number])[]

const WAIT_BOUNDS_MS = [5, 50, 100, 200, 400, 800, 1500, 3000, Infinity]
const LIST_OUTCOMES = ['from the cache', 'from storage', 'rejected with 429', 'failed'] as const

/** A histogram of how long reads waited for the cache. Each read is in exactly one bucket. */
export function countByWait(reads: readonly JournalEntry[]): Counts {
  const buckets = Map.groupBy(reads, ({ waitedMs = 0 }) => WAIT_BOUNDS_MS.find((bound) => waitedMs <= bound))
  return WAIT_BOUNDS_MS.map((bound) => [
    bound === Infinity ? '> 3 s' : `≤ ${duration(bound)}`,
    buckets.get(bound)?.length ?? 0,
  ])
}

/** Counts the lists that requested the latest state, by outcome. */
export function countConsistentLists(reads: readonly JournalEntry[]): Counts {
  const outcomes = Map.groupBy(reads.filter(isConsistentList), outcomeOf)
  return LIST_OUTCOMES.map((outcome) => [outcome, outcomes.get(outcome)?.length ?? 0])
}

function isConsistentList({ verb, resourceVersion, url, source }: JournalEntry): boolean {
  return verb === 'list' && source !== undefined && !resourceVersion && !/[?&]continue=[^&]/.test(url)
}

function outcomeOf({ status, source }: JournalEntry): (typeof LIST_OUTCOMES)[number] {
  if (status === 429) return 'rejected with 429'
  if (status >= 400) return 'failed'
  return source === 'cache' ? 'from the cache' : 'from storage'
}
