import type { TableColumn, TablePrinter } from '../resources/resource.ts'
import { commonColumns } from './common-columns.ts'
import { since } from './human-duration.ts'
import { View } from './view.ts'

const DESIRED = 'replicas is the desired number of instances for the scaled object.'
const AVAILABLE = 'replicas is the actual number of observed instances of the scaled object.'

/**
 * Creates the Table printer of the `scale` subresource. `builtIn` selects the column definitions, which differ slightly
 * between built-in and custom resources.
 */
export function scalePrinter(builtIn: boolean): TablePrinter {
  const { name, age } = commonColumns()
  return {
    columns: [
      { ...name, format: builtIn ? '' : 'name' },
      count('Desired', builtIn ? DESIRED : 'Number of desired replicas'),
      count('Available', builtIn ? AVAILABLE : 'Number of actual replicas'),
      { ...age, type: builtIn ? 'string' : 'date' },
    ],
    cells: (object, now) => {
      const scale = new View(object)
      return [
        scale.at('metadata', 'name').string(),
        scale.at('spec', 'replicas').number(),
        scale.at('status', 'replicas').number(),
        since(scale.at('metadata', 'creationTimestamp'), now),
      ]
    },
  }
}

function count(name: string, description: string): TableColumn {
  return { name, type: 'integer', format: '', description, priority: 0 }
}
