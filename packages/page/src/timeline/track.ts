import type { CacheStatus, ServerEvent, JournalEntry } from '@freshread/mock-server'
import { isRead, resourceOf, servedOf, type Served } from '../served.ts'

/** A point of a step function. The value holds until the next step. */
export interface Step {
  readonly time: number
  readonly value: number
}

/** A period in which a group of caches lagged behind storage at the same resourceVersion. */
export interface LagPeriod {
  resources: readonly string[]
  /** The caches' resourceVersion over time. */
  readonly steps: Step[]
  /** When the caches caught up, or `undefined` while they still lag. */
  end: number | undefined
}

/** A read on the timeline. */
export interface PlottedRead {
  readonly entry: JournalEntry
  readonly served: Served
  /** When the read completed, or `undefined` while it is pending. */
  readonly end: number | undefined
  /** The cache's resourceVersion when the read arrived. */
  readonly cache: number
  /** The resourceVersion of the cache or storage that served the read, which is the mark's y value. */
  readonly value: number
}

/** How much history the timeline keeps, in milliseconds. */
const KEPT_MS = 10 * 60_000
const MAX_READS = 20_000

/** The timeline's data: the resourceVersions of storage and the caches over time, and the reads. */
export class Track {
  readonly storage: Step[] = []
  behind: LagPeriod[] = []
  plottedReads: PlottedRead[] = []
  /** Pending reads, by journal ID. */
  readonly waiting = new Map<number, PlottedRead>()
  #caches: readonly CacheStatus[] = []

  /** Applies one update from the server. */
  add({ time, state, caches = this.#caches, journal = [] }: ServerEvent): void {
    const last = this.storage.at(-1)
    // The revision decreased, as after a restore, so the recorded history no longer applies.
    if (last !== undefined && state.revision < last.value) this.#forget()
    const writes = journal.filter((entry) => !isRead(entry) && entry.resource !== '' && entry.status !== 0)
    for (const { time: began, durationMs, givenResourceVersion } of writes) {
      // A write's completion time dates its revision more precisely than the periodic updates do.
      this.#reach(began + durationMs, Math.min(Number(givenResourceVersion ?? 0), state.revision))
    }
    this.#reach(time, state.revision)
    this.#caches = caches
    this.#follow(time, state.revision)
    for (const entry of journal) if (isRead(entry)) this.#plotRead(entry)
    this.#drop(time - KEPT_MS)
  }

  /** The number of changes that these caches have not received. Writes to other resources do not count. */
  heldBack(resources: readonly string[]): number {
    return this.#caches.reduce((sum, { resource, pending }) => sum + (resources.includes(resource) ? pending : 0), 0)
  }

  /** The storage's revision at `time`. */
  #storageAt(time: number): number {
    return (this.storage.findLast((step) => step.time <= time) ?? this.storage[0]!).value
  }

  /** The resourceVersion of a lagging cache, or else the storage's revision at `time`. */
  #cacheAt(resource: string, time: number): number {
    const behind = this.behind.find(({ end, resources }) => end === undefined && resources.includes(resource))
    return behind?.steps.at(-1)!.value ?? this.#storageAt(time)
  }

  #forget(): void {
    this.storage.length = 0
    this.behind = []
    this.plottedReads = []
    this.waiting.clear()
  }

  #reach(time: number, value: number): void {
    const last = this.storage.at(-1)
    if (last === undefined || value > last.value) this.storage.push({ time: Math.max(time, last?.time ?? 0), value })
  }

  /** Starts, splits and ends lag periods as caches fall behind, diverge from each other and catch up. */
  #follow(time: number, revision: number): void {
    const lagging = new Map(this.#caches.filter(mayLag).map((cache) => [cache.resource, cache.resourceVersion]))
    for (const one of this.behind.filter(({ end }) => end === undefined)) {
      const value = one.steps.at(-1)!.value
      const groups = Map.groupBy(
        one.resources.filter((resource) => lagging.has(resource)),
        (resource) => Math.max(value, lagging.get(resource)!),
      )
      const [first, ...others] = [...groups].sort(([, a], [, b]) => b.length - a.length)
      if (first === undefined) one.end = time
      else {
        one.resources = first[1]
        if (first[0] !== value) one.steps.push({ time, value: first[0] })
      }
      for (const [reached, resources] of others) {
        this.behind.push({ resources, steps: [{ time, value: reached }], end: undefined })
      }
      for (const resource of one.resources) lagging.delete(resource)
      for (const [, resources] of others) for (const resource of resources) lagging.delete(resource)
    }
    if (lagging.size === 0) return
    // These caches have just started lagging, so start their line at the storage's revision of 150 ms ago.
    const before = this.storage.findLast((step) => step.time < time - 150)?.value ?? revision
    const value = Math.max(before, ...lagging.values())
    this.behind.push({ resources: [...lagging.keys()], steps: [{ time, value }], end: undefined })
  }

  #plotRead(entry: JournalEntry): void {
    const served = servedOf(entry)
    const resource = resourceOf(entry)
    const before = this.waiting.get(entry.id)
    const cache = before?.cache ?? this.#cacheAt(resource, entry.time)
    if (served === 'pending') {
      this.waiting.set(entry.id, { entry, served, end: undefined, cache, value: cache })
      return
    }
    this.waiting.delete(entry.id)
    const end = entry.time + entry.durationMs
    const isStored = served === 'storage' || served === 'fallback'
    const value = isStored
      ? this.#storageAt(end)
      : served === 'waited' || (served === 'stale' && entry.waitedMs)
        ? this.#cacheAt(resource, end)
        : cache
    this.plottedReads.push({ entry, served, end, cache, value })
  }

  #drop(before: number): void {
    const first = this.storage.findLastIndex(({ time }) => time <= before)
    if (first > 0) this.storage.splice(0, first)
    if (this.behind.some(({ end = Infinity }) => end < before)) {
      this.behind = this.behind.filter(({ end = Infinity }) => end >= before)
    }
    if (this.plottedReads.length > MAX_READS * 1.1) this.plottedReads = this.plottedReads.slice(-MAX_READS)
  }
}

/** Whether a cache may be behind storage. */
function mayLag({ frozen, pending }: CacheStatus): boolean {
  return frozen || pending > 0
}
