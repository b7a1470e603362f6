import { monotonicNow, type Clock } from '../lib/timers.ts'
import { prepareKey } from './key.ts'
import type { GroupResource, KubeObject } from '../apimachinery/types.ts'
import { checkNotEncrypted, CorruptObjectError } from './corrupt-objects.ts'
import type { KeyValue, KV } from './kv.ts'
import type { StorageObserver, StorageOperation } from './observer.ts'
import { sameStoredForm } from './prepare-object.ts'
import { StoredObject } from './stored-object.ts'
import type { StoredValue } from './value.ts'

/** Decodes a stored value, and throws if the value is invalid. Callers never mutate the returned object. */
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
 * The objects that differ from their stored values because the decoder changed them. An update writes such an object
 * even if the update itself changes nothing. Upstream does the same, because it compares the new object with the stored
 * bytes.
 */
const changedByDecoder = new WeakSet<StoredObject>()

/** Whether `object` equals the stored value, so that an update can skip the write. */
export function isAlreadyStored(object: KubeObject, stored: StoredObject): boolean {
  return sameStoredForm(object, stored.object) && !changedByDecoder.has(stored)
}

/**
 * The state that a store's list, watch and write operations share. It builds KV keys, decodes objects, and measures the
 * duration of KV requests.
 */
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

  /** The KV key of the resource itself, such as `/registry/configmaps`. No object is stored at this key. */
  get resourceKey(): string {
    return this.fullKey(this.#resourcePrefix, false)
  }

  /** Strips the path prefix from a full KV key. */
  objectKey(fullKey: string): string {
    return fullKey.slice(this.#pathPrefix.length - 1)
  }

  /**
   * Decodes a KV entry, and caches the result on the entry's value so that all readers share it. Throws a
   * {@link CorruptObjectError} if the value cannot be decoded.
   */
  decode(kv: Pick<KeyValue, 'key' | 'value' | 'modRevision'>): StoredObject<T> {
    const known = kv.value.decoded as StoredObject<T> | undefined
    if (known?.resourceVersion === kv.modRevision) return known
    const object = this.#read(kv)
    const stored = StoredObject.at(this.objectKey(kv.key), kv.modRevision, object)
    if (this.#rewriteDecoded && differsFrom(kv.value, object)) changedByDecoder.add(stored)
    kv.value.decoded = stored
    return stored
  }

  /**
   * Decodes a KV entry with `resourceVersion` instead of its `modRevision`. A DELETED event uses this to return the
   * previous object at the event's revision.
   */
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

  /**
   * Returns the KV's current revision. Every KV response includes that revision, so this sends the cheapest request: a
   * get of a key that holds no object.
   */
  async currentRevision(signal?: AbortSignal): Promise<number> {
    const key = this.resourceKey
    const { revision } = await this.request('getCurrentResourceVersion', () => this.kv.get(key, { signal }))
    if (revision === 0) throw new Error('the current resource version must be greater than 0')
    if (!Number.isSafeInteger(revision))
      throw new RangeError(`the storage's revision ${revision} is not a safe integer`)
    return revision
  }
}

/**
 * Whether the decoded object differs from the stored JSON. It is always false for a value that was read from an
 * external KV such as etcd, or that is not valid JSON.
 */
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
