import { signal } from '@preact/signals'
import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { ensureOk, type Cluster } from '../cluster.ts'
import { clientOf, resourceIn } from '../objects/client.ts'
import { highlightOf, rowKeyOf, useObjectTable, type TableRow } from '../objects/object-table.ts'
import { listedResource } from '../objects/resources.ts'
import { usePage } from '../page.ts'
import { Grid, type Column } from '../ui/grid.tsx'

const PODS = listedResource('v1', 'pods', 'Pod', true)
const IMAGES = ['web:1', 'web:2', 'web:crashing', 'web:missing']
const REPLICA_COUNTS = [0, 1, 3, 10, 30]
const COLUMN_WIDTHS = new Map(Object.entries({ Name: 200, Ready: 60, Status: 150, Restarts: 100, Node: 80 }))

// Outside the component, so that they outlive a change of tab.
const image = signal('web:1')
const replicas = signal(3)
const selectedUid = signal<string | undefined>(undefined)

/** Runs a Deployment on the playground's simulated cluster, and shows its pods. */
export function Pods(): JSX.Element {
  const { cluster, run } = usePage()
  const table = useObjectTable(PODS, 'default')
  useEffect(() => void run(() => applyDeployment(cluster)), [image.value, replicas.value])

  const chosen = table.rows.find(({ object }) => object.metadata!.uid === selectedUid.value)
  const deleteChosen = (): Promise<unknown> => {
    const { name = '', uid = '' } = chosen!.object.metadata!
    return resourceIn(clientOf(cluster), PODS, 'default').delete(name, { preconditions: { uid } })
  }
  const columns = table.columns.flatMap(({ name }, index): Column<TableRow>[] => {
    const width = COLUMN_WIDTHS.get(name)
    return width ? [{ name, width, grow: 1, cell: ({ cells }) => String(cells[index]) }] : []
  })
  return (
    <div class="panel">
      <div class="filter">
        <select aria-label="Image" value={image.value} onChange={(event) => (image.value = event.currentTarget.value)}>
          {IMAGES.map((name) => (
            <option key={name} value={name}>
              image: {name}
            </option>
          ))}
        </select>
        <select
          aria-label="Replicas"
          value={replicas.value}
          onChange={(event) => (replicas.value = Number(event.currentTarget.value))}
        >
          {REPLICA_COUNTS.map((count) => (
            <option key={count} value={count}>
              replicas: {count}
            </option>
          ))}
        </select>
        <button type="button" disabled={!chosen} onClick={() => run(deleteChosen)}>
          Delete pod
        </button>
      </div>
      <Grid
        label="Pods"
        columns={columns}
        rows={table.rows}
        keyOf={rowKeyOf}
        classOf={highlightOf}
        isSelected={(row) => row === chosen}
        onSelect={({ object }) => (selectedUid.value = object.metadata!.uid)}
      />
    </div>
  )
}

function applyDeployment({ fetch }: Cluster): Promise<Response> {
  const labels = { app: 'web' }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: image.value }] } }
  const spec = { replicas: replicas.value, selector: { matchLabels: labels }, template }
  return ensureOk(
    fetch('/apis/apps/v1/namespaces/default/deployments/web?fieldManager=playground&force=true', {
      method: 'PATCH',
      headers: { 'content-type': 'application/apply-patch+yaml' },
      body: JSON.stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec }),
    }),
  )
}
