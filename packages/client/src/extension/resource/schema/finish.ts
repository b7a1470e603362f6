import { oneOf } from '../../../lib/validate.ts'
import { fill } from './fill.ts'
import { type Node, mapChildren, nullSafe, omit, refuse } from './nodes.ts'

const LIST_TYPE = 'x-kubernetes-list-type'
const MAP_KEYS = 'x-kubernetes-list-map-keys'
const MAP_TYPE = 'x-kubernetes-map-type'

/** Returns the final schema for the CRD. Throws for anything that the API server would reject or ignore. */
export function finish(converted: Node, path: string): Node {
  if (converted.default === null) {
    refuse(path, 'the API server ignores a default of null; make the field optional instead')
  }
  checkMergeType(converted, LIST_TYPE, 'array', ['atomic', 'set', 'map'], path)
  checkMergeType(converted, MAP_TYPE, 'object', ['atomic', 'granular'], path)
  checkListItems(converted, path)
  // Drop `additionalProperties: false`. The server forbids it beside `properties`, and prunes unknown fields anyway.
  const node = converted.additionalProperties === false ? omit(converted, ['additionalProperties']) : converted
  const finished = mapChildren(nullSafe(node, node.nullable), (child, step) => finish(child, path + step))
  if (!('default' in node)) return finished
  // Complete this node's default with the defaults of its nested fields. The server checks the default against the CEL
  // rules exactly as written, so a missing field could fail a rule.
  return { ...finished, default: fill(node.default, finished) }
}

function checkMergeType(node: Node, keyword: keyof Node, type: string, values: readonly string[], path: string): void {
  if (!(keyword in node)) return
  const { test, expected } = oneOf(...values)
  if (!test(node[keyword])) refuse(path, `${keyword} must be ${expected}`)
  if (node.type !== type) refuse(path, `${keyword} applies only to an ${type}; move it there`)
}

function checkListItems({ [LIST_TYPE]: listType, [MAP_KEYS]: keys, items = {} }: Node, path: string): void {
  if (listType === 'map' ? !Array.isArray(keys) || keys.length === 0 : keys) {
    refuse(path, `set both { '${LIST_TYPE}': 'map' } and its keys, as in { '${MAP_KEYS}': ['name'] }`)
  }
  if (listType !== 'map' && listType !== 'set') return
  if (items.nullable)
    refuse(`${path}[*]`, `the items of a list of type ${listType} cannot be null; give them a type that excludes it`)
  if (listType === 'set' && items.type === 'object' && items[MAP_TYPE] !== 'atomic') {
    refuse(`${path}[*]`, `the objects in a set need { '${MAP_TYPE}': 'atomic' }; or use the list type map`)
  }
  for (const key of keys ?? []) {
    const field = items.properties?.[key]
    const isScalar = field && !field.nullable && field.type !== 'object' && field.type !== 'array'
    if (!isScalar || !('default' in field || items.required?.includes(key))) {
      refuse(
        `${path}[*].${key}`,
        'the key of a list must be a string, number or boolean that is required or has a default',
      )
    }
  }
}
