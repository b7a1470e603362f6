import type { Schedule } from '../../control/faults/schedule.ts'
import type { Site } from './request-history.ts'

/** A node in the graph of visited states: either a {@link State} or a {@link Candidate}. */
export interface Point {
  /**
   * The program and cluster state at the next request. Undefined if there is no next request, or it is not known yet.
   */
  next?: State | undefined
}

/** A fault schedule that is queued or has already run. */
export interface Candidate extends Point {
  readonly schedule: Schedule
  /** The place in the run where each schedule entry applies. Empty unless {@link Search} generated this schedule. */
  readonly sites: readonly Site[]
  /**
   * The expected hash of the program's requests and responses when the run reaches the schedule's last entry. A
   * different hash means that the program is not deterministic. The value 0 disables that check.
   */
  readonly seen: number
  played?: boolean
}

/** The combined state of the program under test and the mock cluster at one point in a run. */
export interface State extends Point {
  /** The fault schedule that first led to this state. */
  readonly run: Candidate
  /** The lowest request number at which this state was reached. */
  readonly request: number
  /** True if a request is about to be served in this state. False if a timer is due, or the program is idle. */
  readonly isServed: boolean
  /** The schedules that branch off here. Each is the schedule of `run`, plus one fault or other action in this state. */
  readonly offers: Candidate[]
}

/**
 * Creates a {@link Candidate} for a schedule that {@link Search} did not generate, such as one that the user replays.
 */
export function unqueued(schedule: Schedule): Candidate {
  return { schedule, sites: [], seen: 0 }
}

/**
 * The graph of program and cluster states that `explore` has visited. A run stops early if an earlier run already
 * reached the same state.
 */
export class Search {
  readonly #root = unqueued([])
  readonly #states = new Map<number, State>()
  readonly #enqueue: (candidate: Candidate) => void

  /** @param enqueue called with each schedule that should run. The first schedule is empty, and so has no faults. */
  constructor(enqueue: (candidate: Candidate) => void) {
    this.#enqueue = enqueue
    enqueue(this.#root)
  }

  /**
   * Records that `run` went from `point` to the state with the hash `state`. Returns:
   *
   * - `nobody` if the state is new, or earlier visits needed more requests to reach it.
   * - `itself` if `run` has already visited it.
   * - `another` if a different run has already visited it.
   */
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

  /** Queues a new schedule: the schedule of `parent`, plus the fault or action `name` in `state`. */
  offer(state: State, parent: Candidate, seen: number, name: string, site: Site): void {
    const schedule = [...parent.schedule, { request: state.request, name }]
    const candidate: Candidate = { schedule, sites: [...parent.sites, site], seen }
    state.offers.push(candidate)
    this.#enqueue(candidate)
  }

  /**
   * Counts the fault schedules that have been covered, either by running them or by running an equivalent schedule.
   * Schedules that inject anything after request number `upTo` are not counted.
   */
  decided(upTo: number): number {
    const known = new Map<State, number[]>()
    const from = ({ next }: Point, left: number): number => {
      if (next === undefined || left === 0) return 0
      const counts = known.getOrInsertComputed(next, () => [])
      const played = next.offers.filter((offer) => offer.played)
      return (counts[left] ??= played.reduce(
        (sum, offer) => sum + 1 + from(offer, left - 1),
        from(next, left - (next.isServed ? 1 : 0)),
      ))
    }
    return 1 + from(this.#root, upTo)
  }
}
