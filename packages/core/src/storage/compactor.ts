import { systemClock } from '../lib/system-clock.ts'
import { pause, setBackgroundTimer, type Clock, type TimerHandle } from '../lib/timers.ts'
import { KVError, type KV } from './kv.ts'
import { StoredValue } from './value.ts'

/** The key that servers sharing a KV use to decide which of them runs each compaction. */
export const compactRevisionKey = 'compact_rev_key'

/**
 * The default compaction interval of 5 minutes, in milliseconds
 * (`pkg/storage/storagebackend/config.go: DefaultCompactInterval`).
 */
export const defaultCompactInterval: number = 300_000

/** Compacts the KV up to `revision`. Does nothing if that revision is already compacted. */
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
  /** The clock that schedules the compactions. Default: the system clock. */
  readonly clock?: Clock
  /**
   * Milliseconds between compactions. With 0, this compactor never compacts on a timer, and only tracks the compactions
   * of other servers. Default 5 minutes.
   */
  readonly interval?: number
  /** Receives the error of a failed compaction. Later compactions still run. */
  readonly onError?: (error: unknown) => void
}

/**
 * Compacts a KV at each tick of a timer, up to the revision that the KV had at the previous tick. History is therefore
 * kept for one to two intervals (`pkg/storage/etcd3/compact.go`). If several compactors share a KV, only the first one
 * to tick compacts.
 */
export class Compactor {
  readonly #kv: KV
  readonly #clock: Clock
  readonly #interval: number
  readonly #onError: (error: unknown) => void
  readonly #stopped = new AbortController()
  #timer: TimerHandle | undefined
  #endWatch: (() => void) | undefined
  /**
   * The compaction key's `version` (its write count) when this compactor last saw it. If the key now has a different
   * version, another compactor has run since.
   */
  #time = 0
  /** The KV's revision at the previous tick. The next tick compacts up to it. */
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

  /**
   * The highest compacted revision that this compactor knows of, including compactions by other servers. It is 0 if
   * there has been none.
   */
  compactRevision(): number {
    return this.#compactRevision
  }

  /** Compacts up to `revision` now. It also writes the revision to the compaction key, which other compactors watch. */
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
    this.#endWatch?.()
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
    // The first tick has no earlier revision to compact to, so it only records the current one.
    if (compacted === 0) return
    await this.#kv.compact(compacted)
    this.#updateCompactRevision(compacted)
  }

  /**
   * Handles a tick at which another compactor wrote the compaction key first. Records the key's new version and the
   * other compactor's compacted revision, instead of compacting.
   */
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

  /**
   * Watches the compaction key to learn of other servers' compactions. If the watch ends, it restarts after one second.
   */
  async #follow(): Promise<void> {
    const { signal } = this.#stopped
    while (!signal.aborted) {
      try {
        const { kv, revision } = await this.#kv.get(compactRevisionKey)
        // If the KV's revision is below the last compacted revision, the KV was restored from a backup. That compaction
        // no longer applies, so reset the compacted revision.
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
      const watch = this.#kv.watch({
        key: compactRevisionKey,
        startRevision,
        onResponse: (response) => {
          if (response.type === 'compacted' || response.type === 'error') resolve()
          if (response.type !== 'events') return
          for (const { kv } of response.events) this.#updateCompactRevision(Number(kv.value.text))
        },
      })
      this.#endWatch = () => {
        watch.cancel()
        resolve()
      }
    })
  }
}
