import { Session } from 'node:inspector/promises'

interface Coverage {
  readonly result: readonly {
    readonly url: string
    readonly functions: readonly { readonly ranges: readonly { readonly count: number }[] }[]
  }[]
}

/**
 * Counts how often the packages' functions and code blocks run. Unlike time, the count is the same on every machine.
 */
export class WorkCounter {
  readonly #session = new Session()

  async start(): Promise<void> {
    this.#session.connect()
    await this.#session.post('Profiler.enable')
    await this.#session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true })
  }

  /** Returns the number of executions since the last call. */
  async take(): Promise<number> {
    const { result } = (await this.#session.post('Profiler.takePreciseCoverage')) as Coverage
    let work = 0
    for (const { url, functions } of result) {
      if (!url.includes('/packages/')) continue
      for (const { ranges } of functions) for (const { count } of ranges) work += count
    }
    return work
  }

  close(): void {
    this.#session.disconnect()
  }
}
