// Notices when a transport sends a second request for one attempt of a write, through the documented diagnostics channels
// of undici and `node:http`. They do not say which write a request belongs to, so overlapping writes with one method and
// target share the doubt.
import { turnsIntoGet } from '../protocol/redirect.ts'
import { markConnectError, nodeChannels, wasUnsent } from './unsent.ts'

/** How the earlier request ended, from the strongest sign of an effect to the weakest. */
const REPEATS = ['redirect', 'lost-response', 'server-error'] as const
export type Repeat = (typeof REPEATS)[number]

interface Request {
  readonly method: string
  readonly path: string
}

interface Message {
  readonly request: Request
  /** Only that of `node:http` has the optional members. */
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
  /** The newest request that has ended in each way. */
  readonly ended: Partial<Record<Repeat, number>>
  /** The same, as it was when another request last followed. */
  followed: Partial<Record<Repeat, number>>
}

const watched = /* @__PURE__ */ new Map<string, Traffic>()

/** A transport may rewrite the server and the start of the path. */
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
  // The request that follows has another method.
  if (how === 'redirect') traffic.followed.redirect = traffic.ended[how]
}

function onResponse({ request, response }: Message): void {
  if (!watched.has(targetOf(request))) return
  if (response.statusCode >= 500) onEnd(request, 'server-error')
  if (response.statusCode > 300 && turnsIntoGet(response.statusCode, request.method)) onEnd(request, 'redirect')
  response.once?.('close', () => response.complete || onEnd(request, 'lost-response'))
}

function onError(message: Message): void {
  // `node:http` may have reported no start for a request that could not connect.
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

/** Call this before an attempt. The returned function ends it, and says why its transport may have sent a second request. */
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
