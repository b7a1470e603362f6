// Accesses private members of @mswjs/interceptors, because its public API cannot control the order of listeners.
import { Interceptor, type HttpRequestEvent } from '@mswjs/interceptors'
import type { HttpRequestInterceptor } from '@mswjs/interceptors/http'
import { SocketInterceptor } from '@mswjs/interceptors/net'

export type ConnectionEvent = (SocketInterceptor extends Interceptor<infer Events> ? Events : never)['connection']

/** The states of a `SocketController`, copied here because @mswjs/interceptors does not export that class. */
export const SOCKET_STATE = { pending: 0, passthrough: 2 } as const

/**
 * Registers a request listener that runs before those of the user's `setupServer()`, which would reject the request as
 * unhandled. Returns a function that removes the listener.
 */
export function onRequestFirst(listener: (event: HttpRequestEvent) => Promise<void>): () => void {
  const registry = Reflect.get(globalThis, '__MSW_INTERCEPTORS_REGISTRY') as
    | Map<symbol, HttpRequestInterceptor>
    | undefined
  const source = registry?.get(Symbol.for('node-http-request-source'))
  if (typeof source?.['emitter']?.earlyOn !== 'function') throw unsupported('shared request emitter')
  source['emitter'].earlyOn('request', listener)
  return () => source.removeListener('request', listener)
}

/**
 * Calls `listener` synchronously for each connection. The public API is not sufficient: it runs listeners one microtask
 * apart, so every listener except the first misses the client's first write.
 */
export function onConnectionFirst(listener: (event: ConnectionEvent) => void): () => void {
  const hooks = Interceptor.singleton(SocketInterceptor)['emitter']?.hooks
  if (typeof hooks?.on !== 'function') throw unsupported('connection hooks')
  const stopped = new AbortController()
  hooks.on('beforeEmit', listener, { signal: stopped.signal })
  return () => stopped.abort()
}

function unsupported(member: string): Error {
  return new Error(
    `Cannot intercept requests: the installed @mswjs/interceptors has no ${member}. ` +
      'Upgrade FreshRead, or use kubeHandlers() or serve().',
  )
}
