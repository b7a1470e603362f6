import { delay, KVError, type Clock, type KV, type KVWatch, type StoredValue } from '@freshread/core'
import { prefixEnd } from '@freshread/core/apiserver'

/** A key's value at a revision. The value is undefined if the key was deleted. */
export interface KeyChange {
  /** The key without the prefix. */
  readonly name: string
  readonly revision: number
  readonly value: StoredValue | undefined
}

/** The delay before retrying a failed list. */
const RETRY_MS = 1000

/**
 * The abort reason that all followers share. Creating an Error is slow because it captures a stack trace, and a server
 * stops a dozen followers at once.
 */
const STOPPED = new Error('nobody follows')

/**
 * Lists and then watches the keys under a prefix, like a reflector. If the watch breaks or its revision is compacted,
 * it relists and reports all current keys, as well as the keys that were deleted in the meantime.
 */
export class KeyFollower {
  readonly #clock: Clock
  readonly #prefix: string
  readonly #onChanges: (changes: readonly KeyChange[]) => void
  readonly #names = new Set<string>()
  #watch: KVWatch | undefined
  #stopped = new AbortController()

  /**
   * @param prefix the key prefix to watch, which must end with a slash
   * @param onChanges receives each batch of changes. The first batch is the initial list, unless that is empty
   */
  constructor(clock: Clock, prefix: string, onChanges: (changes: readonly KeyChange[]) => void) {
    this.#clock = clock
    this.#prefix = prefix
    this.#onChanges = onChanges
  }

  /** Resolves once the initial list has been reported. Rejects with the storage's error if the list fails. */
  async start(kv: KV): Promise<void> {
    this.stop()
    this.#stopped = new AbortController()
    await this.#listAndWatch(kv, this.#stopped.signal)
  }

  /** Stops watching. Idempotent. */
  stop(): void {
    this.#stopped.abort(STOPPED)
    this.#watch?.cancel()
    this.#watch = undefined
    this.#names.clear()
  }

  async #listAndWatch(kv: KV, signal: AbortSignal): Promise<void> {
    const prefix = this.#prefix
    const { kvs, revision } = await kv.range({ start: prefix, end: prefixEnd(prefix) })
    if (signal.aborted) return
    const listed = kvs.map(({ key, value, modRevision }) => ({
      name: key.slice(prefix.length),
      revision: modRevision,
      value,
    }))
    const gone = new Set(this.#names)
    for (const { name } of listed) gone.delete(name)
    this.#emit([...[...gone].map((name) => ({ name, revision, value: undefined })), ...listed])
    this.#watch = kv.watch({
      key: prefix,
      prefix: true,
      startRevision: revision + 1,
      onResponse: (response) => {
        if (signal.aborted || response.type === 'progress') return
        if (response.type !== 'events') return void this.#relist(kv, signal)
        this.#emit(
          response.events.map(({ type, kv: { key, modRevision, value } }) => ({
            name: key.slice(prefix.length),
            revision: modRevision,
            value: type === 'delete' ? undefined : value,
          })),
        )
      },
    })
  }

  async #relist(kv: KV, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      try {
        return await this.#listAndWatch(kv, signal)
      } catch (error) {
        if (error instanceof KVError && error.code === 'closed') return
        await delay(this.#clock, RETRY_MS, signal).catch(() => undefined)
      }
    }
  }

  #emit(changes: readonly KeyChange[]): void {
    for (const { name, value } of changes) {
      if (value === undefined) this.#names.delete(name)
      else this.#names.add(name)
    }
    if (changes.length > 0) this.#onChanges(changes)
  }
}
