import { delay, type Clock, type KV } from '@freshread/core'
import type { HealthProbe } from './health.ts'

/** The timeout of the etcd check, in milliseconds (`pkg/storage/storagebackend/config.go: DefaultHealthcheckTimeout`). */
const timeoutMs = 2_000

/** The key that the etcd check reads. The key need not exist, because the check only tests that the read succeeds. */
const key = '/registry/health'

/** Options of {@link StorageHealth}. */
export interface StorageHealthOptions {
  readonly clock: Clock
  readonly kv: () => KV
  /** Resolves when the server has loaded its initial state from storage. */
  readonly ready: () => Promise<void>
}

/** Checks whether the storage responds, and whether the server has loaded its initial state from it. */
export class StorageHealth {
  readonly #options: StorageHealthOptions
  #running: Promise<void> | undefined
  #storageError: string | undefined
  #startupError: string | undefined

  constructor(options: StorageHealthOptions) {
    this.#options = options
  }

  /** Runs the checks and saves the results for {@link StorageHealth.probe}. Concurrent callers share one run. */
  refresh(): Promise<void> {
    this.#running ??= this.#runChecks().finally(() => (this.#running = undefined))
    return this.#running
  }

  /** Returns the reason why a check failed in the latest {@link StorageHealth.refresh}, or `undefined` if it passed. */
  readonly probe: HealthProbe = (_endpoint, check) => {
    if (check === 'etcd' || check === 'etcd-readiness') return this.#storageError
    return check === 'poststarthook/storage-readiness' ? this.#startupError : undefined
  }

  async #runChecks(): Promise<void> {
    const { kv, ready } = this.#options
    const [storage, start] = await Promise.all([
      this.#withTimeout((signal) => kv().get(key, { signal })),
      this.#withTimeout(() => ready()),
    ])
    this.#storageError = storage === undefined ? undefined : `error getting data from etcd: ${storage}`
    this.#startupError = start === undefined ? undefined : 'not finished'
  }

  /** Runs `work` with the timeout. Returns the error message, or `undefined` on success. */
  async #withTimeout(work: (signal: AbortSignal) => Promise<unknown>): Promise<string | undefined> {
    const done = new AbortController()
    const late = new AbortController()
    const timer = delay(this.#options.clock, timeoutMs, done.signal).then(
      () => {
        const error = new Error('context deadline exceeded')
        late.abort(error)
        throw error
      },
      () => undefined,
    )
    try {
      await Promise.race([work(late.signal), timer])
      return undefined
    } catch (error) {
      return (error as Error).message
    } finally {
      done.abort()
    }
  }
}
