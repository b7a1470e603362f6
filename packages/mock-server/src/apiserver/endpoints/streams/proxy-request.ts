import { anySignal, messageOf, newRequestEntityTooLarge, newServiceUnavailable } from '@freshread/core/apiserver'
import type { NodeRuntime, PodRef } from '../../node-runtime.ts'
import type { RequestScope } from '../../request/scope.ts'
import { MAX_BODY_BYTES, type KubeRequest, type KubeResponse } from '../../wire/message.ts'
import { copy } from './byte-streams.ts'
import { createRequest, responseHasBody } from './http-codec.ts'
import { connectToNode, joinHostPort, noRouteTo } from './node-connection.ts'
import { fetchFromPort } from './pod-port.ts'
import { ProducedBody } from './produced-body.ts'
import { type ProxyAddress, rewriteLocation } from './proxy-location.ts'

const HOP_BY_HOP = /^(:.*|connection|keep-alive|proxy-.*|te|trailer|transfer-encoding|upgrade)$/
/**
 * Headers that are meant only for the API server, and are not forwarded to the pod. `Sec-WebSocket-*` is included
 * because the subprotocol header can contain a bearer token.
 */
const NOT_FORWARDED = /^(authorization|impersonate-.*|sec-websocket-.*|expect)$/
/**
 * Captures the prefix `/api/v1/namespaces/NAMESPACE/RESOURCE/NAME/proxy`, and then the path to request from the pod.
 */
const PROXY_PATH = /^((?:\/[^/]*){7})(.*)$/s

export interface ProxyTarget {
  readonly pod: PodRef
  readonly ip: string
  readonly port: number
}

/**
 * Proxies a request to a pod by calling the port's handler function in this process. No network connection is opened.
 */
export async function proxyRequest(
  scope: RequestScope,
  runtime: NodeRuntime,
  { pod, ip, port }: ProxyTarget,
): Promise<KubeResponse> {
  const { request } = scope
  const [, prefix = '', path = ''] = PROXY_PATH.exec(request.path) ?? []
  const search = request.query === '' ? '' : `?${request.query}`
  if (path === '' && ['GET', 'HEAD'].includes(request.method)) {
    return { status: 301, headers: { location: `${prefix}/${search}` } }
  }
  if ((request.body?.length ?? 0) > MAX_BODY_BYTES) throw newRequestEntityTooLarge(`limit is ${MAX_BODY_BYTES}`)
  const address = joinHostPort(ip, port)
  const { lost } = await connectToNode(scope, runtime, pod)
  const over = new AbortController()
  try {
    if (lost.aborted) throw new Error(noRouteTo(address))
    const listener = runtime.port(pod, port)
    if (listener === undefined) throw new Error(`dial tcp ${address}: connect: connection refused`)
    const { signal } = anySignal([request.signal, listener.signal, lost, over.signal])
    const url = new URL(`http://${address}${path}${search}`)
    const response = await fetchFromPort(listener, forwardedRequest(request, url, signal), signal)
    const { status, body } = response
    const headers = responseHeaders(response.headers, {
      prefix,
      podHost: url.host,
      serverHost: request.headers['host'],
    })
    if (body !== null && responseHasBody(request.method, status)) {
      return { status, headers, body: new ProducedBody(({ write }) => copy(body, write, signal), over) }
    }
    over.abort()
    return { status, headers }
  } catch (error) {
    over.abort()
    throw newServiceUnavailable(`error trying to reach service: ${messageOf(error)}`)
  }
}

function forwardedRequest(request: KubeRequest, url: URL, signal: AbortSignal): Request {
  const headers = new Headers()
  for (const [name, value] of Object.entries(request.headers)) {
    if (value !== undefined && !HOP_BY_HOP.test(name) && !NOT_FORWARDED.test(name)) headers.set(name, value)
  }
  headers.set('x-forwarded-uri', request.path)
  const body = request.body === undefined ? null : new Uint8Array(request.body)
  return createRequest(url.href, { method: request.method, headers, body, signal })
}

function responseHeaders(received: Headers, proxy: ProxyAddress): KubeResponse['headers'] {
  // Drop hop-by-hop headers. Also drop Content-Length, because the body is streamed to the client with new framing.
  const kept = [...received].filter(([name]) => !HOP_BY_HOP.test(name) && name !== 'content-length')
  const headers: Record<string, string | string[]> = Object.fromEntries(kept)
  if (received.has('set-cookie')) headers['set-cookie'] = received.getSetCookie()
  if (received.has('location')) headers['location'] = rewriteLocation(received.get('location')!, proxy)
  return headers
}
