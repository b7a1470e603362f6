import { matchFields } from '@freshread/client'
import type { JSX } from 'preact'
import { useEffect, useMemo } from 'preact/hooks'
import { usePage } from '../page.ts'
import { keyOf, ObjectTable, type TableRow } from './object-table.ts'
import type { Named } from './resources.ts'

/** The Events about one object, kept up to date, with the latest first. */
export function ObjectEvents({ kind, object }: { readonly kind: string; readonly object: Named }): JSX.Element {
  const { cluster } = usePage()
  const fieldSelector = matchFields({
    'involvedObject.kind': kind,
    'involvedObject.namespace': object.namespace,
    'involvedObject.name': object.name,
  })
  const table = useMemo(() => new ObjectTable(), [fieldSelector])
  useEffect(() => {
    const closed = new AbortController()
    void table.follow(cluster, { path: '/api/v1/events', fieldSelector }, closed.signal)
    return () => closed.abort()
  }, [table])

  const cell = ({ cells }: TableRow, column: string): string =>
    String(cells[table.columns.value.findIndex(({ name }) => name === column)])
  const rows = table.rows.value.toSorted((a, b) => versionOf(b) - versionOf(a))
  if (rows.length === 0) return <p class="weak">{table.isLoaded.value ? 'No Events.' : 'Loading…'}</p>
  return (
    <ul class="events" aria-label="Events" tabIndex={0}>
      {rows.map((row) => (
        <li key={keyOf(row)}>
          <b class={cell(row, 'Type') === 'Warning' ? 'bad' : ''}>{cell(row, 'Reason')}</b>{' '}
          <span class="weak">
            {cell(row, 'Type')} ×{cell(row, 'Count')}
          </span>
          <p>{cell(row, 'Message')}</p>
        </li>
      ))}
    </ul>
  )
}

/** Orders Events more precisely than their timestamps, which have whole seconds. */
function versionOf({ object }: TableRow): number {
  return Number(object.metadata.resourceVersion)
}
