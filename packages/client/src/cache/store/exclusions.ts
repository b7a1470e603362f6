import { digest } from '../../lib/digest.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isOlder, newerOf } from '../../protocol/resource-version.ts'
import { type Fact, type Subject, hashedKeyOf, keyOf } from '../../session/tracker/facts.ts'

interface Exclusion {
  /** Versions up to this one are excluded. */
  readonly version: string | undefined
  /** So is every version of the latest object of this name that is known to be deleted. */
  readonly deleted: { readonly uidHash: string; readonly version: string } | undefined
  /** The latest fact that it rests on. */
  readonly fact: Fact
}

/**
 * Versions that must not enter a store, because a finished wait relied on their absence. A watch with a selector sends
 * nothing for an unselected object, so waiting cannot show whether an older, selected version is still in flight.
 *
 * If an excluded version does arrive, the watch should soon deliver its removal. Until then, cached reads of that
 * object are `due`, unless they began before the session learned of the change. If the removal is overdue, the
 * prediction was wrong, and the informer reloads.
 */
export class Exclusions {
  /** By hashed key, which both tokens and responses can supply. */
  readonly #byKey = new Map<string, Exclusion>()
  /** By store key, the objects that the watch has added and not yet removed, with the fact that excludes each. */
  readonly #hidden = new Map<string, Fact>()

  get size(): number {
    return this.#byKey.size
  }

  /** Whether the store lacks an object that the watch has delivered. Its removal is then due. */
  isHiding(): boolean {
    return this.#hidden.size > 0
  }

  /** The facts that hide objects of a scope. */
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

  /** A list is about to replace whatever the watch has delivered. */
  recordReload(): void {
    this.#hidden.clear()
  }

  /** Forgets the exclusions from before `sequence`, which no event can match any more. */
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
