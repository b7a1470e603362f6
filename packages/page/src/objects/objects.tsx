import type { JournalEntry } from '@freshread/mock-server'
import { signal } from '@preact/signals'
import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import { StaleMark, StaleNotice } from '../caches/stale.tsx'
import type { Difference } from '../dashboard-routes.ts'
import { usePage } from '../page.ts'
import { isRead, resourceOf } from '../served.ts'
import { isSystemResource } from '../system-resources.ts'
import { Grid, type Column } from '../ui/grid.tsx'
import { SearchField } from '../ui/search-field.tsx'
import { labelSelectors, search } from '../ui/search.ts'
import { Split } from '../ui/split.tsx'
import { useReloaded } from '../ui/use-reloaded.ts'
import { useRevealed } from '../ui/use-revealed.ts'
import { clientOf } from './client.ts'
import { terminatingLabel } from './deletion.ts'
import { Draft } from './draft.ts'
import { Manifest } from './manifest.tsx'
import { highlightOf, rowKeyOf, useObjectTable, type TableColumn, type TableRow } from './object-table.ts'
import { isEvents, keyOf, listedResource, listedResources, namedOf, type ListedResource } from './resources.ts'
import { UnsavedDrafts } from './unsaved-drafts.tsx'

/** Shown if the server does not have the chosen resource. */
const NAMESPACES = listedResource('v1', 'namespaces', 'Namespace', false)

// Outside the component, so that they outlive a change of tab.
const chosenResource = signal<string | undefined>(undefined)
const text = signal('')
const opened = signal<Draft | undefined>(undefined)

function open(draft: Draft | undefined): void {
  opened.value = draft
  if (draft) chosenResource.value = draft.resource.name
}

/** Lists the objects of one resource, with a YAML editor for the selected object. */
export function Objects(): JSX.Element {
  const { cluster, live } = usePage()
  const { value: resources, error } = useReloaded(() => listedResources(clientOf(cluster)), [])
  const suggested = useMemo(() => writtenLast(live.journal.peek()), [])
  const resource = resources?.find(({ name }) => name === (chosenResource.value ?? suggested)) ?? NAMESPACES
  const draft = opened.value
  const pane = draft && (
    <Manifest key={draft.id} draft={draft} onReplace={(next) => opened.value === draft && open(next)} />
  )
  return (
    <Split name="objects" pane={pane} onClose={() => open(undefined)}>
      {resources ? (
        <ObjectList resources={resources} resource={resource} />
      ) : (
        error && <p class="notice">Could not list the resources: {error}</p>
      )}
      <UnsavedDrafts onOpen={open} />
    </Split>
  )
}

interface ObjectListProps {
  readonly resources: readonly ListedResource[]
  readonly resource: ListedResource
}

function ObjectList({ resources, resource }: ObjectListProps): JSX.Element {
  const { cluster, live } = usePage()
  const table = useObjectTable(resource)
  const { rows } = table
  const found = useMemo(
    () =>
      search(
        rows,
        text.value,
        ({ object, cells }) => `${keyOf(namedOf(object))} ${cells.join(' ')}`,
        labelSelectors(({ object }) => object.metadata!.labels),
      ),
    [rows, text.value],
  )
  const { value: differences, error } = useReloaded(
    async () => (await cluster.differences([resource.name]))[0]!,
    [resource.name],
  )
  const columns = useMemo(() => columnsOf(table.columns, resource, rows, differences), [table.columns, differences])
  const counts = new Map(live.caches.value.map(({ resource, objects }) => [resource, objects]))
  const optionOf = ({ name }: ListedResource): JSX.Element => (
    <option key={name} value={name}>
      {name} {counts.get(name) ? `(${counts.get(name)!.toLocaleString('en')})` : ''}
    </option>
  )
  const draft = opened.value
  const selected = useMemo(
    () => draft && rows.find(({ object }) => draft.isOf(resource, namedOf(object))),
    [rows, draft],
  )
  useRevealed(draft, selected, found, () => (text.value = ''))
  return (
    <>
      <div class="filter">
        <select
          aria-label="Resource"
          value={resource.name}
          onChange={(event) => {
            opened.value = undefined
            chosenResource.value = event.currentTarget.value
          }}
        >
          {resources.filter((each) => !isSystemResource(each.name)).map(optionOf)}
          <optgroup label="System resources">
            {resources.filter((each) => isSystemResource(each.name)).map(optionOf)}
          </optgroup>
        </select>
        <SearchField label="Filter objects" placeholder="Words, or app=web" text={text} />
        <span class="count">
          {found.length.toLocaleString('en')} of {rows.length.toLocaleString('en')} cached objects
        </span>
        <button type="button" onClick={() => open(Draft.open(cluster, resource))}>
          New
        </button>
      </div>
      {table.error && <p class="notice">Could not update the objects: {table.error}</p>}
      {error && !table.error && <p class="notice">Could not compare the cache with storage: {error}</p>}
      <StaleNotice differences={[...(differences?.values() ?? [])]} />
      <Grid
        // Each filter starts at its first match.
        key={`${resource.name} ${text.value}`}
        label={`Objects: ${resource.name}`}
        columns={columns}
        rows={found}
        keyOf={rowKeyOf}
        classOf={highlightOf}
        isSelected={(row) => row === selected}
        onSelect={({ object }) => open(Draft.open(cluster, resource, namedOf(object)))}
      />
    </>
  )
}

/** The resource that was written last. */
function writtenLast(journal: readonly JournalEntry[]): string | undefined {
  const write = journal.findLast((entry) => entry.resource !== '' && !isRead(entry))
  return write && resourceOf(write)
}

const CHARACTER_PX = 8
/** An Event's other columns are narrow and wrap, so that its message gets most of the width. */
const EVENT_WIDTHS = new Map(Object.entries({ 'Last Seen': 66, Type: 58, Reason: 130, Object: 160 }))

function columnsOf(
  definitions: readonly TableColumn[],
  resource: ListedResource,
  rows: readonly TableRow[],
  differences: ReadonlyMap<string, Difference> | undefined,
): readonly Column<TableRow>[] {
  const namespace: Column<TableRow> = {
    name: 'Namespace',
    width: 90,
    grow: isEvents(resource) ? 0 : 0.5,
    cell: ({ object }) => object.metadata!.namespace,
  }
  const columns = definitions.flatMap(({ name, type, priority }, index): Column<TableRow>[] => {
    if (priority > 0) return []
    const plain = ({ cells }: TableRow): string => String(cells[index] ?? '')
    if (isEvents(resource)) {
      const width = EVENT_WIDTHS.get(name)
      return [width ? { name, width, cell: plain } : { name, width: 300, grow: 1, isWide: true, cell: plain }]
    }
    if (index === 0) {
      const cell = ({ cells, object }: TableRow): JSX.Element => (
        <>
          <span>{String(cells[0] ?? '')}</span> <StaleMark difference={differences?.get(keyOf(namedOf(object)))} />
          {object.metadata!.deletionTimestamp && <span class="weak"> {terminatingLabel(object)}</span>}
        </>
      )
      return [{ name, width: 200, grow: 2, isWide: true, cell }]
    }
    const longest = Math.max(name.length, ...rows.slice(0, 50).map(({ cells }) => String(cells[index] ?? '').length))
    const width = (Math.min(longest, 24) + 1) * CHARACTER_PX
    const isNumber = type === 'integer' || type === 'number'
    return [{ name, width, grow: 1, isNumber, cell: plain }]
  })
  return resource.isNamespaced ? [namespace, ...columns] : columns
}
