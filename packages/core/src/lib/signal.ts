/** Wraps a listener, so that the same function can be registered twice and removed separately. */
interface Registration {
  listener: (() => void) | undefined
}

interface ListenerGroup {
  readonly listeners: Set<Registration>
  readonly notify: () => void
}

const groups = /* @__PURE__ */ new WeakMap<AbortSignal, ListenerGroup>()

/**
 * Calls `listener` when the signal aborts, or now if it already has. Returns a function that removes the listener.
 *
 * All listeners of a signal share one event listener, because Node takes quadratic time to add many.
 */
export function onAbort(signal: AbortSignal | null | undefined, listener: () => void): () => void {
  if (signal?.aborted) listener()
  if (!signal || signal.aborted) return () => {}
  const group = groups.get(signal) ?? createGroup(signal)
  const entry: Registration = { listener }
  if (group.listeners.add(entry).size === 1) signal.addEventListener('abort', group.notify, { once: true })
  return () => {
    // Clear the reference, so that the listener can be freed early. V8 may retain `entry` until a full garbage
    // collection, even after it is deleted from a long-lived Set.
    entry.listener = undefined
    group.listeners.delete(entry)
    if (group.listeners.size === 0) signal.removeEventListener('abort', group.notify)
  }
}

function createGroup(signal: AbortSignal): ListenerGroup {
  const listeners = new Set<Registration>()
  const notify = (): void => {
    for (const entry of listeners) {
      listeners.delete(entry)
      try {
        entry.listener?.()
      } catch (error) {
        // As with an EventTarget, the error is uncaught and the other listeners still run.
        queueMicrotask(() => {
          throw error
        })
      }
    }
  }
  const group = { listeners, notify }
  groups.set(signal, group)
  return group
}

export interface LinkedSignal {
  readonly signal: AbortSignal
  /** Detaches the signal from its sources. */
  readonly release: () => void
  readonly abort: (reason: unknown) => void
}

/**
 * Returns a signal that aborts when any source aborts. The sources retain it until it aborts or is released.
 *
 * `AbortSignal.any` leaks, because its combined signal cannot be detached from the sources. Node never frees a
 * combined signal that still has a listener.
 */
export function anySignal(sources: readonly (AbortSignal | null | undefined)[]): LinkedSignal {
  const controller = new AbortController()
  const removers: (() => void)[] = []
  const release = (): void => {
    for (const remove of removers.splice(0)) remove()
  }
  const abort = (reason: unknown): void => {
    release()
    controller.abort(reason)
  }
  for (const source of sources) {
    if (source && !controller.signal.aborted) removers.push(onAbort(source, () => abort(source.reason)))
  }
  return { signal: controller.signal, release, abort }
}
