import type { CacheRow } from './cache-rows.ts'

/** A cache's state as a CSS class and a label. */
export type Condition = readonly [how: '' | 'is-late' | 'is-frozen', label: string]

/** The header names this many caches that have the same state. */
const MAX_NAMED = 3

/** A cache's state. It is fresh only if it has every change, and will get the next one at once. */
export function conditionOf({ ready, frozen, pending, lagMs, absence }: CacheRow): Condition {
  if (!ready) return ['is-late', 'filling']
  if (frozen) return ['is-frozen', 'frozen']
  if (pending > 0) return ['is-late', 'behind']
  return lagMs > 0 ? ['is-late', `delayed ${lagMs} ms`] : ['', absence ?? 'fresh']
}

/** Summarizes all caches, with one label for each state other than fresh. */
export function summaryOf(caches: readonly CacheRow[]): readonly Condition[] {
  // A delayed cache falls behind with each write, which must not make the header flicker.
  const settled = (cache: CacheRow): Condition => conditionOf(cache.lagMs > 0 ? { ...cache, pending: 0 } : cache)
  const affected = caches.filter((cache) => settled(cache)[0] !== '')
  if (affected.length === 0) return [['', 'caches fresh']]
  const groups = [...Map.groupBy(affected, (cache) => settled(cache)[1]).values()]
  // The exceptions come before the setting that most caches share.
  return groups
    .sort((a, b) => a.length - b.length)
    .map((group) => {
      const [how, label] = settled(group[0]!)
      return [how, `${namesOf(group, caches)} ${label}`]
    })
}

function namesOf(some: readonly CacheRow[], all: readonly CacheRow[]): string {
  if (some.length === all.length) return 'all caches'
  return some.length > MAX_NAMED ? `${some.length} caches` : some.map(({ resource }) => resource).join(', ')
}
