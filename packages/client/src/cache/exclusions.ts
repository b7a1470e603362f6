import type { KubeObject } from '../protocol/kube-types.ts'
import { isOlder, newerOf } from '../protocol/resource-version.ts'

interface Exclusion {
  /** Versions up to this one are excluded. */
  readonly version: string | undefined
  /** So is every version of the latest object of this name that is known to be deleted. */
  readonly deleted: { readonly uid: unknown; readonly version: string } | undefined
  readonly sequence: number
}

/**
 * Versions that must not enter a store, because a finished wait relied on their absence. A watch with a selector sends
 * nothing for an unselected object, so waiting cannot show whether an older, selected version is still in flight.
 */
export class Exclusions {
  readonly #byKey = new Map<string, Exclusion>()
  /** Objects that the watch has added and not yet removed. */
  readonly #hiddenKeys = new Set<string>()

  get size(): number {
    return this.#byKey.size
  }

  /** Whether the store differs from the collection at the watch's version. */
  get isHiding(): boolean {
    return this.#hiddenKeys.size > 0
  }

  add(key: string, sequence: number, version: string, deletedUid: unknown): void {
    const earlier = this.#byKey.get(key)
    const isLatestDeletion = deletedUid !== undefined && !isOlder(version, earlier?.deleted?.version)
    this.#byKey.set(key, {
      version: newerOf(version, earlier?.version),
      deleted: isLatestDeletion ? { uid: deletedUid, version } : earlier?.deleted,
      sequence: Math.max(sequence, earlier?.sequence ?? 0),
    })
  }

  admits(key: string, { metadata = {} }: KubeObject): boolean {
    const exclusion = this.#byKey.get(key)
    if (!exclusion) return true
    const isDeleted = exclusion.deleted !== undefined && exclusion.deleted.uid === metadata.uid
    const isAdmitted = !isDeleted && isOlder(exclusion.version, metadata.resourceVersion)
    if (isAdmitted) this.#drop(key)
    else this.#hiddenKeys.add(key)
    return isAdmitted
  }

  /** The watch has delivered the removal of an object. */
  recordRemoval(key: string): void {
    this.#hiddenKeys.delete(key)
  }

  /** Forgets the exclusions from before `sequence`, which no event can match any more. */
  dropBefore(sequence: number): void {
    for (const [key, exclusion] of this.#byKey) if (exclusion.sequence < sequence) this.#drop(key)
  }

  #drop(key: string): void {
    this.#byKey.delete(key)
    this.#hiddenKeys.delete(key)
  }
}
