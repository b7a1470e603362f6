import type { ReportedEntry } from '@freshread/mock-server'
import { useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import { usePage } from '../page.ts'
import { isRead, labelOf, servedOf, statusOf, waitLabel } from '../served.ts'
import { Grid, type Column } from '../ui/grid.tsx'
import { search, SearchField } from '../ui/search-field.tsx'
import { ServedMark } from '../ui/served-mark.tsx'
import { Split } from '../ui/split.tsx'
import { Exchange } from './exchange.tsx'
import { explanationOf } from './explanation.ts'
import { clockTime, duration } from '../ui/format.ts'

const INJECTED = 'injected'
const CLEAR_QUESTION = "Delete every request from the server's journal? Tests and other tabs read the same journal."

const COLUMNS: readonly Column<ReportedEntry>[] = [
  { name: 'Time', width: 88, cell: ({ time }) => clockTime(time) },
  { name: 'Verb', width: 60, cell: ({ verb }) => verb },
  { name: 'Request', width: 190, grow: 1, isWide: true, cell: (entry) => <Url entry={entry} /> },
  {
    name: 'Status',
    width: 46,
    isNumber: true,
    cell: (entry) => <span class={entry.status >= 400 ? 'bad' : ''}>{statusOf(entry) || '…'}</span>,
  },
  {
    name: 'Served',
    width: 104,
    cell: (entry) => (isRead(entry) ? <ServedMark served={servedOf(entry)} title={explanationOf(entry)} /> : null),
  },
  {
    name: 'Waited',
    width: 60,
    isNumber: true,
    cell: waitLabel,
  },
  { name: 'Took', width: 60, isNumber: true, cell: ({ status, durationMs }) => status > 0 && duration(durationMs) },
  { name: 'Version', width: 60, isNumber: true, cell: ({ givenResourceVersion }) => givenResourceVersion },
]

/** The request journal, with the details of the selected request. */
export function Journal(): JSX.Element {
  const page = usePage()
  const { live, request } = page
  const text = useSignal('')
  const isReads = useSignal(false)
  const all = live.journal.value
  const found = useMemo(
    () => search(isReads.value ? all.filter(isRead) : all, text.value, textOf),
    [all, text.value, isReads.value],
  )
  // Look up the entry again, because the request may have completed or left the journal since it was selected.
  const chosen = request.value && all.findLast(({ id }) => id === request.value!.id)
  const close = (): void => void (request.value = undefined)
  const clear = async (): Promise<void> => {
    if (confirm(CLEAR_QUESTION)) await page.control('clearJournal')
  }
  return (
    <Split name="journal" pane={chosen && <Exchange entry={chosen} onClose={close} />} onClose={close}>
      <div class="filter">
        <SearchField label="Filter requests" placeholder="list configmaps 504" text={text} />
        <label>
          <input
            type="checkbox"
            checked={isReads.value}
            onChange={(event) => (isReads.value = event.currentTarget.checked)}
          />
          reads only
        </label>
        <span class="count">
          {found.length.toLocaleString('en')} of {all.length.toLocaleString('en')} requests
          {live.dropped.value > 0 && `, ${live.dropped.value.toLocaleString('en')} older dropped`}
        </span>
        <div class="tools">
          <button type="button" onClick={clear}>
            Clear journal
          </button>
        </div>
      </div>
      <Grid
        // Each filter starts at its newest request.
        key={`${isReads.value} ${text.value}`}
        label="Requests"
        columns={COLUMNS}
        rows={found}
        keyOf={({ id }) => id}
        isSelected={({ id }) => id === chosen?.id}
        onSelect={(entry) => (request.value = entry)}
        isLog
      />
    </Split>
  )
}

/** The path and query of a request, with the part before the resource dimmed. */
function Url({ entry: { url, resource, details } }: { readonly entry: ReportedEntry }): JSX.Element {
  const cut = resource === '' ? 0 : url.lastIndexOf(`/${resource}`) + 1
  return (
    <code class="url">
      <span class="weak">{url.slice(0, cut)}</span>
      <wbr />
      {url.slice(cut)} {details.isInjected && <span class="tag">{INJECTED}</span>}
    </code>
  )
}

/** The text that the filter searches. */
function textOf(entry: ReportedEntry): string {
  const served = isRead(entry) ? labelOf(servedOf(entry)) : ''
  const injected = entry.details.isInjected ? INJECTED : ''
  return `${entry.method} ${entry.verb} ${entry.url} ${statusOf(entry)} ${served} ${injected} ${entry.userAgent ?? ''}`
}
