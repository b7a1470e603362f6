import type { SearchPoint } from '../../control/faults/fault-points.ts'
import type { RunCoverage } from '../report/coverage.ts'
import { RequestHistory } from './request-history.ts'
import type { Scenario } from '../scenario.ts'
import type { SearchCursor } from './search-cursor.ts'

/** The parts of a run that {@link Branching} uses. */
export interface BranchingRun {
  readonly cursor: SearchCursor
  readonly coverage: RunCoverage
  /**
   * Returns a hash of the combined state of the cluster and the program under test.
   *
   * @param seen the hash of the program's requests and responses so far
   * @param timer where the run is paused: `''` at a request, `'idle'` if the program is idle, or the name of the `late`
   * fault at a due timer
   */
  state(seen: number, timer: string): number
  haveFaultsEnded(): boolean
}

/**
 * `known` means that an earlier run already reached the same program and cluster state. The current run would only
 * repeat that run, so it can stop.
 */
type Visit = 'known' | undefined

/**
 * Discovers new fault schedules while the program under test runs. A schedule lists the faults, and the actions of
 * other clients, to inject into one run. For each fault or action that could occur next, this class queues a copy of the
 * current schedule with that entry added.
 */
export class Branching {
  readonly history: RequestHistory
  readonly #possible: Scenario['possible']
  readonly #run: BranchingRun

  constructor({ possible, coverage }: Scenario, run: BranchingRun) {
    this.history = new RequestHistory(coverage.baseline)
    this.#possible = possible
    this.#run = run
  }

  atRequest(number: number, seen: number, at: SearchPoint): Visit {
    const { cursor, coverage } = this.#run
    const isCovered = coverage.includes(number, at.info) && !this.#run.haveFaultsEnded()
    const reachedBy = this.#reach(number, seen, '')
    if (reachedBy === 'nobody') coverage.record(at.info, isCovered)
    if (reachedBy === 'nobody' && isCovered) {
      const site = this.history.siteOf(at.info)
      for (const [name, point] of this.#possible) {
        if (!point.possible(at)) continue
        for (const variant of point.variants?.(at) ?? ['', ...Object.keys(point.suffixes ?? {})])
          cursor.offer(seen, variant === '' ? name : `${name} ${variant}`, site)
      }
    }
    this.history.recordRequest(at.info)
    return reachedBy === 'another' ? 'known' : undefined
  }

  /**
   * Called when a timer is due. If no run has reached this program and cluster state before, this queues a fault
   * schedule in which the timer fires late.
   *
   * @param name the name of the `late` fault that would delay this timer
   */
  atTimer(number: number, seen: number, name: string): Visit {
    const reachedBy = this.#reach(number, seen, name)
    if (reachedBy === 'nobody' && this.#possible.some(([kind]) => kind === 'late'))
      this.#offerBefore(number, seen, name)
    return reachedBy === 'another' ? 'known' : undefined
  }

  atIdle(number: number, seen: number, actors: Iterable<string>): void {
    if (this.#reach(number, seen, 'idle') !== 'nobody') return
    for (const actor of actors) this.#offerBefore(number, seen, `idle ${actor}`)
  }

  /**
   * Records the current program and cluster state, and returns the result of {@link SearchCursor.reach}. Does nothing
   * and returns undefined if the run only replays a schedule, or has not yet passed the last entry of its schedule.
   */
  #reach(number: number, seen: number, timer: string): ReturnType<SearchCursor['reach']> | undefined {
    const { cursor } = this.#run
    return cursor.isOpenAt(number) ? cursor.reach(this.#run.state(seen, timer), number, timer) : undefined
  }

  #offerBefore(number: number, seen: number, name: string): void {
    const { cursor, coverage } = this.#run
    if (!this.#run.haveFaultsEnded() && coverage.includes(number)) cursor.offer(seen, name, this.history.siteOf())
  }
}
