import { monotonicNow, type Clock } from '../clock.ts'
import { prepareKey } from './key.ts'
import type { GroupResource, KubeObject } from '../apimachinery/types.ts'
import { checkNotEncrypted, CorruptObjectError } from './corrupt-objects.ts'
import type { KeyValue, KV } from './kv.ts'
import type { StorageObserver, StorageOperation } from './observer.ts'
import { sameStoredForm } from './prepare-object.ts'
import { StoredObject } from './stored-object.ts'
import type { StoredValue } from './value.ts'

/** Decodes a stored value, or throws an error that explains why it cannot. Callers never mutate the result. */
export type ObjectDecoder<T extends KubeObject = KubeObject> = (value: StoredValue) => T

/** Options of a {@link StoreContext}. */
export interface StoreContextOptions<T extends KubeObject> {
  readonly kv: KV
  readonly groupResource: GroupResource
  readonly resourcePrefix: string
  readonly pathPrefix: string
  readonly clock: Clock
  readonly observer: StorageObserver
  readonly watchList: boolean
  readonly rawFutureRevisionError: boolean
  readonly decode: ObjectDecoder<T> | undefined
  readonly rewriteDecoded: boolean | undefined
}

/**
 * The objects that the decoder changed, so that they differ from their stored values. Even a no-op update rewrites such
 * an object, because upstream detects no-ops by comparing with the stored bytes.
 */
const changedByDecoder = new WeakSet<StoredObject>()

/** Whether writing `object` would leave the stored value as it is. */
export function isAlreadyStored(object: KubeObject, stored: StoredObject): boolean {
  return sameStoredForm(object, stored.object) && !changedByDecoder.has(stored)
}

/** The state that one resource's list, watch and write code shares. It builds keys, decodes objects and times KV requests. */
export class StoreContext<T extends KubeObject> {
  readonly kv: KV
  readonly groupResource: GroupResource
  readonly observer: StorageObserver
  readonly rawFutureRevisionError: boolean
  /** The WatchList feature gate. */
  readonly watchList: boolean
  readonly #clock: Clock
  readonly #decode: ObjectDecoder<T>
  readonly #rewriteDecoded: boolean
  readonly #resourcePrefix: string
  /** The prefix of all keys, with a trailing slash. */
  readonly #pathPrefix: string
  /** The path prefix without its trailing slash. */
  readonly #pathRoot: string

  constructor(options: StoreContextOptions<T>) {
    const { resourcePrefix, pathPrefix } = options
    if (!resourcePrefix.startsWith('/') || resourcePrefix === '/') {
      throw new TypeError(`resourcePrefix must start with a slash and a name, got ${JSON.stringify(resourcePrefix)}`)
    }
    this.kv = options.kv
    this.groupResource = options.groupResource
    this.observer = options.observer
    this.watchList = options.watchList
    this.rawFutureRevisionError = options.rawFutureRevisionError
    this.#clock = options.clock
    this.#decode = options.decode ?? decodeJson
    this.#rewriteDecoded = options.rewriteDecoded === true
    this.#resourcePrefix = resourcePrefix
    this.#pathPrefix = `/${pathPrefix}/`.replace(/\/+/g, '/')
    this.#pathRoot = this.#pathPrefix.slice(0, -1)
  }

  now(): number {
    return monotonicNow(this.#clock)
  }

  /** Returns an object's full KV key or, with `recursive`, the key prefix of a collection. */
  fullKey(key: string, recursive: boolean): string {
    const prepared = prepareKey(this.#resourcePrefix, key, recursive)
    return (prepared.startsWith('/') ? this.#pathRoot : this.#pathPrefix) + prepared
  }

  /** The full key of the resource prefix. No object is stored at this key. */
  get resourceKey(): string {
    return this.fullKey(this.#resourcePrefix, false)
  }

  /** Strips the path prefix from a full KV key. */
  objectKey(fullKey: string): string {
    return fullKey.slice(this.#pathPrefix.length - 1)
  }

  /** Decodes a KV entry, and caches the result for all callers. Throws a {@link CorruptObjectError}. */
  decode(kv: Pick<KeyValue, 'key' | 'value' | 'modRevision'>): StoredObject<T> {
    const known = kv.value.decoded as StoredObject<T> | undefined
    if (known?.resourceVersion === kv.modRevision) return known
    const object = this.#read(kv)
    const stored = StoredObject.at(this.objectKey(kv.key), kv.modRevision, object)
    if (this.#rewriteDecoded && differsFrom(kv.value, object)) changedByDecoder.add(stored)
    kv.value.decoded = stored
    return stored
  }

  /** Decodes a KV entry, and gives the object a different resource version. */
  decodeAt(kv: KeyValue, resourceVersion: number): StoredObject<T> {
    return StoredObject.at(this.objectKey(kv.key), resourceVersion, this.#read(kv))
  }

  #read(kv: Pick<KeyValue, 'value' | 'modRevision'>): T {
    checkNotEncrypted(kv.value.raw)
    try {
      return this.#decode(kv.value)
    } catch (error) {
      this.observer.decodeError?.(this.groupResource)
      throw CorruptObjectError.undecodable(kv.modRevision, error as Error)
    }
  }

  /** Runs a KV request and reports it to the observer. */
  async request<R>(operation: StorageOperation, run: () => Promise<R>): Promise<R> {
    if (this.observer.request === undefined) return run()
    const start = this.now()
    let failure: unknown
    try {
      return await run()
    } catch (error) {
      failure = error
      throw error
    } finally {
      this.observer.request(operation, this.groupResource, this.now() - start, failure)
    }
  }

  /** Returns the KV's current revision. It gets a key that holds no object, which is the cheapest read. */
  async currentRevision(signal?: AbortSignal): Promise<number> {
    const key = this.resourceKey
    const { revision } = await this.request('getCurrentResourceVersion', () => this.kv.get(key, { signal }))
    if (revision === 0) throw new Error('the current resource version must be greater than 0')
    if (!Number.isSafeInteger(revision))
      throw new RangeError(`the storage's revision ${revision} is not a safe integer`)
    return revision
  }
}

/** Whether decoding changed the value. Returns false for bytes from an external KV and for values that are not JSON. */
function differsFrom(value: StoredValue, decoded: KubeObject): boolean {
  try {
    return value.raw === undefined && !sameStoredForm(decoded, value.object)
  } catch {
    return false
  }
}

function decodeJson<T extends KubeObject>({ object }: StoredValue): T {
  if (typeof object?.metadata !== 'object' || object.metadata === null) throw new SyntaxError('no metadata')
  return object as T
}
