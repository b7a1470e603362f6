import { generationChanged, type Controller, type Informer } from '@freshread/client'
import { yieldMacrotask } from '@freshread/core/apiserver'
import type { ClusterContext } from '../../framework/component.ts'
import { keyOf, type ApiObject } from '../../framework/objects.ts'
import type { ResourceName, ResourceTypes } from '../../framework/resources.ts'

/** The keys that each controller's {@link watchInBatches} calls have collected, but not queued yet. */
const batchesOf = new WeakMap<AnyController, ReadonlySet<string>[]>()

/** Creates a controller for the existing objects of a resource. `sync` may return the time at which to run again. */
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
    // Otherwise each status write would start a reconcile that sees more changes, and writes the status again.
    predicate: (object, before) => generationChanged(object, before) || !isBatched(keyOf(object!)),
    async reconcile(object) {
      const dueAt = (await sync(object)) ?? Infinity
      return { requeueAfterMs: dueAt - context.clock.now() }
    },
  })
  return controller
}

/** A pause longer than those between the steps of a rollout, for controllers that only report on pods. */
export const AFTER_ROLLOUT = 10

/**
 * Like `controller.watches()`, for reconciles that read many of the informer's objects: one for each change would be
 * quadratic. Keys are queued when the changes pause, or once there have been as many changes as there are objects.
 *
 * @param quietTasks the length of a pause, in turns of the event loop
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

/** A controller of any resource. */
export interface AnyController {
  watches<T extends ApiObject>(informer: Informer<T>, keysOf: (object: T) => readonly string[]): unknown
  enqueue(key: string): void
}
