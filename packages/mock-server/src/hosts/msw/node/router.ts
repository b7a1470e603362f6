import type { HttpRequestEvent } from '@mswjs/interceptors'
import { HttpRequestInterceptor } from '@mswjs/interceptors/http'
import { connections } from '../connection.ts'
import { RequestRouter } from '../router.ts'
import { captureEarlierConnections } from './earlier-connections.ts'
import { runFakedTicks } from './faked-ticks.ts'
import { markFetchConnections } from './globals.ts'
import { trackSockets } from './sockets.ts'
import { closeIdleSocketsUnderFakeTimers } from '../../idle-sockets.ts'

/** Intercepts at the socket level, which also covers clients that bring their own undici. */
export const processRouter: RequestRouter = new RequestRouter((router) => {
  const interceptor = new HttpRequestInterceptor()
  interceptor.apply()
  const sockets = trackSockets()
  const disposers = [
    listenFirst((event) => {
      const connection = sockets.current()
      if (connection !== undefined) connections.set(event.request, connection)
      return router.dispatch(event)
    }),
    sockets.stop,
    markFetchConnections(),
    captureEarlierConnections((url) => router.matches(url)),
    runFakedTicks(),
    closeIdleSocketsUnderFakeTimers(),
    () => interceptor.dispose(),
  ]
  return () => {
    for (const dispose of disposers) dispose()
  }
})

/** Receives requests ahead of a listening `setupServer()`, which would reject them as unhandled. */
function listenFirst(listener: (event: HttpRequestEvent) => Promise<void>): () => void {
  const registry = Reflect.get(globalThis, '__MSW_INTERCEPTORS_REGISTRY') as Map<symbol, HttpRequestInterceptor>
  const source = registry.get(Symbol.for('node-http-request-source'))!
  source['emitter'].earlyOn('request', listener)
  return () => source.removeListener('request', listener)
}
