/** Wraps a listener, so that the same function can be registered twice and removed separately. */
interface Registration {
  listener: (() => void) | undefined
}

interface ListenerGroup {
  readonly listeners: Set<Registration>
  readonly notify: () => void
}

const groups = new WeakMap<AbortSignal, ListenerGroup>()
const followers = new WeakMap<AbortSignal, AbortSignal>()

/** Converts a polyfilled signal, which lacks `reason` and `throwIfAborted`, to a standard one. Others pass through. */
export function standardSignal(signal: AbortSignal | null | undefined): AbortSignal | undefined {
  if (!signal || typeof signal.throwIfAborted === 'function') return signal ?? undefined
  if (typeof signal.addEventListener !== 'function' && 'signal' in Object(signal)) {
    throw new TypeError('The option "signal" is an AbortController; pass controller.signal')
  }
  // Convert each signal only once, so that a long-lived signal does not collect listeners.
  if (!followers.has(signal)) {
    const controller = new AbortController()
    onAbort(signal, () => controller.abort(signal.reason))
    followers.set(signal, controller.signal)
  }
  return followers.get(signal)
}

/**
 * Calls `listener` when the signal aborts, or now if it already has. Returns a function that removes the listener.
 *
 * All listeners of a signal share one event listener, because Node 20 warns of a leak at the eleventh.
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
