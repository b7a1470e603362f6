import { type Clock, delay, startTimer } from '../lib/clock.ts'
import { messageOf } from '../lib/platform.ts'
import { backoff } from '../retry/policy.ts'
import type { Source } from './source.ts'

const RETRY_MS = 200
/** A single failure is routine, such as a wait that a rewind ends. */
const WARN_AT_FAILURES = 3

/** Waits until sources reflect their sessions' writes. Callers share one wait, however many there are. */
export class WriteBarrier {
  readonly #sources: readonly Source[]
  readonly #clock: Clock
  readonly #signal: AbortSignal
  readonly #waiters: (() => void)[] = []
  #isDraining = false
  #isStalled = false

  constructor(sources: readonly Source[], clock: Clock, signal: AbortSignal) {
    this.#sources = sources
    this.#clock = clock
    this.#signal = signal
  }

  /** Resolves once every source has loaded its objects. */
  async whenSynced(): Promise<void> {
    await Promise.all(this.#sources.map((source) => source.whenSynced?.(this.#signal) ?? this.#waitFor(source)))
  }

  /** Resolves once all writes so far are reflected, or on abort. Continuous writes delay it by one round at most. */
  wait(): Promise<void> {
    return new Promise((resolve) => {
      this.#waiters.push(resolve)
      if (!this.#isDraining) void this.#drain()
    })
  }

  /** Like {@link wait}, but gives up after `timeoutMs`. Later calls then return at once, until the sources catch up. */
  async waitUnlessStalled(timeoutMs: number): Promise<void> {
    if (this.#isStalled) return
    await new Promise<void>((resolve) => {
      const finish = (isStalled: boolean): void => {
        cancelTimer()
        this.#isStalled = isStalled
        resolve()
      }
      const cancelTimer = startTimer(this.#clock, () => finish(true), timeoutMs)
      void this.wait().then(() => finish(false))
    })
  }

  async #drain(): Promise<void> {
    this.#isDraining = true
    while (this.#waiters.length) {
      const batch = this.#waiters.splice(0)
      await Promise.all(this.#sources.map((source) => this.#waitFor(source)))
      for (const resolve of batch) resolve()
    }
    this.#isDraining = false
  }

  /** Retries, because continuing with a stale store would repeat the writes. */
  async #waitFor(source: Source): Promise<void> {
    const signal = this.#signal
    for (let attempt = 0; !signal.aborted; attempt++) {
      try {
        return await source.waitForSession(signal)
      } catch (error) {
        if (source.isStopped() || signal.aborted) return
        if (attempt + 1 === WARN_AT_FAILURES) warnOfFailures(source, error)
        await delay(this.#clock, backoff(RETRY_MS, attempt), signal).catch(() => {})
      }
    }
  }
}

function warnOfFailures({ resource: { client, apiVersion, name } }: Source, error: unknown): void {
  client.session.options.warn(
    `FreshRead: a Controller is delayed because its wait for ${name} (${apiVersion}) keeps failing: ${messageOf(error)}`,
  )
}
