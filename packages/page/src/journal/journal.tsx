import type { ReportedEntry } from '@freshread/mock-server'
import { signal } from '@preact/signals'
import { Fragment, type JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import { listOutcomeOf } from '../metrics/counts.ts'
import { usePage } from '../page.ts'
import { hasFailed, isRead, labelOf, servedOf, statusOf, waitLabel } from '../served.ts'
import { Grid, type Column } from '../ui/grid.tsx'
import { SearchField } from '../ui/search-field.tsx'
import { search } from '../ui/search.ts'
import { ServedMark } from '../ui/served-mark.tsx'
import { Split } from '../ui/split.tsx'
import { useRevealed } from '../ui/use-revealed.ts'
import { Exchange } from './exchange.tsx'
import { explanationOf } from './explanation.ts'
import { clockTime, duration } from '../ui/format.ts'

const CLEAR_QUESTION = "Delete every request from the server's journal? Tests and other tabs read the same journal."

const COLUMNS: readonly Column<ReportedEntry>[] = [
  { name: 'Time', width: 88, cell: ({ time }) => clockTime(time) },
  { name: 'Verb', width: 60, cell: ({ verb }) => verb },
  { name: 'Request', width: 190, grow: 1, isWide: true, cell: (entry) => <Url entry={entry} /> },
  {
    name: 'Status',
    width: 46,
    isNumber: true,
    cell: (entry) => <span class={hasFailed(entry) ? 'bad' : ''}>{statusOf(entry) || '…'}</span>,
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

// Outside the component, so that they outlive a change of tab.
const text = signal('')
const isReads = signal(false)

/** The request journal, with the details of the selected request. */
export function Journal(): JSX.Element {
  const page = usePage()
  const { live, request } = page
  const all = live.journal.value
  const found = useMemo(
    () => search(isReads.value ? all.filter(isRead) : all, text.value, textOf, statusTest),
    [all, text.value, isReads.value],
  )
  // Look up the entry again, because the request may have completed or left the journal since it was selected.
  const chosen = request.value && all.findLast((entry) => isSameRequest(entry, request.value!))
  useRevealed(request.value, chosen, found, () => {
    text.value = ''
    isReads.value = false
  })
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

/** A restarted server uses the same ids again. */
function isSameRequest(a: ReportedEntry, b: ReportedEntry): boolean {
  return a.id === b.id && a.time === b.time && a.url === b.url
}

/** The path and query of a request, with the part before the resource dimmed. */
function Url({ entry }: { readonly entry: ReportedEntry }): JSX.Element {
  const { url, resource } = entry
  const cut = resource === '' ? 0 : url.lastIndexOf(`/${resource}`) + 1
  return (
    <code class="url">
      <span class="weak">{url.slice(0, cut)}</span>
      <wbr />
      {url.slice(cut)}
      {tagsOf(entry).map((tag) => (
        <Fragment key={tag}>
          {' '}
          <span class="tag">{tag}</span>
        </Fragment>
      ))}
    </code>
  )
}

/** The facts that a request's status does not show. */
function tagsOf({ details: { isInjected, isAbandoned, isOpen, isBroken, watchError } }: ReportedEntry): string[] {
  const tags = [isInjected && 'injected', isAbandoned && 'abandoned', isOpen && 'open', isBroken && 'connection lost']
  return [...tags, watchError && `ERROR ${watchError.code}`].filter((tag) => typeof tag === 'string')
}

/** Reads a number such as 500 as a status, which a watch reports in its ERROR event. Other numbers are ordinary words. */
function statusTest(term: string): ((entry: ReportedEntry) => boolean) | undefined {
  if (!/^(101|[2-5]\d\d)$/.test(term)) return undefined
  return (entry) => statusOf(entry) === Number(term) || entry.details.watchError?.code === Number(term)
}

/** The text that the filter searches: a request's row, its decoded query, and each description of its outcome. */
function textOf(entry: ReportedEntry): string {
  const { method, verb, url, userAgent } = entry
  const served = isRead(entry) ? labelOf(servedOf(entry)) : ''
  const query = [...new URLSearchParams(url.split('?')[1]).values()]
  const outcome = [statusOf(entry), served, ...tagsOf(entry), explanationOf(entry), listOutcomeOf(entry)]
  return [method, verb, url, ...query, ...outcome, userAgent].join(' ')
}
