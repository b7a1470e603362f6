import { listTable, type Table } from '@freshread/client'
import { useMemo } from 'preact/hooks'
import { usePage } from '../page.ts'
import { useReloaded } from '../ui/use-reloaded.ts'
import { clientOf, resourceIn } from './client.ts'
import type { ListedResource } from './resources.ts'

export type TableColumn = Table['columnDefinitions'][number]

/** An object as the server's Table shows it. */
export type TableRow = Table['rows'][number] & {
  /** Whether the object has changed since the first list. */
  readonly isHighlighted: boolean
}

export interface ObjectTable {
  readonly columns: readonly TableColumn[]
  readonly rows: readonly TableRow[]
  /** Why the last list failed. The rows are then those of the list before it. */
  readonly error: string | undefined
}

const EMPTY = { columns: [], rows: [] } as const

/**
 * A resource's objects as Table rows, from the cache, so they can be stale.
 *
 * It lists again instead of watching. A watch would hold one of the browser's six connections, and would not advance the ages.
 */
export function useObjectTable(resource: ListedResource, namespace = ''): ObjectTable {
  const { cluster } = usePage()
  const load = useMemo(() => {
    let first: ReadonlySet<string> | undefined
    return async () => {
      const client = resourceIn(clientOf(cluster), resource, namespace)
      const { columnDefinitions, rows } = await listTable(client, { resourceVersion: '0' }).all()
      const unchanged = (first ??= new Set(rows.map(versionKeyOf)))
      return {
        columns: columnDefinitions,
        rows: rows.map((row) => ({ ...row, isHighlighted: !unchanged.has(versionKeyOf(row)) })),
      }
    }
  }, [resource.apiVersion, resource.plural, namespace])
  const { value = EMPTY, error } = useReloaded(load, [load], 'each-second')
  return { ...value, error }
}

/** A row's key. It includes the resourceVersion, so a changed row is remounted, which starts its highlight. */
export function versionKeyOf({ object: { metadata } }: Table['rows'][number]): string {
  return `${metadata!.namespace}/${metadata!.name} ${metadata!.resourceVersion}`
}
