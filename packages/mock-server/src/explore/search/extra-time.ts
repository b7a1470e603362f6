import { printSchedule, withFormatVersion, type Schedule } from '../../control/faults/schedule.ts'
import { printWarning } from '../../lib/terminal.ts'
import type { ExploreOptions } from '../options.ts'
import type { Replay, RunResult } from '../scenario.ts'
import { isIdleEvent } from './search-cursor.ts'

/**
 * The default of `extraTimeMs`: one hour. That is enough for a retry after a long backoff, and for most periodic
 * requeues.
 */
const DEFAULT_MS = 3_600_000

/**
 * The number of requests that the program under test may send during `extraTimeMs`. Each second beyond the first hour
 * allows one more request, so that Lease renewals cannot exhaust the limit.
 */
const MAX_REQUESTS = 1_000

const MIN_LATE_MS = 1_000

/** A run that passed the `eventually` check only after it was given more virtual time. */
interface LateRun {
  readonly schedule: Schedule
  readonly timing: NonNullable<RunResult['extraTime']>
}

/**
 * Replays a failed run with more virtual time, because the program may still converge after a long backoff or a
 * requeue.
 */
export class ExtraTime {
  readonly #ms: number
  readonly #maxRequests: number
  readonly #options: ExploreOptions
  readonly #replay: Replay
  /** The runs that passed only with extra time, keyed by schedule, in the order in which the search found them. */
  readonly #lateRuns = new Map<string, LateRun>()

  constructor(options: ExploreOptions, replay: Replay) {
    this.#ms = options.extraTimeMs ?? DEFAULT_MS
    this.#maxRequests = MAX_REQUESTS + Math.max(0, this.#ms - DEFAULT_MS) / 1_000
    this.#options = options
    this.#replay = replay
  }

  /** Whether a run that failed the `eventually` check passes it when the program gets extra time. */
  async recovers(schedule: Schedule, { failure, isUnfinished }: RunResult): Promise<boolean> {
    if (this.#ms === 0 || failure?.check !== 'eventually' || !isUnfinished) return false
    // With real I/O, a virtual hour takes minutes of real time. So unless the user has set `extraTimeMs`, give extra
    // time only to schedules in which another client acts while the program is idle.
    if (this.#isOutside && this.#options.extraTimeMs === undefined && !schedule.some(isIdleEvent)) return false
    const { failure: again, extraTime: timing } = await this.#runFor(schedule, this.#ms)
    if (again !== undefined) return false
    // Warn only if the program converged after a delay. Otherwise it only needed more calls of `run`, or more requests,
    // than the default limits allow.
    const isLate = timing && (timing.changeTimes.at(-1) ?? Infinity) - timing.startMs >= MIN_LATE_MS
    if (isLate) this.#lateRuns.set(printSchedule(schedule), { schedule, timing })
    return true
  }

  /**
   * Prints one warning for all runs that needed extra time, because a periodic requeue can hide a bug such as a missed
   * watch event.
   */
  async warnOfLateRuns(): Promise<void> {
    const [first, ...others] = this.#lateRuns.values()
    if (first === undefined) return
    const { schedule, timing } = first
    const goalMs = await this.#findGoalTime(first)
    const when =
      goalMs === undefined
        ? `within ${formatDuration(this.#ms)} of extra time`
        : `after ${formatDuration(goalMs)} of virtual time, which is ${formatDuration(goalMs - timing.startMs)} late`
    const where =
      schedule.length === 0
        ? 'with no faults injected'
        : `under the schedule '${withFormatVersion(printSchedule(schedule))}'`
    const more = others.length === 0 ? '' : ` Other schedules that needed extra time: ${others.length}.`
    printWarning(
      `explore: ${where}, \`eventually\` passed only ${when}.${more} ` +
        'A long backoff or a periodic requeue may be hiding a bug. Set extraTimeMs to 0 to fail with a trace.',
    )
  }

  /**
   * Returns the time of the first cluster change after which the `eventually` check passes. Returns `undefined` if the
   * cluster did not change. The check may assume that the program has stopped, so it cannot be called mid-run. Instead,
   * this does a binary search by rerunning the schedule with different amounts of extra time.
   */
  async #findGoalTime({ schedule, timing: { startMs, changeTimes } }: LateRun): Promise<number | undefined> {
    let high = changeTimes.length - 1
    let low = this.#isOutside ? high : 0
    while (low < high) {
      const middle = Math.floor((low + high) / 2)
      const { failure } = await this.#runFor(schedule, changeTimes[middle]! - startMs)
      if (failure === undefined) high = middle
      else low = middle + 1
    }
    return changeTimes[high]
  }

  get #isOutside(): boolean {
    return (this.#options.outsideMs ?? 0) > 0
  }

  #runFor(schedule: Schedule, ms: number): Promise<RunResult> {
    return this.#replay(schedule, { extraTime: { ms, maxRequests: this.#maxRequests } })
  }
}

/** Formats a duration as `1 h 5 min`, `10 min` or `30 s`. */
function formatDuration(ms: number): string {
  const seconds = Math.round(ms / 1_000)
  const parts = { h: Math.floor(seconds / 3_600), min: Math.floor(seconds / 60) % 60, s: seconds % 60 }
  const shown = Object.entries(parts).filter(([, count]) => count > 0)
  return shown.map(([unit, count]) => `${count} ${unit}`).join(' ') || 'less than 1 s'
}
