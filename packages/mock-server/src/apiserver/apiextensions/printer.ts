import type { KubeObject } from '@freshread/core'
import type { TableColumn, TablePrinter } from '../resources/resource.ts'
import { commonColumns } from '../printers/common-columns.ts'
import { ageAt } from '../printers/human-duration.ts'
import { parseJsonPath, printResult, type JsonPath } from './json-path.ts'
import type { CustomResourceColumnDefinition } from './types.ts'

/*
 * Prints custom resources as Tables (`pkg/registry/customresource/tableconvertor`): the name, followed by the CRD's
 * printer columns.
 */

/** Returns the printer of a CRD version. A version without printer columns gets an Age column. */
export function customPrinter(columns: readonly CustomResourceColumnDefinition[] | undefined): TablePrinter {
  // The Name and Age columns have the same descriptions as for built-in kinds.
  const common = commonColumns()
  const age: CustomResourceColumnDefinition = {
    name: 'Age',
    type: 'date',
    description: common.age.description!,
    jsonPath: '.metadata.creationTimestamp',
  }
  const heads: TableColumn[] = [common.name]
  const cells: ((object: KubeObject, now: number) => unknown)[] = []
  for (const column of columns === undefined || columns.length === 0 ? [age] : columns) {
    const { name = '', type = '', format = '', description = '', priority = 0, jsonPath = '' } = column
    let path: JsonPath
    try {
      path = parseJsonPath(jsonPath)
    } catch {
      // An invalid JSONPath drops this column and all later ones.
      break
    }
    heads.push({
      name,
      type,
      format,
      priority,
      description: description || `Custom resource definition column (in JSONPath format): ${jsonPath}`,
    })
    cells.push((object, now) => cell(path, type, object, now))
  }
  return {
    columns: heads,
    cells: (object, now) => [object.metadata.name ?? '', ...cells.map((print) => print(object, now))],
  }
}

function cell(path: JsonPath, type: string, object: KubeObject, now: number): unknown {
  let results: readonly unknown[]
  try {
    results = path.find(object)
  } catch {
    return null
  }
  if (results.length === 0) return null
  const value = results[0] ?? null
  if (type === 'string') return value === null ? '<no value>' : printResult(value)
  switch (type) {
    case 'integer':
      return typeof value === 'number' ? Math.trunc(value) : typeof value === 'bigint' ? value : null
    case 'number':
      return typeof value === 'number' || typeof value === 'bigint' ? value : null
    case 'boolean':
      return typeof value === 'boolean' ? value : null
    case 'date':
      return typeof value === 'string' ? since(value, now) : null
    default:
      return null
  }
}

/** Formats a timestamp as an age (`pkg/api/meta/table: ConvertToHumanReadableDateType`). */
function since(text: string, now: number): string {
  if (text === '' || text === 'null') return '<unknown>'
  const rfc3339 = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/
  const time = rfc3339.test(text) ? Date.parse(text) : NaN
  return Number.isNaN(time) ? '<invalid>' : ageAt(now, time)
}
