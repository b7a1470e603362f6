import type { KubeObject } from '../apimachinery/types.ts'
import type { CacheWatcher } from './cache-watcher.ts'
import type { ElementFilter } from './convert.ts'
import type { WatchCacheEvent } from './event.ts'

/** The namespace and name that a watch is limited to. `''` matches any value. */
export interface WatchScope {
  readonly namespace: string
  readonly name: string
}

/** The values that determine where {@link IndexedWatchers} stores a watcher. */
export interface WatcherPlacement {
  readonly scope: WatchScope
  /** The value that the watch requires for the trigger field, such as a node name, if any. */
  readonly triggerValue: string | undefined
  /**
   * A string that combines the watch's storage key and selectors. Watchers with the same string form one group, so the
   * filter runs once per event for the whole group.
   */
  readonly selection: string
}

/** Watchers with the same key and selectors. */
export interface WatcherGroup<T extends KubeObject = KubeObject> {
  readonly filter: ElementFilter<T>
  readonly watchers: Set<CacheWatcher<T>>
}

type Groups<T extends KubeObject> = Map<string, WatcherGroup<T>>

/** The field used to index watchers for dispatch, and how to read its value. */
export interface WatchTrigger<T extends KubeObject = KubeObject> {
  /** The field's path, such as `spec.nodeName`. */
  readonly field: string
  readonly value: (object: T) => string
}

/**
 * Indexes watchers by scope and trigger value, so that an event is offered only to watchers that might match it
 * (`pkg/storage/cacher/cacher.go: indexedWatchers`).
 */
export class IndexedWatchers<T extends KubeObject = KubeObject> {
  readonly #trigger: WatchTrigger<T> | undefined
  readonly #byScope = new Map<string, Groups<T>>()
  readonly #byTrigger = new Map<string, Groups<T>>()
  readonly #placements = new Map<CacheWatcher<T>, WatcherPlacement>()

  constructor(trigger?: WatchTrigger<T>) {
    this.#trigger = trigger
  }

  get size(): number {
    return this.#placements.size
  }

  add(watcher: CacheWatcher<T>, placement: WatcherPlacement): void {
    const [index, key] = this.#place(placement)
    const groups = index.getOrInsertComputed(key, () => new Map())
    const group = groups.getOrInsertComputed(placement.selection, () => ({
      filter: watcher.filter,
      watchers: new Set(),
    }))
    group.watchers.add(watcher)
    this.#placements.set(watcher, placement)
  }

  delete(watcher: CacheWatcher<T>): void {
    const placement = this.#placements.get(watcher)
    if (placement === undefined) return
    this.#placements.delete(watcher)
    const [index, key] = this.#place(placement)
    const groups = index.get(key)!
    const group = groups.get(placement.selection)!
    group.watchers.delete(watcher)
    if (group.watchers.size > 0) return
    groups.delete(placement.selection)
    if (groups.size === 0) index.delete(key)
  }

  all(): CacheWatcher<T>[] {
    return [...this.#placements.keys()]
  }

  /** Yields the groups of watchers that might match an event (`cacher.go: startDispatching`). */
  *concerned(event: WatchCacheEvent<T>): Generator<WatcherGroup<T>, void> {
    const { fields } = event.current
    const namespace = fields['metadata.namespace'] ?? ''
    const name = fields['metadata.name'] ?? ''
    if (namespace !== '') {
      if (name !== '') yield* this.#scoped(namespace, name)
      yield* this.#scoped(namespace, '')
    }
    if (name !== '') yield* this.#scoped('', name)
    yield* this.#scoped('', '')

    if (this.#byTrigger.size === 0 || this.#trigger === undefined) return
    const value = this.#trigger.value(event.current.object.object)
    yield* this.#triggered(value)
    if (event.previous === undefined) return
    const before = this.#trigger.value(event.previous.object.object)
    if (before !== value) yield* this.#triggered(before)
  }

  #scoped(namespace: string, name: string): Iterable<WatcherGroup<T>> {
    return this.#byScope.get(scopeKey(namespace, name))?.values() ?? []
  }

  #triggered(value: string): Iterable<WatcherGroup<T>> {
    return this.#byTrigger.get(value)?.values() ?? []
  }

  #place(placement: WatcherPlacement): [index: Map<string, Groups<T>>, key: string] {
    const { scope, triggerValue } = placement
    if (triggerValue !== undefined) return [this.#byTrigger, triggerValue]
    return [this.#byScope, scopeKey(scope.namespace, scope.name)]
  }
}

function scopeKey(namespace: string, name: string): string {
  return `${namespace}/${name}`
}
