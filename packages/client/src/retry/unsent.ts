// Decides whether a network error proves that a write never reached the server.
//
// An error describes only a transport's last request. A redirect or the transport's own retry may have preceded it, after
// the write was applied. Our HTTP client for Node knows that, and marks its errors. For other transports, this file follows
// the documented diagnostics channels of undici and `node:http`. Runtimes without them can prove nothing.
import { nodeModule } from '../lib/platform.ts'
import { nextSequence } from '../lib/sequence.ts'
import { sharedState } from '../lib/shared-state.ts'

const CONNECT_CODES =
  /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|UND_ERR_CONNECT_TIMEOUT|ERR_SOCKET_CONNECTION_TIMEOUT|ERR_TLS_CERT_ALTNAME_INVALID)$|SELF_SIGNED|^UNABLE_TO_|^CERT_/
/** axios' fetch adapter wraps the error of fetch, which wraps that of the socket. */
const MAX_CAUSES = 4

interface ErrorLike {
  readonly code?: unknown
  readonly syscall?: unknown
  readonly message?: unknown
  readonly errors?: unknown
  readonly cause?: unknown
}

const verdicts = /* @__PURE__ */ sharedState('unsentErrors', () => new WeakMap<object, boolean>())
/** A reset during the TLS handshake looks like any other, so undici has to report it. */
const connectErrors = /* @__PURE__ */ new WeakSet<object>()

/** Records what a transport knows for certain about its whole request. Returns the error. */
export function markUnsent<E>(error: E, isUnsent = true): E {
  verdicts.set(Object(error) as object, isUnsent)
  return error
}

/** An error and the errors that it wraps, outermost first. */
function causesOf(error: unknown, limit: number = MAX_CAUSES): ErrorLike[] {
  if (typeof error !== 'object' || error === null || limit === 0) return []
  return [error, ...causesOf((error as ErrorLike).cause, limit - 1)]
}

/** @param mayBeRepeated the transport may have sent a request before the one that failed */
export function wasUnsent(error: unknown, mayBeRepeated = false): boolean {
  const causes = causesOf(error)
  const verdict = causes.map((cause) => verdicts.get(cause)).find((each) => each !== undefined)
  return verdict ?? (!mayBeRepeated && !!nodeChannels() && causes.some(isConnectError))
}

function isConnectError(error: ErrorLike): boolean {
  const { code, syscall, message, errors } = Object(error) as ErrorLike
  // A host with several addresses fails with an AggregateError.
  if (Array.isArray(errors)) return errors.length > 0 && errors.every(isConnectError)
  if (typeof syscall === 'string' && !connectErrors.has(error))
    return syscall === 'connect' || syscall === 'getaddrinfo'
  return connectErrors.has(error) || CONNECT_CODES.test(String(code)) || String(message).includes('before secure TLS')
}

interface Message {
  readonly request: { readonly method: string }
  readonly response: { readonly statusCode: number }
  readonly error: object
}

type Listener = (message: Message) => void
type Channels = Record<'subscribe' | 'unsubscribe', (name: string, listener: Listener) => void>

/** Bun and Deno have the module, but their fetch does not report to it. */
function nodeChannels(): Channels | undefined {
  return 'Bun' in globalThis || 'Deno' in globalThis ? undefined : nodeModule<Channels>('node:diagnostics_channel')
}

/**
 * Notices requests that may have had an effect and were followed by another. It cannot tell which write a request belongs
 * to, so overlapping writes with one method share the doubt.
 */
class RepeatMonitor {
  readonly #startedAt = new WeakMap<object, number>()
  /** By method, the start of the newest request that has failed after it was sent. */
  readonly #failed = new Map<string, number>()
  /** The same for a request that was then redirected, or that another request has followed. */
  readonly #repeated = new Map<string, number>()
  #watchers = 0

  readonly #onStart: Listener = ({ request }) => {
    this.#startedAt.set(request, nextSequence())
    raise(this.#repeated, request.method, this.#failed.get(request.method))
  }

  readonly #onResponse: Listener = ({ request, response: { statusCode } }) => {
    if (statusCode >= 500) raise(this.#failed, request.method, this.#startedAt.get(request))
    if (statusCode >= 301 && statusCode <= 303) raise(this.#repeated, request.method, this.#startedAt.get(request))
  }

  readonly #onError: Listener = (message) => {
    const { request, error } = message
    // `node:http` may report no start for a request that could not connect.
    if (!this.#startedAt.has(request) && wasUnsent(error)) this.#onStart(message)
    if (!wasUnsent(error)) raise(this.#failed, request.method, this.#startedAt.get(request))
  }

  readonly #listeners: Readonly<Record<string, Listener>> = {
    'undici:request:create': this.#onStart,
    'undici:request:headers': this.#onResponse,
    'undici:request:error': this.#onError,
    'undici:client:connectError': ({ error }) => void connectErrors.add(Object(error) as object),
    'http.client.request.start': this.#onStart,
    'http.client.response.finish': this.#onResponse,
    'http.client.request.error': this.#onError,
  }

  watch(method: string): () => boolean {
    const since = nextSequence()
    if (++this.#watchers === 1) this.#change('subscribe')
    return () => {
      if (--this.#watchers === 0) this.#change('unsubscribe')
      return (this.#repeated.get(method) ?? 0) > since
    }
  }

  #change(action: keyof Channels): void {
    const channels = nodeChannels()
    for (const [name, listener] of Object.entries(this.#listeners)) channels?.[action](name, listener)
  }
}

function raise(values: Map<string, number>, key: string, value = 0): void {
  values.set(key, Math.max(values.get(key) ?? 0, value))
}

let monitor: RepeatMonitor | undefined

/** Call this before an attempt. The returned function ends it, and says whether its transport may have sent it twice. */
export function watchForRepeats(method: string): () => boolean {
  return (monitor ??= new RepeatMonitor()).watch(method.toUpperCase())
}
