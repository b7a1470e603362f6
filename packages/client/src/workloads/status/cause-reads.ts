import { BriefReads, MAX_ITEMS } from './brief-reads.ts'

type Selectors = Readonly<Record<string, string>>

/** Caches one namespace's list results while several objects are diagnosed. The key is the resource and selectors. */
export type SharedLists = Map<string, Promise<unknown[] | undefined>>

interface Search<T> {
  readonly selectors: Selectors
  /** Broader selectors, for a list that the diagnoses of several objects can share. */
  readonly sharedSelectors: Selectors | undefined
  readonly matches: (item: T) => boolean
  readonly isProbe?: boolean | undefined
}

/** Finds the pods, ReplicaSets and Events of one object. If `shared` is set, several diagnoses reuse the same lists. */
export class CauseReads extends BriefReads {
  shared: SharedLists | undefined
  /** Whether a list has failed, or was not sent in time. */
  isIncomplete = false

  /** Returns `undefined` if the read fails. */
  async find<T>(apiVersion: string, name: string, search: Search<T>): Promise<T[] | undefined> {
    const found = await this.#search(apiVersion, name, search)
    this.isIncomplete ||= !found
    return found
  }

  async #search<T>(apiVersion: string, name: string, search: Search<T>): Promise<T[] | undefined> {
    const { selectors, sharedSelectors, matches } = search
    if (this.shared && sharedSelectors) {
      const key = JSON.stringify([name, sharedSelectors])
      if (!this.shared.has(key)) this.shared.set(key, this.list(apiVersion, name, sharedSelectors, search))
      const page = (await this.shared.get(key)) as T[] | undefined
      if (!page) return undefined
      const found = page.filter(matches)
      // Use the shared page only if no match can be on a later page. Matches are adjacent, because they share a name
      // prefix and lists are sorted by name. Even a full page therefore suffices if another item follows the last
      // match.
      if (page.length < MAX_ITEMS || (found.length > 0 && found.at(-1) !== page.at(-1))) return found
    }
    return (await this.list<T>(apiVersion, name, selectors, search))?.filter(matches)
  }
}
