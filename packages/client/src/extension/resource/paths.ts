// Addresses the fields of JSON values. No function changes its arguments.
import { deepEqual } from '@freshread/core/apiserver'
import { isRecord } from '../../lib/validate.ts'
import { type Node, schemaOfField } from './schema/nodes.ts'

export type Path = readonly (string | number)[]

export function valueAt(root: unknown, path: Path): unknown {
  return path.reduce(
    (parent, step) => (Object.hasOwn(Object(parent), step) ? (parent as Record<string, unknown>)[step] : undefined),
    root,
  )
}

export function schemaAt(root: Node, path: Path): Node {
  return path.reduce((node, step) => (typeof step === 'number' ? (node.items ?? {}) : schemaOfField(node, step)), root)
}

/** Returns a copy with the field set, or removed if `value` is undefined. A missing parent is not created. */
export function withValue<T>(root: T, [step, ...rest]: Path, value: unknown): T {
  if (step === undefined) return value as T
  const child = withValue(valueAt(root, [step]), rest, value)
  if (Array.isArray(root)) return root.toSpliced(step as number, 1, ...(child === undefined ? [] : [child])) as T
  if (!isRecord(root)) return root
  return Object.fromEntries(Object.entries({ ...root, [step]: child }).filter(([, field]) => field !== undefined)) as T
}

export function withSortedKeys<T>(value: T): T {
  if (Array.isArray(value)) return value.map(withSortedKeys) as T
  if (!isRecord(value)) return value
  const names = Object.keys(value).sort()
  return Object.fromEntries(names.map((name) => [name, withSortedKeys(valueAt(value, [name]))])) as T
}

/**
 * Returns an object's field names or a list's indexes. Returns `[]` for a leaf, which includes a list of non-objects.
 */
export function stepsOf(value: unknown): Path {
  if (Array.isArray(value)) return value.every(isRecord) ? [...value.keys()] : []
  return isRecord(value) ? Object.keys(value).filter((name) => valueAt(value, [name]) !== undefined) : []
}

/** The paths of all leaf values, for which {@link stepsOf} finds no children. */
export function leavesOf(value: unknown, path: Path = []): Path[] {
  const steps = stepsOf(value)
  return steps.length === 0 ? [path] : steps.flatMap((step) => leavesOf(valueAt(value, [step]), [...path, step]))
}

/** The deepest paths at which two values differ. Lists of different lengths differ as a whole. */
export function differences(a: unknown, b: unknown, path: Path = []): Path[] {
  if (deepEqual(a, b)) return []
  const areAlike = Array.isArray(a) && Array.isArray(b) ? a.length === b.length : isRecord(a) && isRecord(b)
  const steps = areAlike ? [...new Set([...stepsOf(a), ...stepsOf(b)])] : []
  if (steps.length === 0) return [path]
  return steps.flatMap((step) => differences(valueAt(a, [step]), valueAt(b, [step]), [...path, step]))
}

/** The paths of the required or defaulted fields that a value lacks. */
export function missingFields(value: unknown, schema: Node, path: Path = []): Path[] {
  const { type, properties = {}, required = [] } = schema
  if (type !== 'object' && type !== 'array') return []
  const missing = Object.keys(isRecord(value) ? properties : {}).filter(
    (name) => valueAt(value, [name]) === undefined && (required.includes(name) || 'default' in properties[name]!),
  )
  return [
    ...missing.map((name) => [...path, name]),
    ...stepsOf(value).flatMap((step) =>
      missingFields(valueAt(value, [step]), schemaAt(schema, [step]), [...path, step]),
    ),
  ]
}

/** Formats a path with `[*]` in place of each list index, such as `spec.ports[*].name`. */
export function fieldName(path: readonly unknown[]): string {
  return path
    .map((step) => (typeof step === 'string' ? `.${step}` : '[*]'))
    .join('')
    .slice(1)
}
