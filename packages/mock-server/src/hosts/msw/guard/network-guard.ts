/*
 * Fails each Kubernetes request that is about to leave this process for a guarded address. It sits below MSW, where a
 * socket hands its bytes to the system, so it sees only the requests that nothing has mocked, whatever their client and
 * MSW's version. It is never removed.
 *
 * A browser's bundle contains this file too, so it imports no module of Node.
 */
import type { ClientHttp2Session, ClientHttp2Stream } from 'node:http2'
import type { Socket } from 'node:net'
import { subscribeAll } from '../../diagnostics.ts'
import { withoutQuery } from '../../without-query.ts'
import { isAllowedCluster } from './allowed-clusters.ts'
import { BlockedError } from './blocked-error.ts'
import { isGuardedResource } from './guarded-addresses.ts'
import { resourcePathOf } from '../match.ts'
import { isBypass } from '../router.ts'
import { hasMswListened } from './msw-listening.ts'
import { connectOptionsOf, hostOf, originOfSession, socketOfSession, vetoWrites } from '../node/node-internals.ts'
import { OutgoingRequests } from './outgoing-requests.ts'
import { isOwnServer } from './own-servers.ts'
import { headerOf } from './request-heads.ts'
import { retireSession } from './retired-sessions.ts'

interface Outgoing {
  readonly method: string
  readonly target: string
  /** The Host header, or `:authority`. */
  readonly host: string | undefined
  readonly accept: string | undefined
  /** It is missing if the client could not connect. */
  readonly socket?: Socket
  /** The origin that an HTTP/2 session was opened for. Its socket has no address while it connects. */
  readonly origin?: string
}

interface FailedRequest {
  readonly request: { readonly method: string; readonly origin: string; readonly path: string }
  readonly error: NodeJS.ErrnoException
}

/** Every copy of this module shares one guard, as it shares the addresses. See guarded-addresses.ts. */
interface SharedGuard {
  /** The function of the newest copy, which sees the current test file's environment and servers under Jest. */
  refusalOf: (request: Outgoing) => Error | undefined
  /** A program can create handlers that only its pages use, so nothing is blocked until MSW has listened. */
  isArmed: boolean
  /** The request that the user is sending to the network on purpose, for each intercepted connection. */
  readonly permits: Map<object, Pick<Request, 'method' | 'url'>>
}

const SHARED = Symbol.for('freshread.networkGuard')
let shared: SharedGuard | undefined

/** Installs the guard. It blocks nothing until MSW listens, or until {@link armNetworkGuard} is called. */
export function guardNetwork(): SharedGuard {
  if (shared !== undefined) return shared
  const owner = process.getBuiltinModule('node:net').Socket as { [SHARED]?: SharedGuard }
  const isInstalled = SHARED in owner
  shared = owner[SHARED] ??= { refusalOf, isArmed: false, permits: new Map() }
  shared.refusalOf = refusalOf
  if (!isInstalled) {
    guardHttp1(shared)
    guardHttp2(shared)
    guardUnknownHosts(shared)
  }
  return shared
}

export function armNetworkGuard(): void {
  guardNetwork().isArmed = true
}

/** Lets a connection's next request pass once, because MSW removes the mark of `bypass()`. `undefined` revokes that. */
export function permit(connection: object, request: Request | undefined): void {
  if (request === undefined) shared?.permits.delete(connection)
  else shared?.permits.set(connection, request)
}

function guardHttp1(guard: SharedGuard): void {
  const requestsOf = new WeakMap<Socket, OutgoingRequests>()
  vetoWrites((socket, chunk, encoding) => {
    // Skip a server's responses, and pipes such as stdout.
    if (Reflect.get(socket, 'server') || (socket.remotePort === undefined && !isEncrypted(socket))) return undefined
    const requests = requestsOf.getOrInsertComputed(socket, () => new OutgoingRequests())
    for (const head of requests.find(chunk, encoding)) {
      const error = guard.refusalOf({ ...head, host: headerOf(head, 'host'), accept: headerOf(head, 'accept'), socket })
      if (error) return error
    }
    return undefined
  })
}

