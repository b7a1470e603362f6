// Detects when a transport follows a write's redirect with a GET, whose failure says nothing about the write. It uses
// the documented diagnostics channels of undici and `node:http`. Those do not say which write a request belongs to, so
// all overlapping writes with the same method and target count as possibly redirected.
import { turnsIntoGet } from '../../protocol/redirect.ts'
import { markConnectError, nodeChannels } from '../../failures/unsent.ts'

interface Request {
  readonly method: string
  readonly path: string
}

interface Message {
  readonly request: Request
  readonly response: { readonly statusCode: number }
  readonly error: unknown
}

/** The requests for one target, which are numbered as they start. */
interface Traffic {
  watchers: number
  started: number
  readonly numbers: WeakMap<Request, number>
  /** The number of the newest request that was redirected, or 0. */
  redirected: number
}

const watched = /* @__PURE__ */ new Map<string, Traffic>()

/** Identifies a request by its method and last path segment, because a transport may rewrite the rest of the URL. */
function targetOf({ method, path }: Request): string {
  return `${method} ${String(path).split(/[?#]/, 1)[0]!.split('/').at(-1)}`
}

function onStart({ request }: Message): void {
  const traffic = watched.get(targetOf(request))
  traffic?.numbers.set(request, ++traffic.started)
}

function onResponse({ request, response: { statusCode } }: Message): void {
  const traffic = statusCode > 300 && turnsIntoGet(statusCode, request.method) && watched.get(targetOf(request))
  if (traffic) traffic.redirected = Math.max(traffic.redirected, traffic.numbers.get(request) ?? 0)
}

const LISTENERS: Readonly<Record<string, (message: Message) => void>> = {
  'undici:request:create': onStart,
  'undici:request:headers': onResponse,
  'undici:client:connectError': ({ error }) => markConnectError(error),
  'http.client.request.start': onStart,
  'http.client.response.finish': onResponse,
}

function changeSubscriptions(action: 'subscribe' | 'unsubscribe'): void {
  const channels = nodeChannels()
  for (const [name, listener] of Object.entries(LISTENERS)) channels?.[action](name, listener)
}

/**
 * Starts observing a write's attempt. Call the returned function when the attempt has ended. That function returns
 * whether the transport may have followed a redirect.
 */
export function watchForRedirects(method: string, url: string): () => boolean {
  const target = targetOf({ method: method.toUpperCase(), path: url })
  if (watched.size === 0) changeSubscriptions('subscribe')
  const traffic = watched.getOrInsertComputed(target, () => ({
    watchers: 0,
    started: 0,
    numbers: new WeakMap(),
    redirected: 0,
  }))
  traffic.watchers++
  const since = traffic.started
  return () => {
    if (--traffic.watchers === 0) watched.delete(target)
    if (watched.size === 0) changeSubscriptions('unsubscribe')
    return traffic.redirected > since
  }
}
