import type { KubeObject } from '../../protocol/kube-types.ts'
import type { CachedCollection } from './cached-collection.ts'
import { concat } from '../store/sorted-map.ts'
import type { ConnectionState } from '../watch/watch-status.ts'

/** The state of a view at one moment. It and its objects are frozen, and keep their identity until they change. */
export interface ViewSnapshot<T> {
  /** The objects in the server's order, or `undefined` until they are loaded. */
  readonly items: readonly T[] | undefined
  readonly connection: ConnectionState
  /** Why the view is not live, if a request has failed. */
  readonly error: unknown
}

const NOT_STARTED: ViewSnapshot<never> = Object.freeze({ items: undefined, connection: 'connecting', error: undefined })

/** If a view's watches are in different states, the view reports the one that comes first in this list. */
const STATE_PRECEDENCE: readonly ConnectionState[] = ['stopped', 'reconnecting', 'connecting']

/** Builds a view's snapshots, reusing whatever has not changed. */
export class Snapshots<T extends KubeObject> {
  #latest: ViewSnapshot<T> = NOT_STARTED
  #parts: readonly (readonly T[] | undefined)[] = []

  /**
   * @param collections the view's collections, with `undefined` for any that is not running
   * @param shown the collections that provide the items
   */
  of(
    collections: readonly (CachedCollection<T> | undefined)[],
    shown: typeof collections = collections,
  ): ViewSnapshot<T> {
    // Call `exposeObjects()` before the stores load, so that each object is frozen as it arrives. Freezing all objects
    // at once would block the event loop.
    for (const each of collections) each?.store.exposeObjects()
    const parts = shown.map((each) => (each?.informer.synced ? each.store.snapshot() : undefined))
    const hasChanged = parts.length !== this.#parts.length || parts.some((part, index) => part !== this.#parts[index])
    this.#parts = parts
    return this.#update({
      items: hasChanged || parts.length === 0 ? joinParts(parts) : this.#latest.items,
      connection: connectionOf(collections),
      error: collections.map((each) => each?.informer.lastError).find((error) => error !== undefined),
    })
  }

  /** Returns the snapshot of a closed cache, which keeps the last objects visible. */
  stopped(): ViewSnapshot<T> {
    return this.#update({ ...this.#latest, connection: 'stopped' })
  }

  #update(next: ViewSnapshot<T>): ViewSnapshot<T> {
    const { items, connection, error } = this.#latest
    if (next.items !== items || next.connection !== connection || next.error !== error)
      this.#latest = Object.freeze(next)
    return this.#latest
  }
}

export function connectionOf<T extends KubeObject>(
  collections: readonly (CachedCollection<T> | undefined)[],
): ConnectionState {
  const states = collections.map((each) => each?.informer.connection ?? 'connecting')
  return STATE_PRECEDENCE.find((state) => states.includes(state)) ?? 'live'
}

const NO_ITEMS: readonly never[] = Object.freeze([])

function joinParts<T>(parts: readonly (readonly T[] | undefined)[]): readonly T[] | undefined {
  if (!parts.every((part) => part !== undefined)) return undefined
  return parts.length > 1 ? Object.freeze(concat(parts)) : (parts[0] ?? NO_ITEMS)
}
