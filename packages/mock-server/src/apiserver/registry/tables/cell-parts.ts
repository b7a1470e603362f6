import { since } from '../../printers/human-duration.ts'
import type { View } from '../../printers/view.ts'

/** Returns the Table cells of one object. `now` is in milliseconds since the epoch. */
export type CellMaker = (object: View, now: number) => readonly unknown[]

export const nameOf = (object: View): string => object.at('metadata', 'name').string()

export const ageOf = (object: View, now: number): string => since(object.at('metadata', 'creationTimestamp'), now)

/** The creation timestamp, or Go's zero time if it is unset. */
export const createdAt = (object: View): string =>
  object.at('metadata', 'creationTimestamp').string('0001-01-01T00:00:00Z')

/** The number of list items that a cell shows before "+ N more...". */
export const MAX_LISTED: number = 3

/** Joins the first `max` items and appends "+ N more..." for the rest. Returns the `none` argument if the list is empty. */
export function listWithMore(list: readonly string[], none: string, max: number = MAX_LISTED): string {
  const text = list.slice(0, max).join(',')
  if (list.length > max) return `${text} + ${list.length - max} more...`
  return text === '' ? none : text
}

export const containerCells = (template: View): readonly [string, string] => {
  const list = template.at('spec', 'containers').list()
  return [list.map((c) => c.at('name').string()).join(','), list.map((c) => c.at('image').string()).join(',')]
}

export const conditionOf = (
  object: View,
  type: string,
  path: readonly string[] = ['status', 'conditions'],
): View | undefined =>
  object
    .at(...path)
    .list()
    .find((condition) => condition.at('type').string() === type)

export const isTrue = (object: View, type: string): boolean =>
  conditionOf(object, type)?.at('status').string() === 'True'

export const nameAndAge: CellMaker = (object, now) => [nameOf(object), ageOf(object, now)]

/** The IPs or hostnames in `status.loadBalancer.ingress`, sorted and without duplicates. */
export function loadBalancerAddresses(object: View): readonly string[] {
  const ingress = object.at('status', 'loadBalancer', 'ingress').list()
  const names = ingress
    .map((entry) => entry.at('ip').nonEmpty(entry.at('hostname').string()))
    .filter((text) => text !== '')
  return [...new Set(names)].sort()
}
