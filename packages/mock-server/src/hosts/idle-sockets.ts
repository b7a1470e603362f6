import type { Socket } from 'node:net'
import { subscribeAll } from './diagnostics.ts'

interface UndiciMessage {
  readonly request: { readonly origin: string | URL; readonly upgrade?: string | null }
  readonly socket: Socket
}

const realSetImmediate = globalThis.setImmediate
let users = 0
let unsubscribe: (() => void) | undefined

/**
 * undici, and so Node's fetch, waits for `setImmediate` before it reuses a connection, and a fake `setImmediate` never
 * fires. While timers are faked, this function closes an origin's idle connections so that each request opens a new one.
 * It does nothing in a browser. Returns a function that undoes it.
 */
export function closeIdleSocketsUnderFakeTimers(): () => void {
  if (users++ === 0) unsubscribe = subscribe()
  return () => {
    if (--users === 0) unsubscribe?.()
  }
}

function subscribe(): () => void {
  const socketOf = new WeakMap<object, Socket>()
  const open = new Map<Socket, { readonly origin: string; inFlight: number }>()
  const onRequestEnd = ({ request }: UndiciMessage): void => {
    const state = open.get(socketOf.get(request)!)
    // An upgraded connection stays in use after its request ends, so it never counts as idle.
    if (state !== undefined && !request.upgrade) state.inFlight--
  }
  const closeIdleSockets = (target: string): void => {
    for (const [socket, { origin, inFlight }] of open) {
      if (inFlight === 0 && origin === target) socket.destroy()
    }
  }
  return subscribeAll({
    'undici:request:create': ({ request }: UndiciMessage) => {
      // Wait until the request is queued: an MSW socket can close synchronously, and undici then discards the empty pool.
      if (areTimersFaked()) void Promise.resolve(String(request.origin)).then(closeIdleSockets)
    },
    'undici:client:sendHeaders': ({ request, socket }: UndiciMessage) => {
      // Bun's own fetch publishes on this channel too, without a real socket.
      if (typeof socket.once !== 'function') return
      if (!open.has(socket)) {
        open.set(socket, { origin: String(request.origin), inFlight: 0 })
        socket.once('close', () => open.delete(socket))
      }
      open.get(socket)!.inFlight++
      socketOf.set(request, socket)
    },
    'undici:request:trailers': onRequestEnd,
  })
}

function areTimersFaked(): boolean {
  // The fakes of Jest and vitest have a `clock` property, which detects timers faked before this module was loaded.
  return globalThis.setImmediate !== realSetImmediate || 'clock' in Object(globalThis.setImmediate)
}
