// Detects whether MSW has listened in this process. Handlers receive no event for that, and a request can escape before
// any has reached them. See design/decisions/msw-internals.md.

/** While msw 2 listens, its batch of interceptors is a global under this symbol. nock's has another. */
const MSW_2_BATCH = Symbol.for('interceptor-source')

let hasMsw2Listened = false
let isMsw2 = false

export function hasMswListened(): boolean {
  // msw 3 fills this registry when it first listens, and never empties it. nock 15 fills it too.
  const registry = Reflect.get(globalThis, '__MSW_INTERCEPTORS_REGISTRY') as Map<symbol, unknown> | undefined
  return noteMsw2Listening() || (!isMsw2 && Boolean(registry?.size))
}

/** Records whether msw 2 listens now, and returns whether it has ever been seen to. */
function noteMsw2Listening(): boolean {
  return (hasMsw2Listened ||= Boolean(Reflect.get(globalThis, MSW_2_BATCH)))
}

/** msw 2 leaves no trace after `close()`, so this function observes the assignment in its `listen()`. */
export function observeMsw2(): void {
  if (isMsw2 || globalThis.process?.getBuiltinModule === undefined) return
  isMsw2 = true
  if (noteMsw2Listening()) return
  Object.defineProperty(globalThis, MSW_2_BATCH, {
    configurable: true,
    get: () => undefined,
    set(value: unknown) {
      Object.defineProperty(globalThis, MSW_2_BATCH, { value, writable: true })
      noteMsw2Listening()
    },
  })
}
