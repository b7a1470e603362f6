import { type Instant, instantAt } from '../lib/instant.ts'
import { describeValue } from '../lib/validate.ts'
import { type Observation, type ObservedState, UNKNOWN } from './observations.ts'
import { hasUnconfirmedChange } from './scope-tree.ts'
import type { VersionTracker } from './version-tracker.ts'

/** Values by cluster, then by `resource.group`. */
type Table<Value> = Readonly<Record<string, Readonly<Record<string, Value>>>>

/** A session's pins as plain JSON, for another page or process. */
export interface ExportedPins {
  readonly version: 1
  /**
   * The newest version written or seen, by cluster and `resource.group`. A `!` marks a change whose version is unknown,
   * which requires a consistent read: `"1234"`, `"1234!"`, `"!"`. `{"*": {"*": "!"}}` marks everything.
   */
  readonly servers: Table<string>
  /**
   * For pins that come from a write, its time in milliseconds since the epoch. Without this field, all pins count as
   * written at import.
   */
  readonly writtenAt?: Table<number>
}

/** Options of `fromToken`. */
export interface ImportOptions {
  /**
   * The pins may lack their holder's latest write, as when overlapping responses overwrite one cookie. They then raise
   * cached reads, but never pin a plain read, which would make it older than without them.
   * @default false
   */
  readonly mayBeOutdated?: boolean
}

/** The pin of one resource, independent of the format that carries it. */
export interface Pin {
  readonly cluster: string
  readonly resource: string
  readonly version?: string | undefined
  readonly needsConsistentRead: boolean
  readonly writtenAt?: number | undefined
}

/** Replaces pins that were dropped for lack of space. */
export const EVERYTHING_CHANGED: Pin = { cluster: '*', resource: '*', needsConsistentRead: true }

/** The first release listed namespaces after the `!`. As in that release, the mark applies to the whole resource. */
const PIN_SYNTAX = /^(?<version>[1-9]\d*)?(?<mark>![\w.,-]*)?(?:@(?<time>-?\d{1,16}))?$/

export function collectPins({ scopes }: VersionTracker): Pin[] {
  const pins = scopes.resources().map((address): Pin => {
    const path = scopes.resolve(address)
    const { pin: version, ownWrite } = path.resource
    const writtenAt = ownWrite && ownWrite.version === version ? Math.floor(ownWrite.at.wall) : undefined
    return { ...address, version, needsConsistentRead: hasUnconfirmedChange(path), writtenAt }
  })
  if (scopes.isIncomplete) pins.push(EVERYTHING_CHANGED)
  return pins.filter((pin) => pin.version || pin.needsConsistentRead)
}

/** Merges pins into a tracker, keeping the newer version of each. */
export function mergePins(tracker: VersionTracker, pins: readonly Pin[], now: Instant, options?: ImportOptions): void {
  const publish = (subject: Observation['subject'], state: ObservedState): void =>
    tracker.observations.record({ subject, state, origin: 'write' })
  // The other session may know a cluster by a different URL, so a cluster that it does not name may have changed too.
  const named = new Set(pins.map((pin) => pin.cluster))
  tracker.scopes.markClustersChanged(named)
  publish({ exceptClusters: named.has(EVERYTHING_CHANGED.cluster) ? new Set() : named }, UNKNOWN)
  for (const pin of pins) {
    if (pin.cluster === EVERYTHING_CHANGED.cluster) {
      tracker.scopes.markIncomplete()
      continue
    }
    const writtenAt = pin.writtenAt === undefined ? undefined : instantAt(pin.writtenAt, now)
    if (pin.version) tracker.recordImport(pin, pin.version, writtenAt, options?.mayBeOutdated)
    if (pin.needsConsistentRead) tracker.recordChange(pin)
    publish(pin, pin.version && !pin.needsConsistentRead ? { kind: 'version', version: pin.version } : UNKNOWN)
  }
}

export function pinsToJson(pins: readonly Pin[]): ExportedPins {
  return { version: 1, servers: toTable(pins, formatPin), writtenAt: toTable(pins, (pin) => pin.writtenAt) }
}

/** Parses the JSON of any release. Throws a TypeError for anything else. */
export function pinsFromJson(exported: ExportedPins, now: number): Pin[] {
  if (exported?.version !== 1) throw invalidPins(`version is ${describeValue(exported?.version)} instead of 1`)
  return parsePinTable(exported.servers).map((pin) => {
    const writtenAt = exported.writtenAt ? exported.writtenAt[pin.cluster]?.[pin.resource] : now
    return { ...pin, writtenAt: Number.isFinite(writtenAt) ? writtenAt : undefined }
  })
}

export function formatPin({ version = '', needsConsistentRead }: Pin): string {
  return needsConsistentRead ? `${version}!` : version
}

export function toTable<Value>(pins: readonly Pin[], valueOf: (pin: Pin) => Value | undefined): Table<Value> {
  // Keys may come from a token. Without a prototype, `__proto__` is an ordinary key.
  const table = Object.create(null) as Record<string, Record<string, Value>>
  for (const pin of pins) {
    const value = valueOf(pin)
    if (value === undefined) continue
    const resources = (table[pin.cluster] ??= Object.create(null) as Record<string, Value>)
    resources[pin.resource] = value
  }
  return table
}

export function parsePinTable(table: unknown): Pin[] {
  return entriesOf(table).flatMap(([cluster, resources]) =>
    entriesOf(resources).map(([resource, value]) => {
      const parts = typeof value === 'string' && PIN_SYNTAX.exec(value)?.groups
      if (!parts) throw invalidPins(`the pin of ${describeValue(resource)} is ${describeValue(value)}`)
      const { version, mark, time } = parts
      return {
        cluster,
        resource,
        version,
        needsConsistentRead: Boolean(mark),
        writtenAt: time ? Number(time) : undefined,
      }
    }),
  )
}

function entriesOf(value: unknown): [key: string, value: unknown][] {
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) return Object.entries(value)
  throw invalidPins(`found ${describeValue(value)} instead of an object`)
}

function invalidPins(problem: string): TypeError {
  return new TypeError(`Invalid pins: ${problem}; expected a value from session.exportPins()`)
}
