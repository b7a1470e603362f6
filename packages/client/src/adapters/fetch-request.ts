import { parseRequest } from '../protocol/request-path.ts'
import type { RequestOptions } from '../session/options.ts'
import { isStream } from './streams.ts'

/** The options of `fetch`, plus `freshRead`. */
export interface FreshRequestInit extends RequestInit {
  /** Overrides the session's options for this request. `false` bypasses the session. */
  readonly freshRead?: RequestOptions | false
}

/** fetch also reads these from an object's prototype, as in `fetch(url, request)`. */
const INIT_MEMBERS = [
  'body',
  'cache',
  'credentials',
  'dispatcher',
  'duplex',
  'headers',
  'integrity',
  'keepalive',
  'method',
  'mode',
  'priority',
  'redirect',
  'referrer',
  'referrerPolicy',
  'signal',
] as const

/** The arguments of a `fetch` call, captured so that they can be sent later, repeatedly and to another URL. */
export class FetchRequest {
  readonly url: string
  readonly method: string
  readonly headers: Headers | ReadonlyMap<string, string>
  readonly signal: AbortSignal | null | undefined
  readonly init: FreshRequestInit & { dispatcher?: unknown; agent?: unknown }
  readonly replayable: boolean
  #request: Request | undefined

  constructor(input: string | URL | Request, given: FreshRequestInit | undefined) {
    const request = typeof input === 'object' && 'method' in input ? input : undefined
    const init = snapshotInit(given ?? {})
    this.#request = request
    this.url = request?.url ?? String(input)
    this.method = init.method ?? request?.method ?? 'GET'
    this.headers = readHeaders(init.headers ?? request?.headers ?? {})
    this.signal = init.signal === undefined ? request?.signal : init.signal
    // A Request's body is replayed from a clone, which would buffer an upload to another service.
    this.replayable = !isStream(init.body) && (!request?.body || !!parseRequest(this.method, this.url))
    // If the wrapped fetch has a session of its own, the retries of the two must not multiply.
    this.init = { ...(request && transportOptionsOf(request)), ...init, freshRead: false }
  }

  /** Distinguishes reads of one URL. A Request has none, because some of its state is private. */
  get identity(): unknown {
    const { body, signal: _, ...init } = this.init
    return !body && !this.#request && { ...init, headers: [...this.headers] }
  }

  /** Since version 7, undici keeps a Request's dispatcher private, so a copy with another URL cannot have it. */
  get mayHideDispatcher(): boolean {
    return !!this.#request && !this.init.dispatcher && acceptsDispatcher(this.#request)
  }

  /** The first argument of `fetch` for an attempt at `url`. */
  inputFor(url: string): string | Request {
    const request = this.#request
    if (!request) return url
    if (url !== this.url) return new (request.constructor as typeof Request)(url, request)
    if (this.replayable && request.body !== null && !request.bodyUsed) this.#request = request.clone()
    return request
  }
}

/** fetch reads its options synchronously, so callers may change them as soon as it returns. */
function snapshotInit(given: RequestInit): RequestInit {
  const init = { ...given }
  for (const name of INIT_MEMBERS) {
    if (name in given) Reflect.set(init, name, Reflect.get(given, name))
  }
  const { headers } = init
  if (headers) init.headers = Symbol.iterator in headers ? new Headers(headers) : { ...headers }
  return init
}

/** A record that is already normalized needs no `Headers`, which is slow to create. */
function readHeaders(given: NonNullable<RequestInit['headers']>): Headers | ReadonlyMap<string, string> {
  if (Symbol.iterator in given) return new Headers(given)
  const entries = Object.entries(given).toSorted(([a], [b]) => (a < b ? -1 : 1))
  const isNormalized = entries.every(
    ([name, value]) => /^[a-z-]+$/.test(name) && typeof value === 'string' && /^[!-~]+$/.test(value),
  )
  return isNormalized ? new Map(entries) : new Headers(given)
}

/** undici 6 (Node 20 and 22) keeps a Request's dispatcher under a symbol, and drops it in `clone()`. */
function transportOptionsOf(request: Request): object {
  const key = Object.getOwnPropertySymbols(request).find(({ description }) => description === 'dispatcher')
  const dispatcher: unknown = key && Reflect.get(request, key)
  return dispatcher ? { dispatcher } : {}
}

function acceptsDispatcher(request: Request): boolean {
  let accepted = false
  const probe = Object.defineProperty({}, 'dispatcher', { get: () => void (accepted = true) })
  Reflect.construct(request.constructor, [request.url, probe])
  return accepted
}
