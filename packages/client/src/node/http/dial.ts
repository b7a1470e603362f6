// Default imports, so that interceptors installed later take effect.
import { once } from 'node:events'
import http, { type IncomingMessage } from 'node:http'
import net, { type Socket } from 'node:net'
import { unescape } from 'node:querystring'
import tls, { type ConnectionOptions } from 'node:tls'
import { isNetworkFailure } from '../../adapters/network-error.ts'
import { abortable } from '../../lib/deadline.ts'
import { addressOf } from './address.ts'
import { codedError } from './errors.ts'
import { isSocks, proxyHeaders } from './proxy.ts'
import { systemCas } from './system-cas.ts'
import type { Route } from './types.ts'

// client-go's values.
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
  if (origin.protocol !== 'https:') return tunnel ?? connectTcp(origin, signal)
  const socket = await connectTls(
    origin,
    { ...route.tls, ALPNProtocols: protocols, ...(tunnel && { socket: tunnel }) },
    signal,
  )
  if (tunnel && proxy.protocol === 'https:') forwardRef(socket, tunnel)
  return socket
}

/** With TLS inside TLS, Bun and Deno would let an idle tunnel keep the process alive. */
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
  if (proxy.protocol !== 'https:') return connectTcp(proxy, signal)
  try {
    return await connectTls(proxy, {}, signal)
  } catch (error) {
    if (signal?.aborted || isNetworkFailure(error)) throw error
    // The runtime does not trust the proxy. kubectl verifies it with the cluster's TLS settings.
    return connectTls(proxy, route.tls, signal)
  }
}

async function connectTcp(url: URL, signal: Signal): Promise<Socket> {
  const socket = net.connect(addressOf(url))
  await establish(socket, once(socket, 'connect'), signal)
  return socket
}

async function connectTls(url: URL, { servername, ...options }: ConnectionOptions, signal: Signal): Promise<Socket> {
  const address = addressOf(url)
  const name = servername || address.host
  const socket = tls.connect({
    ...address,
    // As in Go, an intermediate CA can be the trust anchor.
    allowPartialTrustChain: options.ca !== undefined,
    // SNI cannot carry an IP address.
    ...(net.isIP(name) === 0 && { servername: name }),
    checkServerIdentity: (_, certificate) => tls.checkServerIdentity(name, certificate),
    ...options,
  })
  const limitHandshake = (): void => void socket.setTimeout(HANDSHAKE_TIMEOUT_MS)
  const established = establish(socket, once(socket, 'secureConnect'), signal, 'the TLS handshake')
  if (options.socket) limitHandshake()
  else socket.once('connect', limitHandshake)
  await established
  socket.off('connect', limitHandshake)
  return socket
}

async function openTunnel(proxy: URL, route: Route, signal: Signal): Promise<Socket> {
  const socket = await dialProxy(proxy, route, signal)
  const requestTunnel = isSocks(proxy) ? requestSocksTunnel : requestHttpTunnel
  await establish(socket, requestTunnel(socket, proxy, route.origin), signal, 'the request for a tunnel')
  return socket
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
    // The library's error is not kept, because it holds the password.
    throw codedError(/auth/i.test(message) ? 'ERR_PROXY_AUTH' : 'EHOSTUNREACH', message)
  })
}

/** Waits for one step of a connection's set-up, and destroys the socket if that fails, stalls or is aborted. */
async function establish(socket: Socket, step: Promise<unknown>, signal: Signal, name = 'connecting'): Promise<void> {
  const onTimeout = (): void => {
    const message = `${socket.connecting ? 'connecting' : name} timed out after ${socket.timeout} ms`
    socket.destroy(codedError('ETIMEDOUT', message))
  }
  // An error between two steps must not be an uncaught exception.
  socket.on('error', () => {})
  socket.setTimeout(CONNECT_TIMEOUT_MS).once('timeout', onTimeout)
  try {
    await abortable(step, signal)
  } catch (error) {
    socket.destroy()
    throw error
  }
  socket.setTimeout(0).off('timeout', onTimeout)
  socket.setNoDelay(true).setKeepAlive(true, TCP_KEEP_ALIVE_MS)
}
