import { yieldMacrotask } from '../lib/real-time.ts'
import { monotonicNow, type Clock, type TimerHandle } from '../lib/timers.ts'
import { newTooLargeResourceVersionError } from '../apimachinery/api-errors.ts'
import type { StatusError } from '../apimachinery/status.ts'

/**
 * How long a read waits for the cache to reach the required resourceVersion, in milliseconds
 * (`pkg/storage/cacher/watch_cache.go: blockTimeout`).
 */
export const blockTimeout = 3_000

/** The Retry-After of a read that timed out, in seconds (`watch_cache.go: resourceVersionTooHighRetrySeconds`). */
export const resourceVersionTooHighRetrySeconds = 1

/** Options of {@link Freshness}. */
export interface FreshnessOptions {
  readonly clock: Clock
  /** The timeout of a wait, in milliseconds. Default {@link blockTimeout}. */
  readonly blockTimeout?: number
  /** Called when a read starts waiting. */
  readonly onWait?: () => void
  /**
   * Called when a wait ends, with its duration. After a timeout, `waitedMs` is greater than `blockTimeout`. If the
   * cache was closed, `waitedMs` is `undefined`.
   *
   * An aborted read is rejected immediately, but this callback still runs only when the cache catches up or the timeout
   * expires, because kube-apiserver keeps waiting after a client disconnects.
   */
  readonly onDone?: (waitedMs: number | undefined) => void
}

interface Waiter {
  /** The resourceVersion to wait for, or `Infinity` if it exceeds the largest safe integer. */
  readonly version: number
  readonly requested: bigint | number
  readonly started: number
  /** Arrival order, which breaks ties between waiters for the same version. */
  readonly order: number
  readonly resolve: (waitedMs: number) => void
  readonly reject: (error: Error) => void
  heapIndex: number
  older: Waiter | undefined
  newer: Waiter | undefined
  signal: AbortSignal | undefined
  onAbort: (() => void) | undefined
}

/** How many waiting reads are resumed per event loop turn. A read takes about 20 µs, so a batch takes about 5 ms. */
const RELEASE_BATCH_SIZE = 256

/** Releases waiters in batches, one per event loop turn, so that other requests are served in between. */
class BatchedRelease {
  #count = 0
  #lastBatch = firstBatch

