import type { CacheStatus, ServerEvent, JournalEntry } from '@freshread/mock-server'
import { isRead, resourceOf, servedOf, type Served } from '../served.ts'

/** A value from a time on, until the next one. */
export interface Step {
  readonly time: number
  readonly value: number
}

/** A time in which some caches lacked what the storage had, all the same. */
export interface Behind {
  resources: readonly string[]
  /** The version up to which they knew everything. */
  readonly steps: Step[]
  /** When they had caught up; `undefined` while they have not. */
  end: number | undefined
}

/** A read on the timeline. */
export interface Landing {
  readonly entry: JournalEntry
  readonly served: Served
  /** When it was answered; `undefined` while it waits. */
  readonly end: number | undefined
  /** How far the cache was that it asked. */
  readonly cache: number
  /** Where it landed: how far what answered it was. */
  readonly value: number
}

/** How long the past is kept, in milliseconds. */
const KEPT_MS = 10 * 60_000
const KEPT_LANDINGS = 20_000

/** What the timeline shows: how far the storage and its caches were at each time, and the reads. */
export class Track {
  readonly storage: Step[] = []
  behind: Behind[] = []
  landings: Landing[] = []
  /** Reads without an answer, by id. */
  readonly waiting = new Map<number, Landing>()
  #caches: readonly CacheStatus[] = []

  /** Takes in what has happened. */
  add({ time, state, caches = this.#caches, journal = [] }: ServerEvent): void {
    const last = this.storage.at(-1)
    // The storage went back: what was there is another history.
    if (last !== undefined && state.revision < last.value) this.#forget()
    const writes = journal.filter((entry) => !isRead(entry) && entry.resource !== '' && entry.status !== 0)
    for (const { time: began, durationMs, givenResourceVersion } of writes) {
      // A write tells when a version came to be more exactly than a look now and then.
      this.#reach(began + durationMs, Math.min(Number(givenResourceVersion ?? 0), state.revision))
    }
    this.#reach(time, state.revision)
    this.#caches = caches
    this.#follow(time, state.revision)
    for (const entry of journal) if (isRead(entry)) this.#land(entry)
    this.#drop(time - KEPT_MS)
  }

  /** The number of changes that these caches have not received. Writes to other resources do not count. */
  heldBack(resources: readonly string[]): number {
    return this.#caches.reduce((sum, { resource, pending }) => sum + (resources.includes(resource) ? pending : 0), 0)
  }

  /** How far the storage was at a time. */
  #storageAt(time: number): number {
    return (this.storage.findLast((step) => step.time <= time) ?? this.storage[0]!).value
  }

  /** Up to which version a cache knew everything at a time. */
  #cacheAt(resource: string, time: number): number {
    const behind = this.behind.find(({ end, resources }) => end === undefined && resources.includes(resource))
    return behind?.steps.at(-1)!.value ?? this.#storageAt(time)
  }

  #forget(): void {
    this.storage.length = 0
    this.behind = []
    this.landings = []
    this.waiting.clear()
  }

  #reach(time: number, value: number): void {
    const last = this.storage.at(-1)
    if (last === undefined || value > last.value) this.storage.push({ time: Math.max(time, last?.time ?? 0), value })
  }

  /** Caches part from the storage, and from each other, and come together again. */
  #follow(time: number, revision: number): void {
    const lacking = new Map(this.#caches.filter(lacks).map((cache) => [cache.resource, cache.resourceVersion]))
    for (const one of this.behind.filter(({ end }) => end === undefined)) {
      const value = one.steps.at(-1)!.value
      const groups = Map.groupBy(
        one.resources.filter((resource) => lacking.has(resource)),
        (resource) => Math.max(value, lacking.get(resource)!),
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
      for (const resource of one.resources) lacking.delete(resource)
      for (const [, resources] of others) for (const resource of resources) lacking.delete(resource)
    }
    if (lacking.size === 0) return
    // Until a moment ago they had everything.
    const before = this.storage.findLast((step) => step.time < time - 150)?.value ?? revision
    const value = Math.max(before, ...lacking.values())
    this.behind.push({ resources: [...lacking.keys()], steps: [{ time, value }], end: undefined })
  }

  #land(entry: JournalEntry): void {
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
    this.landings.push({ entry, served, end, cache, value })
  }

  #drop(before: number): void {
    const first = this.storage.findLastIndex(({ time }) => time <= before)
    if (first > 0) this.storage.splice(0, first)
    if (this.behind.some(({ end = Infinity }) => end < before)) {
      this.behind = this.behind.filter(({ end = Infinity }) => end >= before)
    }
    if (this.landings.length > KEPT_LANDINGS * 1.1) this.landings = this.landings.slice(-KEPT_LANDINGS)
  }
}

/** Whether there may be something that a cache has not heard of. */
function lacks({ frozen, pending }: CacheStatus): boolean {
  return frozen || pending > 0
}
