import type { FieldSet } from '../apimachinery/field-selector.ts'
import type { LabelSet } from '../apimachinery/label-selector.ts'
import type { KubeObject } from '../apimachinery/types.ts'
import { StoredObject } from '../storage/stored-object.ts'
import type { WatchEvent } from '../storage/storage.ts'
import { estimateBytes } from '../storage/value.ts'

/** A cached object with its precomputed labels and fields (`pkg/storage/cacher/store: Element`). */
export interface StoreElement<T extends KubeObject = KubeObject> {
  readonly key: string
  readonly object: StoredObject<T>
  readonly labels: LabelSet | undefined
  readonly fields: FieldSet
}

/** The type of a watch event. One change can have different types for watchers with different selectors. */
export type ChangeType = 'ADDED' | 'MODIFIED' | 'DELETED'

/**
 * A change that the cache has applied (`pkg/storage/cacher/watch_cache.go: watchCacheEvent`). Watchers share the
 * `WatchEvent` objects that are created from the change, so each object is encoded once instead of once per watcher.
 */
export class WatchCacheEvent<T extends KubeObject = KubeObject> {
  readonly type: ChangeType
  readonly key: string
  readonly resourceVersion: number
  /** The object after the change. For a delete, it is the last state with the deletion's resourceVersion. */
  readonly current: StoreElement<T>
  /** The object before the change, or `undefined` for a create. */
  readonly previous: StoreElement<T> | undefined
  /**
   * When the event arrived from storage, in milliseconds since the epoch. It determines the event's age in the history.
   */
  readonly recordTime: number
  /** When the cache received the event, in milliseconds since the epoch. */
  readonly cacheReceived: number
  /** The estimated size of `previous` in bytes, which is the extra memory that this event retains. */
  readonly retainedBytes: number
  /** The event's index in the history, set when it is appended. */
  index: number = -1
  #added: WatchEvent<T> | undefined
  #modified: WatchEvent<T> | undefined
  #deleted: WatchEvent<T> | undefined

  constructor(
    type: ChangeType,
    current: StoreElement<T>,
    previous: StoreElement<T> | undefined,
    resourceVersion: number,
    recordTime: number,
    cacheReceived: number,
  ) {
    this.type = type
    this.key = current.key
    this.resourceVersion = resourceVersion
    this.current = current
    this.previous = previous
    this.retainedBytes = previous === undefined ? 0 : estimateBytes(previous.object.object)
    this.recordTime = recordTime
    this.cacheReceived = cacheReceived
  }

  /**
   * Returns this change as a watch event of the given type. The result is cached, so all watchers get the same object.
   */
  toWatchEvent(type: ChangeType): WatchEvent<T> {
    switch (type) {
      case 'ADDED':
        return (this.#added ??= { type, object: this.current.object })
      case 'MODIFIED':
        return (this.#modified ??= { type, object: this.current.object, previous: this.previous!.object })
      case 'DELETED':
        return (this.#deleted ??= { type, object: this.#deletedObject() })
    }
  }

  /**
   * Returns the object to send in a DELETED watch event: the previous state, with this event's resourceVersion. An
   * update also causes a DELETED event if the object stops matching a watcher's selectors.
   */
  #deletedObject(): StoredObject<T> {
    if (this.type === 'DELETED') return this.current.object
    return StoredObject.at(this.key, this.resourceVersion, this.previous!.object.object)
  }
}
