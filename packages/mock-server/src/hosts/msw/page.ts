import { FetchInterceptor } from '@mswjs/interceptors/fetch'
import { WebSocketInterceptor } from '@mswjs/interceptors/WebSocket'
import { XMLHttpRequestInterceptor } from '@mswjs/interceptors/XMLHttpRequest'
import { patchedRequests } from './buffered-streams.ts'
import { interceptWith, withSocketWrapper, type Intercept } from './interception.ts'
import { suspendPageGuard } from './guard/page-guard.ts'
import { RequestRouter, type Route } from './router.ts'
import { isWebSocketIntercepted } from './guard/websocket-guard.ts'
import { inPage } from './guard/unhandled.ts'
import { isSafeInWorker } from './guard/worker-probe.ts'
import { explainBlockedXhr } from './xhr-errors.ts'
import { fixXhrStream } from './xhr-streams.ts'

let unpatchedFetch: typeof fetch

/** The router for this page. It intercepts fetch and XMLHttpRequest. */
export const pageRouter: RequestRouter = new RequestRouter(patchGlobals, ({ url }) =>
  isSafeInWorker(url, unpatchedFetch),
)

function patchGlobals(router: RequestRouter): () => void {
  unpatchedFetch = globalThis.fetch
  const interceptors = [new FetchInterceptor(), new XMLHttpRequestInterceptor()]
  const uninstall = (): void => {
    for (const interceptor of interceptors) interceptor.dispose()
  }
  try {
    for (const interceptor of interceptors) {
      interceptor.apply()
      if (interceptor instanceof XMLHttpRequestInterceptor) {
        interceptor.on('request', fixXhrStream)
        interceptor.on('request', explainBlockedXhr)
      }
      interceptor.on('request', (event) => {
        patchedRequests.add(event.request)
        return router.dispatch(event)
      })
    }
  } catch (cause) {
    uninstall()
    const remedy = 'Add kubeHandlers(createKubeServer()) to that set-up instead.'
    throw new Error(`setupKubeBrowser: another MSW set-up has already patched this page. ${remedy}`, { cause })
  }
  return uninstall
}

/** Prepares to intercept this page's fetch, XMLHttpRequest and WebSocket. */
export async function interceptPage(rank?: Route['rank']): Promise<Intercept> {
  // Do not intercept WebSockets if the user's setupWorker() has already replaced the class. In that case, sockets reach
  // the mock server only through kubeHandlers().
  const interceptors = isWebSocketIntercepted() ? [] : [new WebSocketInterceptor()]
  const intercept = await interceptWith('setupKubeBrowser', { router: pageRouter, rank, interceptors })
  const interceptInPage: Intercept = async (target) => {
    const interception = await intercept({ ...target, unhandled: inPage(target.unhandled) })
    const resumeGuard = suspendPageGuard()
    const stop = (): void | Promise<void> => {
      const stopping = interception.stop()
      resumeGuard()
      return stopping
    }
    return { ...interception, stop }
  }
  return withSocketWrapper(interceptInPage, interceptors.length > 0)
}
