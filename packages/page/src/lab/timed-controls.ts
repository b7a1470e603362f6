import { systemClock } from '@freshread/core'
import { pause } from '@freshread/core/apiserver'
import type { LabServer } from './lab-server.ts'
import type { Recorder } from './recorder.ts'

/** One line of the timed controls. */
export interface Step {
  readonly line: string
  readonly at: number
  readonly isReplica: boolean
  readonly operation: string
}

/** Parses the timed controls, and sorts them by time. */
export function stepsOf(text: string): Step[] {
  const steps = text.split('\n').flatMap((line) => {
    if (line.trim() === '') return []
    const [, seconds, replica, operation] = /^\s*(\d+(?:\.\d+)?)\s+(replica\s+)?(\S+)\s*$/.exec(line) ?? []
    if (operation === undefined)
      throw new SyntaxError(`“${line.trim()}”: expected seconds and a control route, such as 2 thaw`)
    return { line: line.trim(), at: Number(seconds) * 1000, isReplica: replica !== undefined, operation }
  })
  return steps.toSorted((one, other) => one.at - other.at)
}

/** Settles when a time has come, and the controls up to it have run. Rejects if the server refuses one of them. */
export type Until = (seconds: number) => Promise<void>

/** Runs the timed controls of one side. */
export class TimedControls {
  readonly #server: LabServer
  readonly #initial: readonly Step[]
  readonly #later: readonly Step[]
  #snapshot = ''

  constructor(server: LabServer, steps: readonly Step[]) {
    this.#server = server
    this.#initial = steps.filter(({ at }) => at === 0)
    this.#later = steps.filter(({ at }) => at > 0)
  }

  /** Runs the controls of second 0. The clock starts afterwards, so that they cannot use up the code's time. */
  async prepare(): Promise<void> {
    for (const step of this.#initial) await this.#run(step)
  }

  /**
   * Runs the other controls by the recorder's clock. Once `ended` aborts, the remaining ones run at once, so that a
   * mistake in them still shows. `until(Infinity)` waits only for the last control.
   */
  play(recorder: Recorder, ended: AbortSignal): Until {
    const reach = async (ms: number): Promise<void> => {
      // A timer can fire a fraction of a millisecond early.
      while (recorder.now() < ms && !ended.aborted) await pause(systemClock, ms - recorder.now(), ended)
    }
    for (const { line } of this.#initial) recorder.control(line)
    let last = Promise.resolve()
    const scheduled = this.#later.map((step) => {
      last = last.then(async () => {
        await reach(step.at)
        recorder.control(recorder.now() < step.at ? `${step.line} (early, because the code has ended)` : step.line)
        await this.#run(step)
      })
      return { at: step.at, done: last }
    })
    return async (seconds) => {
      const ms = seconds * 1000
      if (Number.isNaN(ms)) throw new TypeError('until: expected the seconds since the start, such as until(2)')
      await scheduled.findLast(({ at }) => at <= ms)?.done
      if (ms !== Infinity) await reach(ms)
    }
  }

  async #run({ line, operation, isReplica }: Step): Promise<void> {
    const route = operation === 'restore' ? `restore?snapshot=${this.#snapshot}` : operation
    const response = await this.#server.fetch(`/_freshread/${route}`, { method: 'POST' }, isReplica)
    if (!response.ok) throw new Error(`“${line}”: ${(await response.text()).trim()}`)
    if (operation === 'snapshot') this.#snapshot = ((await response.json()) as { snapshot: string }).snapshot
  }
}
