import type { Clock } from '@freshread/core'
import type { Guarantee } from './guarantees.ts'

/** A broken guarantee, or a response that no correct server could return. */
export interface Violation {
  readonly rule: Guarantee | 'server' | 'availability' | `guarantee ${number}` | `cost rule ${number}`
  /** The line of the run's log that shows the violation. */
  readonly line: number
  readonly text: string
  /** The line of the log that shows the violation's cause, if known. */
  readonly since?: number | undefined
}

/** The numbered log of a run, and the violations found in it. */
export class RunLog {
  readonly lines: string[] = []
  readonly violations: Violation[] = []
  readonly counts = { reads: 0, writes: 0, events: 0, faults: 0 }
  readonly #clock: Clock
  readonly #began: number

  constructor(clock: Clock) {
    this.#clock = clock
    this.#began = clock.now()
  }

  /** Appends a line, and returns its number. */
  append(text: string): number {
    const seconds = ((this.#clock.now() - this.#began) / 1000).toFixed(1)
    return this.lines.push(`${String(this.lines.length + 1).padStart(4)} ${seconds.padStart(6)} s  ${text}`)
  }

  fail(rule: Violation['rule'], line: number, text: string, since?: number): void {
    this.violations.push({ rule, line, text, since })
  }
}
