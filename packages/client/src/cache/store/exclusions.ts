import { digest } from '../../lib/digest.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isOlder, newerOf } from '../../protocol/resource-version.ts'
import { type Fact, type Subject, hashedKeyOf, keyOf } from '../../facts/facts.ts'

interface Exclusion {
  /** Versions up to this one are excluded. */
  readonly version: string | undefined
  /** The most recently deleted object of this name. All its versions are excluded. */
  readonly deleted: { readonly uidHash: string; readonly version: string } | undefined
  /** The newest fact that caused this exclusion. */
  readonly fact: Fact
}

/**
 * Outdated object versions that a store must ignore, so that it stays fresh after a `waitFor…` call.
 *
 * Suppose that a write leaves an object outside the watch's selector, and the store does not have that object. The wait
 * resolves, because no event may ever come. Yet an event for an older, matching version may still be in flight.
 *
 * If such an event arrives, the store hides the object until the watch delivers its removal. Reads of the object
 * wait for the removal, unless they began before the session learned of the change. If the removal is late, the
 * exclusion was wrong, and the informer reloads.
 */
export class Exclusions {
  /** The exclusions by hashed object key, because tokens contain only hashes. */
  readonly #byKey = new Map<string, Exclusion>()
  /** The objects that the watch delivered but the store is hiding. Each key maps to the fact that excludes it. */
  readonly #hidden = new Map<string, Fact>()

  get size(): number {
    return this.#byKey.size
  }

  /** Whether the store is hiding an object that the watch has delivered, and is waiting for its removal event. */
  isHiding(): boolean {
    return this.#hidden.size > 0
  }

  /** Returns the facts that caused objects to be hidden. If `scope` names an object, only that one is checked. */
  hiding(scope: Subject): Fact[] {
    if (!scope.name) return [...this.#hidden.values()]
    const fact = this.#hidden.get(keyOf(scope))
    return fact ? [fact] : []
  }

  add(fact: Fact, version: string, deletedUidHash?: string): void {
    const key = hashedKeyOf(fact)
    const earlier = this.#byKey.get(key)
    const isLatestDeletion = deletedUidHash && !isOlder(version, earlier?.deleted?.version)
    this.#byKey.set(key, {
      version: newerOf(version, earlier?.version),
      deleted: isLatestDeletion ? { uidHash: deletedUidHash, version } : earlier?.deleted,
      fact: earlier && earlier.fact.sequence > fact.sequence ? earlier.fact : fact,
    })
  }

  admits(subject: Subject, { metadata = {} }: KubeObject): boolean {
    if (this.#byKey.size === 0) return true
    const key = hashedKeyOf(subject)
    const exclusion = this.#byKey.get(key)
    if (!exclusion) return true
    const isDeleted = exclusion.deleted?.uidHash === digest(metadata.uid ?? '')
    if (isDeleted || !isOlder(exclusion.version, metadata.resourceVersion)) {
      this.#hidden.set(keyOf(subject), exclusion.fact)
      return false
    }
    this.#byKey.delete(key)
    this.#hidden.delete(keyOf(subject))
    return true
  }

  /** The watch has delivered the removal of an object. */
  recordRemoval(storeKey: string): void {
    this.#hidden.delete(storeKey)
  }

  /** Forgets the hidden objects, because a list is about to replace the store's contents. */
  recordReload(): void {
    this.#hidden.clear()
  }

  /**
   * Drops the exclusions recorded before `sequence`. After a newer list, their outdated events can no longer arrive.
   */
  dropBefore(sequence: number): void {
    for (const [key, exclusion] of this.#byKey) if (exclusion.fact.sequence < sequence) this.#byKey.delete(key)
  }

  /** Forgets the exclusions of versions that the watch has passed. */
  dropPassed(position: string): void {
    for (const [key, { version, deleted }] of this.#byKey) {
      if (!deleted && !isOlder(position, version)) this.#byKey.delete(key)
    }
  }
}
