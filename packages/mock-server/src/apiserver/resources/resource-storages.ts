import {
  CacheDelegator,
  createResourceStorage,
  type CacherState,
  type CacherTuning,
  type Clock,
  type FeatureGates,
  type KubeObject,
  type KV,
  type MetricsRegistry,
  type ObjectDecoder,
  type ResourceStorage,
  type Storage,
  type StorageBeginning,
} from '@freshread/core'
import { fieldIndex } from '@freshread/core/apiserver'
import { attributesOf } from './selectable-attributes.ts'
import type { Resource } from './resource.ts'

export interface ResourceStoragesOptions {
  readonly kv: KV
  readonly clock: Clock
  readonly housekeepingClock?: Clock
  readonly metrics: MetricsRegistry
  readonly featureGates: FeatureGates
  readonly tuning: CacherTuning | undefined
  /** Returns a number from 0 to 1, for jitter. Default: random. */
  readonly random?: (() => number) | undefined
  /** Returns the decoder for a resource's stored values. */
  readonly decoderOf: (resource: Resource) => ObjectDecoder
  /** Reports the revision up to which the KV has been compacted. */
  readonly compactor: { compactRevision(): number }
  /**
   * If set, each cache is created on first use, and this function returns the cache's initial state. By default, the
   * caches of the resources passed to the constructor are created immediately.
   */
  readonly idle?: ((resource: Resource) => StorageBeginning) | undefined
}

/** A server's storages and their watch caches, one per storage key. */
export class ResourceStorages {
  readonly #options: ResourceStoragesOptions
  readonly #storages = new Map<string, ResourceStorage>()
  /**
   * The caches that are starting, by storage key. Each promise resolves when the cache's first list succeeds or fails.
   * After a failure, reads report the error.
   */
  readonly #starting = new Map<string, Promise<void>>()
  /** Storages that are no longer used but not yet closed. */
  readonly #retired = new Set<ResourceStorage>()
  /**
   * The resources whose caches will be created lazily, by storage key. Once created, such a cache behaves as if it had
   * started with the server.
   */
  readonly #idle = new Map<string, Resource>()
  #closed = false

