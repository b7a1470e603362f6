import type { RequestAttributes } from '../apiserver/endpoints/wire/request-info.ts'
import type { Exchanges, KeptExchange } from './exchanges.ts'

/** One request and how it was served. */
export interface JournalEntry extends RequestAttributes {
  /** 1 for the first request the server ever got. */
  readonly id: number
  /** When it came, in milliseconds since the epoch. */
  readonly time: number
  readonly method: string
  /** Path with the query, as sent. */
  readonly url: string
  /** The resourceVersion asked for; `undefined` when the request named none. */
  readonly resourceVersion: string | undefined
  readonly resourceVersionMatch: string | undefined
  readonly userAgent: string | undefined
  /** HTTP status of the answer; 0 until there is one. */
  status: number
  /** `reason` of a Status answer. */
  reason: string | undefined
  /** The resourceVersion given: of the object or of the list. */
  givenResourceVersion: string | undefined
  /** Who answered a read. */
  source: 'cache' | 'storage' | undefined
  /** Milliseconds the read waited for the cache to catch up; `undefined` when it did not have to. */
  waitedMs: number | undefined
  /** A late consistent read that the storage answered instead (`true`), or that was refused with 429 (`skipped`). */
  fallback: 'true' | 'skipped' | undefined
  /** Milliseconds from the request to the answer's headers. */
  durationMs: number
}

const READS: ReadonlySet<string> = new Set(['get', 'list', 'watch'])

/** The latest requests of a server, oldest first; older ones are forgotten. */
export class Journal {
  readonly #limit: number
  readonly #exchanges: Exchanges | undefined
  #entries: JournalEntry[] = []
  #nextId = 1

  /**
   * @param limit how many entries are kept
   * @param exchanges has headers and bodies, where they are kept
   */
  constructor(limit: number, exchanges?: Exchanges) {
    this.#limit = limit
    this.#exchanges = exchanges
  }

  /** Takes in the entry of a request that has come in; its answer is filled in later. */
  add(entry: Omit<JournalEntry, 'id'>): JournalEntry {
    const added = entry as Omit<JournalEntry, 'id'> & { id: number }
    added.id = this.#nextId++
    this.#entries.push(added)
    // Dropped in halves, so that a full journal does not move all its entries with each request.
    if (this.#entries.length >= this.#limit * 2) this.#entries = this.#entries.slice(-this.#limit)
    return added
  }

  /** All entries, or those that `filter` lets through; a filter's fields must be equal to the entry's. */
  entries(filter?: Partial<JournalEntry> | ((entry: JournalEntry) => boolean)): readonly JournalEntry[] {
    const kept = this.#entries.slice(-this.#limit)
    if (filter === undefined) return kept
    return kept.filter(typeof filter === 'function' ? filter : (entry) => matches(entry, filter))
  }

  /** Entries after the one of that id. */
  since(id: number): readonly JournalEntry[] {
    const kept = this.#entries.slice(-this.#limit)
    // Ids have no gaps.
    return kept.slice(Math.max(0, id + 1 - (kept[0]?.id ?? 0)))
  }

  /**
   * Headers and bodies of a request and its answer, by the entry's id. Only with the option `journalBodies`, and when
   * there is an answer.
   */
  exchange(id: number): KeptExchange | undefined {
    return this.#exchanges?.get(id)
  }

  /** Entries that are reads of a resource: get, list and watch. */
  reads(filter?: Partial<JournalEntry> | ((entry: JournalEntry) => boolean)): readonly JournalEntry[] {
    return this.entries(filter).filter((entry) => entry.resource !== '' && READS.has(entry.verb))
  }

  /** Entries that are writes of a resource. */
  writes(filter?: Partial<JournalEntry> | ((entry: JournalEntry) => boolean)): readonly JournalEntry[] {
    return this.entries(filter).filter((entry) => entry.resource !== '' && !READS.has(entry.verb))
  }

  /** Forgets everything; numbers go on. */
  clear(): void {
    this.#entries = []
    this.#exchanges?.clear()
  }
}

function matches(entry: JournalEntry, filter: Partial<JournalEntry>): boolean {
  for (const [name, value] of Object.entries(filter)) if (entry[name as keyof JournalEntry] !== value) return false
  return true
}
