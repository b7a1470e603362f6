import type { CronJob, Deployment, Pod } from '@freshread/client/types'
import { signal } from '@preact/signals'
import type { JSX } from 'preact'
import { StaleMark, StaleNotice } from '../caches/stale.tsx'
import { Draft } from '../objects/draft.ts'
import { Manifest } from '../objects/manifest.tsx'
import { namedOf } from '../objects/resources.ts'
import { lastExitCode, suspectContainer } from '../objects/suspect-container.ts'
import { UnsavedDrafts } from '../objects/unsaved-drafts.tsx'
import { usePage } from '../page.ts'
import { Grid, type Column } from '../ui/grid.tsx'
import { Kubectl } from '../ui/kubectl.tsx'
import { SearchField } from '../ui/search-field.tsx'
import { labelSelectors, search } from '../ui/search.ts'
import { Split } from '../ui/split.tsx'
import { useReloaded } from '../ui/use-reloaded.ts'
import { useRevealed } from '../ui/use-revealed.ts'
import { isSystem, loadWorkloads, needsAttention, type WorkloadRow } from './load.ts'
import { podsOf, WORKLOAD_RESOURCES, type Member } from './ownership.ts'
import { WorkloadLog } from './workload-log.tsx'

const COLUMNS: readonly Column<WorkloadRow>[] = [
  {
    name: 'Name',
    width: 150,
    grow: 1,
    isWide: true,
    cell: ({ root, difference }) => (
      <>
        <b>{root.object.metadata.name}</b> <StaleMark difference={difference} />
      </>
    ),
  },
  { name: 'Kind', width: 80, cell: ({ root }) => root.resource.kind },
  { name: 'Namespace', width: 88, grow: 0.2, cell: ({ root }) => root.object.metadata.namespace },
  { name: 'Ready', width: 42, isNumber: true, cell: ({ ready }) => ready && <span class="ready">{ready}</span> },
  { name: 'Health', width: 94, cell: ({ state }) => <span class={`state is-${state}`}>{state}</span> },
  { name: 'Details', width: 200, grow: 4, cell: ({ reason }) => reason },
]

/** The draft in the pane, and the key of its workload's row. It is outside the component to outlive a change of tab. */
const opened = signal<{ readonly draft: Draft; readonly key: string | undefined } | undefined>(undefined)

const text = signal('')

const DEPLOYMENTS = WORKLOAD_RESOURCES.find(({ kind }) => kind === 'Deployment')!

/** The simulated cluster's workloads and their health. */
export function Workloads(): JSX.Element {
  const { cluster, live, isUnused } = usePage()
  const { value: list, error } = useReloaded(() => loadWorkloads(cluster, live.now()), [])
  const rows = list?.rows ?? []
  const found = search(
    rows,
    text.value,
    ({ key, state, reason }) => `${key} ${state} ${reason}`,
    labelSelectors(labelsOf),
  )
  const troubled = Map.groupBy(rows.filter(needsAttention), ({ state }) => state)
  const draft = opened.value?.draft
  // A workload that the pane has just created again had no row at the time.
  const selected =
    draft &&
    rows.find((row) => row.key === opened.value?.key || draft.isOf(row.root.resource, row.root.object.metadata))
  useRevealed(draft, selected, found, () => (text.value = ''))
  const open = (next: Draft | undefined): void => {
    opened.value = next && { draft: next, key: rows.find((row) => memberOf(row, next))?.key }
  }
  const pane =
    draft && (list ?? error) ? (
      <Details
        key={draft.id}
        draft={draft}
        row={selected}
        onReplace={(next) => opened.value?.draft === draft && open(next)}
      />
    ) : undefined
  return (
    <Split name="workloads" pane={pane} onClose={() => open(undefined)}>
      {list && rows.every(isSystem) && !list.differences.includes('created') && (
        <div class="nothing">
          <p>You have no workloads yet. Create one, and its health appears here.</p>
          {import.meta.env.MODE === 'site' ? (
            <p>Open the Pods tab.</p>
          ) : (
            <Kubectl args="create deployment web --image=nginx" />
          )}
        </div>
      )}
      <div class="filter">
        <SearchField label="Filter workloads" placeholder="Words, or app=web" text={text} />
        <span class="count">
          {found.length} of {rows.length} workloads
          {[...troubled].map(([state, { length }]) => (
            <b key={state} class="bad">
              , {length} {state}
            </b>
          ))}
        </span>
        <button type="button" onClick={() => open(Draft.open(cluster, DEPLOYMENTS))}>
          New
        </button>
        <span class="weak">An unregistered image runs as healthy, because containers are simulated.</span>
        {isUnused.value && (
          <p class="tools">
            New here? <a href="#caches">Get started</a>
          </p>
        )}
      </div>
      {error && <p class="notice">Could not update the workloads: {error}</p>}
      <StaleNotice differences={list?.differences ?? []} />
      <Grid
        // Each filter starts at its first match.
        key={text.value}
        label="Workloads"
        columns={COLUMNS}
        rows={found}
        keyOf={({ key }) => key}
        isSelected={(row) => row === selected}
        onSelect={({ root }) => open(Draft.open(cluster, root.resource, namedOf(root.object)))}
      />
      <UnsavedDrafts onOpen={open} />
    </Split>
  )
}

