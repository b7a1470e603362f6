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
   * @param search undefined for a replay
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
   * Records that an `idle` event has occurred. It occurs before the request with the same number is sent, so the search
   * may still add an event at that request.
   */
  passIdleEvent(event: Event): void {
    if (event === this.#candidate.schedule.at(-1)) this.#last = event.request - 1
  }

  /** Whether new events may be added at a request: only after the schedule's last event. */
  isOpenAt(request: number): boolean {
    return this.#search !== undefined && request > this.#last
  }

  /**
   * Checks that the program is deterministic. At the schedule's last event, its hash (`seen`) must equal the hash in
   * the run that queued this schedule.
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

  /** Moves to a state, and returns which run reached it first. */
  reach(state: number, request: number, timer: string): 'nobody' | 'itself' | 'another' {
    const who = this.#search!.reach(this.#candidate, this.#point, state, request, timer === '')
    if (who !== 'another') this.#point = this.#point.next!
    return who
  }

  /** Queues a schedule that adds an event in the current state. */
  offer(seen: number, name: string, site: Site): void {
    this.#search!.offer(this.#point as State, this.#candidate, seen, name, site)
  }
}

/** Whether the event occurs at a timer or while the program is idle, instead of at a request. */
export function isBetweenRequests(event: Event): boolean {
  return splitEvent(event).kind === 'late' || isIdleEvent(event)
}

/** Whether the event is another client's action on an idle program. */
export function isIdleEvent(event: Event): boolean {
  return splitEvent(event).kind === 'idle'
}
