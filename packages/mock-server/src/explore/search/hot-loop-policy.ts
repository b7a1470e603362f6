import { splitEvent, type Schedule } from '../../control/faults/schedule.ts'
import { printWarning } from '../../lib/terminal.ts'
import { Coverage } from '../report/coverage.ts'
import { report } from '../report/failure.ts'
import { findPacedLoop, findTimestampLoop, isBurst, type Probe } from './hot-loop-probes.ts'
import { defaultHotLoopLimit, type HotLoopError } from './hot-loop.ts'
import type { ExploreOptions } from '../options.ts'
import type { Replay, RunResult } from '../scenario.ts'
import { isIdleEvent } from './search-cursor.ts'

/** Decides which suspected hot loops fail an exploration, and which only cause a warning. */
export class HotLoopPolicy {
  /** The `hotLoopLimit` for later runs. It becomes `Infinity` once a run has exceeded it without failing. */
  limit: number
  readonly #options: ExploreOptions
  readonly #replay: Replay
  /** Whether the user has set `hotLoopLimit`, in which case every kind of loop is a failure. */
  readonly #isStrict: boolean
  #hasWarned = false

  constructor(options: ExploreOptions, replay: Replay) {
    this.limit = options.hotLoopLimit ?? defaultHotLoopLimit
    this.#options = options
    this.#replay = replay
    this.#isStrict = options.hotLoopLimit !== undefined
  }

  /**
   * Returns whether a run that has exceeded the hot loop limit should fail. If the run is allowed to pass, this method
   * also disables the limit for later runs.
   */
  async confirms(schedule: Schedule, result: RunResult): Promise<boolean> {
    if (!(await isBurst(schedule, result, this.#probe()))) {
      // A long but finite chain of writes looks like an endless loop, so by default only warn. Always fail if the
      // schedule has a `tick` event, which advances the clock on writes. A loop under that clock keeps rewriting a
      // timestamp, so it never ends.
      if (this.#isStrict || schedule.some((event) => splitEvent(event).kind === 'tick')) return true
      this.#warn(result, 'keeps triggering itself through a watch, so this run may never end', 'the chain does end')
    }
    // This program may have a legitimate reason to exceed the limit, so disable the limit for the remaining runs.
    this.limit = Infinity
    return false
  }

  async checkTimestampLoop(schedule: Schedule, { clockSteps = [], requests }: RunResult): Promise<void> {
    if (!this.#shouldProbe(schedule)) return
    for (const stepMs of clockSteps) {
      // A timestamp with one-second precision causes a loop only if each reconcile takes a second or more. By default,
      // such a loop therefore causes a warning instead of a failure.
      const isFailure = stepMs < 1_000 || this.#isStrict
      if (!isFailure && this.#hasWarned) return
      // If finding a loop would only cause a warning, save time by using the original run's request count as the hot
      // loop limit.
      const loop = await findTimestampLoop(schedule, stepMs, this.#probe(isFailure ? this.limit : requests.length))
      if (loop === undefined) continue
      if (isFailure) throw await report(this.#options, loop.schedule, loop.result)
      this.#warn(
        loop.result,
        'writes the time in whole seconds, which loops if a reconcile takes a second',
        'none does',
      )
    }
  }

  /**
   * Checks for a hot loop that is slowed by timers, such as a debounced loop. A harmless heartbeat looks the same if
   * each write's watch event schedules the next write. By default, such a loop therefore only causes a warning.
   */
  async checkPacedLoop(schedule: Schedule, result: RunResult): Promise<void> {
    if (this.#hasWarned || !this.#shouldProbe(schedule)) return
    const loop = await findPacedLoop(schedule, result, this.#probe())
    if (loop === undefined) return
    if (this.#isStrict) throw await report(this.#options, loop.schedule, loop.result)
    this.#warn(loop.result, 'triggers itself through a watch more than once per second', 'this is a heartbeat')
  }

  /**
   * Whether to rerun this schedule to look for hidden hot loops. Reruns are slow, so the schedule must be empty or
   * contain only `idle` events. Always false if `outsideMs` is set or the hot loop limit is disabled.
   */
  #shouldProbe(schedule: Schedule): boolean {
    if ((this.#options.outsideMs ?? 0) > 0 || this.limit === Infinity) return false
    return schedule.every(isIdleEvent)
  }

  #probe(hotLoopLimit: number = this.limit): Probe {
    return (schedule, isMuted) => {
      const unchecked = { always: undefined, eventually: undefined, coverage: new Coverage(undefined) }
      return this.#replay(schedule, { ...unchecked, hotLoopLimit, isMuted })
    }
  }

  /**
   * Prints a warning about a possible hot loop.
   *
   * @param harmlessIf the condition under which the loop is harmless, such as "this is a heartbeat"
   */
  #warn({ failure }: RunResult, finding: string, harmlessIf: string): void {
    this.#hasWarned = true
    printWarning(
      `explore: possible hot loop: ${(failure!.error as HotLoopError).label} ${finding}. ` +
        `Set hotLoopLimit to a number to fail with a trace, or to Infinity if ${harmlessIf}.`,
    )
  }
}
