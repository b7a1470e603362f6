import { generationChanged, type Controller, type Informer } from '@freshread/client'
import { yieldMacrotask } from '@freshread/core/apiserver'
import type { ClusterContext } from '../../framework/component.ts'
import { keyOf, type ApiObject } from '../../framework/objects.ts'
import type { ResourceName, ResourceTypes } from '../../framework/resources.ts'

/** For each controller, the keys that {@link watchInBatches} has collected but not enqueued yet. */
const batchesOf = new WeakMap<AnyController, ReadonlySet<string>[]>()

/**
 * Creates a controller that calls `sync` for each existing object of a resource. `sync` may return the time of the next
 * reconcile.
 */
export function reconcileEach<R extends ResourceName>(
  context: ClusterContext,
  name: string,
  resource: R,
  sync: (object: ResourceTypes[R]) => Promise<number | void>,
  filter: (object: ResourceTypes[R]) => boolean = () => true,
): Controller<ResourceTypes[R]> {
  const isBatched = (key: string): boolean => batchesOf.get(controller)?.some((batch) => batch.has(key)) ?? false
  const controller: Controller<ResourceTypes[R]> = context.controller({
    name,
    for: context.informer(resource),
    filter,
    // Ignore a status update if the object's key is already in a pending `watchInBatches` batch, which will enqueue it
    // soon. Otherwise each status write would trigger another reconcile and another status write, and batching would
    // save nothing.
    predicate: (object, before) => generationChanged(object, before) || !isBatched(keyOf(object!)),
    async reconcile(object) {
      const dueAt = (await sync(object)) ?? Infinity
      return { requeueAfterMs: dueAt - context.clock.now() }
    },
  })
  return controller
}

/**
 * The debounce that controllers pass to {@link watchInBatches} if they watch pods but do not manage them. It is
 * measured in event loop turns. It is longer than the gap between the steps of a rollout, so several steps cause only
 * one reconcile.
 */
export const ROLLOUT_QUIET_TASKS = 10

/**
 * Like `controller.watches()`, but enqueues keys in batches. If a reconcile reads many of the informer's objects, one
 * reconcile per change would take quadratic time. A batch is flushed when the changes pause, or when the number of
 * changes reaches the number of objects in the informer's cache.
 *
 * @param quietTasks the number of event loop turns without a change that counts as a pause
 */
export function watchInBatches<T extends ApiObject>(
  context: ClusterContext,
  controller: AnyController,
  informer: Informer<T>,
  keysOf: (object: T) => readonly string[],
  quietTasks = 1,
): void {
  const batch = new Set<string>()
  batchesOf.set(controller, [...(batchesOf.get(controller) ?? []), batch])
  let changes = 0

  async function flushWhenQuiet(): Promise<void> {
    let seen: number
    do {
      seen = changes
      for (let i = 0; i < quietTasks; i++) await yieldMacrotask()
    } while (changes > seen && changes < informer.store.size)
    for (const key of batch) controller.enqueue(key)
    batch.clear()
    changes = 0
  }

  controller.watches(informer, (object) => {
    const keys = keysOf(object)
    for (const key of keys) batch.add(key)
    if (keys.length > 0 && changes++ === 0)
      context.track(`changed ${informer.resource.name} of ${keys[0]}`, flushWhenQuiet())
    return []
  })
}

/** The methods of `Controller` that do not depend on its resource type. */
export interface AnyController {
  watches<T extends ApiObject>(informer: Informer<T>, keysOf: (object: T) => readonly string[]): unknown
  enqueue(key: string): void
}
