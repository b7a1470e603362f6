// The timeline has two sources: the versions that each request found, and the server's periodic updates. Only the
// requests reach back before the page was opened, so a read's place depends on its own journal entry alone.
import type { CacheStatus, ReportedEntry, RequestVersions, ServerEvent } from '@freshread/mock-server'
import { isRead, resourceOf, servedOf, type Served } from '../served.ts'

/** A point of a step function. The value holds until the next step. */
export interface Step {
  readonly time: number
  readonly value: number
}

/** A period in which a freeze or lag held a cache back. */
export interface LagPeriod {
  readonly resource: string
  /** The cache's resourceVersion over time. */
  readonly steps: Step[]
  /** When the cache caught up, or `undefined` while it still lags. */
  end: number | undefined
}

/** A read on the timeline. */
export interface PlottedRead {
  readonly entry: ReportedEntry
  readonly served: Served
  /** When the read completed, or `undefined` while it is pending. */
  readonly end: number | undefined
  /** The version of the cache's line when the read arrived. A cache that does not lag is on the storage's line. */
  readonly cache: number
  /** The version of the cache or storage that served the read, which is the mark's y value. */
  readonly value: number
}

/** The data that the chart draws. */
export interface TrackData {
  readonly storage: readonly Step[]
  readonly behind: readonly LagPeriod[]
  /** The completed reads, in the order of their responses. */
  readonly plottedReads: readonly PlottedRead[]
  /** Pending reads, by journal ID. */
  readonly waiting: ReadonlyMap<number, PlottedRead>
  readonly caches: readonly CacheStatus[]
}

/** The versions that a request found when it arrived or completed. */
interface Sighting extends RequestVersions {
  readonly entry: ReportedEntry
  readonly isResponse: boolean
}

/** How long the timeline keeps its lines, in milliseconds. It keeps a read for as long as the journal does. */
const KEPT_MS = 10 * 60_000

/** The resourceVersions of storage and the caches over time, and the reads. */
export class Track implements TrackData {
  storage: Step[] = []
  behind: LagPeriod[] = []
  plottedReads: readonly PlottedRead[] = []
  readonly waiting: Map<number, PlottedRead> = new Map()
  caches: readonly CacheStatus[] = []
  /** The periods without an end, by resource, each with the time at which its cache was last seen lagging. */
  readonly #open = new Map<string, { readonly period: LagPeriod; seenAt: number }>()
  #updatedAt: number | undefined

  /** Applies one update from the server. */
  add({ time, state, firstId, caches = this.caches, journal = [] }: ServerEvent): void {
    for (const sighting of journal.flatMap(sightingsOf).sort(inOrder)) {
      // The arrival of a slow request has been reported before.
      if (sighting.time >= (this.#updatedAt ?? -Infinity)) this.#follow(sighting, state.revision)
    }
    this.#setStorage(time, state.revision)
    this.caches = caches
    const lagging = caches.filter(
      ({ resource, frozen, pending }) => pending > 0 || (frozen && this.#open.has(resource)),
    )
    for (const { resource, resourceVersion } of lagging) this.#setLagging(resource, time, resourceVersion)
    for (const resource of this.#open.keys()) {
      if (!lagging.some((cache) => cache.resource === resource)) this.#setCaughtUp(resource, time, false)
    }
    this.#plotReads(journal.filter(isRead), firstId)
    this.#dropLines(time - KEPT_MS)
    this.#updatedAt = time
  }

  /** Returns a copy that later updates do not change. */
  snapshot(): TrackData {
    const { storage, behind, plottedReads, waiting, caches } = this
    return { storage: [...storage], behind: structuredClone(behind), plottedReads, waiting: new Map(waiting), caches }
  }

  #follow({ time, storage, cache, entry, isResponse }: Sighting, latest: number): void {
    if (storage !== undefined) this.#setStorage(time, storage)
    else if (isResponse && entry.verb !== 'get') {
      // An external storage has at least the version that a write or a list returned.
      const given = Math.min(Number(entry.givenResourceVersion), latest)
      if (given > (this.storage.at(-1)?.value ?? 0)) this.#setStorage(time, given)
    }
    if (cache !== undefined) this.#setLagging(resourceOf(entry), time, cache)
    else this.#setCaughtUp(resourceOf(entry), time, isResponse && entry.details.before.cache !== undefined)
  }

  #setStorage(time: number, value: number): void {
    appendStep(this.storage, { time, value })
  }

  #setLagging(resource: string, time: number, value: number): void {
    let period = this.#open.get(resource)?.period
    if (period === undefined) this.behind.push((period = { resource, steps: [], end: undefined }))
    appendStep(period.steps, { time, value })
    this.#open.set(resource, { period, seenAt: time })
  }

  /** @param isWitnessed whether a request was in flight while the cache caught up */
  #setCaughtUp(resource: string, time: number, isWitnessed: boolean): void {
    const open = this.#open.get(resource)
    if (open === undefined) return
    // Before the first update, the cache may have caught up at any time since the last request that saw it lagging.
    open.period.end = isWitnessed || this.#updatedAt !== undefined ? time : open.seenAt
    this.#open.delete(resource)
  }

  #plotReads(reads: readonly ReportedEntry[], firstId: number): void {
    for (const { id } of reads) this.waiting.delete(id)
    const plotted = reads.map((entry) => this.#plot(entry))
    for (const read of plotted) if (read.end === undefined) this.waiting.set(read.entry.id, read)
    for (const id of this.waiting.keys()) if (id < firstId) this.waiting.delete(id)
    const completed = plotted.filter(({ end }) => end !== undefined).sort((a, b) => a.end! - b.end!)
    // A watch is reported again when it ends, and keeps its place.
    const byId = new Map([...this.plottedReads, ...completed].map((read) => [read.entry.id, read]))
    this.plottedReads = [...byId.values()].filter(({ entry }) => entry.id >= firstId)
  }

  #plot(entry: ReportedEntry): PlottedRead {
    const { before, after } = entry.details
    const served = servedOf(entry)
    const cache = before.cache ?? before.storage ?? valueAt(this.storage, entry.time)
    if (after === undefined) return { entry, served, end: undefined, cache, value: cache }
    const end = after.time
    const storage = after.storage ?? valueAt(this.storage, end)
    const bypassesCache = served === 'storage' || served === 'fallback' || served === 'direct'
    const value = bypassesCache ? storage : (after.cache ?? (served === 'stale' ? cache : storage))
    return { entry, served, end, cache, value }
  }

  #dropLines(before: number): void {
    const first = this.storage.findLastIndex(({ time }) => time <= before)
    if (first > 0) this.storage.splice(0, first)
    this.behind = this.behind.filter(({ end = Infinity }) => end >= before)
  }
}

/** The value of a step function at `time`, or its first value if it starts later. */
export function valueAt(steps: readonly Step[], time: number): number {
  return (steps.findLast((step) => step.time <= time) ?? steps[0]!).value
}

function appendStep(steps: Step[], { time, value }: Step): void {
  const last = steps.at(-1)
  if (last?.value !== value) steps.push({ time: Math.max(time, last?.time ?? time), value })
}

/** The clock has whole milliseconds, in which the storage can advance several times. */
function inOrder(a: Sighting, b: Sighting): number {
  return a.time - b.time || (a.storage ?? 0) - (b.storage ?? 0)
}

function sightingsOf(entry: ReportedEntry): Sighting[] {
  const { before, after } = entry.details
  const arrival = { ...before, entry, isResponse: false }
  return after ? [arrival, { ...after, entry, isResponse: true }] : [arrival]
}
