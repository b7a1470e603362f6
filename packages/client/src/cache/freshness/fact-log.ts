import type { Fact } from '../../facts/facts.ts'

export type FactTest = (fact: Fact) => boolean

/** Yields a fixed set of facts, newest first. It omits those that the store has met since, and those that fail `test`. */
export type FactSnapshot = (test?: FactTest) => Iterable<Fact>

interface Entry {
  readonly fact: Fact
  /** Snapshots from this revision of the log onwards omit the fact. It is 0 once the store has met the fact. */
  removedAt: number
}

/**
 * A changing set of facts, whose snapshots take constant time and memory. Thousands of waiting lists each need the
 * facts as they were at their start. They share one array, which is only ever appended to, and each remembers its
 * length.
 */
export class FactLog {
  readonly #isMet: FactTest
  readonly #onMet: (fact: Fact) => void
  readonly #current = new Map<Fact, Entry>()
  #entries: Entry[] = []
  #revision = 0

  /** @param onMet called when a snapshot finds that the store has met a fact */
  constructor(isMet: FactTest, onMet: (fact: Fact) => void) {
    this.#isMet = isMet
    this.#onMet = onMet
  }

  add(fact: Fact): void {
    const entry = { fact, removedAt: Infinity }
    this.#current.set(fact, entry)
    this.#entries.push(entry)
  }

  /** Removes a fact from later snapshots. Earlier ones keep it, because they lack the fact that replaces it. */
  delete(fact: Fact): void {
    const entry = this.#current.get(fact)
    if (!entry) return
    this.#current.delete(fact)
    entry.removedAt = Math.min(entry.removedAt, ++this.#revision)
    if (this.#entries.length > 2 * this.#current.size) this.compact()
  }

  /** Frees the removed facts, once the snapshots that contain them are gone. */
  compact(): void {
    this.#entries = [...this.#current.values()]
  }

  snapshot(): FactSnapshot {
    const entries = this.#entries
    const { length } = entries
    const revision = this.#revision
    return (test) => this.#unmet(entries, length, revision, test)
  }

  *#unmet(entries: readonly Entry[], length: number, revision: number, test?: FactTest): Generator<Fact> {
    for (let index = length - 1; index >= 0; index--) {
      const entry = entries[index]!
      if (entry.removedAt <= revision || test?.(entry.fact) === false) continue
      if (this.#isMet(entry.fact)) {
        entry.removedAt = 0
        this.#onMet(entry.fact)
      } else yield entry.fact
    }
  }
}

export function isEmpty(facts: Iterable<Fact>): boolean {
  return facts[Symbol.iterator]().next().done === true
}
