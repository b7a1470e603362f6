import type { Event } from '../control/schedule.ts'
import { NondeterminismError } from './scenario.ts'
import type { Candidate, Point, Search, State } from './search.ts'

/** One run's position in the search graph. */
export class SearchCursor {
  readonly #candidate: Candidate
  readonly #search: Search | undefined
  readonly #isOutside: boolean
  /** The request before which the last event of the schedule happens. */
  readonly #last: number
  #point: Point

  /**
   * @param search undefined for a replay
   * @param isOutside whether the code runs in another process, where determinism cannot be checked
   */
  constructor(candidate: Candidate, search: Search | undefined, isOutside: boolean) {
    this.#candidate = this.#point = candidate
    this.#search = search
    this.#isOutside = isOutside
    this.#last = candidate.schedule.at(-1)?.request ?? 0
  }

  /** Whether new events may be added at a request: only after the schedule's last event. */
  isOpenAt(request: number): boolean {
    return this.#search !== undefined && request > this.#last
  }

  /**
   * Throws if the program's hash at the last event differs from that of the run that queued this schedule.
   *
   * @param timer the name of a timer event; empty for the request itself
   */
  compare(request: number, timer: string, seen: number, what: () => string): void {
    const last = this.#candidate.schedule.at(-1)
    const expected = this.#isOutside ? 0 : this.#candidate.seen
    if (last?.request !== request || (isTimerEvent(last) ? last.name : '') !== timer) return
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
  offer(seen: number, name: string): void {
    this.#search!.offer(this.#point as State, this.#candidate.schedule, seen, name)
  }
}

/** Whether the event occurs at a timer instead of a request. */
export function isTimerEvent({ name }: Event): boolean {
  return name === 'late' || name.startsWith('late ')
}
