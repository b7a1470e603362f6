import { encodeBase64 } from '../../../lib/go/base64.ts'
import type { ContainerRef, LogOptions, NodeRuntime } from '../../node-runtime.ts'
import type { KubeRequest, KubeResponse } from '../../wire/message.ts'
import { ProducedBody, type Output } from './produced-body.ts'
import { isBase64, isWebSocketRequest, negotiateProtocol, upgrade } from './upgrade.ts'

const PROTOCOLS = ['binary.k8s.io', 'base64.binary.k8s.io']
const encoder = new TextEncoder()

/** Sends a container's log as a response body, or over a WebSocket (`responsewriters: StreamObject`). */
export function logStream(
  request: KubeRequest,
  runtime: NodeRuntime,
  ref: ContainerRef,
  options: Omit<LogOptions, 'signal'>,
): KubeResponse {
  const protocol = isWebSocketRequest(request) ? negotiateProtocol(request, PROTOCOLS) : undefined
  const over = new AbortController()
  const chunks = runtime.logs(ref, { ...options, signal: over.signal })
  const run = async ({ write }: Output): Promise<void> => {
    if (protocol !== undefined) await write(new Uint8Array(0))
    for await (const chunk of chunks)
      await write(isBase64(protocol ?? '') ? encoder.encode(encodeBase64(chunk)) : chunk)
  }
  if (protocol !== undefined) return upgrade(protocol, { run, receive: () => undefined }, over)
  return {
    status: 200,
    headers: { 'content-type': 'text/plain' },
    body: new ProducedBody(run, over),
    isFollowed: options.follow,
  }
}
