import { isBlob, isBytes } from '../../lib/platform.ts'
import { withoutBodyHeaders } from '../../protocol/headers.ts'
import { parseRequest } from '../../protocol/request-path.ts'
import type { RequestOptions } from '../../session/internal.ts'
import { isStream } from '../streams.ts'
import { acceptsDispatcher, dispatcherStorage, privateDispatcher, refuseOldRequest } from '../undici/internals.ts'

/** The options of `fetch`, plus `freshRead`. */
export interface FreshRequestInit extends RequestInit {
  /** Overrides the session's options for this request. `false` bypasses the session. */
  readonly freshRead?: RequestOptions | false
}

/** The options that fetch reads even if they are inherited properties, as in `fetch(url, request)`. */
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
    // Replay a Request's body only for Kubernetes URLs. Replaying needs a clone, which buffers the whole upload.
    this.replayable =
      !isStream(init.body) && (!request || !mayHaveBody(request) || !!parseRequest(this.method, this.url))
    // Any other request is sent before this call returns, so its body needs no copy.
    if (init.body && typeof init.body === 'object' && parseRequest(this.method, this.url))
      init.body = snapshotBody(init.body)
    // Bypass any session inside the wrapped fetch, so that two retry loops do not multiply.
    this.init = { ...init, freshRead: false }
    if (request && !this.init.dispatcher) refuseOldRequest(request)
  }

  /**
   * Two reads of the same URL can share a request only if their identities are equal. The identity is `false` (never
   * share) if the call has a body. It is also `false` for a Request object, whose private state cannot be compared.
   */
  get identity(): unknown {
    const { body, signal: _, ...init } = this.init
    return !body && !this.#request && { ...init, headers: [...this.headers] }
  }

  /** The `Request` object, if the caller has passed one. */
  get original(): Request | undefined {
    return this.#request
  }

  /** Whether the input is a Request that may hold an undici dispatcher, which copying it to a new URL would drop. */
  get mayHideDispatcher(): boolean {
    return !!this.#request && !this.init.dispatcher && acceptsDispatcher(this.#request)
  }

  /** Whether an attempt at another URL would use the same dispatcher. */
  get canChangeUrl(): boolean {
    return !this.#request || !!this.init.dispatcher || dispatcherStorage(this.#request) !== 'unreadable'
  }

  get keepalive(): boolean | undefined {
    return this.init.keepalive ?? this.#request?.keepalive
  }

  /** Reads a Blob, or a copy of a Request's body. Returns `undefined` for any other body. */
  loadBody(): Promise<unknown> | undefined {
    const { body } = this.init
    if (body) return isBlob(body) ? body.arrayBuffer() : undefined
    const request = this.#request
    return request && this.replayable && !request.bodyUsed ? request.clone().text() : undefined
  }

  /** The first argument of `fetch` for an attempt at `url`. */
  inputFor(url: string): string | Request {
    const request = this.#request
    if (!request) return url
    if (url !== this.url) {
      this.#inheritPrivateDispatcher(request)
      return new (request.constructor as typeof Request)(url, request)
    }
    if (this.replayable && request.body !== null && !request.bodyUsed) this.#request = request.clone()
    return request
  }

  /** The second argument of `fetch` for an attempt. The caller's own cache mode overrides `skipsCache`. */
  initFor(signal: AbortSignal | undefined, skipsCache: boolean): RequestInit {
    const { init } = this
    const request = this.#request
    const changesCache = skipsCache && !init.cache && (!request || request.cache === 'default')
    if (!signal && !changesCache) return init
    // Passing any option to fetch resets a Request's referrer and its policy.
    const inherited = request && { referrerPolicy: request.referrerPolicy }
    // Omit the default, which hangs Node's fetch under some versions of jsdom.
    const referrer = request && request.referrer !== 'about:client' && { referrer: request.referrer }
    return { ...inherited, ...referrer, ...init, ...(signal && { signal }), ...(changesCache && { cache: 'no-store' }) }
  }

  /** The second argument of `fetch` for a GET with the same credentials. */
  initForGet(signal: AbortSignal): RequestInit {
    const request = this.#request
    if (request) this.#inheritPrivateDispatcher(request)
    const { body: _, ...init } = this.init
    const inherited = request && { credentials: request.credentials, mode: request.mode }
    return { ...inherited, ...init, method: 'GET', headers: withoutBodyHeaders(this.headers), signal }
  }

  /** Another URL must use this request's dispatcher, or it could reach another server and leak the credentials. */
  #inheritPrivateDispatcher(request: Request): void {
    if (!this.canChangeUrl)
      throw new TypeError(
        "Cannot change the resourceVersion of a Request whose dispatcher is hidden; omit the resourceVersion, or add --allow-inspector to Node's --permission",
      )
    if (this.init.dispatcher || dispatcherStorage(request) !== 'private') return
    const dispatcher = privateDispatcher(request)
    if (dispatcher) this.init.dispatcher = dispatcher
  }
}

/** Whether a Request may have a body. Firefox has no `Request.body`, so the HTTP method decides in that case. */
function mayHaveBody({ body, method }: Request): boolean {
  return body === undefined ? method !== 'GET' && method !== 'HEAD' : !!body
}

/** Copies the options. fetch reads them synchronously, so callers may change them as soon as it returns. */
function snapshotInit(given: RequestInit): RequestInit {
  const init = { ...given }
  for (const name of INIT_MEMBERS) {
    if (name in given) Reflect.set(init, name, Reflect.get(given, name))
  }
  const { headers } = init
  if (headers) init.headers = Symbol.iterator in headers ? new Headers(headers) : { ...headers }
  return init
}

/** Copies a body that fetch would read synchronously, because the caller may then reuse it. */
function snapshotBody(body: BodyInit & object): BodyInit {
  if (Reflect.get(body, Symbol.toStringTag) === 'URLSearchParams') return new URLSearchParams(body as URLSearchParams)
  if (!isBytes(body)) return body
  if (!ArrayBuffer.isView(body)) return body.slice(0)
  // A Buffer's own `slice` would not copy.
  const bytes = 'length' in body ? body : new Uint8Array(body.buffer, body.byteOffset, body.byteLength)
  return Uint8Array.prototype.slice.call(bytes)
}

/** Normalizes headers for lookup. Returns a Map if they are already normalized, as `Headers` is slow to create. */
function readHeaders(given: NonNullable<RequestInit['headers']>): Headers | ReadonlyMap<string, string> {
  if (Symbol.iterator in given) return new Headers(given)
  const entries = Object.entries(given).toSorted(([a], [b]) => (a < b ? -1 : 1))
  const isNormalized = entries.every(
    ([name, value]) => /^[a-z-]+$/.test(name) && typeof value === 'string' && /^(?! )[ -~]*[!-~]$/.test(value),
  )
  return isNormalized ? new Map(entries) : new Headers(given)
}
