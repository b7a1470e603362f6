import * as clientNode from '@kubernetes/client-node'
import type { HttpMethod, KubeConfig, RequestContext } from '@kubernetes/client-node'
import type { Clock } from '../../lib/clock.ts'
import { createResponse } from '../fetch-response.ts'
import { agentOptions } from './agent-options.ts'
import type { Credentials } from './credentials.ts'
import { monitorUndiciRequest } from './dead-connection.ts'
import type { Pool } from './pool.ts'

type Dispatcher = NonNullable<ReturnType<RequestContext['getDispatcher']>>

/**
 * undici drops an HTTP/2 connection when a ping is due and the previous one is unanswered. That takes up to twice this
 * time, which leaves room for a retry within the default `maxWaitMs`.
 */
const PING_INTERVAL_MS = 12_000

/** client-node uses this dispatcher for a cluster without TLS options. */
const GLOBAL_DISPATCHER = Symbol.for('undici.globalDispatcher.2')

/** Connections for client-node 2, through its own copy of undici. */
export function createUndiciPool(kubeConfig: KubeConfig, credentials: Credentials, clock: Clock): Pool {
  const library = new clientNode.IsomorphicFetchHttpLibrary()
  const dispatcher = createDispatcher(kubeConfig, credentials)
  return {
    async send(url, { method, headers, body, signal }) {
      const request = new clientNode.RequestContext(url, method as HttpMethod)
      for (const [name, value] of Object.entries(headers)) request.setHeaderParam(name, value)
      request.setBody(body)
      if (signal) request.setSignal(signal)
      if (dispatcher) request.setDispatcher(dispatcher)
      const stopMonitoring = monitorUndiciRequest(clock, method, request.getUrl())
      const response = await library.send(request).toPromise().finally(stopMonitoring)
      return createResponse(response.body.stream(), { status: response.httpStatusCode, headers: response.headers })
    },
    close: () => void dispatcher?.close().catch(() => {}),
  }
}

/** Recreates client-node's dispatcher with more frequent pings, and without the timeout that ends a quiet stream. */
function createDispatcher(kubeConfig: KubeConfig, { cluster, tls }: Credentials): Dispatcher | undefined {
  const own = kubeConfig['createDispatcher'](cluster, tls) as Dispatcher | undefined
  const original = own ?? (Reflect.get(globalThis, GLOBAL_DISPATCHER) as Dispatcher | undefined)
  const { type, ...proxyOptions } = kubeConfig.createDispatcherOptions(cluster, tls)
  const options = type === 'proxy' ? proxyOptions : original && agentOptions(original)
  // An application's global proxy or mock cannot be recreated.
  if (!original || !options) return own
  const DispatcherClass = original.constructor as new (options: object) => Dispatcher
  return new DispatcherClass({ ...options, bodyTimeout: 0, h2Options: { pingInterval: PING_INTERVAL_MS } })
}
