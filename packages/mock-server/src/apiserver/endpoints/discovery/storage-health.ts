import { delay, type Clock, type KV } from '@freshread/core'
import type { HealthProbe } from './health.ts'

/** How long the storage has to answer, in milliseconds (`pkg/storage/storagebackend/config.go: DefaultHealthcheckTimeout`). */
const timeoutMs = 2_000

/** A key that nothing lies at; that it can be asked for is what counts. */
const key = '/registry/health'

/** What the checks of the storage ask. */
export interface StorageHealthOptions {
  readonly clock: Clock
  readonly kv: () => KV
  /** Resolves when the server has read what it starts from. */
  readonly ready: () => Promise<void>
}

/** How the storage is: whether it answers, and whether the server has started from it. */
export class StorageHealth {
  readonly #options: StorageHealthOptions
  #looking: Promise<void> | undefined
  #storage: string | undefined
  #start: string | undefined

  constructor(options: StorageHealthOptions) {
    this.#options = options
  }

  /** Looks, for {@link StorageHealth.probe} to tell; for all who ask meanwhile. */
  look(): Promise<void> {
    this.#looking ??= this.#look().finally(() => (this.#looking = undefined))
    return this.#looking
  }

  /** What was wrong when it was last looked at. */
  readonly probe: HealthProbe = (_endpoint, check) => {
    if (check === 'etcd' || check === 'etcd-readiness') return this.#storage
    return check === 'poststarthook/storage-readiness' ? this.#start : undefined
  }

  async #look(): Promise<void> {
    const { kv, ready } = this.#options
    const [storage, start] = await Promise.all([
      this.#inTime((signal) => kv().get(key, { signal })),
      this.#inTime(() => ready()),
    ])
    this.#storage = storage === undefined ? undefined : `error getting data from etcd: ${storage}`
    this.#start = start === undefined ? undefined : 'not finished'
  }

  /** What went wrong, in time. */
  async #inTime(work: (signal: AbortSignal) => Promise<unknown>): Promise<string | undefined> {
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
