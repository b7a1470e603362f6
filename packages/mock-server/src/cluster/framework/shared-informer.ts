import { Informer, type CallLimits, type IndexFunction, type ResourceClient } from '@freshread/client'
import type { StorageProgress } from './connection.ts'
import type { ApiObject, Pod } from './objects.ts'

type Indexes = Readonly<Record<string, IndexFunction<ApiObject>>>

const INDEXES: Indexes = {
  namespace: ({ metadata }) => [metadata.namespace ?? ''],
  owner: ({ metadata }) => metadata.ownerReferences?.map(({ uid }) => uid) ?? [],
}

const POD_INDEXES: Indexes = { ...INDEXES, node: (pod) => [(pod as Pod).spec.nodeName ?? ''] }

/** An informer for a whole resource that can tell, without a timer, whether it has seen every change. */
export class SharedInformer extends Informer<ApiObject> {
  readonly #unsubscribe: (() => void) | undefined
  #lastChange = 0

  constructor(resource: ResourceClient<ApiObject>, progress: StorageProgress | undefined) {
    const { apiVersion, name } = resource
    const indexes = apiVersion === 'v1' && name === 'pods' ? POD_INDEXES : INDEXES
    super(resource, { indexes, watchList: true, transform: withoutManagedFields })
    // It retries by itself, and `settled()` reports a lasting error.
    this.on('error', () => {})
    this.#unsubscribe = progress?.subscribe(apiVersion, name, (resourceVersion) => {
      this.#lastChange = resourceVersion
      this.retryNow()
    })
  }

  /** Whether a change is known to be missing from the store. */
  get isBehind(): boolean {
    return !this.synced || Number(this.store.resourceVersion) < this.#lastChange
  }

  /** Resolves when the store reflects every change made before the call, by any client, or the informer stops. */
  async caughtUp(): Promise<void> {
    try {
      if (!this.synced) await this.whenSynced()
      if (!this.#unsubscribe) while (this.running && !(await this.#matchesServer())) this.retryNow()
      else if (this.isBehind) await this.waitForFresh(String(this.#lastChange))
    } catch (error) {
      if (this.running) throw error
    }
  }

  /** After a write that returns no version, such as a binding, the inherited method waits for a timer. */
  override waitForSession(limits?: CallLimits): Promise<void> {
    return this.#unsubscribe ? this.caughtUp() : super.waitForSession(limits)
  }

  override stop(): void {
    this.#unsubscribe?.()
    super.stop()
  }

  async #matchesServer(): Promise<boolean> {
    const { store } = this
    const { items, metadata: list } = await this.resource.list({ metadataOnly: true }).all()
    if (Number(store.resourceVersion) >= Number(list.resourceVersion)) return true
    const isStored = ({ metadata: { name, namespace, resourceVersion } }: ApiObject): boolean =>
      store.get(name, namespace)?.metadata.resourceVersion === resourceVersion
    return items.length === store.size && items.every(isStored)
  }
}

/** Halves the size of a typical object. An update without `managedFields` leaves the stored ones intact. */
function withoutManagedFields(object: ApiObject): ApiObject {
  const { managedFields: _, ...metadata } = object.metadata
  return { ...object, metadata }
}
