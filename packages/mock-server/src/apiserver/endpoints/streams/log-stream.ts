import { anySignal } from '@freshread/core/apiserver'
import type { ContainerRef, LogOptions, NodeRuntime } from '../../node-runtime.ts'
import type { RequestScope } from '../../request/scope.ts'
import type { KubeResponse } from '../../wire/message.ts'
import { firstValue, queryBoolean, type Query } from '../../wire/query.ts'
import { connectToNode, noRouteTo } from './node-connection.ts'
import { ProducedBody, type Output } from './produced-body.ts'
import { isBase64, isWebSocketRequest, negotiateProtocol, upgrade } from './upgrade.ts'

const PROTOCOLS = ['binary.k8s.io', 'base64.binary.k8s.io']
const encoder = new TextEncoder()

/** Sends a container's log as a response body, or over a WebSocket (`responsewriters: StreamObject`). */
export async function logStream(
  scope: RequestScope,
  runtime: NodeRuntime,
  ref: ContainerRef,
  options: Omit<LogOptions, 'signal'>,
): Promise<KubeResponse> {
  const { request, query } = scope
  const { kubeletAddress, lost } = await connectToNode(scope, runtime, ref)
  if (lost.aborted) throw new Error(`Get "${kubeletURL(kubeletAddress, ref, query)}": ${noRouteTo(kubeletAddress)}`)
  const protocol = isWebSocketRequest(request) ? negotiateProtocol(request, PROTOCOLS) : undefined
  const over = new AbortController()
  let chunks: ReturnType<NodeRuntime['logs']>
  try {
    // A node failure aborts the `lost` signal, which ends the log without an error. This matches upstream, which
    // ignores errors while it copies a log to the client.
    chunks = runtime.logs(ref, { ...options, signal: anySignal([over.signal, lost]).signal })
  } catch (error) {
    over.abort()
    throw error
  }
  const run = async ({ write }: Output): Promise<void> => {
    if (protocol !== undefined) await write(new Uint8Array(0))
    for await (const chunk of chunks) await write(isBase64(protocol ?? '') ? encoder.encode(chunk.toBase64()) : chunk)
  }
  if (protocol !== undefined) return upgrade(protocol, { run, receive: () => undefined }, over)
  return {
    status: 200,
    headers: { 'content-type': 'text/plain' },
    body: new ProducedBody(run, over),
    isFollowed: options.follow,
  }
}

/**
 * Returns the kubelet URL from which upstream would fetch the log. The mock needs it only for an error message
 * (`pkg/registry/core/pod: LogLocation`).
 */
function kubeletURL(address: string, { namespace, name, container }: ContainerRef, query: Query): string {
  const search = new URLSearchParams()
  for (const flag of ['follow', 'previous', 'timestamps']) if (queryBoolean(query, flag)) search.set(flag, 'true')
  for (const option of ['limitBytes', 'sinceSeconds', 'sinceTime', 'tailLines']) {
    const value = firstValue(query, option)
    if (value) search.set(option, value)
  }
  search.sort()
  return `https://${address}/containerLogs/${namespace}/${name}/${container}${search.size > 0 ? `?${search}` : ''}`
}
