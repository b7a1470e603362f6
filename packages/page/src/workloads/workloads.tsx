import { useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { StaleMark, StaleNotice } from '../caches/stale.tsx'
import { Manifest } from '../objects/manifest.tsx'
import { usePage } from '../page.ts'
import { Grid, type Column } from '../ui/grid.tsx'
import { Kubectl } from '../ui/kubectl.tsx'
import { search, SearchField } from '../ui/search-field.tsx'
import { useReloaded } from '../ui/use-reloaded.ts'
import { isSystem, loadWorkloads, type WorkloadRow } from './load.ts'
import type { Member } from './ownership.ts'
import { crashedPod, WorkloadLog } from './workload-log.tsx'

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

/** The simulated cluster's workloads and their health. */
export function Workloads(): JSX.Element {
  const { cluster } = usePage()
  const text = useSignal('')
  const selectedKey = useSignal<string | undefined>(undefined)
  const { value: list, error } = useReloaded(() => loadWorkloads(cluster), [])
  const rows = list?.rows ?? []
  const found = search(rows, text.value, ({ key, state, reason }) => `${key} ${state} ${reason}`)
  const failing = rows.filter(({ state }) => state === 'failing').length
  const selected = rows.find(({ key }) => key === selectedKey.value)
  return (
    <div class={`panel split workloads ${selected ? 'is-open' : ''}`}>
      <div class="panel">
        {list && rows.every(isSystem) && !list.differences.includes('created') && (
          <div class="nothing">
            <p>You have no workloads yet. Create one, and its health appears here:</p>
            {import.meta.env.MODE === 'site' ? (
              <p>open the Pods tab.</p>
            ) : (
              <Kubectl args="create deployment web --image=nginx" />
            )}
          </div>
        )}
        <div class="filter">
          <SearchField label="Filter workloads" text={text} />
          <span class="count">
            {found.length} of {rows.length} workloads{failing > 0 && <b class="bad">, {failing} failing</b>}
          </span>
        </div>
        {error && <p class="notice">Could not update the workloads: {error}</p>}
        <StaleNotice differences={list?.differences ?? []} />
        <Grid
          label="Workloads"
          columns={COLUMNS}
          rows={found}
          keyOf={({ key }) => key}
          isSelected={(row) => row === selected}
          onSelect={({ key }) => (selectedKey.value = key)}
        />
      </div>
      {selected && <Details key={selected.key} row={selected} onClose={() => (selectedKey.value = undefined)} />}
    </div>
  )
}

/** The YAML, Events and logs of a workload or of one of its dependents. A workload that crashes opens on its log. */
function Details({ row, onClose }: { readonly row: WorkloadRow; readonly onClose: () => void }): JSX.Element {
  const labelOf = ({ resource, object }: Member): string => `${resource.kind} ${object.metadata.name}`
  const label = useSignal('')
  const shown = row.dependents.find((member) => labelOf(member) === label.value) ?? row.root
  const { name, namespace } = shown.object.metadata
  const pods = [row.root, ...row.dependents].filter(({ resource }) => resource.kind === 'Pod')
  const isRoot = shown === row.root
  return (
    <Manifest
      key={labelOf(shown)}
      resource={shown.resource}
      object={{ name, namespace }}
      onClose={onClose}
      logs={isRoot ? <WorkloadLog pods={pods} /> : undefined}
      initialView={isRoot && row.state !== 'healthy' && crashedPod(pods) ? 'Logs' : 'YAML'}
    >
      {row.dependents.length > 0 && (
        <select
          aria-label="Object"
          value={labelOf(shown)}
          onChange={(event) => (label.value = event.currentTarget.value)}
        >
          {[row.root, ...row.dependents].map(labelOf).map((each) => (
            <option key={each}>{each}</option>
          ))}
        </select>
      )}
    </Manifest>
  )
}
