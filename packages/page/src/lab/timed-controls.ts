import { LabClock } from './lab-clock.ts'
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
   * Runs the other controls at their times. Once `ended` aborts, the remaining ones run at once, so that a mistake in
   * them still shows.
   *
   * @returns the code's `until`, and a promise for the last control
   */
  play(recorder: Recorder, ended: AbortSignal): { readonly until: Until; readonly done: Promise<void> } {
    const clock = new LabClock(ended)
    for (const { line } of this.#initial) recorder.control(line)
    let last = Promise.resolve()
    const scheduled = this.#later.map((step) => {
      const isAwaited = Promise.withResolvers<void>()
      ended.addEventListener('abort', () => isAwaited.resolve())
      last = last.then(async () => {
        await clock.reach(step.at)
        const freeze = this.#isLoneThaw(step) ? recorder.comingFreeze : undefined
        // The schedule's freeze would then last forever, so count from it instead. Code that waits for the thaw cannot
        // send that request.
        if (freeze) await Promise.race([freeze.then(() => clock.reach(clock.now() + step.at)), isAwaited.promise])
        recorder.control(clock.now() < step.at ? `${step.line} (early, because the code has ended)` : step.line)
        await this.#run(step)
      })
      return { at: step.at, isAwaited, done: last }
    })
    const until: Until = async (seconds) => {
      const ms = seconds * 1000
      if (Number.isNaN(ms)) throw new TypeError('until: expected the seconds since the start, such as until(2)')
      const due = scheduled.filter(({ at }) => at <= ms)
      for (const { isAwaited } of due) isAwaited.resolve()
      await due.at(-1)?.done
      if (ms !== Infinity) await clock.reach(ms)
    }
    return { until, done: last }
  }

  /** Whether a step is the last one, and a thaw that no control's freeze precedes. Postponing it then delays no other. */
  #isLoneThaw(step: Step): boolean {
    const hasFreeze = [...this.#initial, ...this.#later].some(({ operation }) => operation.startsWith('freeze'))
    return step === this.#later.at(-1) && step.operation.startsWith('thaw') && !hasFreeze
  }

  async #run({ line, operation, isReplica }: Step): Promise<void> {
    const route = operation === 'restore' ? `restore?snapshot=${this.#snapshot}` : operation
    const response = await this.#server.fetch(`/_freshread/${route}`, { method: 'POST' }, isReplica)
    if (!response.ok) throw new Error(`“${line}”: ${(await response.text()).trim()}`)
    if (operation === 'snapshot') this.#snapshot = ((await response.json()) as { snapshot: string }).snapshot
  }
}
