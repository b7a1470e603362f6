import builtInColumns from '../../../data/tables.json' with { type: 'json' }
import type { TableColumn } from '../resources/resource.ts'

/** The Name and Age columns, which most Tables have. */
export function commonColumns(): { readonly name: TableColumn; readonly age: TableColumn } {
  const [name, , age] = builtInColumns['/api/v1/configmaps'] as unknown as readonly [
    TableColumn,
    TableColumn,
    TableColumn,
  ]
  return { name, age }
}