/** A workload's own labels and those of its pods, because many manifests label only the pods. */
function labelsOf({ root: { object } }: WorkloadRow): Record<string, string> {
  const { spec } = object as Deployment & CronJob
  const template = spec?.template ?? spec?.jobTemplate?.spec?.template
  return { ...template?.metadata?.labels, ...spec?.jobTemplate?.metadata?.labels, ...object.metadata.labels }
}

function memberOf({ root, dependents }: WorkloadRow, draft: Draft): Member | undefined {
  return [root, ...dependents].find(({ resource, object }) => draft.isOf(resource, object.metadata))
}

interface DetailsProps {
  readonly draft: Draft
  /** The workload, unless it is gone. */
  readonly row: WorkloadRow | undefined
  readonly onReplace: (next: Draft | undefined) => void
}

/**
 * The YAML, Events and logs of a workload or of one of its dependents. A workload that crashes opens on its log.
 *
 * The pane stays on an object that has disappeared, so that a click never reaches another object.
 */
function Details({ draft, row, onReplace }: DetailsProps): JSX.Element {
  const { cluster } = usePage()
  const labelOf = ({ resource, object }: Member): string => `${resource.kind} ${object.metadata.name}`
  const members = row ? [row.root, ...row.dependents] : []
  const shown = `${draft.resource.kind} ${draft.object?.name}`
  const labels = [...new Set([...members.map(labelOf), shown])]
  const suspect = row && needsAttention(row) && (row.pod?.object as Pod | undefined)
  const hasCrashed = suspect && lastExitCode(suspect, suspectContainer(suspect))
  const isRoot = labels[0] === shown && WORKLOAD_RESOURCES.some(({ name }) => name === draft.resource.name)
  const select = (label: string): void => {
    const { resource, object } = members.find((member) => labelOf(member) === label)!
    onReplace(Draft.open(cluster, resource, namedOf(object)))
  }
  return (
    <Manifest
      draft={draft}
      onReplace={onReplace}
      logs={isRoot ? <WorkloadLog pods={row ? podsOf(row) : []} suspect={row?.pod} /> : undefined}
      initialView={isRoot && hasCrashed && !draft.isUnsaved ? 'Logs' : 'YAML'}
    >
      {labels.length > 1 && (
        <select aria-label="Object" value={shown} onChange={(event) => select(event.currentTarget.value)}>
          {labels.map((each) => (
            <option key={each}>{each}</option>
          ))}
        </select>
      )}
    </Manifest>
  )
}
