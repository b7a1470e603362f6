import { setBackgroundTimer, type Clock, type TimerHandle } from '../lib/timers.ts'
import { SelectionPredicate } from '../storage/selection-predicate.ts'
import type { KubeObject } from '../apimachinery/types.ts'
import type { CacherMetrics } from '../cacher/metrics.ts'
import type { ListOptions, ListResult } from '../storage/storage.ts'
import { Fnv64 } from '../apimachinery/fnv.ts'

/**
 * The interval between consistency checks, in milliseconds (`pkg/storage/cacher/consistency/checker.go: CheckPeriod`).
 * Up to 50% jitter is added.
 */
export const consistencyCheckPeriod = 300_000

/** The page size of the storage list (`checker.go: checkerListPageSize`). */
const pageSize = 10_000

export interface Lister<T extends KubeObject = KubeObject> {
  getList(key: string, options: ListOptions): Promise<ListResult<T>>
}

/** The part of the cacher that the consistency checker uses. */
interface CheckedCache<T extends KubeObject = KubeObject> extends Lister<T> {
  readonly ready: { readonly isReady: boolean }
  markConsistent(consistent: boolean): void
}

/** Options of {@link ConsistencyChecker}. */
export interface ConsistencyCheckerOptions<T extends KubeObject = KubeObject> {
  readonly clock: Clock
  readonly cacher: CheckedCache<T>
  readonly storage: Lister<T>
  readonly resourcePrefix: string
  readonly metrics: Pick<CacherMetrics, 'consistencyCheck'>
  readonly random?: (() => number) | undefined
  /** Called when the cache differs from storage, or when the check itself fails. */
  readonly onInconsistency?: ((error: Error) => void) | undefined
}

/** The result of a consistency check. */
export interface ConsistencyDigest {
  readonly resourceVersion: string
  readonly cacheDigest: string
  readonly storageDigest: string
  /** The first difference between the cache and storage, if any. */
  readonly difference: ConsistencyDifference | undefined
}

/**
 * The first position at which the cache's list and the storage's list differ. An item is `undefined` if its list ends
 * before that position.
 */
export interface ConsistencyDifference {
  readonly index: number
  readonly cached: string | undefined
  readonly stored: string | undefined
}

/**
 * Periodically compares the cache with storage, and disables the cache's snapshots if they differ
 * (`pkg/storage/cacher/consistency/checker.go`, feature gate DetectCacheInconsistency).
 */
export class ConsistencyChecker<T extends KubeObject = KubeObject> {
  readonly #options: ConsistencyCheckerOptions<T>
  /** Cancels a running check's list requests when `stop()` is called. */
  #abort: AbortController | undefined
  #timer: TimerHandle
  #stopped = false

  constructor(options: ConsistencyCheckerOptions<T>) {
    this.#options = options
    this.#schedule()
  }

  /** Stops checking. Idempotent. */
  stop(): void {
    this.#stopped = true
    this.#options.clock.clearTimeout(this.#timer)
    this.#abort?.abort(new Error('the consistency checker is stopped'))
  }

  /** Runs one check, records the result, and enables or disables snapshots accordingly. */
  async check(): Promise<void> {
    const { cacher, metrics, onInconsistency } = this.#options
    let digest
    try {
      digest = await this.calculateDigests()
    } catch (error) {
      if (this.#stopped) return
      metrics.consistencyCheck('error')
      onInconsistency?.(error as Error)
      return
    }
    const consistent = digest.cacheDigest === digest.storageDigest
    metrics.consistencyCheck(consistent ? 'success' : 'failure')
    cacher.markConsistent(consistent)
    if (consistent) return
    const { index, cached = 'nothing', stored = 'nothing' } = digest.difference!
    onInconsistency?.(
      new Error(
        `the cache differs from its storage at resource version ${digest.resourceVersion}: item ${index} is ${cached} in the cache and ${stored} in the storage`,
      ),
    )
  }

  /** Lists and hashes the cache and storage. Throws if the cache is not ready or the two resourceVersions differ. */
  async calculateDigests(): Promise<ConsistencyDigest> {
    const { cacher, storage } = this.#options
    if (!cacher.ready.isReady) throw new Error('cache is not ready')
    const cached = await this.#identities(cacher, '0', 0)
    const stored = await this.#identities(storage, cached.resourceVersion, pageSize)
    if (cached.resourceVersion !== stored.resourceVersion) {
      throw new Error(
        `etcd returned different resource version then expected, cache: "${cached.resourceVersion}", etcd: "${stored.resourceVersion}"`,
      )
    }
    return {
      resourceVersion: cached.resourceVersion,
      cacheDigest: digestOf(cached.items),
      storageDigest: digestOf(stored.items),
      difference: firstDifference(cached.items, stored.items),
    }
  }

  async #identities(
    lister: Lister<T>,
    resourceVersion: string,
    limit: number,
  ): Promise<{ items: string[]; resourceVersion: string }> {
    const items: string[] = []
    this.#abort ??= new AbortController()
    let options: ListOptions = {
      resourceVersion,
      resourceVersionMatch: resourceVersion === '0' ? 'NotOlderThan' : 'Exact',
      predicate: new SelectionPredicate({ limit }),
      recursive: true,
      signal: this.#abort.signal,
    }
    for (;;) {
      const page = await lister.getList(this.#options.resourcePrefix, options)
      for (const { object } of page.items) {
        const { namespace = '', name = '', resourceVersion: version = '' } = object.metadata
        items.push(`${namespace}/${name}/${version}`)
      }
      if (page.continue === '') return { items, resourceVersion: page.resourceVersion }
      // Later pages must not set a resourceVersion. The continue token already contains the version, and storage
      // rejects a request that has both.
      const predicate = new SelectionPredicate({ limit, continue: page.continue })
      options = { ...options, resourceVersion: '', resourceVersionMatch: '', predicate }
    }
  }

  #schedule(): void {
    const { clock, random = Math.random } = this.#options
    const check = async (): Promise<void> => {
      await this.check()
      if (!this.#stopped) this.#schedule()
    }
    this.#timer = setBackgroundTimer(clock, () => void check(), consistencyCheckPeriod * (1 + 0.5 * random()))
  }
}

function digestOf(items: readonly string[]): string {
  const hash = new Fnv64()
  for (const item of items) hash.write(item)
  return hash.toString()
}

function firstDifference(cached: readonly string[], stored: readonly string[]): ConsistencyDifference | undefined {
  const length = Math.max(cached.length, stored.length)
  for (let index = 0; index < length; index++) {
    if (cached[index] !== stored[index]) return { index, cached: cached[index], stored: stored[index] }
  }
  return undefined
}
