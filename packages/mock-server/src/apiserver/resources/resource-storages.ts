import {
  CacheDelegator,
  createResourceStorage,
  fieldIndex,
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
import { attributesOf } from './selectable-attributes.ts'
import type { Resource } from './resource.ts'

/** What {@link ResourceStorages} are built on. */
export interface ResourceStoragesOptions {
  readonly kv: KV
  readonly clock: Clock
  readonly housekeepingClock?: Clock
  readonly metrics: MetricsRegistry
  readonly featureGates: FeatureGates
  readonly tuning: CacherTuning | undefined
  /** A number from 0 to 1, for jitter. Default: by chance. */
  readonly random?: (() => number) | undefined
  /** Makes objects of what is stored of a resource. */
  readonly decoderOf: (resource: Resource) => ObjectDecoder
  /** Knows what is compacted in the KV. */
  readonly compactor: { compactRevision(): number }
  /** What caches know of resources that nobody has asked for yet; only where that can be told. */
  readonly idle?: ((resource: Resource) => StorageBeginning) | undefined
}

/** The storages of one server, one per kind of object, with their caches. */
export class ResourceStorages {
  readonly #options: ResourceStoragesOptions
  readonly #storages = new Map<string, ResourceStorage>()
  /** Resolves when a cache has its first state, or has failed to get one: whoever reads is then told why. */
  readonly #starting = new Map<string, Promise<void>>()
  /** Out of use, but not ended yet. */
  readonly #retired = new Set<ResourceStorage>()
  /** Resources whose caches are as if they had begun with the others, by storage key. */
  readonly #idle = new Map<string, Resource>()
  #closed = false

  /**
   * @param resources those whose caches begin now; others begin when they are first asked for. With
   *   {@link ResourceStoragesOptions.idle} these, too, are made only then, and nobody can tell the difference
   */
  constructor(options: ResourceStoragesOptions, resources: Iterable<Resource>) {
    this.#options = options
    for (const resource of resources) {
      if (!resource.verbs.includes('watch')) continue
      if (options.idle === undefined) this.of(resource)
      else if (!this.#storages.has(resource.storageKey)) this.#idle.set(resource.storageKey, resource)
    }
  }

  /** Makes the caches that nobody has asked for: now somebody looks at all of them, or is about to hold them back. */
  beginAll(): void {
    for (const resource of this.#idle.values()) this.of(resource)
  }

  /** The storage of a resource; versions and groups that share their objects share it. */
  of(resource: Resource): Storage {
    let made = this.#storages.get(resource.storageKey)
    if (made === undefined) {
      if (this.#closed) throw new Error('the server is closed')
      let fail = (): void => undefined
      const failed = new Promise<void>((resolve) => (fail = resolve))
      const beginning = this.#idle.delete(resource.storageKey) ? this.#options.idle?.(resource) : undefined
      made = this.#make(resource, beginning, () => fail())
      this.#storages.set(resource.storageKey, made)
      const started = Promise.race([made.ready(), failed]).finally(() => {
        if (this.#starting.get(resource.storageKey) === started) this.#starting.delete(resource.storageKey)
      })
      // One that is closed before it is ready has nobody to tell.
      started.catch(() => undefined)
      this.#starting.set(resource.storageKey, started)
    }
    return made.storage
  }

  /** Waits for the cache of a resource that has only now begun: nobody is told to come back for that. */
  starting(resource: Resource): Promise<void> | undefined {
    this.of(resource)
    return this.#starting.get(resource.storageKey)
  }

  /** Takes a storage out of use; the function returned ends it, with its watches. */
  retire(storageKey: string): (() => Promise<void>) | undefined {
    const made = this.#storages.get(storageKey)
    if (made === undefined) return undefined
    this.#storages.delete(storageKey)
    this.#retired.add(made)
    return async () => {
      this.#retired.delete(made)
      await made.close()
    }
  }

  /** Resolves when every cache has its first state, or has failed to get one; rejects when they are closed. */
  async started(): Promise<void> {
    await Promise.all(this.#starting.values())
  }

  /** Lets every cache drop the past states that the storage has compacted. */
  followCompaction(): void {
    for (const made of this.#storages.values()) made.followCompaction()
  }

  /** The caches in use, by storage key. */
  caches(): Map<string, CacherState> {
    this.beginAll()
    const out = new Map<string, CacherState>()
    for (const [key, made] of this.#storages) {
      const state = made.state()
      if (state !== undefined) out.set(key, state)
    }
    return out
  }

  /** The resourceVersion that a resource's cache has reached, if it has one. */
  resourceVersionOf({ storageKey }: Resource): number | undefined {
    return this.#storages.get(storageKey)?.state()?.resourceVersion
  }

  /**
   * Reports a revision that changed no object to the caches. Otherwise, that revision would make consistent reads wait
   * for a frozen or lagging cache that has missed nothing.
   */
  skipRevision(revision: number): void {
    for (const { storage } of this.#storages.values()) {
      if (storage instanceof CacheDelegator) storage.cacher.watchCache.skipRevision(revision)
    }
  }

  /** The resourceVersion each of them has reached. */
  resourceVersions(): Record<string, number> {
    return Object.fromEntries([...this.caches()].map(([key, { resourceVersion }]) => [key, resourceVersion]))
  }

  /**
   * Has those caches forget what they know that have heard of more than `revision`; resolves when they are filled anew
   * from the storage.
   */
  async restartBeyond(revision: number): Promise<void> {
    const ahead = [...this.#storages.values()].filter((made) => (made.state()?.resourceVersion ?? 0) > revision)
    for (const made of ahead) made.restart()
    await Promise.all(ahead.map((made) => made.ready()))
  }

  /** Refills one cache from storage after `delayMs`; resolves when it is ready. */
  async restart(resource: Resource, delayMs = 0): Promise<void> {
    this.of(resource)
    const made = this.#storages.get(resource.storageKey)!
    made.restart({ delayMs })
    await made.ready().catch((error: unknown) => {
      // Whoever has closed all caches begins them anew.
      if (!this.#closed) throw error
    })
  }

  async close(): Promise<void> {
    this.#closed = true
    this.#idle.clear()
    await Promise.all([...this.#storages.values(), ...this.#retired].map((made) => made.close()))
    this.#retired.clear()
    this.#storages.clear()
  }

  #make(resource: Resource, beginning: StorageBeginning | undefined, onError: () => void): ResourceStorage {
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
