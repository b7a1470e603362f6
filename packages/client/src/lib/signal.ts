const followers = new WeakMap<AbortSignal, AbortSignal>()

/** Returns the signal, or a standard one that follows it if it is a polyfill without `reason` and `throwIfAborted`. */
export function standardSignal(signal: AbortSignal | null | undefined): AbortSignal | undefined {
  if (!signal || typeof signal.throwIfAborted === 'function') return signal ?? undefined
  // One follower per signal, so that a long-lived signal does not collect listeners.
  if (!followers.has(signal)) {
    const controller = new AbortController()
    onAbort(signal, () => controller.abort(signal.reason))
    followers.set(signal, controller.signal)
  }
  return followers.get(signal)
}

/** Calls `listener` when the signal aborts, or now if it already has. Returns a function that removes the listener. */
export function onAbort(signal: AbortSignal | null | undefined, listener: () => void): () => void {
  if (signal?.aborted) listener()
  else signal?.addEventListener('abort', listener, { once: true })
  return () => signal?.removeEventListener('abort', listener)
}
