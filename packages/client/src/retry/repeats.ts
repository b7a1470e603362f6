// Detects when a transport sends a second request for one attempt of a write, as after a redirect or its own retry. It
// uses the documented diagnostics channels of undici and `node:http`. Those do not say which write a request belongs
// to, so all overlapping writes with the same method and target count as possibly repeated.
import { turnsIntoGet } from '../protocol/redirect.ts'
import { markConnectError, nodeChannels, wasUnsent } from './unsent.ts'

/**
 * The reasons why a transport may send a second request. They are sorted by the likelihood that the first request
 * applied the write, highest first.
 */
const REPEATS = ['redirect', 'lost-response', 'server-error'] as const
export type Repeat = (typeof REPEATS)[number]

interface Request {
  readonly method: string
  readonly path: string
}

interface Message {
  readonly request: Request
  /** Only a `node:http` response has `complete` and `once`. */
  readonly response: {
    readonly statusCode: number
    readonly complete?: boolean
    once?(event: 'close', listener: () => void): void
  }
  readonly error: unknown
}

/** The requests for one target, which are numbered as they start. */
interface Traffic {
  watchers: number
  started: number
  readonly numbers: WeakMap<Request, number>
  /** The numbers of the newest requests that ended in a redirect, a lost response and a server error. */
  readonly ended: Partial<Record<Repeat, number>>
  /** A copy of `ended`, taken when the latest request started. These requests may therefore have been resent. */
  followed: Partial<Record<Repeat, number>>
}

const watched = /* @__PURE__ */ new Map<string, Traffic>()

/** Identifies a request by its method and last path segment, because a transport may rewrite the rest of the URL. */
function targetOf({ method, path }: Request): string {
  return `${method} ${String(path).split(/[?#]/, 1)[0]!.split('/').at(-1)}`
}

function onStart({ request }: Message): void {
  const traffic = watched.get(targetOf(request))
  if (!traffic || traffic.numbers.has(request)) return
  traffic.numbers.set(request, ++traffic.started)
  traffic.followed = { ...traffic.ended }
}

function onEnd(request: Request, how: Repeat): void {
  const traffic = watched.get(targetOf(request))
  if (!traffic) return
  traffic.ended[how] = Math.max(traffic.ended[how] ?? 0, traffic.numbers.get(request) ?? 0)
  // Count the redirect as followed now. The next request is a GET, so `onStart` will not match it to this target.
  if (how === 'redirect') traffic.followed.redirect = traffic.ended[how]
}

function onResponse({ request, response }: Message): void {
  if (!watched.has(targetOf(request))) return
  if (response.statusCode >= 500) onEnd(request, 'server-error')
  if (response.statusCode > 300 && turnsIntoGet(response.statusCode, request.method)) onEnd(request, 'redirect')
  response.once?.('close', () => response.complete || onEnd(request, 'lost-response'))
}

function onError(message: Message): void {
  // Count a failed connection as a started request, because `node:http` may not have reported its start.
  if (wasUnsent(message.error)) onStart(message)
  else onEnd(message.request, 'lost-response')
}

const LISTENERS: Readonly<Record<string, (message: Message) => void>> = {
  'undici:request:create': onStart,
  'undici:request:headers': onResponse,
  'undici:request:error': onError,
  'undici:client:connectError': ({ error }) => markConnectError(error),
  'http.client.request.start': onStart,
  'http.client.response.finish': onResponse,
  'http.client.request.error': onError,
}

function changeSubscriptions(action: 'subscribe' | 'unsubscribe'): void {
  const channels = nodeChannels()
  for (const [name, listener] of Object.entries(LISTENERS)) channels?.[action](name, listener)
}

/**
 * Starts observing a write's attempt. Call the returned function when the attempt has ended. That function returns why
 * the transport may have sent a second request, or `undefined` if there is no sign of one.
 */
export function watchForRepeats(method: string, url: string): () => Repeat | undefined {
  const target = targetOf({ method: method.toUpperCase(), path: url })
  if (watched.size === 0) changeSubscriptions('subscribe')
  const traffic = watched.get(target) ?? { watchers: 0, started: 0, numbers: new WeakMap(), ended: {}, followed: {} }
  watched.set(target, traffic)
  traffic.watchers++
  const since = traffic.started
  return () => {
    if (--traffic.watchers === 0) watched.delete(target)
    if (watched.size === 0) changeSubscriptions('unsubscribe')
    return REPEATS.find((how) => (traffic.followed[how] ?? 0) > since)
  }
}
