import * as clientNode from '@kubernetes/client-node'
import type { HttpMethod, KubeConfig, RequestContext } from '@kubernetes/client-node'
import { createResponse } from '../fetch-response.ts'
import type { Credentials } from './credentials.ts'
import type { Pool } from './pool.ts'

type Dispatcher = NonNullable<ReturnType<RequestContext['getDispatcher']>>

/** undici drops an HTTP/2 connection when a ping is due and the previous one is unanswered: within twice this time. */
const PING_INTERVAL_MS = 15_000

/** Connections for client-node 2, through its own copy of undici. */
export function createUndiciPool(kubeConfig: KubeConfig, credentials: Credentials): Pool {
  const library = new clientNode.IsomorphicFetchHttpLibrary()
  const dispatcher = createDispatcher(kubeConfig, credentials)
  return {
    async send(url, { method, headers, body, signal }) {
      const request = new clientNode.RequestContext(url, method as HttpMethod)
      for (const [name, value] of Object.entries(headers)) request.setHeaderParam(name, value)
      request.setBody(body)
      if (signal) request.setSignal(signal)
      if (dispatcher) request.setDispatcher(dispatcher)
      const response = await library.send(request).toPromise()
      return createResponse(response.body.stream(), { status: response.httpStatusCode, headers: response.headers })
    },
    close: () => void dispatcher?.close().catch(() => {}),
  }
}

/** Recreates client-node's dispatcher with more frequent pings, and without the timeout that ends a quiet stream. */
function createDispatcher(kubeConfig: KubeConfig, { cluster, tls }: Credentials): Dispatcher | undefined {
  const original = kubeConfig['createDispatcher'](cluster, tls) as Dispatcher | undefined
  const { type, ...options } = kubeConfig.createDispatcherOptions(cluster, tls)
  // Without TLS options, client-node uses the application's global dispatcher. Its SOCKS connector has no HTTP/2.
  if (!original || type === 'socks') return original
  const DispatcherClass = original.constructor as new (options: object) => Dispatcher
  return new DispatcherClass({ ...options, bodyTimeout: 0, h2Options: { pingInterval: PING_INTERVAL_MS } })
}
