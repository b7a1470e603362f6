import { isGone, watchError } from '../api/kube-error.ts'
import { collectPages } from '../api/pager.ts'
import type { ListOptions, ResourceClient, Selection } from '../api/resource-client.ts'
import type { KubeList, KubeObject, WatchEvent } from '../protocol/kube-types.ts'
import type { StoreEvent } from './store.ts'

/** client-go's page size. */
const PAGE_SIZE = 500
/** Per page. kube-apiserver ends a list after a minute, and the session may have waited before sending it. */
const LIST_TIMEOUT_MS = 120_000

const EVENT_TYPES: ReadonlySet<string> = new Set(['ADDED', 'MODIFIED', 'DELETED', 'BOOKMARK', 'ERROR'])

interface ListWatchOptions<T> {
  readonly selection: Selection
  readonly metadataOnly: boolean
  transform?(object: T): T | void
}

interface WatchRequest {
  readonly resourceVersion: string
  readonly sendInitialEvents: boolean
  readonly timeoutSeconds: number
  readonly signal: AbortSignal
}

/** The requests of a reflector. Objects are returned in the form in which the store keeps them. */
export class ListWatch<T extends KubeObject> {
  readonly #resource: ResourceClient<T>
  readonly #query: Selection & { readonly metadataOnly?: boolean }
  readonly #options: ListWatchOptions<T>

  constructor(resource: ResourceClient<T>, options: ListWatchOptions<T>) {
    const { selection, metadataOnly } = options
    this.#resource = resource
    this.#query = { ...selection, ...(metadataOnly && { metadataOnly }) }
    this.#options = options
  }

  #prepare(received: T): T {
    const { metadataOnly, transform } = this.#options
    const object = metadataOnly ? toPartialMetadata(received) : received
    return transform ? applyTransform(object, transform) : object
  }

  /** Lists at `resourceVersion` or later; `''` for the most recent state. */
  async list(resourceVersion: string, signal: AbortSignal): Promise<KubeList<T>> {
    const list = (options: ListOptions): Promise<KubeList<T>> =>
      collectPages(
        this.#resource.list({ ...this.#query, ...options, pin: false, signal, timeoutMs: LIST_TIMEOUT_MS }),
        (object) => this.#prepare(object),
      )
    // Not paged, as in client-go: older servers would send every relisting client to etcd.
    if (resourceVersion) return list({ resourceVersion, resourceVersionMatch: 'NotOlderThan' })
    try {
      return await list({ limit: PAGE_SIZE })
    } catch (error) {
      if (!isGone(error)) throw error
      // The server compacts faster than the pages can be read.
      return list({})
    }
  }

  /** Yields batches of events. Iterating over a batch throws on reaching an ERROR or a malformed event. */
  async *watch({ sendInitialEvents, ...request }: WatchRequest): AsyncGenerator<Iterable<StoreEvent<T>>> {
    const batches = this.#resource.watchBatches({
      ...this.#query,
      ...request,
      ...(sendInitialEvents && { sendInitialEvents, resourceVersionMatch: 'NotOlderThan' as const }),
      allowWatchBookmarks: true,
    })
    for await (const batch of batches) yield this.#decode(batch, request.signal)
  }

  /** The storage's resourceVersion, which covers every write before this call. */
  async currentVersion(signal: AbortSignal | undefined): Promise<string | undefined> {
    // A rare label would make the server scan everything. The field selector stays, because RBAC may require it.
    const { labelSelector: _, ...query } = this.#query
    const pages = this.#resource.list({ ...query, limit: 1, pin: false, signal, timeoutMs: LIST_TIMEOUT_MS })
    for await (const { metadata } of pages) return metadata.resourceVersion
    return undefined
  }

  *#decode(batch: readonly WatchEvent<T>[], signal: AbortSignal): Generator<StoreEvent<T>> {
    for (const event of batch) {
      // A handler of the previous event may have ended the watch.
      signal.throwIfAborted()
      if (!EVENT_TYPES.has(event?.type) || !event.object) {
        throw new TypeError(`The watch of ${this.#resource.name} sent something that is not a watch event`)
      }
      if (event.type === 'ERROR') throw watchError(event.object)
      yield event.type === 'BOOKMARK' ? event : { type: event.type, object: this.#prepare(event.object) }
    }
  }
}

/** Also covers servers and transports that ignore the Accept header. `managedFields` is most of a typical metadata. */
function toPartialMetadata<T extends KubeObject>(object: T): T {
  const { managedFields: _, ...metadata } = (object.metadata ?? {}) as { managedFields?: unknown }
  return { apiVersion: 'meta.k8s.io/v1', kind: 'PartialObjectMetadata', metadata } as T
}

const IDENTITY_FIELDS = ['name', 'namespace', 'uid', 'resourceVersion'] as const

/** Restores the fields that the store depends on, if the transform dropped or changed them. */
function applyTransform<T extends KubeObject>(object: T, transform: (object: T) => T | void): T {
  const identity = IDENTITY_FIELDS.map((field) => [field, object.metadata?.[field]] as const)
  const result = transform(object) ?? object
  if (typeof result !== 'object' || 'then' in result) {
    throw new TypeError('Informer: "transform" must be synchronous, and return an object or nothing')
  }
  const lost = identity.filter(([field, value]) => result.metadata?.[field] !== value)
  return lost.length ? { ...result, metadata: { ...result.metadata, ...Object.fromEntries(lost) } } : result
}
