import { StoredObject, type GroupResource, type KubeObject, type Storage, type Watch } from '@freshread/core'
import { CorruptObjectCollector, CorruptObjectError, newCorruptObjectError, toError } from '@freshread/core/apiserver'
import { onceForEach } from '../../lib/memoize.ts'
import type { Resource } from '../resources/resource.ts'
import type { WebhookHost } from '../webhook-client/call.ts'
import { groupVersion } from '../resources/group-version.ts'
import { convertObject } from './convert-object.ts'
import { MappedWatch } from './mapped-watch.ts'

/** Converts objects between the storage version and a served version. */
export interface Converter extends GroupResource {
  /** The key under which a StoredObject caches its converted form. The key changes when the CRD is updated. */
  readonly key: object
  readonly fromStorage: (object: KubeObject) => Promise<KubeObject>
  readonly toStorage: (object: KubeObject) => Promise<KubeObject>
}

/**
 * Returns the cache key for objects converted to a resource's version. Each StoredObject has one cache for both its
 * conversions and its encodings. Encodings already use the Resource as their key, so conversions need a separate key.
 */
const conversionKeyOf = onceForEach((resource: Resource): object => ({ resource }))

/**
 * Wraps a custom resource's storage so that objects are converted between the stored and the requested version, with
 * the CRD's webhook if it has one. Reading an object fails if its stored version has been removed from the CRD.
 */
export function converting(host: WebhookHost, resource: Resource, storage: Storage): Storage {
  const { conversion, isRedefined, allVersions } = resource
  if (conversion === undefined && !isRedefined) return storage
  const apiVersion = groupVersion(resource)
  // Without a webhook, return the object unchanged. Only its apiVersion must change, and the Resource's own
  // `fromStorage` and `toStorage` do that.
  const convert = async (object: KubeObject, to: string): Promise<KubeObject> =>
    object.apiVersion === to || conversion === undefined ? object : convertObject(host, conversion, object, to)
  // Remove the resourceVersion before calling the webhook, and restore it afterwards. Upstream's webhook never sees
  // one, because values in etcd do not contain it (`PrepareObjectForStorage`).
  const convertStored = async (object: KubeObject, to: string): Promise<KubeObject> => {
    const { resourceVersion, ...metadata } = object.metadata ?? {}
    if (resourceVersion === undefined || object.apiVersion === to || conversion === undefined)
      return convert(object, to)
    const converted = await convert({ ...object, metadata }, to)
    return { ...converted, metadata: { ...converted.metadata, resourceVersion } }
  }
  return new ConvertingStorage(storage, {
    group: resource.group,
    resource: resource.resource,
    key: conversionKeyOf(resource),
    async fromStorage(object) {
      if (!allVersions!().some((one) => groupVersion(one) === object.apiVersion)) {
        throw new Error(`request to convert CR from an invalid group/version: ${object.apiVersion}`)
      }
      return convertStored(conversion?.read(object) ?? object, apiVersion)
    },
    toStorage: (object) => convertStored(object, resource.storageApiVersion),
  })
}

/** A storage that returns all objects in one version, by converting them asynchronously from their stored versions. */
export class ConvertingStorage implements Storage {
  readonly #inner: Storage
  readonly #converter: Converter

  constructor(inner: Storage, converter: Converter) {
    this.#inner = inner
    this.#converter = converter
  }

  async create(...[key, object, options]: Parameters<Storage['create']>): Promise<StoredObject> {
    return this.#read(await this.#inner.create(key, await this.#converter.toStorage(object), options))
  }

  get: Storage['get'] = async (key: string, options?: Parameters<Storage['get']>[1]) => {
    const found: StoredObject | undefined = await this.#inner.get(key, options)
    // For a GET without a resourceVersion, discard the cached conversion and convert again. kube-apiserver also reads
    // etcd and converts on every such GET, so the client sees a webhook failure immediately.
    if (!options?.resourceVersion) found?.dropForm(this.#converter.key)
    try {
      return (found && (await this.#read(found)))!
    } catch (error) {
      throw newCorruptObjectError(key, undecodable(found, error))
    }
  }

  async getList(...args: Parameters<Storage['getList']>): ReturnType<Storage['getList']> {
    const list = await this.#inner.getList(...args)
    const corrupt = new CorruptObjectCollector()
    const items = await Promise.all(
      list.items.map((item) =>
        this.#read(item).catch((error: unknown) => {
          corrupt.add(item.key, undecodable(item, error))
          return item
        }),
      ),
    )
    corrupt.throwIfAny(this.#converter)
    return { ...list, items }
  }

  async watch(...[key, options]: Parameters<Storage['watch']>): Promise<Watch> {
    return new MappedWatch(await this.#inner.watch(key, options), async ({ type, object, previous }) => ({
      type,
      object: await this.#read(object),
      // Converting the previous state can cost another webhook call, so do it only if a selector needs that state.
      ...(previous && !options.predicate.empty && { previous: await this.#read(previous) }),
    }))
  }

  async delete(key: string, options: NonNullable<Parameters<Storage['delete']>[1]> = {}): Promise<StoredObject> {
    const { validateDeletion } = options
    const gone = await this.#inner.delete(key, {
      ...options,
      ...(validateDeletion && { validateDeletion: async (current) => validateDeletion(await this.#read(current)) }),
    })
    return this.#read(gone)
  }

  async guaranteedUpdate(...[key, options]: Parameters<Storage['guaranteedUpdate']>): Promise<StoredObject> {
    const stored = await this.#inner.guaranteedUpdate(key, {
      ...options,
      tryUpdate: async (current, meta) => {
        const before = current && (await this.#read(current))
        const outcome = await options.tryUpdate(before, meta)
        return { ...outcome, object: await this.#converter.toStorage(outcome.object) }
      },
    })
    return this.#read(stored)
  }

  currentResourceVersion: Storage['currentResourceVersion'] = (options) => this.#inner.currentResourceVersion(options)
  requestWatchProgress: Storage['requestWatchProgress'] = () => this.#inner.requestWatchProgress()
  compactRevision: Storage['compactRevision'] = () => this.#inner.compactRevision()
  readinessCheck: Storage['readinessCheck'] = () => this.#inner.readinessCheck()
  close: Storage['close'] = () => this.#inner.close()

  /**
   * Converts a stored object and caches the result. Each revision is thus converted only once, as in kube-apiserver,
   * which has a watch cache for each API version.
   */
  async #read(stored: StoredObject): Promise<StoredObject> {
    const { key, fromStorage } = this.#converter
    const known = stored.form(key) as StoredObject | undefined
    if (known !== undefined) return known
    const object = await fromStorage(stored.object)
    const converted = object === stored.object ? stored : new StoredObject(stored.key, stored.resourceVersion, object)
    stored.keepForm(key, converted)
    return converted
  }
}

function undecodable({ resourceVersion }: StoredObject, error: unknown): CorruptObjectError {
  return CorruptObjectError.undecodable(resourceVersion, toError(error))
}
