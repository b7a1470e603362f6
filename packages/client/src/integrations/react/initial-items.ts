import type { CacheView } from '../../cache/views/cache-view.ts'
import { inServerOrder, storeKey } from '../../cache/store/object-key.ts'
import { startTimer } from '../../lib/clock.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isOlder, newerOf } from '../../protocol/resource-version.ts'
import { backoffOf, clockOf } from '../live/view.ts'

/** The newest resourceVersion in each namespace. A view may watch each namespace separately. */
type Versions = ReadonlyMap<string | undefined, string | undefined>

/** Remembers the objects that a component has displayed, so that a later server render cannot show older ones. */
export class ShownItems<T extends KubeObject> {
  items: readonly T[] | undefined
  #shownUpTo: Versions = new Map()
  #previous: readonly T[] = []

  /** Records the displayed `items`. Tracks their versions only if there are `initial` objects from a server render. */
  record(items: readonly T[] | undefined, initial: readonly T[] | undefined): void {
    this.items = items
    if (!items || !initial) return
    this.#shownUpTo = including(this.#shownUpTo, items)
    this.#previous = initial
  }

  /**
   * Merges the displayed objects with those of a server render, keeping the newer version of each.
   *
   * An object that is in only one list is either new or deleted. It counts as deleted if the other list used to contain
   * it, or has seen a resourceVersion at least as new as the object's.
   */
  mergedWith(initial: readonly T[]): readonly T[] {
    const { items = [] } = this
    const shownUpTo = including(this.#shownUpTo, items)
    const renderedUpTo = including(new Map(), initial)
    const renderedBefore = new Set(this.#previous.map(({ metadata }) => metadata?.uid))
    const onlyShown = new Map(items.map((object) => [storeKey(object), object]))
    const merged: T[] = []
    for (const object of initial) {
      const shown = onlyShown.get(storeKey(object))
      onlyShown.delete(storeKey(object))
      if (shown) merged.push(isReached(object, versionOf(shown)) ? shown : object)
      else if (!isReached(object, shownUpTo.get(object.metadata?.namespace))) merged.push(object)
    }
    for (const object of onlyShown.values()) {
      const { namespace, uid } = object.metadata ?? {}
      if (!renderedBefore.has(uid) && !isReached(object, renderedUpTo.get(namespace))) merged.push(object)
    }
    return Object.freeze(inServerOrder(merged))
  }
}

function versionOf({ metadata }: KubeObject): string | undefined {
  return metadata?.resourceVersion
}

function isReached(object: KubeObject, version: string | undefined): boolean {
  return version !== undefined && (version === versionOf(object) || isOlder(versionOf(object), version))
}

function including(versions: Versions, objects: readonly KubeObject[]): Versions {
  const result = new Map(versions)
  for (const object of objects) {
    const namespace = object.metadata?.namespace
    result.set(namespace, newerOf(result.get(namespace), versionOf(object)))
  }
  return result
}

/** Returns a string that identifies the objects and their resource versions. */
export function fingerprint(objects: readonly KubeObject[]): string {
  return objects.map((object) => `${storeKey(object)}/${versionOf(object)}`).join()
}

/** Waits until a view reflects the server's current state, and retries after errors. Returns a function that cancels. */
export function catchUp<T extends KubeObject>(
  view: CacheView<T>,
  { onDone, onError }: { onDone(): void; onError(error: unknown): void },
): () => void {
  const controller = new AbortController()
  const { signal } = controller
  let cancelTimer: (() => void) | undefined
  const backoff = backoffOf(view)
  const attempt = async (): Promise<void> => {
    try {
      await view.waitForServer({ signal })
      if (!signal.aborted) onDone()
    } catch (error) {
      if (signal.aborted || view.connection === 'stopped') return
      onError(error)
      cancelTimer = startTimer(clockOf(view), () => void attempt(), backoff.next(error))
    }
  }
  void attempt()
  return () => {
    controller.abort()
    cancelTimer?.()
  }
}
