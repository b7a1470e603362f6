import type { StorageHistory } from '../history/storage-history.ts'
import { type Subset, type Subject, isNamespaceKey, namespaceKeyOf, namespaceOf, namespacesOf } from './objects.ts'

/** Queries the storage's history. Objects have the key `namespace/name`, and Namespaces have the key `/name`. */
export class Model {
  /** Whether the history records each change before any client can see it. This is false with real servers. */
  readonly isCurrent: boolean
  readonly #history: StorageHistory
  readonly #prefix: string

  constructor(history: StorageHistory, resource: string, isCurrent: boolean) {
    this.isCurrent = isCurrent
    this.#history = history
    this.#prefix = `/registry/${resource}/`
  }

  get revision(): number {
    return this.#history.revision
  }

  exists(key: string): boolean {
    return this.#history.at(this.#pathOf(key), Infinity).object !== undefined
  }

  labelsAt(key: string, revision: number): object | undefined {
    return this.#history.at(this.#pathOf(key), revision).object?.metadata?.labels
  }

  /**
   * Returns an object's version at revision `at`, or `undefined` if it was not in `subset` then. Ignores
   * `namespaceSelector`.
   */
  versionIn(subset: Subset, key: string, at: number = Infinity): number | undefined {
    const { object, revision } = this.#history.at(this.#pathOf(key), at)
    const isInNamespace = isNamespaceKey(key) || namespacesOf(subset).includes(namespaceOf(key))
    return object && isInNamespace && subset.matches(object as Subject) ? revision : undefined
  }

  /**
   * Whether an object's namespace has always matched `namespaceSelector` from revision `since` on. True without a
   * selector.
   */
  isMemberSince({ members }: Subset, key: string, since: number): boolean {
    const isOutside = (namespace: Subject | undefined): boolean => !namespace || !members?.matches(namespace)
    return !members || this.firstRevision(namespaceKeyOf(key), since, isOutside) === undefined
  }

  /** Returns the revisions at which an object left a selection, because it was deleted or stopped matching. */
  departures(subset: Subset, key: string): number[] {
    const revisions: number[] = []
    const next = (after: number): number | undefined =>
      this.#history.firstChange(this.#pathOf(key), after, Infinity)?.revision
    for (let at = next(0); at !== undefined; at = next(at)) {
      if (this.versionIn(subset, key, at - 1) && !this.versionIn(subset, key, at)) revisions.push(at)
    }
    return revisions
  }

  /** The first revision, starting at `from`, at which an object's state passes `test`. */
  firstRevision(
    key: string,
    from: number,
    test: (object: Subject | undefined, version: number) => boolean,
  ): number | undefined {
    const path = this.#pathOf(key)
    for (let at: number | undefined = from; at !== undefined;) {
      const { object, revision } = this.#history.at(path, at)
      if (test(object as Subject | undefined, revision)) return at
      at = this.#history.firstChange(path, at, Infinity)?.revision
    }
    return undefined
  }

  #pathOf(key: string): string {
    return isNamespaceKey(key) ? `/registry/namespaces${key}` : this.#prefix + key
  }
}
