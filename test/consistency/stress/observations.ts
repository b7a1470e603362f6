import type { WatchEvent } from '../history/watch-checker.ts'
import type { Operation } from './linearizable.ts'

/** An object's state: the unique ID of its last write, or `undefined` if it does not exist. */
export type Mark = string | undefined

/** The result of a GET. `version` is undefined after a 404. */
export interface GetResult {
  readonly name: string
  readonly version: number | undefined
  /** The oldest revision that the response may show. */
  readonly since: number
}

/** The result of a LIST, with the items of all pages so far. */
export interface ListResult {
  readonly since: number
  readonly exact: boolean
  readonly version: number
  /** `name@version`, in order. */
  readonly items: readonly string[]
  /** Whether the last page has been read. */
  readonly whole: boolean
}

/** A watch, and the events that it has received so far. */
export interface WatchResult {
  /** The version after which the watch starts, or `undefined` if it starts with initial events. */
  readonly since: number | undefined
  readonly events: WatchEvent[]
  /** Whether the watch has ended properly: its connection closed, or it received the round's last event. */
  over: boolean
}

/** Records all responses of one round. They are checked later, when the storage's history is complete. */
export class Observations {
  readonly operations = new Map<string, Operation<Mark>[]>()
  readonly gets: GetResult[] = []
  readonly lists: ListResult[] = []
  readonly watches: WatchResult[] = []
  readonly counts = { reads: 0, writes: 0, unanswered: 0, undecided: 0 }
  #time = 0
  readonly #versions: number[]

  /** @param version the storage's revision at the start of the round */
  constructor(version: number) {
    this.#versions = [version]
  }

  /** Returns a logical time that is later than all earlier results. */
  now(): number {
    return ++this.#time
  }

  /** The highest version that any client has received. */
  get newest(): number {
    return this.#versions.at(-1)!
  }

  /** Returns the nth newest version that clients have received, where 0 is the newest. */
  version(n: number): number {
    return this.#versions.at(-1 - n) ?? this.#versions[0]!
  }

  /** Records a version that a client has received. */
  recordVersion(version: number): void {
    if (version > this.newest) this.#versions.push(version)
  }

  operation(name: string, operation: Operation<Mark>): void {
    const known = this.operations.get(name)
    if (known) known.push(operation)
    else this.operations.set(name, [operation])
  }
}
