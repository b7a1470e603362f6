// Ending a wrapper script does not end its child, which may keep a browser login's callback port. The next run then fails.
// Killing the descendants would also close the user's browser, so that run accepts the child's output instead.
import { startWatchdog, systemClock } from '../../lib/clock.ts'
import { abortable } from '../../lib/deadline.ts'

const WAIT_MS = 30_000

/** The outputs of ended runs that are still open, by command line and environment. None of them rejects. */
const openOutputs = new Map<string, Promise<string>>()

/** Connects one run of a command to an earlier run that was ended. Create it as the run starts. */
export class EndedRuns {
  readonly #key: string
  readonly #earlier: Promise<string> | undefined

  constructor(invocation: unknown) {
    this.#key = JSON.stringify(invocation)
    this.#earlier = openOutputs.get(this.#key)
  }

  /** Keeps this run's output for the next run, unless an earlier one may still hold the port. */
  remember(reading: Promise<string>): void {
    if (openOutputs.has(this.#key)) return
    const output: Promise<string> = reading.catch(() => '').finally(() => this.#forget(output))
    openOutputs.set(this.#key, output)
  }

  /** Waits for the earlier run's output. Resolves to an empty string if there is none in time. */
  async takeOutput(signal: AbortSignal | undefined): Promise<string> {
    const earlier = this.#earlier
    if (!earlier) return ''
    let cancelTimer: (() => void) | undefined
    // Like the command itself, this wait must not keep the process alive.
    const timeout = new Promise<string>((resolve) => {
      cancelTimer = startWatchdog(systemClock, () => resolve(''), WAIT_MS)
    })
    const output = await abortable(Promise.race([earlier, timeout]), signal).finally(cancelTimer)
    this.#forget(earlier)
    return output
  }

  #forget(output: Promise<string>): void {
    if (openOutputs.get(this.#key) === output) openOutputs.delete(this.#key)
  }
}
