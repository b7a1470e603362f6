import { addressOfCollection } from '../../api/resource/observe-listing.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { clusterKey, resourceKey } from '../../protocol/cluster.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isNewer } from '../../protocol/resource-version.ts'
import { CHANGED, type Fact, type ObjectState, type Subject, createFact, idOf, keyOf } from '../../facts/facts.ts'
import { type Address, storageGroup } from '../../facts/address.ts'
import type { SessionEvents } from '../../session/index.ts'
import { type Follower, type VersionTracker, trackerOf } from '../../session/internal.ts'
import type { Departure } from './departure.ts'
import { type Judge, overlaps } from './judge.ts'
import { LookupResults } from './lookup-results.ts'
import type { MissedObjects } from './missed-objects.ts'
import { PendingFacts } from './pending-facts.ts'
import { subjectOf } from '../store/object-key.ts'
import type { ServerReads } from './server-reads.ts'
import { ViewGroup } from './view-group.ts'

interface SessionFeedOptions<T extends KubeObject> {
  readonly resource: ResourceClient<T>
  readonly judge: Judge
  readonly missed: MissedObjects
  readonly server: ServerReads<T>
  isMet(fact: Fact): boolean
  /** Called when the session detects that storage went back to an older version, as after an etcd restore. */
  onRewind(): void
}

export interface Sibling extends Follower {
  readonly judge: Judge
  readonly server: Pick<ServerReads<KubeObject>, 'client' | 'canJoin' | 'read'>
}

/** Connects an informer to sessions. It collects the facts that reads must reflect, and records each read's result. */
export class SessionFeed<T extends KubeObject> implements Sibling {
  /** The tracker of the informer's own client. */
  readonly tracker: VersionTracker
  readonly judge: Judge
  readonly server: ServerReads<T>
  readonly resourceKey: string
  group: ViewGroup<Sibling> = new ViewGroup()
  pending: PendingFacts
  results: LookupResults
  /** The newest matching object that the session has written or read. It stays set if the object stops matching. */
  newestSelected: Fact | undefined
  /** The last write of each kind, so that a deletion does not hide an earlier update. */
  readonly lastWrites: Map<Fact['state']['kind'], Fact> = new Map()
  hasSeenNamespace = false
  /** When the store last received a list or watch events, as a logical time from `nextSequence()`. */
  progressAt = 0
  readonly #options: SessionFeedOptions<T>

  constructor(options: SessionFeedOptions<T>) {
    this.tracker = trackerOf(options.resource.client.session)
    this.judge = options.judge
    this.server = options.server
    this.#options = options
    this.resourceKey = addressOfCollection(options.resource).resource
    this.pending = new PendingFacts(options.isMet, this.judge.store)
    this.results = new LookupResults(this.judge, this.group, this)
  }

  get address(): Address {
    return { cluster: clusterKey(this.#options.resource.client), resource: this.resourceKey }
  }

  /** Returns the session's other running informers of this resource whose namespaces overlap with ours. */
  siblings(): Sibling[] {
    if (this.group.members.size <= 1) return []
    return [...this.group.members].filter(
      (member) => member !== this && overlaps(member.judge.subject, this.judge.subject),
    )
  }

  start(): void {
    this.group = ViewGroup.join<Sibling>(this.tracker, this)
    this.reset()
    this.#options.resource.client.session.on('rewind', this.#onRewind)
  }

  stop(): void {
    if (this.group.members.has(this)) this.group.leave(this.tracker, this)
    this.#options.resource.client.session.off('rewind', this.#onRewind)
  }

  reset(): void {
    this.pending = new PendingFacts(this.#options.isMet, this.judge.store)
    this.results = new LookupResults(this.judge, this.group, this)
    this.newestSelected = undefined
  }

  onFact(fact: Fact, objects: readonly unknown[] = []): void {
    const { state } = fact
    if (!this.judge.concerns(fact, this.judge.subject)) return
    this.hasSeenNamespace ||= Boolean(fact.namespace && fact.name) && state.kind === 'object'
    this.pending.add(fact)
    if (fact.isWrite) this.lastWrites.set(state.kind, fact)
    if (state.kind === 'object') this.#onObject(fact, state)
    if (this.#options.missed.listeners.size > 0) this.#expect(fact, objects as readonly T[])
  }

  /**
   * Records that an object stopped matching a selector at or before `version`. Calls with the same object and `cause`
   * share one record, even across views.
   */
  departure(cause: string, subject: Subject, version: string, details: Omit<Departure, 'fact'>): Departure {
    const { departures } = this.group
    const key = `${this.address.cluster} ${keyOf(subject)} ${cause}`
    const fact = departures.getOrInsertComputed(key, () => createFact(subject, { ...CHANGED, version }))
    // Assign the id now, so that later copies of the fact have the same one.
    idOf(fact)
    return { ...details, fact }
  }

  /** Makes the next read or wait list the collection, by recording a write to an unknown object. */
  requireList(): void {
    this.pending.add(createFact({}, CHANGED, { isWrite: true }))
  }

  /** Records the result of a read from a view in a session, so that the session's later reads are not older. */
  report(tracker: VersionTracker, fact: Fact, objects?: readonly T[]): void {
    const address = { ...this.address, namespace: fact.namespace, name: fact.name }
    // If the reader has its own session, raise that session's minimum resourceVersion. The informer's session needs no
    // update, because it has seen the informer's requests.
    if (tracker !== this.tracker) tracker.recordCachedRead(address, fact.state)
    tracker.recordFact(address, fact, objects)
  }

  #onObject(fact: Fact, { version, attributes, uid }: ObjectState): void {
    const { store, selector } = this.judge
    const isSelected = attributes && selector.matches(fact, attributes, uid)
    if (isSelected && isNewer(version, this.newestSelected?.state.version)) this.newestSelected = fact
    if (isSelected === undefined || !store.resourceVersion || !store.hasReached(version)) return
    if ((fact.sentAt ?? 0) < this.progressAt || !fact.sentAt) return
    // The store has already reached the response's version, so both should show the same object. If they differ, etcd
    // may have been restored from a backup. List the collection to check.
    if (store.find(fact)?.metadata?.resourceVersion !== (isSelected ? version : undefined)) this.requireList()
  }

  #expect(fact: Fact, objects: readonly T[]): void {
    const { state } = fact
    for (const object of objects) {
      if (!object?.metadata) continue
      const subject: Subject = subjectOf(object)
      const seen = state.kind === 'listing' ? state.items?.get(keyOf(subject)) : state
      if (seen?.kind !== 'object' || !seen.attributes || !this.judge.concerns(subject, this.judge.subject)) continue
      // Track the object if it is newer than the store. Track a written object in any case, because a relist may have
      // skipped its event before the write's response arrived.
      const isAhead = !this.judge.store.hasReached(seen.version) || fact.isWrite
      if (isAhead && this.judge.selector.matches(subject, seen.attributes, seen.uid))
        this.#options.missed.expect(object)
    }
    this.#options.missed.check()
  }

  readonly #onRewind: SessionEvents['rewind'] = ({ request, scope }) => {
    const isSameStorage = scope !== 'group' || storageGroup(resourceKey(request)) === storageGroup(this.resourceKey)
    if (!isSameStorage || clusterKey(request) !== this.address.cluster) return
    this.group.forgetResults()
    this.#options.onRewind()
  }
}
