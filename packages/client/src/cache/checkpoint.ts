import type { KubeList, KubeObject } from '../protocol/kube-types.ts'
import { isOlder, newerOf } from '../protocol/resource-version.ts'
import { type Requirement, versionOf } from './requirements.ts'
import { type Store, storeKey } from './store.ts'

/**
 * The versions in a consistent list. No watch event may ever carry the list's own version, but the watch is certain to
 * bring the store to the same objects.
 */
export class Checkpoint {
  readonly version: string
  /** The sequence number at which the list was requested. */
  readonly sentAt: number
  readonly #versions: ReadonlyMap<string, string | undefined>
  readonly #newestObjectVersion: string | undefined

  constructor({ metadata, items }: KubeList<KubeObject>, sentAt: number) {
    this.version = metadata.resourceVersion ?? ''
    this.sentAt = sentAt
    this.#versions = new Map(items.map((item) => [storeKey(item), item.metadata?.resourceVersion]))
    this.#newestObjectVersion = [...this.#versions.values()].reduce(newerOf, undefined)
  }

  covers(requirement: Requirement): boolean {
    const version = versionOf(requirement)
    return requirement.sequence < this.sentAt || (version !== undefined && !isOlder(this.version, version))
  }

  agreesOn(key: string, store: Store<KubeObject>): boolean {
    return store.byKey(key)?.metadata?.resourceVersion === this.#versions.get(key)
  }

  isReachedBy(store: Store<KubeObject>): boolean {
    if (store.hasReached(this.version)) return true
    // Once every listed version has arrived, only deletions can be missing.
    if (!store.hasReached(this.#newestObjectVersion) || store.size > this.#versions.size) return false
    return store.list().every((object) => this.#versions.has(storeKey(object)))
  }
}
