import type { JournalEntry } from '@freshread/mock-server'
import { useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { useEffect, useMemo } from 'preact/hooks'
import { StaleMark, StaleNotice } from '../caches/stale.tsx'
import type { Difference } from '../dashboard-routes.ts'
import { usePage } from '../page.ts'
import { isRead, resourceOf } from '../served.ts'
import { isSystemResource } from '../system-resources.ts'
import { Grid, type Column } from '../ui/grid.tsx'
import { search, SearchField } from '../ui/search-field.tsx'
import { useReloaded } from '../ui/use-reloaded.ts'
import { Manifest } from './manifest.tsx'
import { keyOf, ObjectTable, type TableColumn, type TableRow } from './object-table.ts'
import { listedResources, type ListedResource } from './resources.ts'

/** The object in the editor, or `'new'` while creating one. */
type Chosen = { readonly namespace: string; readonly name: string } | 'new'

/** Lists the objects of one resource, with a YAML editor for the selected object. */
export function Objects(): JSX.Element {
  const page = usePage()
  const { cluster, live } = page
  const resources = useSignal<readonly ListedResource[]>([])
  const name = useSignal<string | undefined>(undefined)
  const text = useSignal('')
  const chosen = useSignal<Chosen | undefined>(undefined)
  const table = useMemo(() => new ObjectTable(), [name.value])
  const resource = resources.value.find((each) => each.name === name.value)

  useEffect(() => {
    void page.run(async () => {
      resources.value = await listedResources(cluster)
      name.value ??= writtenLast(live.journal.peek())
    })
    // Rerun discovery when the number of caches changes, as it does when a CRD is added or removed.
  }, [live.caches.value.length])
  useEffect(() => {
    const left = new AbortController()
    if (resource !== undefined) void table.follow(cluster, resource, left.signal)
    return () => left.abort()
  }, [table, resource?.path])

  const rows = table.rows.value
  const found = useMemo(
    () => search(rows, text.value, (row) => `${keyOf(row)} ${row.cells.join(' ')}`),
    [rows, text.value],
  )
  const { value: differences, error } = useReloaded(
    async () => (await cluster.differences([name.value ?? '']))[0]!,
    [name.value],
  )
  const columns = useMemo(
    () => columnsOf(table.columns.value, resource?.isNamespaced === true, rows, differences),
    [table.columns.value, resource?.isNamespaced, rows.length > 0, differences],
  )
  const counts = new Map(live.caches.value.map(({ resource, objects }) => [resource, objects]))
  const optionOf = ({ name }: ListedResource): JSX.Element => (
    <option key={name} value={name}>
      {name} {counts.get(name) ? `(${counts.get(name)!.toLocaleString('en')})` : ''}
    </option>
  )
  const { value: open } = chosen
  return (
    <div class={`panel split ${open === undefined ? '' : 'is-open'}`}>
      <div class="panel">
        <div class="filter">
          <select
            aria-label="Resource"
            value={name.value}
            onChange={(event) => {
              chosen.value = undefined
              name.value = event.currentTarget.value
            }}
          >
            {resources.value.filter((each) => !isSystemResource(each.name)).map(optionOf)}
            <optgroup label="System resources">
              {resources.value.filter((each) => isSystemResource(each.name)).map(optionOf)}
            </optgroup>
          </select>
          <SearchField label="Filter objects" text={text} />
          <span class="count">
            {found.length.toLocaleString('en')} of {rows.length.toLocaleString('en')} cached objects
          </span>
          <button type="button" disabled={resource === undefined} onClick={() => (chosen.value = 'new')}>
            New
          </button>
        </div>
        {error && <p class="notice">Could not compare the cache with storage: {error}</p>}
        <StaleNotice differences={[...(differences?.values() ?? [])]} />
        <Grid
          key={name.value}
          label={`Objects: ${name.value}`}
          columns={columns}
          rows={found}
          // The key includes the resourceVersion, so a changed row is remounted and highlighted.
          keyOf={(row) => `${keyOf(row)} ${row.object.metadata.resourceVersion}`}
          classOf={({ isHighlighted }) => (isHighlighted ? 'is-lit' : '')}
          isSelected={({ object: { metadata } }) =>
            typeof open === 'object' && metadata.name === open.name && (metadata.namespace ?? '') === open.namespace
          }
          onSelect={({ object: { metadata } }) =>
            (chosen.value = { namespace: metadata.namespace ?? '', name: metadata.name })
          }
        />
      </div>
      {open !== undefined && resource !== undefined && (
        <Manifest
          key={open === 'new' ? 'new' : `${open.namespace}/${open.name}`}
          resource={resource}
          object={open === 'new' ? undefined : open}
          onClose={() => (chosen.value = undefined)}
          onCreated={(created) => (chosen.value = created)}
        />
      )}
    </div>
  )
}

/** The resource that was written last. */
function writtenLast(journal: readonly JournalEntry[]): string {
  const write = journal.findLast((entry) => entry.resource !== '' && !isRead(entry))
  return write === undefined ? 'namespaces' : resourceOf(write)
}

const CHARACTER_PX = 8

function columnsOf(
  definitions: readonly TableColumn[],
  isNamespaced: boolean,
  rows: readonly TableRow[],
  differences: ReadonlyMap<string, Difference> | undefined,
): readonly Column<TableRow>[] {
  const namespace: Column<TableRow> = {
    name: 'Namespace',
    width: 90,
    grow: 0.5,
    cell: ({ object }) => object.metadata.namespace,
  }
  const columns = definitions.flatMap(({ name, type, priority }, index): Column<TableRow>[] => {
    if (priority > 0) return []
    if (index === 0) {
      const cell = ({ cells, object: { metadata } }: TableRow): JSX.Element => (
        <>
          <span>{String(cells[0] ?? '')}</span>{' '}
          <StaleMark
            difference={differences?.get(isNamespaced ? `${metadata.namespace}/${metadata.name}` : metadata.name)}
          />
        </>
      )
      return [{ name, width: 200, grow: 2, isWide: true, cell }]
    }
    const longest = Math.max(name.length, ...rows.slice(0, 50).map(({ cells }) => String(cells[index] ?? '').length))
    const width = (Math.min(longest, 24) + 1) * CHARACTER_PX
    const isNumber = type === 'integer' || type === 'number'
    return [{ name, width, grow: 1, isNumber, cell: ({ cells }) => String(cells[index] ?? '') }]
  })
  return isNamespaced ? [namespace, ...columns] : columns
}
