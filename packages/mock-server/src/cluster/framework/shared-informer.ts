import {
  Informer,
  type CallLimits,
  type IndexFunction,
  type KubeList,
  type RequestInfo,
  type ResourceClient,
} from '@freshread/client'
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
  readonly #progress: StorageProgress | undefined
  readonly #onWake: (synced: Promise<void>) => void
  #unsubscribe: (() => void) | undefined
  /** Most resources stay empty, and need no watch. */
  #isDormant = false
  #lastChange = 0
  #writes = 0
  #reflectedWrites = 0

  constructor(
    resource: ResourceClient<ApiObject>,
    progress: StorageProgress | undefined,
    onWake: (synced: Promise<void>) => void,
  ) {
    const { apiVersion, name } = resource
    const indexes = apiVersion === 'v1' && name === 'pods' ? POD_INDEXES : INDEXES
    super(resource, { indexes, watchList: true, transform: withoutManagedFields })
    // It retries by itself, and `settled()` reports a lasting error.
    this.on('error', () => {})
    this.#progress = progress
    this.#onWake = onWake
  }

  override get running(): boolean {
    return this.#isDormant || super.running
  }

  override start(): this {
    const { apiVersion, name } = this.resource
    this.#unsubscribe = this.#progress?.subscribe(apiVersion, name, (version) => this.#onChange(version))
    this.#isDormant = this.#progress?.isEmpty(apiVersion, name) ?? false
    return this.#isDormant ? this : this.#connect()
  }

  override async whenSynced(limits?: CallLimits): Promise<void> {
    if (!this.#isDormant) await super.whenSynced(limits)
  }

  /** Whether a change is known to be missing from the store. */
  get isBehind(): boolean {
    if (this.#isDormant) return false
    return !this.synced || Number(this.store.resourceVersion) < this.#lastChange
  }

  /** Resolves when the store reflects every change made before the call, by any client, or the informer stops. */
  async caughtUp(): Promise<void> {
    try {
      if (!this.synced) await this.whenSynced()
      if (!this.#progress) await this.#reachServerState()
      else if (this.isBehind) await this.waitForFresh(String(this.#lastChange))
    } catch (error) {
      if (this.running) throw error
    }
  }

  /** The inherited method needs a timer for writes whose version is unknown, which a fake clock would never fire. */
  override async waitForSession(): Promise<void> {
    const writes = this.#writes
    if (writes <= this.#reflectedWrites) return
    await this.caughtUp()
    this.#reflectedWrites = writes
  }

  override stop(): void {
    this.#isDormant = false
    this.#unsubscribe?.()
    this.resource.client.session.off('write', this.#countWrite)
    super.stop()
  }

  #connect(): this {
    this.resource.client.session.on('write', this.#countWrite)
    return super.start()
  }

  #onChange(resourceVersion: number): void {
    this.#lastChange = resourceVersion
    if (!this.#isDormant) return this.retryNow()
    this.#isDormant = false
    this.#onWake(this.#connect().caughtUp())
  }

  readonly #countWrite = ({ request }: { readonly request: RequestInfo }): void => {
    if (request.resource === this.resource.name) this.#writes++
  }

  async #reachServerState(): Promise<void> {
    const list = await this.resource.list({ metadataOnly: true }).all()
    while (!this.#reflects(list)) {
      this.retryNow()
      await this.waitForFresh(String(Number(this.store.resourceVersion) + 1))
    }
  }

  #reflects({ items, metadata: list }: KubeList<ApiObject>): boolean {
    const { store } = this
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
