// Finds the fields of a CRD's schemas that the examples of `checkConversions` do not cover.
import { deepEqual } from '@freshread/core/apiserver'
import { type Path, fieldName, schemaAt, valueAt } from './paths.ts'
import type { Node } from './schema/nodes.ts'

/**
 * Lists the spec and status fields that none of `objects` sets. The children of an unset field are not listed. Fields
 * in `ignored` are skipped, with their children.
 */
export function unsetFields(objects: readonly unknown[], schema: Node, ignored: readonly string[]): string[] {
  const inField = (parents: readonly unknown[], parent: Node, path: Path, name: string): string[] => {
    const values = parents.map((value) => valueAt(value, [name]))
    return visit(values, schemaAt(parent, [name]), [...path, name])
  }
  const visit = (given: readonly unknown[], node: Node, path: Path): string[] => {
    if (ignored.includes(fieldName(path))) return []
    const values = given.filter((value) => isSet(value, node))
    if (values.length === 0) return [fieldName(path)]
    const item = node.items ?? node.additionalProperties
    if (item)
      return visit(
        values.flatMap((value) => Object.values(value as object)),
        item,
        [...path, 0],
      )
    return Object.keys(node.properties ?? {}).flatMap((name) => inField(values, node, path, name))
  }
  return ['spec', 'status'].flatMap((part) => (schema.properties?.[part] ? inField(objects, schema, [], part) : []))
}

/**
 * Whether an example sets a field. A value equal to the default does not count: if a conversion lost it, defaulting
 * would put it back unnoticed. An object always counts, because its fields are checked separately.
 */
function isSet(value: unknown, node: Node): boolean {
  if (value === undefined || value === null) return false
  return !deepEqual(value, node.default) || node.enum?.length === 1 || node.properties !== undefined
}
