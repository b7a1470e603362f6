// Proxies for tests. Whatever host they are asked for, they connect to loopback.
import { once } from 'node:events'
import { type IncomingMessage, type Server as HttpServer, request as httpRequest } from 'node:http'
import { type Server, type Socket, connect, createServer } from 'node:net'

/** Receives the `user:password` of each client, or `anonymous`. */
type OnUse = (credentials: string) => void

export function httpProxy(server: HttpServer, onUse: OnUse): Server {
  const credentialsOf = ({ headers }: IncomingMessage): string =>
    atob(headers['proxy-authorization']?.replace('Basic ', '') ?? '') || 'anonymous'
  server.on('connect', (request, socket: Socket) => {
    if (credentialsOf(request).endsWith(':wrong')) return void socket.end('HTTP/1.1 407 Unauthorized\r\n\r\n')
    onUse(credentialsOf(request))
    socket.write('HTTP/1.1 200 OK\r\n\r\n')
    relay(socket, Number(request.url!.split(':').at(-1)))
  })
  return server.on('request', (request, response) => {
    onUse(credentialsOf(request))
    const { port, pathname: path } = new URL(request.url!)
    const upstream = httpRequest(
      { host: '127.0.0.1', port, path, method: request.method, headers: request.headers, agent: false },
      (reply) => {
        reply.pipe(response.writeHead(reply.statusCode!, reply.headers))
      },
    )
    request.pipe(upstream)
  })
}

/** A SOCKS5 proxy (RFC 1928) with optional password authentication (RFC 1929). */
export function socksProxy(onUse: OnUse): Server {
  const [VERSION, NO_AUTH, PASSWORD] = [5, 0, 2]
  const serve = async (socket: Socket): Promise<void> => {
    const read = async (): Promise<Buffer> => (await once(socket, 'data'))[0] as Buffer
    const hasPassword = (await read()).subarray(2).includes(PASSWORD)
    socket.write(Uint8Array.of(VERSION, hasPassword ? PASSWORD : NO_AUTH))
    if (hasPassword) {
      const login = await read()
      const userEnd = 2 + login[1]!
      onUse(`${login.subarray(2, userEnd)}:${login.subarray(userEnd + 1)}`)
      socket.write(Uint8Array.of(1, 0))
    } else onUse('anonymous')
    const request = await read()
    socket.write(Uint8Array.of(VERSION, 0, 0, 1, 127, 0, 0, 1, 0, 0))
    relay(socket, request.readUInt16BE(request.length - 2))
  }
  return createServer((socket) => void serve(socket).catch(() => socket.destroy()))
}

function relay(socket: Socket, port: number): void {
  const upstream = connect(port, '127.0.0.1').on('error', () => socket.destroy())
  socket.on('error', () => {}).on('close', () => upstream.destroy())
  socket.pipe(upstream).pipe(socket)
}
