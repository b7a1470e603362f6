import { splitEvent, type Event } from '../../control/faults/schedule.ts'
import type { Site } from './request-history.ts'
import { NondeterminismError } from '../scenario.ts'
import type { Candidate, Point, Search, State } from './search.ts'

/** Tracks one run's position in the graph of program and cluster states that `explore` has visited. */
export class SearchCursor {
  readonly #candidate: Candidate
  readonly #search: Search | undefined
  readonly #isRepeatable: boolean
  /** The request number of the schedule's last entry. New schedules may add entries only at later requests. */
  #last: number
  #point: Point

  /**
   * @param search the search that receives new schedules. It is undefined if the run only replays a schedule.
   * @param isRepeatable whether to check that the code is deterministic
   */
  constructor(candidate: Candidate, search: Search | undefined, isRepeatable: boolean) {
    this.#candidate = this.#point = candidate
    this.#search = search
    this.#isRepeatable = isRepeatable
    this.#last = candidate.schedule.at(-1)?.request ?? 0
  }

  get isReplay(): boolean {
    return this.#search === undefined
  }

  /**
   * Records that another client acted while the program was idle. If that action is scheduled at request N, it runs
   * before the program sends request N. A new schedule may therefore still add a fault at request N.
   */
  passIdleEvent(event: Event): void {
    if (event === this.#candidate.schedule.at(-1)) this.#last = event.request - 1
  }

  /**
   * Whether this run's schedule may be extended with a fault or other action at this request. That is allowed only
   * after the schedule's last entry, and never in a replay.
   */
  isOpenAt(request: number): boolean {
    return this.#search !== undefined && request > this.#last
  }

  /**
   * Throws if the program under test is not deterministic. Up to the schedule's last entry, this run should behave like
   * the run that generated the schedule. The two runs' hashes must therefore match at that entry.
   *
   * @param timer the name of a `late` fault at a timer, such as `late 2`; empty when checking the request itself
   * @param seen the hash of the program's requests and responses so far
   */
  compare(request: number, timer: string, seen: number, what: () => string): void {
    const last = this.#candidate.schedule.at(-1)
    const expected = this.#isRepeatable ? this.#candidate.seen : 0
    if (last?.request !== request || (isBetweenRequests(last) ? last.name : '') !== timer) return
    if (expected === 0 || seen === expected) return
    throw new NondeterminismError(
      `Request ${request} ${what()} this time, with a different body, or after different requests or responses.`,
    )
  }

  /**
   * Records that this run reached the state with the hash `state`. Moves the cursor there, unless the result is
   * `another`. Returns:
   *
   * - `nobody` if the state is new, or earlier visits needed more requests to reach it.
   * - `itself` if this run has already visited it.
   * - `another` if a different run has already visited it.
   */
  reach(state: number, request: number, timer: string): 'nobody' | 'itself' | 'another' {
    const who = this.#search!.reach(this.#candidate, this.#point, state, request, timer === '')
    if (who !== 'another') this.#point = this.#point.next!
    return who
  }

  /** Queues a new schedule: this run's schedule, plus the fault or action `name` at the cursor's position. */
  offer(seen: number, name: string, site: Site): void {
    this.#search!.offer(this.#point as State, this.#candidate, seen, name, site)
  }
}

/** Whether the schedule entry applies when a timer is due or the program is idle, instead of at a request. */
export function isBetweenRequests(event: Event): boolean {
  return splitEvent(event).kind === 'late' || isIdleEvent(event)
}

/** Whether the schedule entry is another client's action that runs while the program is idle. */
export function isIdleEvent(event: Event): boolean {
  return splitEvent(event).kind === 'idle'
}