  /**
   * @param resources the resources whose caches start with the server. The caches of other resources start on first use.
   *   If {@link ResourceStoragesOptions.idle} is set, the caches of `resources` are also created on first use, but they
   *   behave as if they had started with the server
   */
  constructor(options: ResourceStoragesOptions, resources: Iterable<Resource>) {
    this.#options = options
    for (const resource of resources) {
      if (!resource.verbs.includes('watch')) continue
      if (options.idle === undefined) this.of(resource)
      else if (!this.#storages.has(resource.storageKey)) this.#idle.set(resource.storageKey, resource)
    }
  }

  /** Creates every lazy cache that does not exist yet. Call it before an operation that inspects or delays all caches. */
  startAll(): void {
    for (const resource of this.#idle.values()) this.of(resource)
  }

  /** Returns a resource's storage, and creates it on first use. Resources with the same storage key share it. */
  of(resource: Resource): Storage {
    let entry = this.#storages.get(resource.storageKey)
    if (entry === undefined) {
      if (this.#closed) throw new Error('the server is closed')
      let fail = (): void => undefined
      const failed = new Promise<void>((resolve) => (fail = resolve))
      const beginning = this.#idle.delete(resource.storageKey) ? this.#options.idle?.(resource) : undefined
      entry = this.#create(resource, beginning, () => fail())
      this.#storages.set(resource.storageKey, entry)
      const started = Promise.race([entry.ready(), failed]).finally(() => {
        // Leak detectors report a promise that never settles.
        fail()
        if (this.#starting.get(resource.storageKey) === started) this.#starting.delete(resource.storageKey)
      })
      // Avoid an unhandled rejection if the storage is closed before it is ready.
      started.catch(() => undefined)
      this.#starting.set(resource.storageKey, started)
    }
    return entry.storage
  }

  /**
   * If a resource's cache is still starting, returns a promise that resolves when the first list succeeds or fails. A
   * request can await it to avoid being rejected by a cache that is not ready.
   */
  starting(resource: Resource): Promise<void> | undefined {
    this.of(resource)
    return this.#starting.get(resource.storageKey)
  }

  /** Takes a storage out of use, but leaves it open. Returns a function that closes the storage and ends its watches. */
  retire(storageKey: string): (() => Promise<void>) | undefined {
    const entry = this.#storages.get(storageKey)
    if (entry === undefined) return undefined
    this.#storages.delete(storageKey)
    this.#retired.add(entry)
    return async () => {
      this.#retired.delete(entry)
      await entry.close()
    }
  }

  /** Resolves when every cache's first list has succeeded or failed. Rejects if a cache is closed first. */
  async started(): Promise<void> {
    await Promise.all(this.#starting.values())
  }

  /** Makes every cache drop its snapshots of compacted revisions. */
  followCompaction(): void {
    for (const entry of this.#storages.values()) entry.followCompaction()
  }

  /** The caches in use, by storage key. */
  caches(): Map<string, CacherState> {
    this.startAll()
    const out = new Map<string, CacherState>()
    for (const [key, entry] of this.#storages) {
      const state = entry.state()
      if (state !== undefined) out.set(key, state)
    }
    return out
  }

  /** The resourceVersion that a resource's cache has reached, or `undefined` if the resource has no running cache. */
  resourceVersionOf({ storageKey }: Resource): number | undefined {
    return this.#storages.get(storageKey)?.state()?.resourceVersion
  }

  /**
   * Notifies the caches that no object changed at `revision`. Otherwise, a consistent read would wait for a frozen or
   * lagging cache to reach that revision, even though the cache already has the latest objects.
   */
  skipRevision(revision: number): void {
    for (const { storage } of this.#storages.values()) {
      if (storage instanceof CacheDelegator) storage.cacher.watchCache.skipRevision(revision)
    }
  }

  /** The resourceVersion of each cache, by storage key. */
  resourceVersions(): Record<string, number> {
    return Object.fromEntries([...this.caches()].map(([key, { resourceVersion }]) => [key, resourceVersion]))
  }

  /** Restarts every cache that is ahead of `revision`. Resolves when they have been refilled from storage. */
  async restartBeyond(revision: number): Promise<void> {
    const ahead = [...this.#storages.values()].filter((entry) => (entry.state()?.resourceVersion ?? 0) > revision)
    for (const entry of ahead) entry.restart()
    await Promise.all(ahead.map((entry) => entry.ready()))
  }

  /** Refills one cache from storage after `delayMs`; resolves when it is ready. */
  async restart(resource: Resource, delayMs = 0): Promise<void> {
    this.of(resource)
    const entry = this.#storages.get(resource.storageKey)!
    entry.restart({ delayMs })
    await entry.ready().catch((error: unknown) => {
      // If `close()` was called during the restart, ignore the error. The caller of `close()` creates new caches anyway.
      if (!this.#closed) throw error
    })
  }

  async close(): Promise<void> {
    this.#closed = true
    this.#idle.clear()
    await Promise.all([...this.#storages.values(), ...this.#retired].map((entry) => entry.close()))
    this.#retired.clear()
    this.#storages.clear()
  }

  #create(resource: Resource, beginning: StorageBeginning | undefined, onError: () => void): ResourceStorage {
    const [field] = resource.strategy.indexedFields ?? []
    const getAttributes = attributesOf(resource)
    const value = (object: KubeObject): string =>
      field === undefined ? '' : (getAttributes(object).fields[field] ?? '')
    const { decoderOf, idle: _idle, ...options } = this.#options
    return createResourceStorage({
      ...options,
      decode: decoderOf(resource),
      rewriteDecoded: true,
      beginning,
      onError,
      groupResource: { group: resource.group, resource: resource.resource },
      resourcePrefix: resource.storagePrefix,
      namespaced: resource.namespaced,
      watchCache: resource.strategy.watchCache !== false,
      getAttributes,
      ...(field !== undefined && {
        indexers: { [fieldIndex(field)]: (object: KubeObject) => [value(object)] },
        trigger: { field, value },
      }),
    })
  }
}
