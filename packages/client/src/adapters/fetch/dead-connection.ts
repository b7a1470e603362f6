// Node's fetch keeps a silent HTTP/2 connection for up to two minutes. However, when a request reaches its
// `headersTimeout`, undici pings that connection, and drops it unless it replies. This file sends such a request.
import { globalDispatcher } from '../undici/internals.ts'

interface Dispatcher {
  dispatch(options: object, handler: object): boolean
}

/** The time for the request, and then again for the ping. */
const HEADERS_TIMEOUT_MS = 10_000

/** The servers whose check is in flight. Every held write reports its silence, but one check serves them all. */
const checking = /* @__PURE__ */ new WeakMap<Dispatcher, Set<string>>()

/** @param usesGlobal whether `fetch` is known to use undici's global dispatcher, unless `init` names another */
export async function checkConnection(
  fetch: (url: string, init: RequestInit) => Promise<Response>,
  url: string,
  init: RequestInit & { readonly dispatcher?: unknown },
  usesGlobal: boolean,
): Promise<void> {
  const inner = (init.dispatcher ?? (usesGlobal ? globalDispatcher() : undefined)) as Dispatcher | undefined
  const servers = inner && checking.getOrInsertComputed(inner, () => new Set())
  const server = url.split('?', 1)[0]!
  if (!servers || servers.has(server)) return
  servers.add(server)
  const dispatcher: Dispatcher = {
    dispatch: (options, handler) => inner.dispatch({ ...options, headersTimeout: HEADERS_TIMEOUT_MS }, handler),
  }
  try {
    const response = await fetch(url, { ...init, dispatcher } as RequestInit)
    await response.body?.cancel()
  } finally {
    servers.delete(server)
  }
}
