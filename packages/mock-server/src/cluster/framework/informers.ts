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

/** One informer per resource, shared by all components. */
export class SharedInformers {
  readonly #client: KubeClient
  readonly #storage: StorageProgress | undefined
  readonly #watches = new Map<string, WatchProgress>()
  readonly #onWake: (synced: Promise<void>) => void
  #state: 'new' | 'started' | 'stopped' = 'new'

  /** @param onWake called when a resource gets its first object, and its informer connects */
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

  find(apiVersion: string, resource: string): WatchProgress | undefined {
    return this.#watches.get(`${apiVersion}/${resource}`)
  }

  get(apiVersion: string, resource: string): Informer<ApiObject> {
    return (this.find(apiVersion, resource) ?? this.#add(apiVersion, resource)).informer
  }

  builtIn(resource: ResourceName): Informer<ApiObject> {
    return this.get(API_VERSIONS[resource], resource)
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

  /** Changes whenever any informer advances. */
  position(): string {
    return this.all()
      .map(({ informer }) => informer.store.resourceVersion)
      .join()
  }

  /** Resolves when all informers have synced. Later ones start as they are requested. */
  async start(): Promise<void> {
    if (this.#state === 'stopped') return
    this.#state = 'started'
    for (const watch of this.all()) watch.start(this.#onWake)
    const running = this.all().filter(({ informer }) => informer.running)
    await Promise.all(running.map(({ informer }) => informer.whenSynced()))
  }

  stop(): void {
    this.#state = 'stopped'
    for (const watch of this.all()) watch.stop()
  }

  #add(apiVersion: string, resource: string): WatchProgress {
    const informer = new Informer(this.#client.resource<ApiObject>(apiVersion, resource), {
      indexes: apiVersion === 'v1' && resource === 'pods' ? POD_INDEXES : INDEXES,
      watchList: true,
      transform: withoutManagedFields,
    })
    // It retries by itself, and `settled()` reports a lasting error.
    informer.on('error', () => {})
    const watch = new WatchProgress(informer, this.#storage)
    this.#watches.set(`${apiVersion}/${resource}`, watch)
    if (this.#state === 'started') watch.start(this.#onWake)
    return watch
  }
}

/** Halves the size of a typical object. An update without `managedFields` leaves the stored ones intact. */
function withoutManagedFields(object: ApiObject): ApiObject {
  const { managedFields: _, ...metadata } = object.metadata
  return { ...object, metadata }
}
