import { splitEvent, type Event } from '../control/schedule.ts'
import type { Site } from './request-history.ts'
import { NondeterminismError } from './scenario.ts'
import type { Candidate, Point, Search, State } from './search.ts'

/** One run's position in the search graph. */
export class SearchCursor {
  readonly #candidate: Candidate
  readonly #search: Search | undefined
  readonly #isRepeatable: boolean
  /** New events may be added only at requests after this number. */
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
   * Records that an `idle` event has occurred. An `idle` event with number N occurs before request N is sent, so the
   * search may still add another event at request N.
   */
  passIdleEvent(event: Event): void {
    if (event === this.#candidate.schedule.at(-1)) this.#last = event.request - 1
  }

  /**
   * Whether the search may add an event at this request. It may do so only after the schedule's last event, and never
   * in a replay.
   */
  isOpenAt(request: number): boolean {
    return this.#search !== undefined && request > this.#last
  }

  /**
   * Checks that the program is deterministic. This run and the run that queued its schedule are identical up to the
   * schedule's last event. At that event, the program's hash (`seen`) must therefore be the same in both runs.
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
   * Moves the cursor to a state, and returns which run reached that state first. `nobody` means that the state is new.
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
