// Reads, writes and compares the fields of objects by their paths.
import type { KubeObject } from '@freshread/client'
import { formatManifests, parseManifests } from '@freshread/client/yaml'

export type Path = readonly string[]

/** Unlike `structuredClone`, this keeps the digits of large integers. */
export function copyOf(object: KubeObject): KubeObject {
  return parseManifests(formatManifests([object]))[0]!
}

/** A path names a list's item by its `name`. */
export function valueAt(value: unknown, [key, ...rest]: Path): unknown {
  if (key === undefined) return value
  if (Array.isArray(value))
    return valueAt(
      value.find((item: { name?: string } | null) => item?.name === key),
      rest,
    )
  return isMap(value) && Object.hasOwn(value, key) ? valueAt(value[key], rest) : undefined
}

/** Sets a member of a map that exists. `undefined` removes it. */
export function setValueAt(object: object, path: Path, value: unknown): void {
  const parent = valueAt(object, path.slice(0, -1))
  if (!isMap(parent)) return
  if (value === undefined) Reflect.deleteProperty(parent, path.at(-1)!)
  else parent[path.at(-1)!] = value
}

/** The paths at which two values differ. A list is one value. */
export function differingPaths(a: unknown, b: unknown, path: Path = []): Path[] {
  if (isMap(a) && isMap(b)) {
    const keys = new Set([...Object.keys(a), ...Object.keys(b)])
    return [...keys].flatMap((key) => differingPaths(valueAt(a, [key]), valueAt(b, [key]), [...path, key]))
  }
  const isSame =
    Array.isArray(a) && Array.isArray(b)
      ? a.length === b.length && a.every((item, index) => differingPaths(item, b[index]).length === 0)
      : a === b
  return isSame ? [] : [path]
}

function isMap(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
