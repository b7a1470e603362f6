import { listTable, type Table } from '@freshread/client'
import type { Event } from '@freshread/client/types'
import { useMemo } from 'preact/hooks'
import { usePage } from '../page.ts'
import { useReloaded } from '../ui/use-reloaded.ts'
import { clientOf, resourceIn } from './client.ts'
import { latestFirst } from './event-time.ts'
import { isEvents, keyOf, namedOf, type ListedResource } from './resources.ts'

export type TableColumn = Table['columnDefinitions'][number]

/** An object as the server's Table shows it. */
export type TableRow = Table['rows'][number] & {
  /** How many of the lists after the first have shown a new version of the object. */
  readonly changes: number
}

export interface ObjectTable {
  readonly columns: readonly TableColumn[]
  readonly rows: readonly TableRow[]
  /** Why the last list failed. The rows are then those of the list before it. */
  readonly error: string | undefined
}

const EMPTY = { columns: [], rows: [] } as const

/**
 * A resource's objects as Table rows, from the cache, so they can be stale. Events are sorted by time.
 *
 * It lists again instead of watching. A watch would hold one of the browser's six connections, and would not advance the ages.
 */
export function useObjectTable(resource: ListedResource, namespace = ''): ObjectTable {
  const { cluster } = usePage()
  const load = useMemo(() => {
    let previous: ReadonlyMap<string, TableRow> | undefined
    return async () => {
      const client = resourceIn(clientOf(cluster), resource, namespace)
      const includeObject = isEvents(resource) ? 'Object' : 'Metadata'
      const { columnDefinitions, rows } = await listTable(client, { resourceVersion: '0', includeObject }).all()
      const counted = rows.map((row): TableRow => {
        const before = previous?.get(rowKeyOf(row))
        const isSame = !previous || before?.object.metadata!.resourceVersion === row.object.metadata!.resourceVersion
        return { ...row, changes: (before?.changes ?? 0) + (isSame ? 0 : 1) }
      })
      if (isEvents(resource)) counted.sort((a, b) => latestFirst(a.object as Event, b.object as Event))
      previous = new Map(counted.map((row) => [rowKeyOf(row), row]))
      return { columns: columnDefinitions, rows: counted }
    }
  }, [resource.apiVersion, resource.plural, namespace])
  const { value = EMPTY, error } = useReloaded(load, [load], 'each-second')
  return { ...value, error }
}

export function rowKeyOf({ object }: Table['rows'][number]): string {
  return keyOf(namedOf(object))
}

/** The classes of a changed row. They alternate, because only another animation name restarts the highlight. */
export function highlightOf({ changes }: TableRow): string {
  if (changes === 0) return ''
  return changes % 2 === 1 ? 'is-lit' : 'is-lit is-lit-again'
}
