import { FetchInterceptor } from '@mswjs/interceptors/fetch'
import { WebSocketInterceptor } from '@mswjs/interceptors/WebSocket'
import { XMLHttpRequestInterceptor } from '@mswjs/interceptors/XMLHttpRequest'
import { interceptWith, isWebSocketIntercepted, type Intercept } from './interception.ts'
import { RequestRouter, type Route } from './router.ts'

/** Intercepts this page's fetch and XMLHttpRequest. */
export const pageRouter: RequestRouter = new RequestRouter((router) => {
  const interceptors = [new FetchInterceptor(), new XMLHttpRequestInterceptor()]
  const uninstall = (): void => {
    for (const interceptor of interceptors) interceptor.dispose()
  }
  try {
    for (const interceptor of interceptors) {
      interceptor.apply()
      interceptor.on('request', (event) => router.dispatch(event))
    }
  } catch (cause) {
    uninstall()
    const remedy = 'Add kubeHandlers(createKubeServer()) to that set-up instead.'
    throw new Error(`setupKubeBrowser: another MSW set-up has already patched this page. ${remedy}`, { cause })
  }
  return uninstall
})

/** Prepares to intercept this page's fetch, XMLHttpRequest and WebSocket. */
export function interceptPage(rank?: Route['rank']): Promise<Intercept> {
  // A running setupWorker() owns the WebSocket class; kubeHandlers() serves WebSockets there.
  const interceptors = isWebSocketIntercepted() ? [] : [new WebSocketInterceptor()]
  return interceptWith('setupKubeBrowser', { router: pageRouter, rank, interceptors })
}
