import {
  Compactor,
  delay,
  KVError,
  MemoryKV,
  MetricsRegistry,
  systemClock,
  type CacherTuning,
  type Clock,
  type FeatureGates,
  type KubeObject,
  type KV,
  type MemoryKVSnapshot,
  type ObjectDecoder,
  type StorageBeginning,
} from '@freshread/core'
import {
  messageOf,
  prefixEnd,
  requestMetrics,
  watchMetrics,
  type RequestMetrics,
  type WatchMetrics,
} from '@freshread/core/apiserver'
import { LaggedKV } from '@freshread/core/testing'
import { KeyFollower } from './controllers/key-follower.ts'
import { SharedTimerClock } from './shared-timer-clock.ts'
import type { MutableRegistry } from '../apiserver/resources/mutable-registry.ts'
import { ResourceStorages, type ResourceStoragesOptions } from '../apiserver/resources/resource-storages.ts'
import type { Resource } from '../apiserver/resources/resource.ts'
import { uncheckedKeyOf, keyRootOf } from '../apiserver/resources/storage-key.ts'
import { isPathSegmentName } from '../lib/validation/names.ts'
import { storedObjectDecoder } from '../apiserver/storage/stored-decoder.ts'
import type { CacheBacklog } from '../apiserver/request/scope.ts'
import { storagePrefixOf } from '../control/cache-status.ts'
import { advanceRevision, ExpiredVersions, REVISION_PREFIX } from '../apiserver/resources/expired-versions.ts'
import { withStorageTimeout } from '../control/storage-timeout.ts'
import { printWarning } from '../lib/terminal.ts'

/** Follows objects as they are stored. */
export interface Follower {
  /** Resolves when it knows what the storage holds. */
  start(kv: KV): Promise<void>
  /** Forgets everything and follows nothing. Idempotent. */
  stop(): void
}

/** What a {@link Backend} is made of. */
export interface BackendOptions {
  readonly clock: Clock
  readonly featureGates: FeatureGates
  /** Constants of the caches. */
  readonly tuning: CacherTuning | undefined
  readonly registry: MutableRegistry
  /** Stores the initial objects, at the start and after each reset. */
  readonly bootstrap: (kv: KV) => Promise<void>
  /** Someone else's storage, which is left open in the end. Default: one of its own in memory. */
  readonly storage: KV | undefined
  /** Returns the first revision of a new storage of its own, given the highest revision used so far (or 0). */
  readonly nextRevision: (highest: number) => number
  /** A number from 0 to 1 for the times of caches. Default: by chance. */
  readonly jitter: (() => number) | undefined
  /** What the server keeps in step with the storage, as its caches hear of it: each begins when the storage is ready. */
  readonly followers: readonly Follower[]
  /** Runs when a reset begins to empty the storage. */
  readonly onReset: () => void
}

/** The most that the storage, and each cache, keeps of replaced and deleted objects. */
const DEFAULT_HISTORY_BYTES = 32 * 1024 * 1024

/** Milliseconds before a storage that could not be reached is tried again. */
const RETRY_MS = 1000

/** How a {@link Backend} starts again. */
export interface RestartOptions {
  /** What the storage goes back to before the caches begin. Only for a storage in memory. */
  readonly snapshot?: MemoryKVSnapshot | undefined
  /** Storage keys of the resources whose caches begin at once, the others when they are asked for. Default: all. */
  readonly caches?: ReadonlySet<string> | undefined
}

/** What begins anew when the storage does. */
interface Generation {
  readonly kv: KV
  readonly lagged: LaggedKV
  compactor: Compactor
  storages: ResourceStorages
  ready: Promise<void>
}

/** What a server has below its verbs: the storage, the caches over it, and their start, restart and end. */
export class Backend {
  readonly expiredVersions: ExpiredVersions = new ExpiredVersions((resource) =>
    this.storages.resourceVersionOf(resource),
  )
  readonly #options: BackendOptions
  readonly #housekeepingClock: Clock
  /** Follows the revisions that any server on this storage creates in {@link expireVersions}. */
  readonly #emptyRevisions: KeyFollower
  #metrics = new MetricsRegistry()
  #watchMetrics = watchMetrics(this.#metrics)
  #requestMetrics = requestMetrics(this.#metrics)
  #current: Generation
  #initialRevision = 1
  #readyRevision = 0
  #revisionBeforeRestore = 0
  #isReady = false
  #rebuilding: Promise<void> | undefined
  readonly #ended = new AbortController()
  #closing: Promise<void> | undefined

