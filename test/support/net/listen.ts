import { once } from 'node:events'
import { type AddressInfo, type Server, createServer } from 'node:net'

/** Starts a server on a free port of 127.0.0.1, and returns the port. The caller closes the server. */
export async function listenOnLoopback(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return (server.address() as AddressInfo).port
}

/** Returns a port that is unused on every interface, for a program that cannot choose its own. */
export async function freePort(): Promise<number> {
  const server = createServer().listen(0)
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await once(server.close(), 'close')
  return port
}
