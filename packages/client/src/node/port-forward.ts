import { once } from 'node:events'
import { type AddressInfo, type Socket, createServer, isIPv6 } from 'node:net'
import { showingCaller } from '../lib/caller-stack.ts'
import { isNetworkFailure } from '../adapters/network-error.ts'
import { PROTOCOL_V4 } from '../api/transport/websocket/subprotocols.ts'
import { openChannels, writeChannel } from '../workloads/exec/channels.ts'
import type { PodResource } from '../workloads/pod-request.ts'
import { portForwardPath } from '../workloads/exec/port-target.ts'
import { type WebSocketLike, failIfTruncated } from '../api/transport/websocket/websocket.ts'
import { delay, systemClock } from '../lib/clock.ts'
import { type CallLimits, withDeadline } from '../lib/deadline.ts'
import { messageOf } from '../lib/platform.ts'
import { SIGNAL, onAbort, checkedSignal } from '../lib/signal.ts'
import { type Rules, describeValue, duration, ofType, validateOptions } from '../lib/validate.ts'
import { logWarning } from '../lib/warnings.ts'
import { withRemedy } from '../api/explain/remedy.ts'

/** Options of {@link portForward}. `timeoutMs` applies until the local port is open; `signal` also closes it. */
export interface PortForwardOptions extends CallLimits {
  /** The local port to listen on. Default: a free port. */
  readonly localPort?: number
  /** The local address to listen on. Default `127.0.0.1`. */
  readonly address?: string
  /** Receives the failure of one connection; the local port stays open. Default: the session's `warn`. */
  readonly onError?: (error: unknown) => void
}

/** An open local port. */
export interface PortForward {
  readonly address: string
  readonly port: number
  /** The local port's URL, in the form `http://ADDRESS:PORT`. */
  readonly url: string
  /** Closes the port and its connections. Idempotent. */
  close(): Promise<void>
}

const isPort = (value: unknown): boolean => Number.isInteger(value) && Number(value) > 0 && Number(value) < 2 ** 16

const RULES: Rules<PortForwardOptions> = {
  localPort: { expected: 'an integer from 0 to 65535', test: (value) => value === 0 || isPort(value) },
  // Reject an empty string, with which Node would listen on every interface.
  address: { expected: 'an IP address or a host name', test: (value) => typeof value === 'string' && value !== '' },
  onError: ofType('function'),
  signal: SIGNAL,
  timeoutMs: duration,
}

const CHANNEL = { data: 0, error: 1 } as const
/** The size of the port number that the server sends first on each channel. */
const PREFIX_BYTES = 2
/**
 * The port-forward protocol cannot tell the pod that the local client has finished sending. Instead, the connection is
 * closed once the pod has also sent nothing for this long.
 */
const LINGER_MS = 1000

/**
 * Forwards a local TCP port to a pod or a Service, like `kubectl port-forward`. For a Service, each connection goes to
 * a running pod, preferably a ready one. That needs permission to `list` pods.
 *
 * @example
 * ```ts
 * const forward = await portForward(kube.resource('v1', 'services', { namespace: 'shop' }), 'web', 80)
 * console.log(await (await fetch(`${forward.url}/healthz`)).text())
 * await forward.close()
 * ```
 * @remarks
 * Each TCP connection uses one WebSocket, whose protocol cannot signal the end of input. After the local client has
 * finished sending, the connection closes once the pod has been quiet for a second. It closes normally, and any later
 * output is lost.
 *
 * If the connection to the pod is lost, the local connection is reset, so a partial download fails with `ECONNRESET`.
 * However, Node's `fetch` treats a reset as a normal end if the response is not chunked and has no `Content-Length`. In
 * that case, only `onError` reports the problem.
 *
 * @param resource a client for pods or for services
 * @param port a number or a name
 */
