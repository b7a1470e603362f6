// Detects whether MSW has listened in this process. Handlers receive no event for that, and a request can escape before
// any has reached them. See design/decisions/msw-internals.md.

/** While msw 2 listens, its batch of interceptors is a global under a symbol with one of these names. nock's has another. */
const MSW_2_BATCHES = ['setup-server', 'interceptor-source'] as const

let hasMsw2Listened = false
let isMsw2 = false

export function hasMswListened(): boolean {
  // msw 3 fills this registry when it first listens, and never empties it. nock 15 fills it too.
  const registry = Reflect.get(globalThis, '__MSW_INTERCEPTORS_REGISTRY') as Map<symbol, unknown> | undefined
  return noteMsw2Listening() || (!isMsw2 && Boolean(registry?.size))
}

/** Records whether msw 2 listens now, and returns whether it has ever been seen to. */
export function noteMsw2Listening(): boolean {
  return (hasMsw2Listened ||= Object.getOwnPropertySymbols(globalThis).some(
    (symbol) => MSW_2_BATCHES.some((name) => name === symbol.description) && Reflect.get(globalThis, symbol),
  ))
}

/** msw 2 leaves no trace after `close()`, so this function observes `listen()` or `close()`, as each version permits. */
export function observeMsw2(SetupApi: { readonly prototype: object }): void {
  if (isMsw2 || globalThis.process?.getBuiltinModule === undefined) return
  isMsw2 = true
  if (noteMsw2Listening()) return
  // Recent versions assign to a registered symbol when they listen.
  const symbol = Symbol.for(MSW_2_BATCHES[1])
  Object.defineProperty(globalThis, symbol, {
    configurable: true,
    get: () => undefined,
    set(value: unknown) {
      Object.defineProperty(globalThis, symbol, { value, writable: true })
      noteMsw2Listening()
    },
  })
  // Older versions have a private symbol, which they remove in this method.
  const disposable = Object.getPrototypeOf(SetupApi.prototype) as { dispose: (this: unknown) => unknown }
  const { dispose } = disposable
  disposable.dispose = function () {
    noteMsw2Listening()
    return dispose.call(this)
  }
}
