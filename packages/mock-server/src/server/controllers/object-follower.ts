import type { Clock, KubeObject, KV, StoredValue } from '@freshread/core'
import { compareUtf8 } from '@freshread/core/apiserver'
import type { MutableRegistry } from '../../apiserver/resources/mutable-registry.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'
import { keyRootOf } from '../../apiserver/resources/storage-key.ts'
import { storedObjectDecoder } from '../../apiserver/storage/stored-decoder.ts'
import { KeyFollower } from './key-follower.ts'

/** Which objects of a resource are followed. */
export interface Followed {
  readonly group: string
  /** Default: all. */
  readonly counts?: (object: KubeObject) => boolean
}

/** What is known of a name: its object as of a revision, or that it has gone. */
interface Known {
  readonly revision: number
  readonly object: KubeObject | undefined
}

/** Keeps the objects of a few resources at hand: those this server writes at once, those of others when it hears of them. */
export class ObjectFollower<Name extends string> {
  readonly #registry: MutableRegistry
  readonly #resources: Readonly<Record<Name, Followed>>
  readonly #names: readonly Name[]
  readonly #onChange: () => void
  readonly #known = new Map<Name, Map<string, Known>>()
  /** How many objects there are. */
  readonly #counts = new Map<Name, number>()
  /** The objects in order, made when they are asked for. */
  readonly #objects = new Map<Name, ReadonlyMap<string, KubeObject>>()
  readonly #followers: readonly KeyFollower[]

  /**
   * @param resources by their plural names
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
          this.#note(name, key, revision, value && this.#read(resource, value, revision))
        }
      })
    })
    this.#forget()
  }

  /** Objects of a resource by `namespace/name`, or by their names where they are in no namespace; in order. */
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

  /** The object under such a name. */
  get(resource: Name, name: string): KubeObject | undefined {
    return this.#known.get(resource)?.get(name)?.object
  }

  /** Whether there is an object of a resource. */
  any(resource: Name): boolean {
    return this.#counts.get(resource) !== 0
  }

  /** Begins to follow a storage, with what it holds. */
  async start(kv: KV): Promise<void> {
    this.stop()
    await Promise.all(this.#followers.map((follower) => follower.start(kv)))
  }

  /** Sees every write of this server. */
  afterWrite({ group, resource }: Resource, object: KubeObject, deleted: boolean): void {
    const name = resource as Name
    if (!this.#known.has(name) || this.#resources[name].group !== group) return
    const { namespace = '', name: own = '', resourceVersion = 0 } = object.metadata
    const key = namespace === '' ? own : `${namespace}/${own}`
    this.#note(name, key, Number(resourceVersion), deleted ? undefined : object)
  }

  /** Forgets everything and follows nothing. Idempotent. */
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

  /** What cannot be read has no say. */
  #read(resource: Resource, value: StoredValue, revision: number): KubeObject | undefined {
    try {
      const object = storedObjectDecoder(resource, this.#registry)(value)
      return { ...object, metadata: { ...object.metadata, resourceVersion: String(revision) } }
    } catch {
      return undefined
    }
  }

  #note(resource: Name, key: string, revision: number, given: KubeObject | undefined): void {
    const known = this.#known.get(resource)!
    const before = known.get(key)
    if (before !== undefined && before.revision >= revision) return
    const { counts } = this.#resources[resource]
    const object = given === undefined || counts?.(given) === false ? undefined : given
    known.set(key, { revision, object })
    if (before?.object === undefined && object === undefined) return
    const more = Number(object !== undefined) - Number(before?.object !== undefined)
    this.#counts.set(resource, this.#counts.get(resource)! + more)
    this.#objects.delete(resource)
    this.#onChange()
  }
}