/** HTTP/2 writes to its socket in native code, so its requests are checked when they are created. */
function guardHttp2(guard: SharedGuard): void {
  // Node does not export the class of its sessions.
  const sessions = withUnconnectedSession((session) => Object.getPrototypeOf(session) as ClientHttp2Session)
  const { request } = sessions
  sessions.request = function (this: ClientHttp2Session, ...args): ClientHttp2Stream {
    const [headers] = args
    const list: unknown[] = Array.isArray(headers) ? headers : Object.entries(headers ?? {}).flat()
    const valueOf = (name: string): string | undefined =>
      list
        .find((value, index) => index % 2 === 1 && value && String(list[index - 1]).toLowerCase() === name)
        ?.toString()
    const socket = socketOfSession(this)
    const error =
      socket &&
      guard.refusalOf({
        method: valueOf(':method') ?? 'GET',
        target: valueOf(':path') ?? '/',
        host: valueOf(':authority') ?? valueOf('host'),
        accept: valueOf('accept'),
        socket,
        origin: originOfSession(this),
      })
    if (!error) return request.apply(this, args)
    // Otherwise the next test's first request would be blocked too.
    retireSession(socket)
    // A stream of the real session would send its headers before its reset, and not every client survives a throw.
    return withUnconnectedSession((session) => request.apply(session, args).destroy(error))
  }
}

/**
 * A request for an address that does not exist, such as `cluster.test`, is never written. A session would take the
 * failure for an outage, and wait for a minute. undici announces its error before it reports that to the caller.
 */
function guardUnknownHosts(guard: SharedGuard): void {
  function onError({ request: { method, origin, path }, error }: FailedRequest): void {
    if (error.syscall !== 'getaddrinfo') return
    const blocked = guard.refusalOf({ method, target: path, origin, host: undefined, accept: undefined })
    if (blocked) Object.assign(error, blocked, { message: blocked.message, stack: blocked.stack })
  }
  subscribeAll({ 'undici:request:error': onError })
}

function withUnconnectedSession<T>(use: (session: ClientHttp2Session) => T): T {
  const socket = Object.assign(new (process.getBuiltinModule('node:net').Socket)(), { connecting: true })
  const session = process.getBuiltinModule('node:http2').connect('http://a', { createConnection: () => socket })
  try {
    return use(session)
  } finally {
    socket.destroy()
    session.destroy()
  }
}

function refusalOf(request: Outgoing): Error | undefined {
  const guard = guardNetwork()
  if (resourcePathOf(request.target.split('?', 1)[0]!) === undefined || isBypass(request.accept)) return undefined
  if (!(guard.isArmed ||= hasMswListened())) return undefined
  const urls = urlsOf(request)
  if (takePermit(guard, request.method, urls)) return undefined
  const url = urls.find(isGuardedResource)
  if (url === undefined || urls.some(isAllowedCluster) || (request.socket && isForOwnServer(urls, request.socket)))
    return undefined
  return new BlockedError(
    `Blocked ${request.method} ${withoutQuery(url)}: no mock server handled it, so it could reach a real cluster. ` +
      'Send it while the mock server runs, and to its baseUrl. MSW misses HTTP/2 and malformed requests, and ' +
      'kubeHandlers() also misses undici, which @kubernetes/client-node uses; use the vitest fixture, setupKubeServer() or serve() there. ' +
      `To use that server on purpose, start the tests with FRESHREAD_ALLOW_CLUSTERS=${url.origin}.`,
  )
}

/** The URL that the request names, and then those of its socket. They differ with a proxy or a custom Host header. */
function urlsOf({ target, host, socket, origin }: Outgoing): URL[] {
  // The global class can be a simulated DOM's.
  const { URL } = process.getBuiltinModule('node:url')
  if (!socket) return [new URL(target, origin)]
  const scheme = isEncrypted(socket) ? 'https' : 'http'
  const port = socket.remotePort ?? connectOptionsOf(socket).port
  const peers = [hostOf(socket), socket.remoteAddress].map(
    (name) => name && port && `${scheme}://${name.includes(':') ? `[${name}]` : name}:${port}`,
  )
  const path = target.replace(/^https?:\/\/[^/]*/i, '')
  const named = path === target ? host && `${scheme}://${host}` : target.slice(0, -path.length)
  return [...new Set([named, origin, ...peers])].flatMap((base) => (base && URL.parse(base + path)) || [])
}

function takePermit({ permits }: SharedGuard, method: string, urls: readonly URL[]): boolean {
  for (const [connection, permitted] of permits) {
    const isSame = permitted.method === method && urls.some((url) => withoutQuery(url) === withoutQuery(permitted.url))
    if (isSame) return permits.delete(connection)
  }
  return false
}

const ownSockets = new WeakSet<Socket>()

/** A proxy of this process counts, because its own requests are guarded too. It cannot read those in a TLS tunnel. */
function isForOwnServer(urls: readonly URL[], socket: Socket): boolean {
  if (ownSockets.has(socket)) return true
  const { hostname, port, protocol } = connectOptionsOf(socket).socket ? urls[0]! : urls.at(-1)!
  const isOwn = isOwnServer({ host: hostname, port: port || (protocol === 'https:' ? 443 : 80) })
  if (isOwn) ownSockets.add(socket)
  return isOwn
}

function isEncrypted(socket: Socket): boolean {
  return 'encrypted' in socket
}
