import { Informer, type IndexFunction, type KubeClient } from '@freshread/client'
import type { ApiObject, Pod } from './objects.ts'
import { API_VERSIONS, type ResourceName } from './resources.ts'

type Indexes = Readonly<Record<string, IndexFunction<ApiObject>>>

const INDEXES: Indexes = {
  namespace: ({ metadata }) => [metadata.namespace ?? ''],
  owner: ({ metadata }) => metadata.ownerReferences?.map(({ uid }) => uid) ?? [],
}

const POD_INDEXES: Indexes = { ...INDEXES, node: (pod) => [(pod as Pod).spec.nodeName ?? ''] }

/** One informer per resource, shared by all components. */
export class SharedInformers {
  readonly #client: KubeClient
  readonly #informers = new Map<string, Informer<ApiObject>>()
  #state: 'new' | 'started' | 'stopped' = 'new'

  constructor(client: KubeClient) {
    this.#client = client
  }

  all(): Informer<ApiObject>[] {
    return [...this.#informers.values()]
  }

  get(apiVersion: string, resource: string): Informer<ApiObject> {
    const key = `${apiVersion}/${resource}`
    const existing = this.#informers.get(key)
    if (existing) return existing
    const informer = new Informer(this.#client.resource<ApiObject>(apiVersion, resource), {
      indexes: key === 'v1/pods' ? POD_INDEXES : INDEXES,
      watchList: true,
      transform: withoutManagedFields,
    })
    // Informers retry by themselves, and `settled()` reports a lasting error.
    informer.on('error', () => {})
    this.#informers.set(key, informer)
    return this.#state === 'started' ? informer.start() : informer
  }

  builtIn(resource: ResourceName): Informer<ApiObject> {
    return this.get(API_VERSIONS[resource], resource)
  }

  /** Stops the informer of a resource that is no longer served. */
  remove(informer: Informer<ApiObject>): void {
    informer.stop()
    this.#informers.delete(`${informer.resource.apiVersion}/${informer.resource.name}`)
  }

  /** Resolves when all informers have synced. Later ones start as they are requested. */
  async start(): Promise<void> {
    if (this.#state === 'stopped') return
    this.#state = 'started'
    await Promise.all(this.all().map((informer) => informer.start().whenSynced()))
  }

  stop(): void {
    this.#state = 'stopped'
    for (const informer of this.all()) informer.stop()
  }
}

/** Halves the size of a typical object. An update without `managedFields` leaves the stored ones intact. */
function withoutManagedFields(object: ApiObject): ApiObject {
  const { managedFields: _, ...metadata } = object.metadata
  return { ...object, metadata }
}
