import type { KubeObject } from '../apimachinery/types.ts'
import type { WatchEvent } from '../storage/storage.ts'
import { WatchCacheEvent, type ChangeType, type StoreElement } from './event.ts'
import type { IntervalItem } from './interval.ts'

/** Whether an object matches a watch's key and selectors. */
export type ElementFilter<T extends KubeObject = KubeObject> = (element: StoreElement<T>) => boolean

/**
 * Returns the event type for a watch with this filter, or `undefined` if the event is filtered out. An object that
 * starts matching is ADDED, and one that stops matching is DELETED
 * (`pkg/storage/cacher/cache_watcher.go: convertToWatchEvent`).
 */
export function changeFor<T extends KubeObject>(
  event: WatchCacheEvent<T>,
  filter: ElementFilter<T>,
): ChangeType | undefined {
  const matches = event.type !== 'DELETED' && filter(event.current)
  const matched = event.previous !== undefined && filter(event.previous)
  if (matches) return matched ? 'MODIFIED' : 'ADDED'
  return matched ? 'DELETED' : undefined
}

/** Converts a history event or an existing object to a watch event. Returns `undefined` if the filter rejects it. */
export function toWatchEvent<T extends KubeObject>(
  item: IntervalItem<T>,
  filter: ElementFilter<T>,
): WatchEvent<T> | undefined {
  if (item instanceof WatchCacheEvent) {
    const change = changeFor(item, filter)
    return change === undefined ? undefined : item.toWatchEvent(change)
  }
  return filter(item) ? { type: 'ADDED', object: item.object } : undefined
}
