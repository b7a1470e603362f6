/*
 * Fails a page's requests for a mock server once MSW has stopped. Until then, the wrappers here pass every request on,
 * because they run before the service worker, and cannot know whether a handler will respond.
 *
 * Handlers receive no event when their worker stops. See design/decisions/msw-internals.md for the signs that are used.
 */
import { toHttpUrl } from '../../websocket.ts'
import { withoutQuery } from '../../without-query.ts'
import { BlockedError } from './blocked-error.ts'
import { isGuardedResource } from './guarded-addresses.ts'
import { isBypass } from '../router.ts'
import { addSocketCheck, isWebSocketIntercepted, isWrapperOutermost } from './websocket-guard.ts'

const STOP_MESSAGES: readonly unknown[] = ['MOCK_DEACTIVATE', 'CLIENT_CLOSE', 'CLIENT_CLOSED']

/** The running worker, and whether it has replaced the WebSocket class. */
let worker: { readonly hasSockets: boolean } | undefined
/** The number of set-ups that intercept without a worker. */
let interceptions = 0
let hasStopped = false
let guardedFetch: typeof fetch | undefined

/** Installs the wrappers. MSW can remove one when it restores a global, so each call checks them again. */
export function guardPage(): void {
  if (guardedFetch === undefined) {
    observeWorker()
    guardXhr()
  }
  addSocketCheck(checkSocket)
  if (globalThis.fetch === guardedFetch) return
  const original = globalThis.fetch
  globalThis.fetch = guardedFetch = (input, init) => {
    const request = typeof (input as Partial<Request> | null)?.url === 'string' ? (input as Request) : undefined
    const error = refusalOf(init?.method ?? request?.method ?? 'GET', request?.url ?? String(input))
    const isBlocked = error && !isBypass(new Headers(init?.headers ?? request?.headers).get('accept'))
    return isBlocked ? Promise.reject(error) : original(input, init)
  }
}

/** Suspends the guard while a set-up intercepts without a worker. Call the returned function once, when it has stopped. */
export function suspendPageGuard(): () => void {
  interceptions++
  return () => {
    interceptions--
    onStop()
  }
}

function onStop(): void {
  hasStopped = true
  guardPage()
}

/** Starts to block. Call it earlier than the worker stops, to keep new requests from racing that stop. */
export function onWorkerStop(): void {
  worker = undefined
  onStop()
}

function observeWorker(): void {
  if (isWebSocketIntercepted()) worker = { hasSockets: true }
  globalThis.addEventListener?.('message', ({ data, source }) => {
    if (source === window && (data as { type?: unknown } | null)?.type === 'msw/worker:stop') onWorkerStop()
  })
  // An insecure context has no service workers.
  if (typeof ServiceWorker !== 'function') return
  ServiceWorker.prototype.postMessage = new Proxy(ServiceWorker.prototype.postMessage, {
    apply(postMessage, target, args: [unknown]) {
      if (args[0] === 'MOCK_ACTIVATE') worker = { hasSockets: isWebSocketIntercepted() }
      if (STOP_MESSAGES.includes(args[0])) onWorkerStop()
      Reflect.apply(postMessage, target, args)
    },
  })
}

/** `send()` throws the error, because an `error` event has no message, and a client would retry it as an outage. */
function guardXhr(): void {
  if (typeof XMLHttpRequest !== 'function') return
  const { prototype } = XMLHttpRequest
  const opened = new WeakMap<object, [method: string, url: string | URL]>()
  prototype.open = new Proxy(prototype.open, {
    apply(open, request: object, args: [string, string | URL]) {
      opened.set(request, args)
      Reflect.apply(open, request, args)
    },
  })
  prototype.send = new Proxy(prototype.send, {
    apply(send, request: object, args) {
      const [method, url] = opened.get(request) ?? []
      const error = method !== undefined && refusalOf(method, String(url))
      if (error) throw error
      Reflect.apply(send, request, args)
    },
  })
}

function checkSocket(url: URL): void {
  const error = refusalOf('WebSocket', url.href)
  if (error) throw error
}

function refusalOf(method: string, address: string): Error | undefined {
  // Recent versions of msw send their message in a later microtask, but restore the WebSocket class at once.
  const isStopping = worker?.hasSockets === true && isWrapperOutermost()
  if (interceptions > 0 || !(isStopping || (hasStopped && worker === undefined))) return undefined
  const base = globalThis.document?.baseURI ?? globalThis.location?.href
  // The browser reports an invalid URL itself.
  if (!URL.canParse(address, base)) return undefined
  const url = new URL(address, base)
  if (!isGuardedResource(toHttpUrl(url))) return undefined
  return new BlockedError(
    `Blocked ${method} ${withoutQuery(url)}: MSW has stopped, so it could reach a real cluster. ` +
      "Close the session before you stop MSW. To use that server on purpose, reload the page or use msw's bypass().",
  )
}
