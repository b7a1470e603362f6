import { type Clock, delay, startTimer } from '../lib/clock.ts'
import { messageOf } from '../lib/platform.ts'
import { backoff } from '../retry/policy.ts'
import type { ControllerRunOptions } from './options.ts'
import { type ControllerSource, isInformer, isStopped } from './source.ts'

const RETRY_MS = 200
/** A single failure is routine, such as a wait that a rewind ends. */
const WARN_AT_FAILURES = 3

/** Waits until sources reflect their sessions' writes. Callers share one wait, however many there are. */
export class WriteBarrier {
  readonly #sources: readonly ControllerSource[]
  readonly #clock: Clock
  readonly #options: ControllerRunOptions
  readonly #waiters: (() => void)[] = []
  #isDraining = false
  #isStalled = false

  constructor(sources: readonly ControllerSource[], clock: Clock, options: ControllerRunOptions) {
    this.#sources = sources
    this.#clock = clock
    this.#options = options
  }

  /** Resolves once every source has loaded its objects. */
  async whenSynced(): Promise<void> {
    const { signal, waitForSource } = this.#options
    const synced = this.#sources.map((source) =>
      isInformer(source) && !waitForSource ? source.whenSynced({ signal }) : this.#waitFor(source),
    )
    await Promise.all(synced)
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
  async #waitFor(source: ControllerSource): Promise<void> {
    const { signal, waitForSource } = this.#options
    for (let attempt = 0; !signal.aborted; attempt++) {
      try {
        if (waitForSource) await waitForSource(source)
        else if (!isInformer(source) || source.running) await source.waitForSession({ signal })
        return
      } catch (error) {
        if (isStopped(source) || signal.aborted) return
        if (attempt + 1 === WARN_AT_FAILURES) warnOfFailures(source, error)
        await delay(this.#clock, backoff(RETRY_MS, attempt), signal).catch(() => {})
      }
    }
  }
}

function warnOfFailures({ resource: { client, apiVersion, name } }: ControllerSource, error: unknown): void {
  client.session.options.warn(
    `FreshRead: a Controller is delayed because its wait for ${name} (${apiVersion}) keeps failing: ${messageOf(error)}`,
  )
}
