import type { TableColumn, TablePrinter } from '../resources/resource.ts'
import { createdAt, type CellMaker } from './tables/cell-parts.ts'
import { since } from '../printers/human-duration.ts'
import { View } from '../printers/view.ts'
import type { KindTable } from './kind.ts'

const defaultColumns: readonly TableColumn[] = [
  { name: 'Name', type: 'string', format: 'name', priority: 0 },
  { name: 'Age', type: 'string', format: '', priority: 0 },
]

/**
 * Creates the Table printer of a built-in kind. If `table` is undefined, the printer shows only each object's name and
 * its age or creation time.
 */
export function printerOf(
  table: KindTable | undefined,
  columns: readonly TableColumn[] = defaultColumns,
): TablePrinter {
  if (table === undefined) {
    return { columns, cells: defaultCells(columns), emptyRowsAreNull: columns.at(-1)?.name === 'Created At' }
  }
  const { cells, conditions, forList, ...rest } = table
  const shown =
    (maker: CellMaker): TablePrinter['cells'] =>
    (object, now) =>
      maker(new View(object), now)
  return {
    ...rest,
    columns,
    cells: shown(cells),
    ...(conditions !== undefined && { conditions: (object) => conditions(new View(object)) }),
    ...(forList !== undefined && { forList: (objects) => shown(forList(objects)) }),
  }
}

/** Returns the cell builder for a kind without its own printer. It supports the columns Name, Age and Created At. */
function defaultCells(columns: readonly TableColumn[]): TablePrinter['cells'] {
  const shows = columns.map(({ name }) => name)
  return (object, now) => {
    const view = new View(object)
    const created = view.at('metadata', 'creationTimestamp')
    return shows.map((name) => {
      if (name === 'Age') return since(created, now)
      return name === 'Created At' ? createdAt(view) : view.at('metadata', 'name').string()
    })
  }
}
