/** Subscribes to Node's diagnostics channels by name, and returns the function that unsubscribes. A no-op in browsers. */
export function subscribeAll(listeners: Readonly<Record<string, (message: never) => unknown>>): () => void {
  const channels = globalThis.process?.getBuiltinModule?.('node:diagnostics_channel')
  const entries = Object.entries(listeners) as [string, (message: unknown) => void][]
  for (const [name, listener] of entries) channels?.subscribe(name, listener)
  return () => {
    for (const [name, listener] of entries) channels?.unsubscribe(name, listener)
  }
}
