import type { KubeObject } from '../protocol/kube-types.ts'
import { isComparable, newerOf } from '../protocol/resource-version.ts'
import { nextSequence } from '../session/observations.ts'
import type { Checkpoint } from './checkpoint.ts'
import type { RequiredState, Requirement } from './requirements.ts'
import type { ObjectRef, Store } from './store.ts'

export type Verdict =
  /** The store reflects the requirement, and always will. */
  | 'met'
  /** It does now, but a late event may still add an older version. */
  | 'met-for-now'
  /** The watch is certain to deliver an event that changes the verdict. */
  | 'due'
  /** The watch may never deliver anything, so the server must be asked. */
  | 'undecided'

/** How the store is going to be read. */
export interface Access {
  /** The only object that will be read. */
  readonly ref?: ObjectRef | undefined
  /** The raw store will be read at any later time, so `met-for-now` must be made to last. */
  readonly isLasting?: boolean
}

type Gone = Extract<RequiredState, { kind: 'gone' }>

/** Decides whether a store reflects a requirement, from the watch's position, the store's contents and checkpoints. */
export class Evidence {
  readonly #store: Store<KubeObject>
  readonly #hasSelector: boolean
  readonly #excluded = new WeakSet<Requirement>()
  /** The store reflects the server's state at this sequence number. 0 before the first load. */
  #currentAt = 0
  /** Present while the collection is being loaded: what `#currentAt` will be afterwards. */
  #loadingAt: number | undefined
  /** The oldest and the newest that the store has not reached. Keeping the oldest prevents starvation under lag. */
  #checkpoints: Checkpoint[] = []

  constructor(store: Store<KubeObject>, hasSelector: boolean) {
    this.#store = store
    this.#hasSelector = hasSelector
  }

  get isLoaded(): boolean {
    return this.#currentAt > 0
  }

  /** A version at least as new as anything that a read of the store can show, if one is known. */
  get upperBound(): string | undefined {
    if (this.#store.exclusions.isHiding) return undefined
    return this.#checkpoints.map(({ version }) => version).reduce(newerOf, this.#store.resourceVersion)
  }

  /** Forgets everything, because the store belongs to an earlier run or an abandoned history. */
  reset(): void {
    this.#currentAt = 0
    this.#checkpoints = []
  }

  beginLoad(isMostRecent: boolean): void {
    this.#loadingAt = isMostRecent ? nextSequence() : this.#currentAt
    this.#store.exclusions.dropBefore(this.#loadingAt)
  }

  endLoad(): void {
    this.#currentAt = this.#loadingAt ?? this.#currentAt
    this.#loadingAt = undefined
  }

  addCheckpoint(checkpoint: Checkpoint): void {
    this.#checkpoints = [...this.#checkpoints.slice(0, 1), checkpoint]
  }

  /** Moves the store to each checkpoint that it agrees with. */
  passCheckpoints(): void {
    // The result of a load in flight could be older than a checkpoint.
    if (!this.isLoaded || this.#loadingAt !== undefined) return
    const pending = this.#checkpoints.filter(({ sentAt }) => sentAt > this.#currentAt)
    const reached = pending.filter((checkpoint) => checkpoint.isReachedBy(this.#store))
    for (const { version, sentAt } of reached) {
      this.#store.skipTo(version)
      this.#store.exclusions.dropBefore(sentAt)
      this.#currentAt = Math.max(this.#currentAt, sentAt)
    }
    this.#checkpoints = pending.filter(({ sentAt }) => sentAt > this.#currentAt)
  }

  judge(requirement: Requirement, access: Access = {}): Verdict {
    if (!this.isLoaded) return 'due'
    if (requirement.sequence < this.#currentAt || this.#excluded.has(requirement)) return 'met'
    let verdict = this.#judgeByStore(requirement)
    if (verdict === 'met-for-now' && access.isLasting) verdict = this.#judgeLastingAbsence(requirement)
    return verdict === 'undecided' ? this.#judgeByCheckpoints(requirement, access) : verdict
  }

  /** Turns `met-for-now` into `met` by keeping late events of the object out of the store. Returns whether it could. */
  exclude(requirement: Requirement): boolean {
    const { ref, state, sequence } = requirement
    if (!ref || state.kind === 'unknown') return false
    if (this.#judgeByStore(requirement) !== 'met-for-now' || this.#judgeLastingAbsence(requirement) === 'due')
      return false
    const version = this.#knownVersion(state)
    if (!isComparable(version)) return false
    this.#store.exclusions.add(ref.key, sequence, version, state.kind === 'gone' ? state.uid : undefined)
    this.#excluded.add(requirement)
    return true
  }

  #judgeByStore({ ref, state }: Requirement): Verdict {
    if (state.kind === 'version' && this.#store.hasReached(state.version)) return 'met'
    if (!ref || state.kind === 'unknown') return 'undecided'
    const stored = this.#store.byKey(ref.key)
    if (state.kind === 'gone') return this.#judgeDeletion(state, stored)
    if (state.isSelected === undefined) {
      // A version without a uid may be a list's, at which the stored object was still current.
      return stored && state.uid !== undefined ? 'due' : 'undecided'
    }
    return stored || state.isSelected ? 'due' : 'met-for-now'
  }

  #judgeDeletion(state: Gone, stored: KubeObject | undefined): Verdict {
    const version = this.#knownVersion(state)
    const isPastCreation = version !== undefined && this.#store.hasReached(version)
    // With a selector, the object may have left the store before, and may enter it again ahead of its deletion.
    if (!stored) return isPastCreation && !this.#hasSelector ? 'met' : 'met-for-now'
    const { uid } = stored.metadata ?? {}
    if (uid !== undefined && (uid === state.uid || uid === state.staleUid)) return 'due'
    // The stored object has the same name, and is either an earlier or a later one.
    if (version === undefined) return 'undecided'
    return isPastCreation ? 'met' : 'due'
  }

  /** The store lacks the object. Waits for the events that are certain to come, and relies on `exclude` for the rest. */
  #judgeLastingAbsence({ state, origin, dueVersion }: Requirement): Verdict {
    if (!this.#store.hasReached(dueVersion)) return 'due'
    if (this.#knownVersion(state) === undefined) return origin === 'write' ? 'undecided' : 'met-for-now'
    return state.kind === 'gone' && !this.#hasSelector ? 'due' : 'met-for-now'
  }

  #judgeByCheckpoints(requirement: Requirement, { ref }: Access): Verdict {
    const covering = this.#checkpoints.filter((checkpoint) => checkpoint.covers(requirement))
    if (covering.length === 0) return 'undecided'
    return ref && covering.at(-1)!.agreesOn(ref.key, this.#store) ? 'met-for-now' : 'due'
  }

  #knownVersion(state: RequiredState): string | undefined {
    return state.kind === 'unknown' ? undefined : (state.version ?? this.#store.removedVersion(state.uid))
  }
}
