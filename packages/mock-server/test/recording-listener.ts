import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { connect as connectTls } from 'node:tls'
import { onTestFinished } from 'vitest'
import { makeCertificate } from '../src/hosts/node/certificate.ts'
import { startServerProcess } from './stand-in.ts'

const host = '127.0.0.1'
export const certificate: Awaited<ReturnType<typeof makeCertificate>> = await makeCertificate([host])
const PROBE = 'GET /probe HTTP/1.1\r\nHost: probe\r\n\r\n'

/** The certificate that a client must trust. */
export const ca: string = certificate.cert

/** A listener in another process that stands in for the developer's real cluster. It closes when the test finishes. */
export interface RecordingListener {
  readonly url: string
  connect(): Socket
  /** Every byte that has arrived or was in flight. For HTTP/2, the headers of every request. */
  received(): Promise<string>
}

/** Starts a listener that returns "real" for each request line, even a malformed one. */
export async function startListener(protocol: 'http' | 'https' | 'h2'): Promise<RecordingListener> {
  const server = await startServerProcess(protocol, certificate)
  const { port } = server
  const sockets: Socket[] = []
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy()
    server.close()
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
      return server.read().replaceAll(PROBE, '')
    },
  }
}
