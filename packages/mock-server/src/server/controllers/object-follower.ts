import type { Clock, KubeObject, KV, StoredValue } from '@freshread/core'
import { compareUtf8 } from '@freshread/core/apiserver'
import type { MutableRegistry } from '../../apiserver/resources/mutable-registry.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'
import { keyRootOf } from '../../apiserver/resources/storage-key.ts'
import { storedObjectDecoder } from '../../apiserver/storage/stored-decoder.ts'
import { KeyFollower } from './key-follower.ts'

/** Specifies a resource's API group, and which of its objects to cache. */
export interface Followed {
  readonly group: string
  /** Returns whether to cache an object. Default: cache all. */
  readonly counts?: (object: KubeObject) => boolean
}

/** A cache entry: the object at a revision, or a tombstone if `object` is undefined. */
interface CacheEntry {
  readonly revision: number
  readonly object: KubeObject | undefined
}

/**
 * Caches the objects of a few resources. This server's writes appear immediately, and other servers' writes appear when
 * their watch events arrive.
 */
export class ObjectFollower<Name extends string> {
  readonly #registry: MutableRegistry
  readonly #resources: Readonly<Record<Name, Followed>>
  readonly #names: readonly Name[]
  readonly #onChange: () => void
  readonly #known = new Map<Name, Map<string, CacheEntry>>()
  /** The number of objects of each resource. */
  readonly #counts = new Map<Name, number>()
  /** The sorted objects of each resource, built on demand. */
  readonly #objects = new Map<Name, ReadonlyMap<string, KubeObject>>()
  readonly #followers: readonly KeyFollower[]

  /**
   * @param resources keyed by plural name
   * @param onChange called after every change
   */
  constructor(
    clock: Clock,
    registry: MutableRegistry,
    resources: Readonly<Record<Name, Followed>>,
    onChange: () => void = () => {},
  ) {
    this.#registry = registry
    this.#resources = resources
    this.#names = Object.keys(resources) as Name[]
    this.#onChange = onChange
    this.#followers = this.#names.map((name) => {
      const resource = registry.preferred(resources[name].group, name)!
      return new KeyFollower(clock, `/registry${keyRootOf(resource, '')}/`, (changes) => {
        for (const { name: key, revision, value } of changes) {
          this.#update(name, key, revision, value && this.#decode(resource, value, revision))
        }
      })
    })
    this.#forget()
  }

  /** Returns a resource's objects, sorted by key. The key is `namespace/name`, or `name` for a cluster-scoped object. */
  of(resource: Name): ReadonlyMap<string, KubeObject> {
    let objects = this.#objects.get(resource)
    if (objects === undefined) {
      const present = [...this.#known.get(resource)!].flatMap(([key, { object }]) =>
        object === undefined ? [] : [[key, object] as const],
      )
      objects = new Map(present.sort(([a], [b]) => compareUtf8(a, b)))
      this.#objects.set(resource, objects)
    }
    return objects
  }

  /** Returns the object with the key `namespace/name` or `name`. */
  get(resource: Name, name: string): KubeObject | undefined {
    return this.#known.get(resource)?.get(name)?.object
  }

  /** Whether the resource has any objects. */
  any(resource: Name): boolean {
    return this.#counts.get(resource) !== 0
  }

  /** Lists and then watches the storage. */
  async start(kv: KV): Promise<void> {
    this.stop()
    await Promise.all(this.#followers.map((follower) => follower.start(kv)))
  }

  /** Applies a write on this server to the cache at once, without waiting for its watch event. */
  afterWrite({ group, resource }: Resource, object: KubeObject, deleted: boolean): void {
    const name = resource as Name
    if (!this.#known.has(name) || this.#resources[name].group !== group) return
    const { namespace = '', name: own = '', resourceVersion = 0 } = object.metadata
    const key = namespace === '' ? own : `${namespace}/${own}`
    this.#update(name, key, Number(resourceVersion), deleted ? undefined : object)
  }

  /** Stops watching and clears the cache. Idempotent. */
  stop(): void {
    for (const follower of this.#followers) follower.stop()
    this.#forget()
    this.#onChange()
  }

  #forget(): void {
    this.#objects.clear()
    for (const name of this.#names) {
      this.#known.set(name, new Map())
      this.#counts.set(name, 0)
    }
  }

  /** Decodes a stored object. Returns undefined if decoding fails, so that the object counts as absent. */
  #decode(resource: Resource, value: StoredValue, revision: number): KubeObject | undefined {
    try {
      const object = storedObjectDecoder(resource, this.#registry)(value)
      return { ...object, metadata: { ...object.metadata, resourceVersion: String(revision) } }
    } catch {
      return undefined
    }
  }

  #update(resource: Name, key: string, revision: number, given: KubeObject | undefined): void {
    const known = this.#known.get(resource)!
    const before = known.get(key)
    if (before !== undefined && before.revision >= revision) return
    const { counts } = this.#resources[resource]
    const object = given === undefined || counts?.(given) === false ? undefined : given
    known.set(key, { revision, object })
    if (before?.object === undefined && object === undefined) return
    const delta = Number(object !== undefined) - Number(before?.object !== undefined)
    this.#counts.set(resource, this.#counts.get(resource)! + delta)
    this.#objects.delete(resource)
    this.#onChange()
  }
}
