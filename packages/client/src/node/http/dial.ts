// Node's network modules are default imports, so that interceptors that patch them later take effect.
import { createPrivateKey } from 'node:crypto'
import { once } from 'node:events'
import http, { type IncomingMessage } from 'node:http'
import net, { type LookupFunction, type Socket } from 'node:net'
import { unescape } from 'node:querystring'
import type { Duplex } from 'node:stream'
import tls, { type ConnectionOptions } from 'node:tls'
import { isNetworkFailure } from '../../adapters/network-error.ts'
import { isFakeTimer } from '../../lib/clock.ts'
import { codedError } from '../../lib/coded-error.ts'
import { abortable } from '../../lib/deadline.ts'
import { startReplyTimer } from '../../lib/reply-timer.ts'
import { onAbort } from '../../lib/signal.ts'
import { raceAddresses } from './address-race.ts'
import { addressOf } from './address.ts'
import { networkClock } from './event-loop.ts'
import { isIntercepted } from './interception.ts'
import { isSocks, proxyHeaders } from './proxy.ts'
import { systemCas } from './system-cas.ts'
import { startTls } from './tcp-reset.ts'
import type { Route } from './types.ts'

// These durations match client-go's.
const CONNECT_TIMEOUT_MS = 30_000
const HANDSHAKE_TIMEOUT_MS = 10_000
const TCP_KEEP_ALIVE_MS = 30_000

type Signal = AbortSignal | undefined

/** Opens a connection to a route's origin, through a tunnel if it has a proxy. */
export async function dial(route: Route, protocols: string[], signal: Signal): Promise<Socket> {
  try {
    return await connectOrigin(route, protocols, signal)
  } catch (error) {
    const isUnknownIssuer = /SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY)/.test(String(Object(error).code))
    // Loading the system's CAs is slow, so they are tried only after the runtime's own.
    const ca = isUnknownIssuer && !route.tls.ca ? systemCas() : []
    if (ca.length === 0) throw error
    return connectOrigin({ ...route, tls: { ...route.tls, ca } }, protocols, signal)
  }
}

async function connectOrigin(route: Route, protocols: string[], signal: Signal): Promise<Socket> {
  const { origin, proxy } = route
  const tunnel = proxy && (await openTunnel(proxy, route, signal))
  if (origin.protocol !== 'https:') return tunnel ?? register(route, await connectTcp(origin, signal))
  const socket = await connectTls(origin, { ...route.tls, ALPNProtocols: protocols }, signal, tunnel)
  if (tunnel && proxy.protocol === 'https:') forwardRef(socket, tunnel)
  return register(route, socket)
}

export function register<S extends Duplex>({ sockets }: Route, socket: S): S {
  return sockets?.add(socket) ?? socket
}

/** Forwards `ref` and `unref` to a TLS tunnel. Otherwise, an idle tunnel keeps a Bun or Deno process alive. */
function forwardRef(socket: Socket, tunnel: Socket): void {
  for (const method of ['ref', 'unref'] as const) {
    const original = socket[method].bind(socket)
    socket[method] = () => {
      tunnel[method]()
      return original()
    }
  }
}

/** Opens a connection to the proxy itself. */
export async function dialProxy(proxy: URL, route: Route, signal: Signal): Promise<Socket> {
  return register(route, await connectProxy(proxy, route, signal))
}

async function connectProxy(proxy: URL, route: Route, signal: Signal): Promise<Socket> {
  if (proxy.protocol !== 'https:') return connectTcp(proxy, signal)
  try {
    return await connectTls(proxy, {}, signal)
  } catch (error) {
    if (signal?.aborted || isNetworkFailure(error)) throw error
    // The runtime does not trust the proxy's certificate. Retry with the cluster's TLS settings, which kubectl uses.
    return connectTls(proxy, route.tls, signal)
  }
}

function connectTcp(url: URL, signal: Signal, options: ConnectionOptions = {}): Promise<Socket> {
  const open = (lookup: LookupFunction): Socket => net.connect({ ...options, ...addressOf(url), lookup })
  return withinLimit('connecting', CONNECT_TIMEOUT_MS, signal, (limit) =>
    raceAddresses(open, async (socket) => configure(socket), limit, options.lookup),
  )
}

