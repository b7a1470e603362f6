import type { ResourceClient } from '../api/resource-client.ts'
import { clusterKey, resourceKey } from '../protocol/cluster.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import {
  type Observation,
  type ObservationDetails,
  type ObservedState,
  type Origin,
  UNKNOWN,
  nextSequence,
} from '../session/observations.ts'
import { type Address, storageGroup } from '../session/scope-tree.ts'
import type { SessionEvents } from '../session/session-events.ts'
import { type VersionTracker, trackerOf } from '../session/version-tracker.ts'
import { type RequiredState, type Requirement, Requirements } from './requirements.ts'
import type { Selector } from './selector.ts'
import { type ObjectRef, type Store, objectRef } from './store.ts'

interface SessionFeedOptions {
  readonly resource: Pick<ResourceClient, 'client' | 'apiVersion' | 'name' | 'namespace'>
  readonly selector: Selector
  readonly store: Store<KubeObject>
  isMet(requirement: Requirement): boolean
  /** The session found that the resource's storage went back to an older version. */
  onRewind(): void
}

/** The requirements of a session that was passed to a read, and how far its log has been read. */
interface Guest {
  readonly requirements: Requirements
  readUntil: number
}

/** Turns what sessions learn into one informer's requirements, and reports to them what the informer shows. */
export class SessionFeed {
  /** The tracker of the informer's own client. */
  readonly tracker: VersionTracker
  /** When anything was last learned about the collection. A request sent later reflects all of it. */
  lastSequence = 0
  hasSeenNamespace = false
  readonly #options: SessionFeedOptions
  readonly #resourceKey: string
  #own: Requirements
  #guests = new WeakMap<VersionTracker, Guest>()
  #rewoundAt = 0
  /** The store has not changed since. */
  #announcedAt = 0

  constructor(options: SessionFeedOptions) {
    const { client, apiVersion, name } = options.resource
    this.tracker = trackerOf(client.session)
    this.#options = options
    this.#resourceKey = resourceKey({ group: apiVersion.split('/').at(-2) ?? '', resource: name })
    this.#own = new Requirements(options.isMet)
  }

  start(): void {
    this.tracker.observations.listeners.add(this.#onObservation)
    this.#options.resource.client.session.on('rewind', this.#onRewind)
  }

  stop(): void {
    this.tracker.observations.listeners.delete(this.#onObservation)
    this.#options.resource.client.session.off('rewind', this.#onRewind)
  }

  /** Drops all requirements, and distrusts the versions of requests that are still in flight. */
  reset(): void {
    this.#own = new Requirements(this.#options.isMet)
    this.#guests = new WeakMap()
    this.#rewoundAt = this.lastSequence = nextSequence()
  }

  address(ref?: ObjectRef): Address {
    const { client, namespace } = this.#options.resource
    return {
      cluster: clusterKey(client),
      resource: this.#resourceKey,
      namespace: ref?.namespace ?? namespace,
      name: ref?.name,
    }
  }

  requirementsOf(tracker: VersionTracker = this.tracker): Requirements {
    return tracker === this.tracker ? this.#own : this.#catchUp(tracker).requirements
  }

  /** Passes something that this informer shows to the other caches of its session. */
  announce(subject: Address, state: ObservedState, origin: Origin, object?: unknown): void {
    this.tracker.observations.record({ subject, state, origin }, { object, source: this })
    this.#announcedAt = this.lastSequence = nextSequence()
  }

  /** Records in another session what it was shown, so that its later reads are not older. */
  report(tracker: VersionTracker, subject: Address, state: ObservedState): void {
    if (tracker === this.tracker) return
    const guest = this.#catchUp(tracker)
    tracker.recordCachedRead(subject, state)
    guest.readUntil = nextSequence()
  }

  #catchUp(tracker: VersionTracker): Guest {
    const guest = this.#guests.get(tracker) ?? { requirements: new Requirements(this.#options.isMet), readUntil: 0 }
    this.#guests.set(tracker, guest)
    for (const observation of tracker.observations.since(guest.readUntil)) this.#add(guest.requirements, observation)
    guest.readUntil = nextSequence()
    return guest
  }

  readonly #onObservation = (observation: Observation, { object, source }: ObservationDetails): void => {
    if (source !== this) this.#add(this.#own, observation, object)
  }

  readonly #onRewind: SessionEvents['rewind'] = ({ request, scope }) => {
    const isSameStorage = scope !== 'group' || storageGroup(resourceKey(request)) === storageGroup(this.#resourceKey)
    if (isSameStorage && clusterKey(request) === clusterKey(this.#options.resource.client)) this.#options.onRewind()
  }

  #add(requirements: Requirements, observation: Observation, object?: unknown): void {
    const { subject, origin, sequence, sentAt = sequence, isConsistent } = observation
    if (!this.#isRelevant(subject)) return
    const ref = 'name' in subject && subject.name ? objectRef(subject.name, subject.namespace) : undefined
    this.hasSeenNamespace ||= Boolean(ref?.namespace) && observation.state.kind === 'version'
    if (ref && this.#options.selector.matches(ref) === false) return
    const observed = sentAt < this.#rewoundAt ? UNKNOWN : observation.state
    const state = ref ? this.#interpret(ref, observed, object) : observed
    this.lastSequence = Math.max(this.lastSequence, sequence)
    requirements.add({ ref, state, origin, sequence }, isConsistent ? sentAt : 0)
    // Storage may have been restored, so that new writes get versions that the store has passed. A list reveals that.
    if (ref && isConsistent && sentAt > this.#announcedAt && this.#contradictsStore(ref, state)) {
      requirements.add({ ref: undefined, state: UNKNOWN, origin, sequence })
    }
  }

  #contradictsStore({ key }: ObjectRef, state: RequiredState): boolean {
    const { store } = this.#options
    if (state.kind !== 'version' || state.isSelected === undefined) return false
    if (!store.resourceVersion || !store.hasReached(state.version)) return false
    return store.byKey(key)?.metadata?.resourceVersion !== (state.isSelected ? state.version : undefined)
  }

  #isRelevant(subject: Observation['subject']): boolean {
    const { client, namespace } = this.#options.resource
    if ('exceptClusters' in subject) return !subject.exceptClusters.has(clusterKey(client))
    if (subject.resource !== this.#resourceKey) return false
    const isOtherNamespace = namespace && (subject.namespace || subject.name) && subject.namespace !== namespace
    return !isOtherNamespace && subject.cluster === clusterKey(client)
  }

  #interpret(ref: ObjectRef, state: ObservedState, object: unknown): RequiredState {
    const { selector, store } = this.#options
    if (state.kind === 'gone') {
      const stored = store.byKey(ref.key)?.metadata
      return state.uid && stored?.uid === state.uid
        ? { ...state, version: state.version ?? stored.resourceVersion }
        : state
    }
    // Without a uid or labels, the version may be a list's, which no event carries.
    if (state.kind === 'unknown' || (state.uid === undefined && !state.labels)) return state
    const { version, uid, labels } = state
    return { kind: 'version', version, uid, isSelected: selector.matches(ref, labels, object) }
  }
}
