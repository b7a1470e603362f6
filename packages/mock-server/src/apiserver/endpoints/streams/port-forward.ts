import { anySignal, messageOf, newBadRequest } from '@freshread/core/apiserver'
import type { NodeRuntime, PodRef } from '../../node-runtime.ts'
import type { RequestScope } from '../../request/scope.ts'
import type { KubeResponse } from '../../wire/message.ts'
import type { Query } from '../../wire/query.ts'
import { queryPorts } from '../../wire/query-ports.ts'
import { copy } from './byte-streams.ts'
import { serveChannels, V4_PROTOCOLS, type Channels } from './channels.ts'
import { connectToPort } from './pod-port.ts'
import { SpdyServer, type SpdyStream } from './spdy.ts'
import { negotiateProtocol, upgrade } from './upgrade.ts'

const TUNNEL_PROTOCOL = 'SPDY/3.1+portforward.k8s.io'
/** The maximum number of ports on one WebSocket. There are 256 channels, and each port needs two: data and errors. */
const MAX_PORTS = 128

type DataStream = Pick<SpdyStream, 'readable' | 'write' | 'signal'>
/** Forwards one connection until it ends, and resolves to the error message if it failed. */
type Forward = (port: number, client: DataStream) => Promise<string | undefined>

/**
 * Serves the `portforward` subresource. Client libraries use WebSocket channels, and kubectl tunnels SPDY through the
 * WebSocket.
 */
export function portForward({ request, query }: RequestScope, runtime: NodeRuntime, pod: PodRef): KubeResponse {
  const protocol = negotiateProtocol(request, [TUNNEL_PROTOCOL, ...V4_PROTOCOLS])
  const forward = forwarder(runtime, pod)
  if (protocol === TUNNEL_PROTOCOL) return upgrade(protocol, spdyTunnel(forward))
  const ports = requestedPorts(query)
  return serveChannels(protocol, (channels) =>
    Promise.all(ports.map((port, index) => forwardChannel(forward, channels, port, 2 * index))),
  )
}

function forwarder(runtime: NodeRuntime, pod: PodRef): Forward {
  return async (port, client) => {
    try {
      const listener = runtime.port(pod, port)
      if (listener === undefined) throw new Error(`dial tcp4 127.0.0.1:${port}: connect: connection refused`)
      const { signal } = anySignal([client.signal, listener.signal])
      await copy(connectToPort(listener, client.readable, signal), client.write, signal)
      return undefined
    } catch (error) {
      // Report no error if the client itself reset the connection, because kubectl exits on any port-forward error.
      if (client.signal.aborted) return undefined
      return `error forwarding port ${port} to pod ${pod.name}, uid ${pod.uid}: ${messageOf(error)}`
    }
  }
}

function requestedPorts(query: Query): number[] {
  const ports = queryPorts(query)
  if (ports.length === 0) throw newBadRequest('query parameter "ports" is required')
  if (ports.length > MAX_PORTS) throw newBadRequest(`at most ${MAX_PORTS} ports can be forwarded on one connection`)
  if (ports.includes(0)) throw newBadRequest('unable to parse "0" as a port: expected a number from 1 to 65535')
  return ports
}

/**
 * Forwards one port over `channel` (data) and `channel + 1` (errors). The first message on each channel is the port
 * number, as two little-endian bytes.
 */
async function forwardChannel(forward: Forward, channels: Channels, port: number, channel: number): Promise<void> {
  const { open, write, signal } = channels
  for (const each of [channel, channel + 1]) void write(each, Uint8Array.of(port, port >> 8))
  const error = await forward(port, { readable: open(channel), write: (data) => write(channel, data), signal })
  if (error !== undefined) await write(channel + 1, error)
}

/**
 * Serves port-forward over SPDY. For each connection, the client opens an error and a data stream with the same request
 * ID.
 */
function spdyTunnel(forward: Forward): SpdyServer {
  const unpaired = new Map<string | undefined, SpdyStream>()
  return new SpdyServer((stream) => {
    const id = stream.headers.get('requestid')
    const other = unpaired.get(id)
    if (other === undefined) return void unpaired.set(id, stream)
    unpaired.delete(id)
    const [data, errors] = stream.headers.get('streamtype') === 'data' ? [stream, other] : [other, stream]
    void forwardStreams(forward, data, errors)
  })
}

async function forwardStreams(forward: Forward, data: SpdyStream, errors: SpdyStream): Promise<void> {
  const error = await forward(Number(data.headers.get('port')), data)
  if (error !== undefined) await errors.write(new TextEncoder().encode(error))
  data.close()
  errors.close()
}
