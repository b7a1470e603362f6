import { delay, KVError, type Clock, type KV, type KVWatch, type StoredValue } from '@freshread/core'
import { prefixEnd } from '@freshread/core/apiserver'

/** What a key holds as of a revision; without a value it has gone. */
export interface KeyChange {
  /** What follows the prefix. */
  readonly name: string
  readonly revision: number
  readonly value: StoredValue | undefined
}

/** Milliseconds before a storage is asked again that would not tell what it holds. */
const RETRY_MS = 1000

/** Why a wait ends. One for all: a server stops a dozen at a time, and each new error costs a stack. */
const nobodyFollows = new Error('nobody follows')

/**
 * Tells what a storage holds below a prefix, then every change. Where the storage cannot tell all changes any more,
 * since they were compacted or the watch broke, it tells what there is anew, and what has gone.
 */
export class KeyFollower {
  readonly #clock: Clock
  readonly #prefix: string
  readonly #onChanges: (changes: readonly KeyChange[]) => void
  readonly #names = new Set<string>()
  #watch: KVWatch | undefined
  #stopped = new AbortController()

  /**
   * @param prefix ends with a slash
   * @param onChanges is told all that came at once; first the whole state, unless that is empty
   */
  constructor(clock: Clock, prefix: string, onChanges: (changes: readonly KeyChange[]) => void) {
    this.#clock = clock
    this.#prefix = prefix
    this.#onChanges = onChanges
  }

  /** Begins; resolves when the state has been told. Throws the storage's error when that cannot be read. */
  async start(kv: KV): Promise<void> {
    this.stop()
    this.#stopped = new AbortController()
    await this.#begin(kv, this.#stopped.signal)
  }

  /** Tells nothing any more. Idempotent. */
  stop(): void {
    this.#stopped.abort(nobodyFollows)
    this.#watch?.cancel()
    this.#watch = undefined
    this.#names.clear()
  }

  async #begin(kv: KV, signal: AbortSignal): Promise<void> {
    const prefix = this.#prefix
    const { kvs, revision } = await kv.range({ start: prefix, end: prefixEnd(prefix) })
    if (signal.aborted) return
    const there = kvs.map(({ key, value, modRevision }) => ({
      name: key.slice(prefix.length),
      revision: modRevision,
      value,
    }))
    const gone = new Set(this.#names)
    for (const { name } of there) gone.delete(name)
    this.#tell([...[...gone].map((name) => ({ name, revision, value: undefined })), ...there])
    this.#watch = kv.watch({
      key: prefix,
      prefix: true,
      startRevision: revision + 1,
      onResponse: (response) => {
        if (signal.aborted || response.type === 'progress') return
        if (response.type !== 'events') return void this.#beginAnew(kv, signal)
        this.#tell(
          response.events.map(({ type, kv: { key, modRevision, value } }) => ({
            name: key.slice(prefix.length),
            revision: modRevision,
            value: type === 'delete' ? undefined : value,
          })),
        )
      },
    })
  }

  async #beginAnew(kv: KV, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      try {
        return await this.#begin(kv, signal)
      } catch (error) {
        if (error instanceof KVError && error.code === 'closed') return
        await delay(this.#clock, RETRY_MS, signal).catch(() => undefined)
      }
    }
  }

  #tell(changes: readonly KeyChange[]): void {
    for (const { name, value } of changes) {
      if (value === undefined) this.#names.delete(name)
      else this.#names.add(name)
    }
    if (changes.length > 0) this.#onChanges(changes)
  }
}
