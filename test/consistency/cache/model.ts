import type { StorageHistory } from '../history/storage-history.ts'
import type { Story } from '../sessions/story.ts'
import { type Part, type Subject, keyOf } from './objects.ts'

/** For each object, the oldest storage revision whose state a read may return. */
export class Bounds extends Map<string, number> {
  raise(key: string, revision: number): void {
    this.set(key, Math.max(revision, this.get(key) ?? 0))
  }

  merge(other: Bounds): void {
    for (const [key, revision] of other) this.raise(key, revision)
  }
}

interface Result {
  readonly description: string
  readonly part: Part
  /** The objects that the read covered, whether it returned them or not. */
  readonly keys: readonly string[]
  readonly items: readonly Subject[]
}

/** Checks results against the storage's history. */
export class Model {
  readonly #history: StorageHistory
  readonly #prefix: string
  readonly #story: Story

  constructor(history: StorageHistory, resource: string, story: Story) {
    this.#history = history
    this.#prefix = `/registry/${resource}/`
    this.#story = story
  }

  get revision(): number {
    return this.#history.revision
  }

  /** The first revision, starting at `from`, at which an object's state passes `test`. */
  firstRevision(
    key: string,
    from: number,
    test: (object: Subject | undefined, version: number) => boolean,
  ): number | undefined {
    const path = this.#prefix + key
    for (let at: number | undefined = from; at !== undefined;) {
      const { object, revision } = this.#history.at(path, at)
      if (test(object as Subject | undefined, revision)) return at
      at = this.#history.firstChange(path, at, Infinity)?.revision
    }
    return undefined
  }

  /** Reports each object that is older than its bound. Returns the bounds that the result sets for later reads. */
  check({ description, part, keys, items }: Result, bounds: Bounds): Bounds {
    const versions = new Map(items.map(({ metadata }) => [keyOf(metadata), Number(metadata?.resourceVersion)]))
    const line = this.#story.tell(`${description} → ${[...versions].map((pair) => pair.join('@')).join(', ')}`)
    const shown = new Bounds()
    this.#story.counts.reads++
    for (const key of keys) {
      const bound = bounds.get(key) ?? 0
      const revision = this.firstRevision(
        key,
        bound,
        (object, version) => versions.get(key) === (object && part.matches(object) ? version : undefined),
      )
      if (revision !== undefined) shown.set(key, revision)
      else this.#story.fail('cached reads', line, `${description}: ${key} is older than revision ${bound}`)
    }
    return shown
  }
}
