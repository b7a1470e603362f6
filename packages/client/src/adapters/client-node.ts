import type { RequestOptions } from 'node:https'
import {
  IsomorphicFetchHttpLibrary,
  type Configuration,
  type HttpLibrary,
  type HttpMethod,
  type KubeConfig,
  RequestContext,
  ResponseContext,
  wrapHttpLibrary,
} from '@kubernetes/client-node'
import type { Answered } from '../session/exchange.ts'
import { KubeClient, type KubeClientOptions } from '../api/kube-client.ts'
import type { FreshReadSession } from '../session/fresh-read-session.ts'
import { isNetworkFailure } from './network-error.ts'

/** A response, and what a session has to know of it. */
type Answer = ResponseContext & Answered

type Dispatcher = NonNullable<ReturnType<RequestContext['getDispatcher']>>

/**
 * An HTTP library for client-node's `createConfiguration({httpApi})`, sending through a session. What it
 * surfaces is client-node's own `ApiException`.
 *
 * @param inner what sends a single try; default client-node's own
 * @throws TypeError for anything else than a session
 */
export function freshReadHttpLibrary(
  session: FreshReadSession,
  inner: HttpLibrary = new IsomorphicFetchHttpLibrary(),
): HttpLibrary {
  if (!session?.request) throw new TypeError('FreshRead: not a session')
  return wrapHttpLibrary({
    send: (request: RequestContext) => {
      const body = request.getBody()
      const headers = request.getHeaders()
      const contentType = Object.entries(headers).find(([name]) => name.toLowerCase() === 'content-type')?.[1]
      return session.request<Answer>({
        method: request.getHttpMethod(),
        url: request.getUrl(),
        contentType,
        body,
        replayable: body === undefined || typeof body === 'string',
        signal: request.getSignal(),
        identity: body === undefined && [inner, headers, request.getDispatcher()],
        async send(url) {
          request.setUrl(url)
          return readAgain(await inner.send(request).toPromise())
        },
        read: ({ body }) => body.text(),
        heard({ httpStatusCode, headers, body }, listener) {
          const whole = <T extends string | Buffer>(data: T): T => {
            listener.transform(data)
            listener.flush()
            return data
          }
          return answerOf(httpStatusCode, headers, {
            text: async () => whole(await body.text()),
            binary: async () => whole(await body.binary()),
            stream() {
              const stream = body.stream()
              return stream && (stream.pipeThrough(new TransformStream(listener)) as ReadableStream<Uint8Array>)
            },
          })
        },
        isBroken: isNetworkFailure,
      })
    },
  })
}

/** Makes a generated API, as `kubeConfig.makeApiClient` does, that sends through a session. */
export function makeApi<T>(
  kubeConfig: KubeConfig,
  api: new (configuration: Configuration) => T,
  session: FreshReadSession,
): T {
  // client-node's own way has the right server, credentials and user agent, and no hook for the HTTP library:
  // it is given a constructor that adds one.
  const construct = function construct(configuration: Configuration): T {
    return new api({ ...configuration, httpApi: freshReadHttpLibrary(session, configuration.httpApi) })
  }
  return kubeConfig.makeApiClient(construct as never) as unknown as T
}

/** A {@link KubeClient} for a KubeConfig's current context: its server, certificates and credentials. */
export function makeKubeClient(
  kubeConfig: KubeConfig,
  options: Omit<KubeClientOptions, 'baseURL' | 'axios' | 'fetch'> = {},
): KubeClient {
  const cluster = kubeConfig.getCurrentCluster()
  if (!cluster) throw new TypeError('kubeConfig: no active cluster')
  const library = new IsomorphicFetchHttpLibrary()
  // client-node makes a dispatcher for each request; its agents it keeps, one for each set of certificates.
  const dispatchers = new WeakMap<object, Dispatcher>()
  return new KubeClient({
    ...options,
    baseURL: cluster.server,
    async fetch(url, { method = 'GET', headers, body, signal }) {
      const request = new RequestContext(url, method as HttpMethod)
      for (const [name, value] of new Headers(headers)) request.setHeaderParam(name, value)
      if (typeof body === 'string') request.setBody(body)
      if (signal) request.setSignal(signal)
      // Asked for each time: tokens expire.
      const https: RequestOptions = {}
      await kubeConfig.applyToHTTPSOptions(https)
      const known = dispatchers.get(https.agent as object)
      if (known) {
        for (const [name, value] of Object.entries(https.headers ?? {})) request.setHeaderParam(name, value as string)
        if (https.auth) request.setHeaderParam('Authorization', `Basic ${btoa(https.auth)}`)
        request.setDispatcher(known)
      } else {
        await kubeConfig.applySecurityAuthentication(request)
        const made = request.getDispatcher()
        if (made) dispatchers.set(https.agent as object, made)
      }
      const answer = await library.send(request).toPromise()
      return new Response(answer.body.stream(), { status: answer.httpStatusCode, headers: answer.headers })
    },
  })
}

function answerOf(status: number, headers: ResponseContext['headers'], body: ResponseContext['body']): Answer {
  const response = { status, headers: { get: (name: string) => headers[name] } }
  return Object.assign(new ResponseContext(status, headers, body), { response })
}

/** A response whose body can be read more than once, once it has been read as text. */
function readAgain(response: ResponseContext): Answer {
  const { body } = response
  let read: string | undefined
  return answerOf(response.httpStatusCode, response.headers, {
    text: async () => (read ??= await body.text()),
    binary: async () => (read === undefined ? body.binary() : Buffer.from(read)),
    stream: () => (read === undefined ? body.stream() : new Response(read).body!),
  })
}
