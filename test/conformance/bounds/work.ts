import { Session } from 'node:inspector/promises'

interface Coverage {
  readonly result: readonly {
    readonly url: string
    readonly functions: readonly { readonly ranges: readonly { readonly count: number }[] }[]
  }[]
}

/** Counts what the packages do: how often their functions and the blocks in them run. It is the same on every machine. */
export class WorkCounter {
  readonly #session = new Session()

  async start(): Promise<void> {
    this.#session.connect()
    await this.#session.post('Profiler.enable')
    await this.#session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true })
  }

  /** What has been done since it was last asked. */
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