  add(release: () => void): void {
    if (this.#count++ < RELEASE_BATCH_SIZE) return release()
    if (this.#count % RELEASE_BATCH_SIZE === 1) this.#lastBatch = this.#lastBatch.then(yieldMacrotask)
    void this.#lastBatch.then(release)
  }
}

const firstBatch = Promise.resolve()

/**
 * Blocks reads until the cache reaches their resourceVersion
 * (`pkg/storage/cacher/watch_cache.go: waitUntilFreshLocked`).
 *
 * A min-heap orders the waiters by version, so an event wakes only the waiters that it satisfies. A linked list orders
 * them by arrival. All waiters have the same timeout, so the oldest always expires first, and one timer is enough.
 */
export class Freshness {
  readonly #clock: Clock
  readonly #timeout: number
  readonly #onWait: (() => void) | undefined
  readonly #onDone: ((waitedMs: number | undefined) => void) | undefined
  readonly #heap: Waiter[] = []
  #current = 0
  #order = 0
  #oldest: Waiter | undefined
  #newest: Waiter | undefined
  #timer: TimerHandle | undefined
  #closed: (() => Error) | undefined

  constructor(options: FreshnessOptions) {
    this.#clock = options.clock
    this.#timeout = options.blockTimeout ?? blockTimeout
    this.#onWait = options.onWait
    this.#onDone = options.onDone
  }

  /** The resourceVersion that the cache has reached. */
  get current(): number {
    return this.#current
  }

  /** The number of waiting reads. */
  get waiting(): number {
    return this.#heap.length
  }

  /**
   * Waits until the cache reaches `version`, and resolves with the milliseconds waited. Returns `undefined` if the cache
   * has already reached it. The cache can advance during any `await`, so the caller must read its objects and its
   * resourceVersion in one synchronous step.
   *
   * Rejects with 504 "Too large resource version" on timeout, with the signal's reason on abort, or with the error
   * passed to {@link Freshness.close}.
   */
  waitUntilFresh(version: bigint | number, signal?: AbortSignal): Promise<number> | undefined {
    if (version <= this.#current) return undefined
    if (this.#closed !== undefined) return Promise.reject(this.#closed())
    if (signal?.aborted) return Promise.reject(signal.reason as Error)
    return new Promise((resolve, reject) => {
      this.#add({
        version: typeof version === 'number' ? version : version > maxSafe ? Infinity : Number(version),
        requested: version,
        started: monotonicNow(this.#clock),
        order: this.#order++,
        resolve,
        reject,
        heapIndex: -1,
        older: undefined,
        newer: undefined,
        signal,
        onAbort: undefined,
      })
    })
  }

  /**
   * Sets the cache's current version, and resumes every read whose version has now been reached, lowest version first.
   */
  advance(version: number): void {
    this.#current = version
    if (this.#heap.length === 0 || this.#heap[0]!.version > version) return
    const now = monotonicNow(this.#clock)
    const batches = new BatchedRelease()
    do {
      const waiter = this.#heap[0]!
      this.#remove(waiter)
      const waited = now - waiter.started
      this.#onDone?.(waited)
      batches.add(() => waiter.resolve(waited))
    } while (this.#heap.length > 0 && this.#heap[0]!.version <= version)
  }

  /** Rejects all waiting reads with `reason`. Later reads that would have to wait are rejected too. Idempotent. */
  close(reason: Error | (() => Error)): void {
    const newError = typeof reason === 'function' ? reason : (): Error => reason
    this.#closed ??= newError
    if (this.#oldest === undefined) return
    const error = newError()
    while (this.#oldest !== undefined) {
      const waiter = this.#oldest
      this.#remove(waiter)
      this.#onDone?.(undefined)
      waiter.reject(error)
    }
  }

  #add(waiter: Waiter): void {
    waiter.older = this.#newest
    if (this.#newest === undefined) this.#oldest = waiter
    else this.#newest.newer = waiter
    this.#newest = waiter

    waiter.heapIndex = this.#heap.length
    this.#heap.push(waiter)
    this.#siftUp(waiter)

    if (waiter.signal !== undefined) {
      waiter.onAbort = () => {
        waiter.reject(waiter.signal!.reason as Error)
      }
      waiter.signal.addEventListener('abort', waiter.onAbort, { once: true })
    }
    if (this.#timer === undefined) this.#arm(this.#timeout)
    // Call `onWait` last. It may request a progress notification, which can release this waiter synchronously.
    this.#onWait?.()
  }

  #remove(waiter: Waiter): void {
    if (waiter.onAbort !== undefined) waiter.signal!.removeEventListener('abort', waiter.onAbort)

    if (waiter.older === undefined) this.#oldest = waiter.newer
    else waiter.older.newer = waiter.newer
    if (waiter.newer === undefined) this.#newest = waiter.older
    else waiter.newer.older = waiter.older
    waiter.older = waiter.newer = undefined

    const last = this.#heap.pop()!
    if (last !== waiter) {
      last.heapIndex = waiter.heapIndex
      this.#heap[last.heapIndex] = last
      this.#siftUp(last)
      this.#siftDown(last)
    }
    waiter.heapIndex = -1

    if (this.#heap.length === 0 && this.#timer !== undefined) {
      this.#clock.clearTimeout(this.#timer)
      this.#timer = undefined
    }
  }

  #arm(ms: number): void {
    this.#timer = this.#clock.setTimeout(() => this.#expire(), ms)
  }

  /** Rejects the waiters that have timed out. Timers can fire early, so each deadline is checked against the clock. */
  #expire(): void {
    this.#timer = undefined
    const now = monotonicNow(this.#clock)
    const batches = new BatchedRelease()
    let error: StatusError | undefined
    let requested: bigint | number | undefined
    while (this.#oldest !== undefined) {
      const waiter = this.#oldest
      const waited = now - waiter.started
      if (waited < this.#timeout) {
        this.#arm(this.#timeout - waited)
        return
      }
      this.#remove(waiter)
      // On a real server, a wait that times out is always measured as slightly longer than the timeout. A fake clock
      // measures exactly the timeout, so report at least 0.1 ms more to get the same metrics.
      this.#onDone?.(Math.max(waited, this.#timeout + 0.1))
      if (error === undefined || requested !== waiter.requested) {
        // Errors are expensive to create, so consecutive waiters for the same version share one.
        requested = waiter.requested
        error = newTooLargeResourceVersionError(requested, this.#current, resourceVersionTooHighRetrySeconds)
      }
      const reason = error
      batches.add(() => waiter.reject(reason))
    }
  }

  #siftUp(waiter: Waiter): void {
    const heap = this.#heap
    let index = waiter.heapIndex
    while (index > 0) {
      const parentIndex = (index - 1) >> 1
      const parent = heap[parentIndex]!
      if (!before(waiter, parent)) break
      heap[index] = parent
      parent.heapIndex = index
      index = parentIndex
    }
    heap[index] = waiter
    waiter.heapIndex = index
  }

  #siftDown(waiter: Waiter): void {
    const heap = this.#heap
    const length = heap.length
    let index = waiter.heapIndex
    for (;;) {
      let childIndex = 2 * index + 1
      if (childIndex >= length) break
      if (childIndex + 1 < length && before(heap[childIndex + 1]!, heap[childIndex]!)) childIndex++
      const child = heap[childIndex]!
      if (!before(child, waiter)) break
      heap[index] = child
      child.heapIndex = index
      index = childIndex
    }
    heap[index] = waiter
    waiter.heapIndex = index
  }
}

const maxSafe = BigInt(Number.MAX_SAFE_INTEGER)

function before(a: Waiter, b: Waiter): boolean {
  return a.version < b.version || (a.version === b.version && a.order < b.order)
}
