import type { RequestInfo } from '../apiserver/endpoints/wire/request-info.ts'
import type { Event, Schedule } from '../control/schedule.ts'

/** The least default bound. It leaves a short program room for faults during its retries. */
const MIN_BOUND = 6

const WRITE_VERBS: ReadonlySet<string> = new Set(['create', 'update', 'patch', 'delete', 'deletecollection'])

/** One run's view of the {@link Coverage}. */
export interface RunCoverage {
  /** Whether faults may be injected before this request. Pass `info` once for every request, in order. */
  includes(number: number, info?: RequestInfo): boolean
  /** Records whether the search branched at a request. */
  record(info: RequestInfo, isExplored: boolean): void
  /** Records that the code has returned. In later calls, a request that repeats an explored one counts as a retry. */
  recordReturn(): void
  /** Records that the run was stopped while the code was still busy. */
  recordCutOff(): void
}

/**
 * Decides which requests can get a fault, and tracks those that got none. Every fault causes retries that could fail in
 * turn, so some bound is needed: a retry beyond it does not count as unexplored, but any other request does.
 */
export class Coverage {
  readonly #upTo: number | undefined
  #baseline: readonly RequestInfo[] = []
  #baselineKeys: ReadonlySet<string> = new Set()
  readonly #explored = new Set<string>()
  readonly #skippedOnFirstAttempt = new Set<string>()
  readonly #skippedOnRetry = new Set<string>()

  constructor(upTo: number | undefined) {
    this.#upTo = upTo
  }

  /** @param requests those of the fault-free run */
  setBaseline(requests: readonly RequestInfo[]): void {
    this.#baseline = requests
    this.#baselineKeys = new Set(requests.map(keyOf))
  }

  get bound(): number {
    return this.#upTo ?? Math.max(MIN_BOUND, this.#baseline.length)
  }

  get unexplored(): string[] {
    const neverExplored = [...this.#skippedOnRetry].filter((key) => !this.#explored.has(key))
    return [...new Set([...this.#skippedOnFirstAttempt, ...neverExplored])]
  }

  /** In a long run, faults at writes go first, so that discovery and watches cannot use up the limit. */
  hasPriority({ request }: Event): boolean {
    const info = this.#baseline[request - 1]
    return (
      this.#baseline.length > MIN_BOUND &&
      info !== undefined &&
      WRITE_VERBS.has(info.verb) &&
      info.resource !== 'leases'
    )
  }

  beginRun(schedule: Schedule): RunCoverage {
    const isFaultFree = schedule.every(({ name }) => name.startsWith('other '))
    let skipped = isFaultFree ? this.#skippedOnFirstAttempt : this.#skippedOnRetry
    const seen = new Set(this.#baselineKeys)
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

/** `PATCH widgets/a/status`. It omits the query, so that a retry has the same key. */
function keyOf({ isResourceRequest, verb, path, resource, name, subresource }: RequestInfo): string {
  return `${verb.toUpperCase()} ${isResourceRequest ? [resource, name, subresource].filter(Boolean).join('/') : path}`
}
