import type { PrimaryObjects } from './primary-objects.ts'

/** How many keys to keep whose objects do not exist. Without a limit, the keys of deleted objects would accumulate. */
const KEPT_WITHOUT_OBJECT = 10_000

/** Remembers the keys that this replica has seen, so that it can reconcile them if it takes over their shard. */
export class SeenKeys {
  readonly #primary: PrimaryObjects
  /** The keys, from least to most recently seen. */
  readonly #keys = new Set<string>()

  constructor(primary: PrimaryObjects) {
    this.#primary = primary
  }

  add(key: string): void {
    this.#keys.delete(key)
    this.#keys.add(key)
    if (this.#keys.size <= this.#primary.size + 2 * KEPT_WITHOUT_OBJECT) return
    const withoutObject = this.keys().filter((seen) => !this.#primary.has(seen))
    for (const old of withoutObject.slice(0, -KEPT_WITHOUT_OBJECT)) this.#keys.delete(old)
  }

  keys(): string[] {
    return [...this.#keys]
  }
}
