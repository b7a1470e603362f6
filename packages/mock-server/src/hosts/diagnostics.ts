/**
 * Subscribes each listener to the Node diagnostics channel that its key names. Returns a function that unsubscribes
 * them all. Does nothing in browsers.
 */
export function subscribeAll(listeners: Readonly<Record<string, (message: never) => unknown>>): () => void {
  const channels = globalThis.process?.getBuiltinModule?.('node:diagnostics_channel')
  const entries = Object.entries(listeners) as [string, (message: unknown) => void][]
  for (const [name, listener] of entries) channels?.subscribe(name, listener)
  return () => {
    for (const [name, listener] of entries) channels?.unsubscribe(name, listener)
  }
}