export async function portForward(
  resource: PodResource,
  name: string,
  port: number | string,
  options: PortForwardOptions = {},
): Promise<PortForward> {
  if (resource?.apiVersion !== 'v1' || !['pods', 'services'].includes(resource.name)) {
    throw new TypeError(
      "portForward: expected a client for pods or services: kube.resource('v1', 'pods', { namespace })",
    )
  }
  const remotePort = parsePort(port)
  const { clock } = resource.client.session.options
  const subject = `port ${port} of ${resource.name}/${name}`
  const {
    localPort = 0,
    address = '127.0.0.1',
    onError = (error: unknown) =>
      logWarning(resource.client.session, 'port forward', `a connection to ${subject} failed: ${messageOf(error)}`),
  } = validateOptions('portForward', options, RULES)
  const resolvePath = (signal: AbortSignal | undefined): Promise<string> =>
    portForwardPath(resource, name, remotePort, { signal, timeoutMs: options.timeoutMs })
  const firstPath = await showingCaller(
    withDeadline(clock, options, resolvePath, () => subject),
    options.signal,
  )

  return listen(address, localPort, checkedSignal(options.signal), async (local, closed) => {
    let isOpen = false
    try {
      const path = resource.name === 'pods' ? firstPath : await resolvePath(closed)
      const remote = await openChannels(resource.client, path, [PROTOCOL_V4], closed)
      isOpen = true
      const messages = failIfTruncated(remote, 'the forwarded stream')
      await Promise.race([copyToLocal(messages, local, closed), copyToPod(local, remote.socket, closed)])
      local.destroySoon()
    } catch (error) {
      // The local client's own disconnect is not a failure.
      if (local.destroyed) return
      // Reset the connection. After a normal close, the local client would mistake partial data for a complete
      // response.
      if (local.bytesWritten > 0 || (isOpen && isNetworkFailure(error))) local.resetAndDestroy()
      else local.destroy()
      onError(error)
    }
  })
}

function parsePort(port: number | string): number | string {
  if (typeof port === 'string' && /[a-z]/i.test(port)) return port
  if (isPort(Number(port))) return Number(port)
  throw new TypeError(`portForward: the port must be a name or an integer from 1 to 65535, got ${describeValue(port)}`)
}

async function listen(
  host: string,
  localPort: number,
  signal: AbortSignal | undefined,
  handle: (local: Socket, closed: AbortSignal) => Promise<void>,
): Promise<PortForward> {
  const sockets = new Set<Socket>()
  const server = createServer({ allowHalfOpen: true, noDelay: true }, (local) => {
    const closed = new AbortController()
    sockets.add(local)
    local.on('error', (error) => closed.abort(error))
    local.on('close', () => {
      sockets.delete(local)
      closed.abort()
    })
    void handle(local, closed.signal)
  })
  await once(server.listen(localPort, host), 'listening').catch((error: NodeJS.ErrnoException) => {
    const remedy = 'Pass another "localPort", or omit it and read the port from the result'
    throw withRemedy(error, error.code === 'EADDRINUSE' || error.code === 'EACCES' ? remedy : undefined)
  })
  const { address, port } = server.address() as AddressInfo
  const stopped = new Promise<void>((resolve) => server.on('close', resolve))
  const close = (): Promise<void> => {
    server.close()
    for (const socket of sockets) socket.destroy()
    return stopped
  }
  const removeAbortListener = onAbort(signal, close)
  server.on('close', removeAbortListener)
  signal?.throwIfAborted()
  return { address, port, url: `http://${isIPv6(address) ? `[${address}]` : address}:${port}`, close }
}

async function copyToLocal(messages: ReadableStream<Uint8Array>, local: Socket, signal: AbortSignal): Promise<void> {
  const started = new Set<number | undefined>()
  for await (const message of messages) {
    const [channel] = message
    const data = message.subarray(started.has(channel) ? 1 : 1 + PREFIX_BYTES)
    started.add(channel)
    if (data.length === 0) continue
    if (channel === CHANNEL.error) throw new Error(new TextDecoder().decode(data))
    if (!local.write(data)) await once(local, 'drain', { signal })
  }
}

async function copyToPod(local: Socket, remote: WebSocketLike, signal: AbortSignal): Promise<void> {
  for await (const chunk of local.iterator({ destroyOnReturn: false }))
    await writeChannel(remote, CHANNEL.data, chunk, signal)
  let written: number
  do {
    written = local.bytesWritten
    await delay(systemClock, LINGER_MS, signal)
  } while (local.bytesWritten > written || local.writableLength > 0 || remote.bufferedAmount > 0)
}
