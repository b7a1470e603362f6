import type { Resource } from './resource.ts'

/** A watch that allows bookmarks. */
export interface Watcher {
  readonly storageKey: string
  /** Stays the same when the client resumes the watch. */
  readonly id: string
}

interface Recipients {
  /** The ids of the watchers that have not resumed yet. */
  readonly ids: string[]
  /** Whether a list has returned the bookmark's version. */
  isListed: boolean
}

/**
 * Remembers the bookmarks that ended the watches of a replaced storage, so that those watches get 410 when they resume.
 *
 * A bookmark's version must be newer than all of the old storage's, and must not be in the future of any new cache. That
 * leaves only the version at which the new storage starts. The new caches would accept a watch from it, and the client
 * would then keep the old storage's objects.
 *
 * A cache that has had no event yet also returns that version in a list, and a watch that continues such a list must
 * succeed. After such a list, only the watchers that received the bookmark get 410. A new watcher with the same request
 * is indistinguishable, so it gets 410 too. The cache then advances, and the next list returns a newer version.
 */
export class FinalBookmarks {
  #version = 0
  /** By storage key. */
  readonly #recipients = new Map<string, Recipients>()

  /** Only the highest version matters, because the caches themselves reject a watch from before their storage's start. */
  record(version: number, watchers: readonly Watcher[]): void {
    if (version < this.#version) return
    if (version > this.#version) this.#recipients.clear()
    this.#version = version
    for (const { storageKey, id } of watchers) {
      const recipients = this.#recipients.get(storageKey)
      if (recipients === undefined) this.#recipients.set(storageKey, { ids: [id], isListed: false })
      else recipients.ids.push(id)
    }
  }

  /** Call it when a list returns `version`. */
  onList(resource: Resource, version: number): void {
    const recipients = this.#at(resource, version)
    if (recipients !== undefined) recipients.isListed = true
  }

  /** Call it when a watch starts from `version`. Unless the result is `valid`, that watch must get 410. */
  onResume(resource: Resource, version: number, watcher: Watcher | undefined): 'valid' | 'expired' | 'ambiguous' {
    const recipients = this.#at(resource, version)
    if (recipients === undefined) return 'valid'
    const index = watcher === undefined ? -1 : recipients.ids.indexOf(watcher.id)
    if (recipients.isListed) return index >= 0 ? 'ambiguous' : 'valid'
    if (index >= 0) recipients.ids.splice(index, 1)
    return 'expired'
  }

  #at({ storageKey }: Resource, version: number): Recipients | undefined {
    return version === this.#version ? this.#recipients.get(storageKey) : undefined
  }
}
