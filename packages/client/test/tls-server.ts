import { createSecureServer, type Http2SecureServer } from 'node:http2'
import { type AddressInfo, type Socket, connect, createServer } from 'node:net'
import type { TLSSocket } from 'node:tls'
import type { ServingCertificate } from '../../mock-server/src/hosts/node/certificate.ts'

/** An HTTP/2 and HTTP/1.1 server that returns the credentials it received, behind a TCP relay. */
export interface TlsServer {
  readonly url: string
  readonly server: Http2SecureServer
  /** The Authorization header of each request. */
  readonly tokens: (string | undefined)[]
  /** Tokens that get a 401. */
  readonly revoked: Set<string>
  readonly connections: Socket[]
  /** Silently drops all traffic on the open connections. Resolves when a client next sends on one. */
  dropTraffic(): Promise<void>
  close(): void
}

export async function startTlsServer(
  certificate: ServingCertificate,
  { http2 = true }: { http2?: boolean } = {},
): Promise<TlsServer> {
  const tokens: TlsServer['tokens'] = []
  const revoked = new Set<string>()
  const connections: Socket[] = []
  const options = { ...certificate, allowHTTP1: true, requestCert: true, rejectUnauthorized: false }
  const alpn = http2 ? {} : { ALPNCallback: () => 'http/1.1' }
  const server = createSecureServer({ ...options, ...alpn }, (request, response) => {
    const token = request.headers.authorization?.replace('Bearer ', '')
    const client = (request.socket as TLSSocket).getPeerCertificate().subjectaltname?.replace('DNS:', '')
    tokens.push(token)
    response.writeHead(revoked.has(token!) ? 401 : 200, { 'content-type': 'application/json' })
    response.end(JSON.stringify({ metadata: { name: 'a' }, data: { token, client } }))
  })
  const relay = createServer({ noDelay: true }, (socket) => {
    const upstream = connect({ port: (server.address() as AddressInfo).port, host: '127.0.0.1', noDelay: true }).on(
      'error',
      () => {},
    )
    connections.push(socket.on('error', () => {}).on('close', () => upstream.destroy()))
    socket.pipe(upstream).pipe(socket)
  })
  for (const one of [server, relay]) await new Promise<void>((resolve) => one.listen(0, '127.0.0.1', resolve))
  return {
    url: `https://127.0.0.1:${(relay.address() as AddressInfo).port}`,
    server,
    tokens,
    revoked,
    connections,
    dropTraffic: () =>
      new Promise((resolve) => {
        for (const socket of connections)
          socket
            .unpipe()
            .on('data', () => resolve())
            .resume()
      }),
    close() {
      for (const socket of connections) socket.destroy()
      relay.close()
      server.close()
    },
  }
}
