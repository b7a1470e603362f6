import { once } from 'node:events'
import { createSecureServer } from 'node:http2'
import { connect, createServer, type Server, type Socket } from 'node:net'
import { connect as connectTls, createServer as createTlsServer } from 'node:tls'
import { onTestFinished } from 'vitest'
import { listenOnLoopback } from '../../../test/support/net/listen.ts'
import { makeCertificate } from '../src/hosts/node/certificate.ts'

const host = '127.0.0.1'
const certificate = await makeCertificate([host])
const PROBE = 'GET /probe HTTP/1.1\r\nHost: probe\r\n\r\n'

/** The certificate that a client must trust. */
export const ca: string = certificate.cert

/** A loopback listener that stands in for the developer's real cluster. It closes when the test finishes. */
export interface RecordingListener {
  readonly url: string
  connect(): Socket
  /** Every byte that has arrived or was in flight. For HTTP/2, the headers of every request. */
  received(): Promise<string>
}

/** Starts a listener that returns "real" for each request line, even a malformed one. */
export async function startListener(protocol: 'http' | 'https' | 'h2'): Promise<RecordingListener> {
  let received = ''
  const record = (socket: Socket): void => {
    socket.on('error', () => undefined)
    socket.on('data', (chunk: Buffer) => {
      received += chunk.toString('latin1')
      for (const _ of chunk.toString().matchAll(/ HTTP\/1\.1\r\n/g)) {
        socket.write('HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nreal')
      }
    })
  }
  const servers: Record<typeof protocol, () => Server> = {
    http: () => createServer(record),
    https: () => createTlsServer(certificate, record),
    h2: () =>
      createSecureServer({ ...certificate, allowHTTP1: true }, ({ url, headers }, response) => {
        if (url !== '/probe') received += JSON.stringify(headers)
        response.end('real')
      }),
  }
  const sockets: Socket[] = []
  const server = servers[protocol]().on('connection', (socket) => sockets.push(socket))
  const port = await listenOnLoopback(server)
  onTestFinished(() => {
    server.close()
    for (const socket of sockets) socket.destroy()
  })
  const open = (): Socket => {
    const socket = protocol === 'http' ? connect({ host, port }) : connectTls({ host, port, ca })
    sockets.push(socket)
    return socket
  }
  return {
    url: `${protocol === 'http' ? 'http' : 'https'}://${host}:${port}`,
    connect: open,
    async received() {
      // Leaked bytes started earlier than these round trips, and take the same route.
      for (let trip = 0; trip < 2; trip++) {
        const socket = open()
        socket.write(PROBE)
        await once(socket, 'data')
      }
      return received.replaceAll(PROBE, '')
    },
  }
}
