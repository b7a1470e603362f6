import type { RequestInfo } from '../../apiserver/wire/request-info.ts'
import { actorOf, type Schedule } from '../../control/faults/schedule.ts'
import { keyOf } from './request-labels.ts'

/**
 * By default, faults can be injected into at least this many requests per run. If the program under test normally sends
 * fewer requests, its retries get faults too.
 */
const MIN_BOUND = 6

/** The {@link Coverage} methods for a single run of the program under test. */
export interface RunCoverage {
  /**
   * Whether a fault may be injected at the request at position `number` in this run. This method remembers the requests
   * that it has seen, so pass each request's `info` exactly once, in order.
   */
  includes(number: number, info?: RequestInfo): boolean
  /** Records whether the search tried to inject faults at a request. */
  record(info: RequestInfo, isExplored: boolean): void
  /**
   * Records that the user's `run` function has returned. Requests in later calls of `run` count as retries. A retry
   * appears in `Exploration.unexplored` only if no run tried to inject a fault into the same request.
   */
  recordReturn(): void
  /** Records that `explore` stopped the program under test while it was still sending requests. */
  recordCutOff(): void
}

/**
 * Decides which requests can get a fault, and tracks the requests that got none. Every fault causes retries, which
 * could fail in turn. To keep the search finite, faults are limited to the first `bound` requests of a run.
 *
 * Unless the user sets `upTo`, a later request can also get a fault in two cases: the run has had no fault yet, or the
 * request appears neither earlier in the run nor in the fault-free run.
 *
 * Requests that get no fault are reported as unexplored, except for retries of a request that did get one.
 */
export class Coverage {
  /** How often the fault-free run makes each request. The keys come from `keyOf`, such as `GET pods/a`. */
  readonly baseline: Map<string, number> = new Map()
  readonly #upTo: number | undefined
  #baselineLength = 0
  readonly #explored = new Set<string>()
  readonly #skippedOnFirstAttempt = new Set<string>()
  readonly #skippedOnRetry = new Set<string>()

  constructor(upTo: number | undefined) {
    this.#upTo = upTo
  }

  /**
   * Records the requests that the program sends when no faults are injected. Their count determines the default
   * `bound`.
   */
  setBaseline(requests: readonly RequestInfo[]): void {
    this.#baselineLength = requests.length
    for (const key of requests.map(keyOf)) this.baseline.set(key, (this.baseline.get(key) ?? 0) + 1)
  }

  get bound(): number {
    return this.#upTo ?? Math.max(MIN_BOUND, this.#baselineLength)
  }

  get unexplored(): string[] {
    const neverExplored = [...this.#skippedOnRetry].filter((key) => !this.#explored.has(key))
    return [...new Set([...this.#skippedOnFirstAttempt, ...neverExplored])]
  }

  get isLongRun(): boolean {
    return this.#baselineLength > MIN_BOUND
  }

  beginRun(schedule: Schedule): RunCoverage {
    const isFaultFree = schedule.every((event) => actorOf(event) !== undefined)
    let skipped = isFaultFree ? this.#skippedOnFirstAttempt : this.#skippedOnRetry
    const seen = new Set(this.baseline.keys())
    return {
      includes: (number, info) => {
        const isNew = info !== undefined && !seen.has(keyOf(info))
        if (isNew) seen.add(keyOf(info))
        return number <= this.bound || (this.#upTo === undefined && (isFaultFree || isNew))
      },
      record: (info, isExplored) => void (isExplored ? this.#explored : skipped).add(keyOf(info)),
      recordReturn: () => void (skipped = this.#skippedOnRetry),
      recordCutOff: () => void (isFaultFree && this.#skippedOnFirstAttempt.add('requests after the run was cut off')),
    }
  }
}