  constructor(options: BackendOptions) {
    this.#options = options
    // Only caches over the server's own storage start lazily, and only an injected clock counts its timers.
    const { clock } = options
    this.#housekeepingClock = this.ownsStorage && clock !== systemClock ? new SharedTimerClock(clock) : clock
    this.#emptyRevisions = new KeyFollower(clock, REVISION_PREFIX, (changes) => {
      for (const { revision, value } of changes) if (value !== undefined) this.storages.skipRevision(revision)
    })
    this.#current = this.#start(options.storage ?? this.#createStorage(0))
  }

  /** Whether requests need not wait for {@link ready}. */
  get isReady(): boolean {
    return this.#isReady
  }

  /** Whether nobody else has the storage, and it lies in memory. */
  get ownsStorage(): boolean {
    return this.#options.storage === undefined
  }

  get kv(): KV {
    return this.#current.kv
  }

  /** The same, as the caches see it: all of them are there to be held back. */
  get lagged(): LaggedKV {
    this.#current.storages.startAll()
    return this.#current.lagged
  }

  get initialRevision(): number {
    return this.#initialRevision
  }

  /** The revision up to which only the server itself has written; 0 for an external or restored storage. */
  get readyRevision(): number {
    return this.#readyRevision
  }

  /** The highest revision that a client can have seen; 0 for an external storage. */
  get highestRevision(): number {
    return this.ownsStorage ? Math.max(this.#revisionBeforeRestore, (this.kv as MemoryKV).revision) : 0
  }

  cacheBacklog(resource: Resource): CacheBacklog | undefined {
    const remaining = this.#current.lagged.backlog(storagePrefixOf(resource))
    return remaining && { remaining, decode: storedObjectDecoder(resource, this.#options.registry) }
  }

  get storages(): ResourceStorages {
    return this.#current.storages
  }

  get metrics(): MetricsRegistry {
    return this.#metrics
  }

  get watchMetrics(): WatchMetrics {
    return this.#watchMetrics
  }

  get requestMetrics(): RequestMetrics {
    return this.#requestMetrics
  }

  ready(): Promise<void> {
    return this.#rebuilding ?? this.#current.ready
  }

  /** An object as it is in the storage. */
  async lookup(group: string, resource: string, namespace: string, name: string): Promise<KubeObject | undefined> {
    const found = this.#options.registry.preferred(group, resource)
    // A name that is none is in no storage.
    if (found === undefined || name === '' || isPathSegmentName(name).length > 0) return undefined
    const stored = await this.storages
      .of(found)
      .get(uncheckedKeyOf(found, namespace, name), { ignoreNotFound: true, skipCacheWait: true })
    return stored?.object
  }

  /** All objects of a resource, or of one namespace, as they are in the storage. */
  async lookupAll(group: string, resource: string, namespace: string): Promise<readonly KubeObject[]> {
    const found = this.#options.registry.preferred(group, resource)
    return found === undefined ? [] : this.listStored(found, namespace)
  }

  /** Objects straight from the storage, whatever the cache knows. */
  async listStored(resource: Resource, namespace: string): Promise<readonly KubeObject[]> {
    const start = `/registry${keyRootOf(resource, namespace)}/`
    const { kvs } = await this.kv.range({ start, end: prefixEnd(start) })
    const decode = storedObjectDecoder(resource, this.#options.registry)
    return kvs.map(({ value, modRevision }) => {
      const object = decode(value)
      return { ...object, metadata: { ...object.metadata, resourceVersion: String(modRevision) } }
    })
  }

  /** How many objects {@link listStored} would give, without looking at them. */
  async countStored(resource: Resource, namespace: string): Promise<number> {
    const start = `/registry${keyRootOf(resource, namespace)}/`
    const { count } = await this.kv.range({ start, end: prefixEnd(start), countOnly: true })
    return count
  }

  /** Compacts the storage as the server itself does now and then: its caches drop what they cannot serve any more. */
  async compact(revision: number): Promise<void> {
    await this.#current.compactor.compact(revision)
    this.storages.followCompaction()
  }

  /** Expires all versions of the selected resources so far. Requests wait until a newer version exists. */
  expireVersions(isSelected: (resource: Resource) => boolean = () => true): void {
    void this.#rebuild(async () => {
      const { clock, registry } = this.#options
      const { kv, storages } = this.#current
      try {
        await withStorageTimeout(clock, async (signal) => {
          const revision = await advanceRevision(kv, signal)
          for (const resource of registry.all().filter(isSelected))
            this.expiredVersions.expireBefore(resource, revision)
          // The follower may receive it only after the next request.
          storages.skipRevision(revision)
          // Lists with resourceVersion=0 should return the new version too.
          if (kv.supportsProgress) await kv.requestProgress()
        })
      } catch (error) {
        if (this.#ended.signal.aborted) return
        printWarning(
          `dropWatches: earlier versions may not have expired (${messageOf(error)}). Check the storage, and call it again.`,
        )
      }
    })
  }

  /** Builds the caches anew from the storage, as a server that is started again does. */
  restart({ snapshot, caches }: RestartOptions = {}): Promise<void> {
    return this.#rebuild(async () => {
      const current = this.#current
      this.#revisionBeforeRestore = this.highestRevision
      if (snapshot !== undefined) {
        // First, because it throws for an invalid snapshot.
        const kv = current.kv as MemoryKV
        kv.restore(snapshot)
        this.#readyRevision = 0
        this.expiredVersions.clear()
      }
      await current.storages.close()
      current.compactor.close()
      // With an external storage, close() does not wait for a restart, whose timers would then never stop.
      if (this.#isAbandoned) return
      current.compactor = new Compactor({ kv: current.kv, clock: this.#housekeepingClock })
      this.#forgetDefinitions()
      current.storages = this.#newStorages(current.lagged, current.compactor, { caches })
      await current.storages.started()
      if (!this.#isAbandoned) await this.#follow(current.lagged)
    })
  }

  /**
   * Takes a storage in memory back to a snapshot as if nothing had happened since: caches that have heard of nothing go
   * on as they are. Answers false, and leaves everything to {@link restart}, when more than caches would notice.
   *
   * @param replica has caches over the same storage
   */
  async rewind(snapshot: MemoryKVSnapshot, replica?: Backend): Promise<boolean> {
    // Their watches end at once, and what they list is stored by then.
    const restarted = [this, replica].map((backend) => backend?.storages.restartBeyond(snapshot.revision))
    const rewound = (this.#current.kv as MemoryKV).rewind(snapshot)
    this.expiredVersions.clear()
    await Promise.all(restarted)
    return rewound
  }

  /** Empties the storage and starts again, unless `prepared` rejects. Requests wait in either case. */
  reset(prepared: Promise<void>): Promise<void> {
    const settled = Promise.allSettled([prepared])
    return this.#rebuild(async () => {
      if ((await settled)[0].status === 'rejected') return
      const old = this.#current
      const { storage, onReset } = this.#options
      onReset()
      this.expiredVersions.clear()
      this.#forgetDefinitions()
      this.#metrics = new MetricsRegistry()
      this.#watchMetrics = watchMetrics(this.#metrics)
      this.#requestMetrics = requestMetrics(this.#metrics)
      old.compactor.close()
      await old.storages.close()
      if (storage === undefined) {
        await old.kv.close()
        this.#current = this.#start(this.#createStorage(this.highestRevision))
      } else {
        // Others may use the storage too: it is emptied, and its revisions go on.
        await empty(old.kv)
        this.#current = this.#start(old.kv)
      }
      await this.#current.ready
    })
  }

  /** Ends caches, timers and watches, which {@link restart} begins anew. */
  async rest(): Promise<void> {
    this.#unfollow()
    this.#current.compactor.close()
    await this.#current.storages.close()
  }

  /** Ends caches and timers, and the storage if it is its own. Idempotent. */
  close(): Promise<void> {
    this.#ended.abort(new Error('the server is closed'))
    this.#closing ??= this.#close()
    return this.#closing
  }

  get #isAbandoned(): boolean {
    return !this.ownsStorage && this.#ended.signal.aborted
  }

  get #historyBytes(): number {
    return this.#options.tuning?.history?.maxBytes ?? DEFAULT_HISTORY_BYTES
  }

  #createStorage(highestRevision: number): MemoryKV {
    const { clock, nextRevision } = this.#options
    this.#initialRevision = nextRevision(highestRevision)
    return new MemoryKV({ clock, initialRevision: this.#initialRevision, maxHistoryBytes: this.#historyBytes })
  }

  #start(kv: KV): Generation {
    const { clock } = this.#options
    const lagged = new LaggedKV(kv, clock)
    const compactor = new Compactor({ kv, clock: this.#housekeepingClock })
    const idle = this.ownsStorage ? followIdly(kv as MemoryKV, clock.now()) : undefined
    const storages = this.#newStorages(lagged, compactor, { idle })
    const started: Generation = { kv, lagged, compactor, storages, ready: Promise.resolve() }
    this.#isReady = false
    started.ready = this.#prepare(started)
    // Whoever waits for readiness hears of a failure; nobody has to.
    started.ready.catch(() => undefined)
    return started
  }

  #newStorages(
    kv: LaggedKV,
    compactor: Compactor,
    { caches, idle }: Pick<RestartOptions, 'caches'> & Pick<ResourceStoragesOptions, 'idle'>,
  ): ResourceStorages {
    const { clock, featureGates, tuning, registry, jitter: random } = this.#options
    const decoderOf = (resource: Resource): ObjectDecoder => storedObjectDecoder(resource, registry)
    const shared = {
      kv,
      clock,
      metrics: this.#metrics,
      featureGates,
      tuning: { ...tuning, history: { ...tuning?.history, maxBytes: this.#historyBytes } },
      random,
      decoderOf,
      housekeepingClock: this.#housekeepingClock,
      compactor,
      idle,
    }
    const resources = registry.all().filter(({ storageKey }) => caches?.has(storageKey) ?? true)
    return new ResourceStorages(shared, resources)
  }

  /** Caches begin with an empty storage, so that their history holds all there ever was. */
  async #prepare({ storages, kv, lagged }: Generation): Promise<void> {
    await storages.started()
    await this.#persist(async () => {
      await this.#options.bootstrap(kv)
      if (!this.#ended.signal.aborted) await this.#follow(lagged)
    })
    if (this.ownsStorage) this.#readyRevision = (kv as MemoryKV).revision
    if (this.#rebuilding === undefined) this.#isReady = true
  }

  /** Tries again while the storage cannot be reached. */
  async #persist(work: () => Promise<void>): Promise<void> {
    for (;;) {
      try {
        return await work()
      } catch (error) {
        if (!(error instanceof KVError) || (error.code !== 'unavailable' && error.code !== 'timeout')) throw error
        await delay(this.#options.clock, RETRY_MS, this.#ended.signal)
      }
    }
  }

  /** Restarts and resets come one after the other; requests wait for the last. */
  #rebuild(work: () => Promise<void>): Promise<void> {
    this.#isReady = false
    const rebuilt = this.ready()
      .catch(() => undefined)
      .then(work)
    this.#rebuilding = rebuilt
    return rebuilt.finally(() => {
      if (this.#rebuilding !== rebuilt) return
      this.#rebuilding = undefined
      this.#isReady = true
    })
  }

  async #follow(kv: KV): Promise<void> {
    await Promise.all([
      ...this.#options.followers.map((follower) => follower.start(kv)),
      // Directly on the storage, so that freeze and lag do not affect it.
      this.#emptyRevisions.start(this.kv),
    ])
  }

  #unfollow(): void {
    for (const follower of this.#options.followers) follower.stop()
    this.#emptyRevisions.stop()
  }

  #forgetDefinitions(): void {
    this.#unfollow()
    this.#options.registry.replaceCustom([])
  }

  async #close(): Promise<void> {
    // A storage that is not its own need not answer any more.
    if (this.ownsStorage) await this.ready().catch(() => undefined)
    await this.rest()
    if (this.ownsStorage) await this.#current.kv.close()
  }
}

/**
 * Follows a storage that is still empty as a cache does that hears of no object; answers what a cache knows of a resource
 * whose objects only the server itself has stored, which it does when it starts.
 */
function followIdly(kv: MemoryKV, createdAt: number): (resource: Resource) => StorageBeginning {
  const listed = kv.revision
  let reached = listed
  kv.watch({
    key: '/registry',
    startRevision: listed + 1,
    progressNotify: true,
    onResponse: (response) => {
      if (response.type === 'progress') reached = response.revision
    },
  })
  // Watched from the last revision on, not from the next: a watch that begins in the future hears of no progress.
  return ({ storagePrefix }) => {
    const start = `/registry${storagePrefix}/`
    const created = kv.read({ start, end: prefixEnd(start) }).kvs.toSorted((a, b) => a.modRevision - b.modRevision)
    return { listed, created, createdAt, reached, watched: Math.max(listed, kv.revision - 1) }
  }
}

/** Deletes every key below `/registry`. */
async function empty(kv: KV): Promise<void> {
  const { kvs } = await kv.range({ start: '/registry/', end: '/registry0' })
  for (const { key, modRevision } of kvs) await kv.txn({ key, expectedRevision: modRevision, put: undefined })
}
