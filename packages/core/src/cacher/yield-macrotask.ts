const globals = globalThis as {
  setImmediate?: (callback: () => void) => unknown
  MessageChannel?: typeof MessageChannel
}

// Taken when the module is loaded: a test's fake timers must not stop what is not a matter of time.
const { setImmediate: found, MessageChannel: Channel } = globals
// They may be installed even earlier. Those of jest and vitest have a `clock` property.
const immediate = found !== undefined && 'clock' in found && Channel !== undefined ? undefined : found

/** Yields to the event loop. Avoids `setTimeout(0)`, which browsers clamp and tests fake. */
export function yieldMacrotask(): Promise<void> {
  return new Promise((resolve) => {
    if (immediate !== undefined) {
      immediate(resolve)
      return
    }
    const { port1, port2 } = new Channel!()
    port1.addEventListener('message', () => {
      port1.close()
      resolve()
    })
    port1.start()
    port2.postMessage(undefined)
  })
}
