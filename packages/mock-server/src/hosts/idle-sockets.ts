import type { Socket } from 'node:net'
import { isFakeTimer } from '@freshread/core/apiserver'
import { subscribeAll } from './diagnostics.ts'

interface UndiciMessage {
  readonly request: { readonly origin: string | URL; readonly upgrade?: string | null }
  readonly socket: Socket
}

let users = 0
let unsubscribe: (() => void) | undefined

/**
 * Keeps Node's fetch working under fake timers. undici, which implements that fetch, waits for `setImmediate` before it
 * reuses a connection, and a fake `setImmediate` never fires. While timers are faked, each new request therefore closes
 * the idle connections to its origin, so that undici opens a new one.
 *
 * Returns a function that turns this off. Does nothing in a browser.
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
      // Wait one microtask, so that undici has queued this request before the sockets close. An MSW socket can close
      // synchronously. Without the wait, the connection pool would have no sockets and no requests, and undici would
      // discard it.
      if (areTimersFaked()) void Promise.resolve(String(request.origin)).then(closeIdleSockets)
    },
    'undici:client:sendHeaders': ({ request, socket }: UndiciMessage) => {
      // Ignore Bun's built-in fetch, which also publishes on this channel but has no real socket.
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
  // Jest's jsdom environment has no `setImmediate`.
  return globalThis.setImmediate !== undefined && isFakeTimer(globalThis.setImmediate)
}
