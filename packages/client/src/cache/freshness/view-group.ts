import { LruMap } from '../../lib/lru-map.ts'
import { sharedState } from '../../lib/shared-state.ts'
import type { Fact, ListingState } from '../../facts/facts.ts'
import type { Follower, VersionTracker } from '../../session/internal.ts'
import type { Departure } from './departure.ts'

/** When this process first saw a fact, and what checking it has cost. All copies of a fact share one record. */
export interface Sighting {
  /** The sequence number at which the fact was first seen. Any consistent request sent later reflects the fact. */
  readonly seenAt: number
  /** The total cost of the fallback requests that the fact has caused, where a GET costs 1. */
  cost: number
}

const MAX_REMEMBERED = 10_000

/** The running informers of one session and resource, and the lookup results that they share. */
export class ViewGroup<Member extends Follower> {
  readonly members: Set<Member> = new Set()
  /** When each fact was first seen, by cluster and fact id. */
  readonly sightings: LruMap<Sighting> = new LruMap(MAX_REMEMBERED)
  /** GET results, which all informers share. Keyed by cluster and hashed name, as session tokens carry only hashes. */
  objects: LruMap<readonly Fact[]> = new LruMap(MAX_REMEMBERED)
  /** Objects that stopped matching a selector. Views share these records, so that each object is fetched once. */
  departures: LruMap<Departure['fact']> = new LruMap(MAX_REMEMBERED)
  readonly missingFrom: WeakMap<ListingState, readonly Departure[]> = new WeakMap()

  /** Adds an informer to its group, and makes it receive the session's facts. */
  static join<Member extends Follower>(tracker: VersionTracker, member: Member): ViewGroup<Member> {
    const { resource } = member.address
    const known = tracker.followers.get(resource)
    const group = (known && (groups().get(known) as ViewGroup<Member>)) ?? new ViewGroup<Member>()
    groups().set(group.members, group)
    tracker.followers.set(resource, group.members.add(member))
    return group
  }

  leave(tracker: VersionTracker, member: Member): void {
    this.members.delete(member)
    if (this.members.size === 0) tracker.followers.delete(member.address.resource)
  }

  forgetResults(): void {
    this.objects = new LruMap(MAX_REMEMBERED)
    this.departures = new LruMap(MAX_REMEMBERED)
  }
}

function groups(): WeakMap<object, unknown> {
  return sharedState('viewGroups', () => new WeakMap<object, unknown>())
}
