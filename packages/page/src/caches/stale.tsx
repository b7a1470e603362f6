import type { JSX } from 'preact'
import type { Difference } from '../dashboard-routes.ts'

/** Marks a cached object that has changed in storage. */
export function StaleMark({ difference }: { readonly difference: Difference | undefined }): JSX.Element | null {
  if (difference === undefined) return null
  return (
    <span class="tag" title="The cache shows an older state than storage has">
      <i class="mark stale" aria-hidden="true" />
      {difference === 'deleted' ? 'stale: deleted' : 'stale'}
    </span>
  )
}

/** Summarizes the differences, including new objects, which have no row to mark. */
export function StaleNotice({ differences }: { readonly differences: readonly Difference[] }): JSX.Element | null {
  if (differences.length === 0) return null
  const counts = [...Map.groupBy(differences, (each) => each)].map(([each, { length }]) => `${length} ${each}`)
  return <p class="notice">This list is stale. Objects that differ in storage: {counts.join(', ')}.</p>
}
