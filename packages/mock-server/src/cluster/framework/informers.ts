import { Informer, type IndexFunction, type KubeClient } from '@freshread/client'
import type { StorageProgress } from './connection.ts'
import type { ApiObject, Pod } from './objects.ts'
import { API_VERSIONS, type ResourceName } from './resources.ts'
import { WatchProgress } from './watch-progress.ts'

type Indexes = Readonly<Record<string, IndexFunction<ApiObject>>>

const INDEXES: Indexes = {
  namespace: ({ metadata }) => [metadata.namespace ?? ''],
  owner: ({ metadata }) => metadata.ownerReferences?.map(({ uid }) => uid) ?? [],
}

const POD_INDEXES: Indexes = { ...INDEXES, node: (pod) => [(pod as Pod).spec.nodeName ?? ''] }

interface Deferred {
  readonly onCreate: (informer: Informer<ApiObject>) => void
  readonly unsubscribe: () => void
}

/** One informer per resource, shared by all components. */
export class SharedInformers {
  readonly #client: KubeClient
  readonly #storage: StorageProgress | undefined
  readonly #watches = new Map<string, WatchProgress>()
  readonly #deferred = new Map<string, Deferred>()
  readonly #onWake: (synced: Promise<void>) => void
  #state: 'new' | 'started' | 'stopped' = 'new'

  /**
   * @param onWake called when an informer starts lazily, on the first change to a previously unused resource. The
   * argument resolves when that informer has synced, so the callback can pause controllers until then
   */
  constructor(client: KubeClient, storage: StorageProgress | undefined, onWake: (synced: Promise<void>) => void) {
    this.#onWake = onWake
    this.#client = client
    this.#storage = storage
    client.session.on('write', ({ request: { group, version, resource } }) =>
      this.find(group ? `${group}/${version}` : version, resource)?.countWrite(),
    )
  }

  all(): WatchProgress[] {
    return [...this.#watches.values()]
  }

  /**
   * Returns a resource's watch if a component has requested it. If the resource's informer was deferred, this call
   * creates the informer.
   */
  find(apiVersion: string, resource: string): WatchProgress | undefined {
    const key = `${apiVersion}/${resource}`
    return this.#deferred.has(key) ? this.#add(apiVersion, resource) : this.#watches.get(key)
  }

  get(apiVersion: string, resource: string): Informer<ApiObject> {
    return (this.find(apiVersion, resource) ?? this.#add(apiVersion, resource)).informer
  }

  builtIn(resource: ResourceName): Informer<ApiObject> {
    return this.get(API_VERSIONS[resource], resource)
  }

  /**
   * Requests an informer, but creates it only when the resource is in use, because most resources are never used.
   *
   * A namespaced resource is unused if it has no objects. A cluster-scoped resource is unused if it has only the
   * objects that the API server created at start-up. The garbage collector can ignore those objects, because they have
   * no owner and are not being deleted.
   *
   * @param onCreate receives the informer. It is called at once if the resource is in use, and otherwise when the
   * resource first changes or a component looks up the informer
   */
  defer(
    { apiVersion, name, namespaced }: { apiVersion: string; name: string; namespaced: boolean },
    onCreate: Deferred['onCreate'],
  ): void {
    const key = `${apiVersion}/${name}`
    const storage = this.#storage
    const canDefer = storage && this.#state === 'started' && !this.find(apiVersion, name)
    const isUnused =
      canDefer && (namespaced ? storage.isEmpty(apiVersion, name) : storage.hasOnlyInitialObjects(apiVersion, name))
    if (!isUnused) return onCreate(this.get(apiVersion, name))
    const unsubscribe = storage.subscribe(apiVersion, name, () => this.find(apiVersion, name)?.wake())
    this.#deferred.set(key, { onCreate, unsubscribe })
  }

  /** Stops watching a resource that is no longer served. */
  remove(apiVersion: string, resource: string): void {
    this.find(apiVersion, resource)?.stop()
    this.#watches.delete(`${apiVersion}/${resource}`)
  }

  /** Resolves when all informers reflect every change made before the call. */
  async caughtUp(): Promise<void> {
    await Promise.all(this.all().map((watch) => watch.caughtUp()))
  }

  /** Returns the resourceVersions of all informers as one string, which changes whenever any of them advances. */
  position(): string {
    return this.all()
      .map(({ informer }) => informer.store.resourceVersion)
      .join()
  }

  /** Starts the informers, and resolves when they have synced. Informers that are requested later start automatically. */
  async start(): Promise<void> {
    if (this.#state === 'stopped') return
    this.#state = 'started'
    for (const watch of this.all()) watch.start()
    const running = this.all().filter(({ informer }) => informer.running)
    await Promise.all(running.map(({ informer }) => informer.whenSynced()))
  }

  stop(): void {
    this.#state = 'stopped'
    for (const watch of this.all()) watch.stop()
    for (const { unsubscribe } of this.#deferred.values()) unsubscribe()
    this.#deferred.clear()
  }

  #add(apiVersion: string, resource: string): WatchProgress {
    const informer = new Informer(this.#client.resource<ApiObject>(apiVersion, resource), {
      indexes: apiVersion === 'v1' && resource === 'pods' ? POD_INDEXES : INDEXES,
      watchList: true,
      transform: withoutManagedFields,
    })
    // Ignore errors here, because the informer retries by itself and `settled()` reports an error that persists.
    informer.on('error', () => {})
    const watch = new WatchProgress(informer, this.#storage, this.#onWake)
    const key = `${apiVersion}/${resource}`
    this.#watches.set(key, watch)
    const deferred = this.#deferred.get(key)
    this.#deferred.delete(key)
    deferred?.unsubscribe()
    deferred?.onCreate(informer)
    if (this.#state === 'started') watch.start()
    return watch
  }
}

/**
 * Drops `managedFields`, which halves a typical object's size. Controllers can still update the object safely, because
 * the API server keeps the stored `managedFields` if an update omits them.
 */
function withoutManagedFields(object: ApiObject): ApiObject {
  const { managedFields: _, ...metadata } = object.metadata
  return { ...object, metadata }
}
