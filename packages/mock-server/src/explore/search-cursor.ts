import { splitEvent, type Event } from '../control/schedule.ts'
import type { Site } from './request-history.ts'
import { NondeterminismError } from './scenario.ts'
import type { Candidate, Point, Search, State } from './search.ts'

/** Tracks one run's position in the graph of program and cluster states that `explore` has visited. */
export class SearchCursor {
  readonly #candidate: Candidate
  readonly #search: Search | undefined
  readonly #isRepeatable: boolean
  /** The request number of the last scheduled event. New schedules may add events only at later requests. */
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
   * Records that another client acted while the program was idle. Such an event with number N occurs before request N
   * is sent. A new schedule may therefore still add a fault at request N.
   */
  passIdleEvent(event: Event): void {
    if (event === this.#candidate.schedule.at(-1)) this.#last = event.request - 1
  }

  /**
   * Whether a new schedule may extend the current one with an event at this request. True only after the current
   * schedule's last event. Always false in a replay.
   */
  isOpenAt(request: number): boolean {
    return this.#search !== undefined && request > this.#last
  }

  /**
   * Throws if the program under test is not deterministic. This run repeats an earlier run up to the last scheduled
   * event. At that event, `seen` must match the earlier run's value. `seen` is the hash of the program's requests and
   * responses.
   *
   * @param timer the name of a timer event; empty for the request itself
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
   * Records that this run reached `state`. Returns `itself` if this run had already reached it, or `another` if a
   * different run had. Returns `nobody` if the state is new, or was previously reached only after more requests. The
   * cursor advances unless the result is `another`.
   */
  reach(state: number, request: number, timer: string): 'nobody' | 'itself' | 'another' {
    const who = this.#search!.reach(this.#candidate, this.#point, state, request, timer === '')
    if (who !== 'another') this.#point = this.#point.next!
    return who
  }

  /** Queues a new schedule: this run's schedule, plus the event `name` at the current point. */
  offer(seen: number, name: string, site: Site): void {
    this.#search!.offer(this.#point as State, this.#candidate, seen, name, site)
  }
}

/** Whether the event occurs at a timer or while the program is idle, instead of at a request. */
export function isBetweenRequests(event: Event): boolean {
  return splitEvent(event).kind === 'late' || isIdleEvent(event)
}

/** Whether the event is another client's action that runs while the program is idle. */
export function isIdleEvent(event: Event): boolean {
  return splitEvent(event).kind === 'idle'
}
