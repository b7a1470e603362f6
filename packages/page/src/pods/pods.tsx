import { signal } from '@preact/signals'
import type { JSX } from 'preact'
import { clientOf, resourceIn } from '../objects/client.ts'
import { highlightOf, rowKeyOf, useObjectTable, type TableRow } from '../objects/object-table.ts'
import { listedResource } from '../objects/resources.ts'
import { usePage } from '../page.ts'
import { Grid, type Column } from '../ui/grid.tsx'
import { WebControls } from './web-controls.tsx'

const PODS = listedResource('v1', 'pods', 'Pod', true)
const COLUMN_WIDTHS = new Map(Object.entries({ Name: 200, Ready: 60, Status: 150, Restarts: 100, Node: 80 }))

// Outside the component, so that it outlives a change of tab.
const selectedUid = signal<string | undefined>(undefined)

/** Runs a Deployment on the playground's simulated cluster, and shows its pods. */
export function Pods(): JSX.Element {
  const { cluster, run } = usePage()
  const table = useObjectTable(PODS, 'default')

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
        <WebControls />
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
