import type { Resource } from './resource.ts'

/**
 * Returns the version of the bookmark that ends a watch before the storage is replaced by one that begins at `start`.
 *
 * It must be newer than all of the old storage's versions, and older than the next test's first write. No client may get
 * it from the new storage, because a watch from it has to fail. A cache returns `start` until its first event, and the
 * first write of every storage creates a Namespace. That leaves `start` for Namespaces, and the next version for the rest.
 */
export function finalBookmarkVersion({ group, resource }: Resource, start: number): number {
  return group === '' && resource === 'namespaces' ? start : start + 1
}

/**
 * Remembers the bookmarks that ended the watches of a replaced storage, so that those watches get 410 when they resume.
 * The new caches would accept their version, and the client would then keep the old storage's objects.
 */
export class FinalBookmarks {
  #start = 0
  readonly #storageKeys = new Set<string>()

  /** Only the highest `start` matters, because the caches themselves reject a watch from before their storage's start. */
  record(start: number, resources: readonly Resource[]): void {
    if (start < this.#start) return
    if (start > this.#start) this.#storageKeys.clear()
    this.#start = start
    for (const { storageKey } of resources) this.#storageKeys.add(storageKey)
  }

  /** Whether a request to the storage that began at `start` has the version of such a bookmark. */
  has(resource: Resource, start: number, resourceVersion: string | undefined): boolean {
    if (start !== this.#start || !this.#storageKeys.has(resource.storageKey)) return false
    return resourceVersion === String(finalBookmarkVersion(resource, start))
  }
}
