import type { Schedule } from '../control/schedule.ts'

/** A node of the search graph. */
export interface Point {
  /** The state of its next request; `undefined` when there is none, or none that is known yet. */
  next?: State | undefined
}

/** A queued or finished schedule. */
export interface Candidate extends Point {
  readonly schedule: Schedule
  /** The hash that a deterministic program must have at the last event; 0 accepts any. */
  readonly seen: number
  played?: boolean
}

/** The combined state of program and cluster at a request. */
export interface State extends Point {
  /** The run that reached it first. */
  readonly run: Candidate
  /** The lowest request number at which it was reached. */
  readonly request: number
  /** Whether that request is about to be served; else a timer is due before it. */
  readonly isServed: boolean
  /** The schedules that add one event here. */
  readonly offers: Candidate[]
}

/** Breadth-first search over schedules. A run stops early when it reaches a state that another has explored. */
export class Search {
  readonly #root: Candidate = { schedule: [], seen: 0 }
  #queue: Candidate[] = [this.#root]
  #next = 0
  readonly #states = new Map<number, State>()
  readonly #random: () => number

  /** @param random used for sampling when the limit is too low to run everything */
  constructor(random: () => number) {
    this.#random = random
  }

  get left(): number {
    return this.#queue.length - this.#next
  }

  /** The shortest remaining schedule, or a random one. Sampling starts only after every single event was tried. */
  take(atRandom: boolean): Candidate | undefined {
    if (this.left === 0) return undefined
    if (atRandom && this.#queue[this.#next]!.schedule.length > 1) {
      const index = this.#next + Math.floor(this.#random() * this.left)
      const drawn = this.#queue[index]!
      this.#queue[index] = this.#queue[this.#next]!
      this.#queue[this.#next] = drawn
    }
    const taken = this.#queue[this.#next++]!
    taken.played = true
    if (this.#next > 1_000 && this.#next * 2 > this.#queue.length) {
      this.#queue = this.#queue.slice(this.#next)
      this.#next = 0
    }
    return taken
  }

  /** Moves matching schedules to the front of the queue. */
  prefer(isPreferred: (schedule: Schedule) => boolean): void {
    const rank = ({ schedule }: Candidate): number => (isPreferred(schedule) ? 0 : 1)
    this.#queue = this.#queue.slice(this.#next).sort((a, b) => rank(a) - rank(b))
    this.#next = 0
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

  /** Queues `schedule` extended by the event `name`. */
  offer(state: State, schedule: Schedule, seen: number, name: string): void {
    const candidate: Candidate = { schedule: [...schedule, { request: state.request, name }], seen }
    state.offers.push(candidate)
    this.#queue.push(candidate)
  }

  /** Counts the schedules within the first `upTo` requests that were run, or are equivalent to one that was. */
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
