import type { ReportedEntry, ServerEvent } from '@freshread/mock-server'

/** Applies an update to the page's copy of the server's journal. Returns `known` itself if nothing has changed. */
export function merged(known: readonly ReportedEntry[], { journal, firstId }: ServerEvent): readonly ReportedEntry[] {
  if (journal === undefined && (known[0]?.id ?? firstId) >= firstId) return known
  const updates = journal ?? []
  const last = known.at(-1)?.id ?? 0
  const completed = new Map(updates.filter(({ id }) => id <= last).map((entry) => [entry.id, entry]))
  const before = completed.size === 0 ? known : known.map((entry) => completed.get(entry.id) ?? entry)
  return [...before, ...updates.filter(({ id }) => id > last)].filter(({ id }) => id >= firstId)
}
