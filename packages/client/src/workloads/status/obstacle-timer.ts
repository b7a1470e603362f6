import { type Clock, startWatchdog } from '../../lib/clock.ts'
import { onAbort } from '../../lib/signal.ts'
import { type Schedule, doubled } from '../../failures/backoff.ts'

/**
 * The first check is delayed, because a new pod often waits briefly for a volume, a Secret or its controller. Checks
 * repeat, because some causes appear only later, as Events.
 */
const CHECKS: Schedule = { initialMs: 10_000, maxMs: 120_000 }

interface TimerOptions {
  readonly clock: Clock
  readonly ended: AbortSignal
  /** Returns the warning, or `undefined` to check again later. */
  readonly check: () => Promise<string | undefined> | string
  readonly warn: (message: string) => void
  /** Receives the error that `check` or `warn` throws. */
  readonly fail: (error: Error) => void
}

/** Checks why a call keeps waiting, because its caller would otherwise see only silence. It warns at most once. */
export class ObstacleTimer {
  readonly #options: TimerOptions
  #cancelTimer: (() => void) | undefined
  #hasWarned = false

  constructor(options: TimerOptions) {
    this.#options = options
    onAbort(options.ended, () => this.setWaiting(false))
  }

  /** Starts the checks unless they are running, or stops them. */
  setWaiting(isWaiting: boolean): void {
    if (!isWaiting) this.#cancelTimer = void this.#cancelTimer?.()
    else if (!this.#cancelTimer && !this.#hasWarned && !this.#options.ended.aborted) this.#schedule(0)
  }

  #schedule(checks: number): void {
    const { clock, check, warn, fail } = this.#options
    const run = async (): Promise<void> => {
      const warning = await check()
      // If the timer was cancelled or replaced, the call stopped waiting during the check.
      if (this.#cancelTimer !== cancelTimer) return
      if (!warning) return this.#schedule(checks + 1)
      this.#hasWarned = true
      warn(warning)
    }
    // A watchdog keeps no process alive.
    const cancelTimer = startWatchdog(clock, () => void run().catch(fail), doubled(CHECKS, checks))
    this.#cancelTimer = cancelTimer
  }
}
