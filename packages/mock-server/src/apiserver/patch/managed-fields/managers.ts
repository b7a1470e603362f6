import type { ManagedFieldsEntry } from '@freshread/core'
import { compareUtf8, goJSON, goQuote } from '@freshread/core/apiserver'
import { memoize } from '../../../lib/memoize.ts'
import type { FieldSet } from './field-set.ts'
import { parseFieldsV1, serializeFieldsV1 } from './fields-v1.ts'

/**
 * The fields that one manager owns, and the API version that it wrote in
 * (`structured-merge-diff: fieldpath.VersionedSet`).
 */
export interface VersionedSet {
  readonly set: FieldSet
  readonly apiVersion: string
  readonly applied: boolean
}

/** The owned fields by {@link managerIdentifier}. */
export type ManagedSets = Map<string, VersionedSet>

/** The contents of `metadata.managedFields` (`pkg/util/managedfields/internal: ManagedInterface`). */
export interface Managed {
  sets: ManagedSets
  /**
   * The timestamp of each manager's entry. Timestamps are kept apart from `sets`, because a write can change a manager's
   * fields without changing its timestamp.
   */
  readonly times: Map<string, string>
}

export function emptyManaged(): Managed {
  return { sets: new Map(), times: new Map() }
}

/**
 * Identifies a manager by its name, operation and subresource (`BuildManagerIdentifier`). The identifier of an update
 * includes the API version, but that of an apply does not.
 */
export function managerIdentifier(
  entry: Pick<ManagedFieldsEntry, 'manager' | 'operation' | 'apiVersion' | 'subresource'>,
): string {
  const { manager = '', operation = '', apiVersion = '', subresource = '' } = entry
  return identifierOf(JSON.stringify([manager, operation, operation === 'Apply' ? '' : apiVersion, subresource]))
}

const identifierOf = memoize(
  (parts) => {
    const [manager, operation, apiVersion, subresource] = JSON.parse(parts) as readonly string[]
    return goJSON({
      ...(manager && { manager }),
      ...(operation && { operation }),
      ...(apiVersion && { apiVersion }),
      ...(subresource && { subresource }),
    })
  },
  { most: 200, longest: 500 },
)

/** The inverse of {@link managerIdentifier}. */
export const parseIdentifier: (identifier: string) => Readonly<ManagedFieldsEntry> = memoize(
  (identifier) => JSON.parse(identifier) as ManagedFieldsEntry,
  { most: 200, longest: 500 },
)

/** Reads `metadata.managedFields` (`DecodeManagedFields`). Throws an Error for entries that are not valid. */
export function decodeManagedFields(entries: readonly ManagedFieldsEntry[] | null | undefined): Managed {
  const managed = emptyManaged()
  entries?.forEach((entry, i) => {
    if (entry.operation !== 'Apply' && entry.operation !== 'Update') {
      throw new Error('operation must be `Apply` or `Update`')
    }
    if (!entry.apiVersion) throw new Error('apiVersion must not be empty')
    if (!entry.fieldsType) throw new Error(`missing fieldsType in managed fields entry ${i}`)
    if (entry.fieldsType !== 'FieldsV1') {
      throw new Error(`invalid fieldsType ${goQuote(entry.fieldsType)} in managed fields entry ${i}`)
    }
    const identifier = managerIdentifier(entry)
    managed.sets.set(identifier, {
      set: parseFieldsV1(entry.fieldsV1),
      apiVersion: entry.apiVersion,
      applied: entry.operation === 'Apply',
    })
    if (entry.time) managed.times.set(identifier, entry.time)
    else managed.times.delete(identifier)
  })
  return managed
}

/** Encodes `metadata.managedFields` (`encodeManagedFields`). Returns `undefined` if there are no managers. */
export function encodeManagedFields(managed: Managed): ManagedFieldsEntry[] | undefined {
  if (managed.sets.size === 0) return undefined
  // Build the array with `map` to save memory. The array is stored with every object, and growing it with `push` would
  // make V8 reserve 16 spare slots.
  const entries = [...managed.sets].map(([identifier, { set, apiVersion, applied }]): ManagedFieldsEntry => {
    const { manager, operation, subresource } = parseIdentifier(identifier)
    const time = managed.times.get(identifier)
    // The keys are in the order in which kube-apiserver serializes them.
    return {
      ...(manager !== undefined && { manager }),
      operation: applied ? 'Apply' : (operation ?? 'Update'),
      apiVersion,
      ...(time !== undefined && { time }),
      fieldsType: 'FieldsV1',
      fieldsV1: serializeFieldsV1(set),
      ...(subresource !== undefined && { subresource }),
    }
  })
  return entries.length === 1 ? entries : entries.toSorted(compareEntries)
}

function compareEntries(a: ManagedFieldsEntry, b: ManagedFieldsEntry): number {
  return (
    compareUtf8(a.operation ?? '', b.operation ?? '') ||
    seconds(a.time) - seconds(b.time) ||
    compareUtf8(a.manager ?? '', b.manager ?? '') ||
    compareUtf8(a.apiVersion ?? '', b.apiVersion ?? '') ||
    compareUtf8(a.subresource ?? '', b.subresource ?? '')
  )
}

/** Converts a timestamp to seconds since the epoch. Returns 0 if the timestamp is missing or invalid. */
function seconds(time: string | undefined): number {
  return time === undefined ? 0 : Math.floor(Date.parse(time) / 1000) || 0
}

/** The maximum number of `Update` entries in managedFields. Beyond it, the oldest are merged into `ancient-changes`. */
const MAX_UPDATE_MANAGERS = 10

/**
 * Limits the number of `Update` entries in managedFields, by merging the oldest into one `ancient-changes` entry for each
 * API version (`internal/capmanagers.go`).
 */
export function capUpdateManagers(managed: Managed, limit: number = MAX_UPDATE_MANAGERS): void {
  const { sets, times } = managed
  if (sets.size <= limit) return
  const updaters = [...sets.keys()].filter((identifier) => !sets.get(identifier)!.applied)
  let count = updaters.length
  if (count <= limit) return
  updaters.sort((a, b) => seconds(times.get(a)) - seconds(times.get(b)) || compareUtf8(a, b))
  const firstOfVersion = new Map<string, string>()
  for (const updater of updaters) {
    if (count <= limit) break
    const { set, apiVersion, applied } = sets.get(updater)!
    const first = firstOfVersion.get(apiVersion)
    if (first === undefined) {
      firstOfVersion.set(apiVersion, updater)
      continue
    }
    const bucket = managerIdentifier({ manager: 'ancient-changes', operation: 'Update', apiVersion })
    if (!sets.has(bucket)) {
      sets.set(bucket, sets.get(first)!)
      sets.delete(first)
    }
    sets.set(bucket, { set: set.union(sets.get(bucket)!.set), apiVersion, applied })
    sets.delete(updater)
    count--
    // The merged entry gets the timestamp of the manager that was merged last, which is the newest one.
    const time = times.get(updater)
    if (time === undefined) times.delete(bucket)
    else times.set(bucket, time)
  }
}
