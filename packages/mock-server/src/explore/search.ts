import type { Schedule } from '../control/schedule.ts'
import type { Site } from './request-history.ts'

/** A node of the search graph. */
export interface Point {
  /** The state at the next request, or `undefined` if there is no next request or it is not known yet. */
  next?: State | undefined
}

/** A queued or finished schedule. */
export interface Candidate extends Point {
  readonly schedule: Schedule
  /** The {@link Site} at which each event of the schedule occurs. Empty unless the search generated this schedule. */
  readonly sites: readonly Site[]
  /**
   * The hash of the program's state at the schedule's last event. A deterministic program reproduces this hash when the
   * schedule runs. The value 0 disables that check.
   */
  readonly seen: number
  played?: boolean
}

/** The combined state of program and cluster at a request. */
export interface State extends Point {
  /** The run that first reached this state. */
  readonly run: Candidate
  /** The lowest request number at which this state was reached. */
  readonly request: number
  /** True if a request is about to be served in this state. False if a timer is due, or the program is idle. */
  readonly isServed: boolean
  /** The schedules that branch off at this state, each by adding one event. */
  readonly offers: Candidate[]
}

/** Wraps a schedule that did not come from the search, such as one that is replayed. */
export function unqueued(schedule: Schedule): Candidate {
  return { schedule, sites: [], seen: 0 }
}

/** The graph of explored states. A run stops early when it reaches a state that another run has explored. */
export class Search {
  readonly #root = unqueued([])
  readonly #states = new Map<number, State>()
  readonly #enqueue: (candidate: Candidate) => void

  /** @param enqueue called with each schedule that should run. The first schedule is empty, and so has no faults. */
  constructor(enqueue: (candidate: Candidate) => void) {
    this.#enqueue = enqueue
    enqueue(this.#root)
  }

  /** Records that a run went from `point` to `state`, and returns which run reached that state first. */
  reach(
    run: Candidate,
    point: Point,
    state: number,
    request: number,
    isServed: boolean,
  ): 'nobody' | 'itself' | 'another' {
    const known = this.#states.get(state)
    if (known !== undefined && known.request <= request) {
      point.next = known
      return known.run === run ? 'itself' : 'another'
    }
    point.next = { run, request, isServed, offers: [] }
    this.#states.set(state, point.next)
    return 'nobody'
  }

  /** Queues the schedule of `parent`, extended by the event `name`. */
  offer(state: State, parent: Candidate, seen: number, name: string, site: Site): void {
    const schedule = [...parent.schedule, { request: state.request, name }]
    const candidate: Candidate = { schedule, sites: [...parent.sites, site], seen }
    state.offers.push(candidate)
    this.#enqueue(candidate)
  }

  /**
   * Counts the schedules that were run, or are equivalent to a schedule that was run. Only schedules whose events lie
   * within the first `upTo` requests are counted.
   */
  decided(upTo: number): number {
    const known = new Map<State, number[]>()
    const from = ({ next }: Point, left: number): number => {
      if (next === undefined || left === 0) return 0
      const counts = known.get(next) ?? []
      known.set(next, counts)
      const played = next.offers.filter((offer) => offer.played)
      return (counts[left] ??= played.reduce(
        (sum, offer) => sum + 1 + from(offer, left - 1),
        from(next, left - (next.isServed ? 1 : 0)),
      ))
    }
    return 1 + from(this.#root, upTo)
  }
}
