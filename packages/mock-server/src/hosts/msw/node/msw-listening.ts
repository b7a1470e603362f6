// Detects whether MSW has listened in this process. Handlers receive no event for that, and a request can escape before
// any has reached them. See docs/decisions/msw-internals.md.

/** The symbols under which the interceptors of msw 2 are globals while they are applied. */
const MSW_2_INTERCEPTOR = /^(?:fetch|fetch-interceptor|client-request-interceptor)$/

let hasMsw2Closed = false
let isObserving = false

export function hasMswListened(): boolean {
  // msw 3 fills this registry when it first listens, and never empties it.
  const registry = Reflect.get(globalThis, '__MSW_INTERCEPTORS_REGISTRY') as Map<symbol, unknown> | undefined
  return Boolean(registry?.size) || hasMsw2Closed || isMsw2Listening()
}

function isMsw2Listening(): boolean {
  return Object.getOwnPropertySymbols(globalThis).some(({ description = '' }) => MSW_2_INTERCEPTOR.test(description))
}

/**
 * msw 2 leaves no trace after `close()`, so this function observes that call. It restores `https.get` before it removes
 * its last interceptor. The accessor that detects this then becomes a plain property again.
 */
export function observeMsw2(): void {
  const https = globalThis.process?.getBuiltinModule?.('node:https')
  if (isObserving || https === undefined) return
  isObserving = true
  let value: unknown = https.get
  Object.defineProperty(https, 'get', {
    configurable: true,
    get: () => value,
    set(next: unknown) {
      value = next
      hasMsw2Closed = isMsw2Listening()
      if (hasMsw2Closed) Object.defineProperty(https, 'get', { value, writable: true })
    },
  })
}