async function connectTls(
  url: URL,
  { servername, ...options }: ConnectionOptions,
  signal: Signal,
  tunnel?: Socket,
): Promise<Socket> {
  const address = addressOf(url)
  const name = servername || address.host
  const settings: ConnectionOptions = {
    ...address,
    // As in Go, an intermediate CA can be the trust anchor.
    allowPartialTrustChain: options.ca !== undefined,
    // SNI cannot carry an IP address.
    ...(net.isIP(name) === 0 && { servername: name }),
    checkServerIdentity: (_, certificate) => tls.checkServerIdentity(name, certificate),
    ...options,
  }
  // Create the TLS context before connecting, so that an invalid key is reported even if the server is down.
  settings.secureContext ??= tls.createSecureContext(settings)
  // Deno ignores an invalid key, and would connect anonymously.
  const { key, passphrase } = settings
  if (key?.length && !Array.isArray(key)) createPrivateKey({ key, passphrase })
  // MSW starts a handshake over an open socket from `setImmediate`, which a test's fake timers would never run.
  const isAtOnce = !tunnel && isIntercepted() && isFakeTimer(globalThis.setImmediate ?? setTimeout)
  const socket = isAtOnce
    ? tls.connect(settings)
    : startTls(tunnel ?? (await connectTcp(url, signal, options)), settings)
  return establish(socket, once(socket, 'secureConnect'), 'the TLS handshake', HANDSHAKE_TIMEOUT_MS, signal)
}

async function openTunnel(proxy: URL, route: Route, signal: Signal): Promise<Socket> {
  const socket = await dialProxy(proxy, route, signal)
  const requestTunnel = isSocks(proxy) ? requestSocksTunnel : requestHttpTunnel
  const tunnel = requestTunnel(socket, proxy, route.origin)
  return establish(socket, tunnel, 'the request for a tunnel', CONNECT_TIMEOUT_MS, signal)
}

async function requestHttpTunnel(socket: Socket, proxy: URL, origin: URL): Promise<void> {
  const target = `${origin.hostname}:${addressOf(origin).port}`
  const request = http.request({
    ...addressOf(proxy),
    method: 'CONNECT',
    path: target,
    headers: { host: target, connection: 'keep-alive', ...proxyHeaders(proxy) },
    createConnection: () => socket,
  })
  const [{ statusCode = 0, statusMessage }] = (await once(request.end(), 'connect')) as [IncomingMessage]
  if (statusCode === 200) return
  const message = `the proxy responded with ${statusCode} ${statusMessage}`
  if (statusCode === 407) throw codedError('ERR_PROXY_AUTH', message)
  throw codedError(statusCode >= 500 ? 'EHOSTUNREACH' : 'ERR_PROXY_TUNNEL', message)
}

async function requestSocksTunnel(socket: Socket, proxy: URL, origin: URL): Promise<void> {
  const { SocksClient } = await import('socks')
  if (socket.destroyed) throw codedError('ECONNRESET', 'the proxy closed the connection')
  const credentials = { userId: unescape(proxy.username), password: unescape(proxy.password) }
  await SocksClient.createConnection({
    command: 'connect',
    proxy: { ...addressOf(proxy), ...credentials, type: proxy.protocol.startsWith('socks4') ? 4 : 5 },
    destination: addressOf(origin),
    existing_socket: socket,
  }).catch(({ message }: Error) => {
    // Do not attach the SOCKS library's error as the cause, because it contains the proxy password.
    throw codedError(/auth/i.test(message) ? 'ERR_PROXY_AUTH' : 'EHOSTUNREACH', message)
  })
}

/** Waits for one step of a connection's set-up, and destroys the socket if that fails, stalls or is aborted. */
async function establish(
  socket: Socket,
  step: Promise<unknown>,
  name: string,
  timeoutMs: number,
  signal: Signal,
): Promise<Socket> {
  // Keep a listener attached, so that a socket error between two set-up steps is not an uncaught exception.
  socket.on('error', () => {})
  try {
    await withinLimit(name, timeoutMs, signal, (limit) => abortable(step, limit))
  } catch (error) {
    socket.destroy()
    throw error
  }
  return configure(socket)
}

function configure(socket: Socket): Socket {
  socket.setNoDelay(true).setKeepAlive(true, TCP_KEEP_ALIVE_MS)
  return socket
}

/** Runs `step` with a signal that aborts when `signal` does, or after `timeoutMs`. */
async function withinLimit<T>(
  name: string,
  timeoutMs: number,
  signal: Signal,
  step: (limit: AbortSignal) => Promise<T>,
): Promise<T> {
  const limit = new AbortController()
  const onTimeout = (): void => limit.abort(codedError('ETIMEDOUT', `${name} timed out after ${timeoutMs} ms`))
  const cancelTimer = startReplyTimer(networkClock, onTimeout, timeoutMs)
  const removeAbortListener = onAbort(signal, () => limit.abort(signal?.reason))
  try {
    return await step(limit.signal)
  } finally {
    cancelTimer()
    removeAbortListener()
  }
}
