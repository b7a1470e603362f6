import { createSecureServer, type Http2SecureServer } from 'node:http2'
import type { TLSSocket } from 'node:tls'
import type { ServingCertificate } from '../../../../mock-server/src/hosts/node/certificate.ts'
import { type Relay, startRelay } from '../../../../../test/support/net/relay.ts'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'

/** An HTTP/2 and HTTP/1.1 server that returns the credentials it received, behind a TCP relay. */
export interface TlsServer extends Pick<Relay, 'port' | 'connections' | 'dropTraffic' | 'close'> {
  readonly url: string
  readonly server: Http2SecureServer
  /** The Authorization header of each request. */
  readonly tokens: (string | undefined)[]
  /** Tokens that get a 401. */
  readonly revoked: Set<string>
}

export async function startTlsServer(
  certificate: ServingCertificate,
  { http2 = true }: { http2?: boolean } = {},
): Promise<TlsServer> {
  const tokens: TlsServer['tokens'] = []
  const revoked = new Set<string>()
  const options = { ...certificate, allowHTTP1: true, requestCert: true, rejectUnauthorized: false }
  const alpn = http2 ? {} : { ALPNCallback: () => 'http/1.1' }
  const server = createSecureServer({ ...options, ...alpn }, (request, response) => {
    const token = request.headers.authorization?.replace('Bearer ', '')
    const client = (request.socket as TLSSocket).getPeerCertificate().subjectaltname?.replace('DNS:', '')
    tokens.push(token)
    response.writeHead(revoked.has(token!) ? 401 : 200, { 'content-type': 'application/json' })
    response.end(JSON.stringify({ metadata: { name: 'a' }, data: { token, client } }))
  })
  const relay = await startRelay(await listenOnLoopback(server))
  return {
    port: relay.port,
    connections: relay.connections,
    dropTraffic: () => relay.dropTraffic(),
    url: `https://127.0.0.1:${relay.port}`,
    server,
    tokens,
    revoked,
    close() {
      relay.close()
      server.close()
    },
  }
}
