import { pause, setBackgroundTimer, systemClock, type Clock, type TimerHandle } from '../clock.ts'
import { KVError, type KV, type KVWatch } from './kv.ts'
import { StoredValue } from './value.ts'

/** The key through which several servers' compactors agree on which one compacts. */
export const compactRevisionKey = 'compact_rev_key'

/**
 * The default compaction interval of 5 minutes, in milliseconds
 * (`pkg/storage/storagebackend/config.go: DefaultCompactInterval`).
 */
export const defaultCompactInterval: number = 300_000

/** Compacts to `revision`, unless it is already compacted. */
export async function ensureCompacted(kv: KV, revision: number): Promise<void> {
  try {
    await kv.compact(revision)
  } catch (error) {
    if (!(error instanceof KVError && error.code === 'compacted')) throw error
  }
}

/** Options of a {@link Compactor}. */
export interface CompactorOptions {
  readonly kv: KV
  /** Default: the system clock. */
  readonly clock?: Clock
  /** Milliseconds between compactions. With 0, it only tracks other compactors. Default 5 minutes. */
  readonly interval?: number
  /** Receives the error of a failed compaction. Later compactions still run. */
  readonly onError?: (error: unknown) => void
}

/**
 * Periodically compacts a KV to its revision at the previous tick, so history lasts one to two intervals
 * (`pkg/storage/etcd3/compact.go`). If several compactors share a KV, the first to tick does the work.
 */
export class Compactor {
  readonly #kv: KV
  readonly #clock: Clock
  readonly #interval: number
  readonly #onError: (error: unknown) => void
  readonly #stopped = new AbortController()
  #timer: TimerHandle | undefined
  #watch: KVWatch | undefined
  /** The last seen version of the compaction key, which serves as a logical clock. */
  #time = 0
  /** The revision at the last tick, to be compacted at the next. */
  #revision = 0
  #compactRevision = 0

  constructor(options: CompactorOptions) {
    this.#kv = options.kv
    this.#clock = options.clock ?? systemClock
    this.#interval = options.interval ?? defaultCompactInterval
    this.#onError = options.onError ?? (() => undefined)
    if (!(this.#interval >= 0)) throw new TypeError(`interval must be 0 or more milliseconds, not ${this.#interval}`)
    this.#arm()
    void this.#follow()
  }

  /** The highest revision that any compactor of this KV is known to have compacted; 0 for none. */
  compactRevision(): number {
    return this.#compactRevision
  }

  /** Compacts to `revision` now, and notifies the KV's other compactors. */
  async compact(revision: number): Promise<void> {
    const { kv } = await this.#kv.get(compactRevisionKey)
    await this.#kv.txn({
      key: compactRevisionKey,
      expectedRevision: kv?.modRevision ?? 0,
      put: StoredValue.fromText(String(revision)),
    })
    await ensureCompacted(this.#kv, revision)
    this.#updateCompactRevision(revision)
  }

  /** Stops the timer and the watch. Idempotent. */
  close(): void {
    this.#stopped.abort()
    if (this.#timer !== undefined) this.#clock.clearTimeout(this.#timer)
    this.#watch?.cancel()
  }

  #arm(): void {
    if (this.#interval === 0 || this.#stopped.signal.aborted) return
    this.#timer = setBackgroundTimer(this.#clock, () => void this.#tick(), this.#interval)
  }

  async #tick(): Promise<void> {
    try {
      await this.#tryCompact()
    } catch (error) {
      if (!this.#stopped.signal.aborted) this.#onError(error)
    }
    this.#arm()
  }

  async #tryCompact(): Promise<void> {
    const { kv } = await this.#kv.get(compactRevisionKey)
    if ((kv?.version ?? 0) !== this.#time) return this.#adoptWinner(kv, undefined)
    const put = StoredValue.fromText(String(this.#revision))
    const request = { key: compactRevisionKey, expectedRevision: kv?.modRevision ?? 0, put }
    const { succeeded, revision, current } = await this.#kv.txn(request)
    if (!succeeded) return this.#adoptWinner(current, revision)
    this.#time++
    const compacted = this.#revision
    this.#revision = revision
    // The first tick only records the revision.
    if (compacted === 0) return
    await this.#kv.compact(compacted)
    this.#updateCompactRevision(compacted)
  }

  /** Another compactor won this tick, so adopt its logical time and its compacted revision. */
  async #adoptWinner(
    kv: { readonly version: number; readonly value: StoredValue } | undefined,
    revision?: number,
  ): Promise<void> {
    this.#time = kv?.version ?? 0
    this.#revision = revision ?? (await this.#kv.get(compactRevisionKey)).revision
    if (kv !== undefined) this.#updateCompactRevision(Number(kv.value.text))
  }

  #updateCompactRevision(revision: number): void {
    if (revision > this.#compactRevision) this.#compactRevision = revision
  }

  /** Tracks compactions by watching the compaction key. A broken watch restarts after one second. */
  async #follow(): Promise<void> {
    const { signal } = this.#stopped
    while (!signal.aborted) {
      try {
        const { kv, revision } = await this.#kv.get(compactRevisionKey)
        // After a backup is restored, the revision can be lower than the last compaction.
        if (revision < this.#compactRevision) this.#compactRevision = 0
        if (kv !== undefined) this.#updateCompactRevision(Number(kv.value.text))
        await this.#watchFrom(revision + 1)
      } catch (error) {
        if (!signal.aborted) this.#onError(error)
      }
      await pause(this.#clock, 1000, signal)
    }
  }

  /** Resolves when the watch ends. */
  #watchFrom(startRevision: number): Promise<void> {
    return new Promise((resolve) => {
      if (this.#stopped.signal.aborted) return resolve()
      this.#watch = this.#kv.watch({
        key: compactRevisionKey,
        startRevision,
        onResponse: (response) => {
          if (response.type === 'compacted' || response.type === 'error') resolve()
          if (response.type !== 'events') return
          for (const { kv } of response.events) this.#updateCompactRevision(Number(kv.value.text))
        },
      })
    })
  }
}
