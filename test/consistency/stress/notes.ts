import type { WatchEvent } from '../history/watched.ts'
import type { Operation } from './linearizable.ts'

/** What an object holds: the mark of the write that made it so, or nothing. */
export type Mark = string | undefined

/** An object that a GET found in some version, or not at all. */
export interface Got {
  readonly name: string
  readonly version: number | undefined
  /** The answer is as of this version or a later one. */
  readonly since: number
}

/** A LIST, all pages together. */
export interface Listed {
  readonly since: number
  readonly exact: boolean
  readonly version: number
  /** `name@version`, in order. */
  readonly items: readonly string[]
  /** Nothing was left for a further page. */
  readonly whole: boolean
}

/** A WATCH, as far as it has come. */
export interface Watching {
  /** `undefined`: it begins with a state. */
  readonly since: number | undefined
  readonly events: WatchEvent[]
  /** It ended by itself, as watches may, or with the last event. */
  over: boolean
}

/** All that clients were told in one round, to be judged when the storage's history is known. */
export class Notes {
  readonly operations = new Map<string, Operation<Mark>[]>()
  readonly gets: Got[] = []
  readonly lists: Listed[] = []
  readonly watches: Watching[] = []
  readonly counts = { reads: 0, writes: 0, unanswered: 0, undecided: 0 }
  #time = 0
  readonly #versions: number[]

  /** @param version the storage's, when the round begins */
  constructor(version: number) {
    this.#versions = [version]
  }

  /** A moment after all before. */
  now(): number {
    return ++this.#time
  }

  /** The highest version that anyone was told. */
  get newest(): number {
    return this.#versions.at(-1)!
  }

  /** The n-th version before the newest that anyone was told. */
  version(n: number): number {
    return this.#versions.at(-1 - n) ?? this.#versions[0]!
  }

  /** Somebody was told of a version. */
  told(version: number): void {
    if (version > this.newest) this.#versions.push(version)
  }

  operation(name: string, operation: Operation<Mark>): void {
    const known = this.operations.get(name)
    if (known) known.push(operation)
    else this.operations.set(name, [operation])
  }
}
