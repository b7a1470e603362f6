import { isOlder } from '../../protocol/resource-version.ts'
import { type Subject, hashedKeyOf } from '../../facts/facts.ts'
import { SortedMap } from '../store/sorted-map.ts'

/** A waiter cannot proceed until `object` changes, or the store reaches `version`. */
export interface AwaitedChange {
  readonly object?: Subject | undefined
  readonly version?: string | undefined
}

interface Entry<Waiter> {
  readonly waiter: Waiter
  readonly version: string | undefined
  readonly objectKey: string | undefined
  readonly versionKey: string | undefined
}

/** Finds waiters by the change that they await, so that an event costs nothing for the other waiters. */
export class WaiterIndex<Waiter> {
  readonly #entries = new Map<Waiter, Entry<Waiter>>()
  /** The keys are hashed, because tokens contain only hashes. */
  readonly #byObject = new Map<string, Set<Waiter>>()
  readonly #byVersion = new SortedMap<Entry<Waiter>>()
  #added = 0

  add(waiter: Waiter, { object, version }: AwaitedChange): void {
    const objectKey = object && hashedKeyOf(object)
    // The length comes first, so that the keys sort like numbers. The counter separates waiters for the same version.
    const versionKey = version && `${String.fromCodePoint(version.length)}${version} ${this.#added++}`
    const entry = { waiter, version, objectKey, versionKey }
    this.#entries.set(waiter, entry)
    if (objectKey) this.#byObject.getOrInsertComputed(objectKey, () => new Set()).add(waiter)
    if (versionKey) this.#byVersion.set(versionKey, entry)
  }

  delete(waiter: Waiter): void {
    const { objectKey = '', versionKey } = this.#entries.get(waiter) ?? {}
    const sameObject = this.#byObject.get(objectKey)
    this.#entries.delete(waiter)
    if (sameObject?.delete(waiter) && sameObject.size === 0) this.#byObject.delete(objectKey)
    if (versionKey) this.#byVersion.delete(versionKey)
  }

  /** Removes and returns the waiters for an object. */
  takeFor(object: Subject): Waiter[] {
    return this.#take(this.#byObject.size > 0 ? this.#byObject.get(hashedKeyOf(object)) : undefined)
  }

  /** Removes and returns the waiters for `position` or an older version. */
  takeUpTo(position: string): Waiter[] {
    const reached: Waiter[] = []
    for (;;) {
      const [, oldest] = this.#byVersion.around('')
      if (!oldest || isOlder(position, oldest.version)) return reached
      reached.push(oldest.waiter)
      this.delete(oldest.waiter)
    }
  }

  takeAll(): Waiter[] {
    return this.#take(this.#entries.keys())
  }

  #take(waiters: Iterable<Waiter> = []): Waiter[] {
    const taken = [...waiters]
    for (const waiter of taken) this.delete(waiter)
    return taken
  }
}
