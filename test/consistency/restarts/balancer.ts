import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { pipeline } from 'node:stream'

/** A TCP balancer without health checks. It drops a connection whose backend is down, and does not keep the process alive. */
export async function startBalancer(backends: readonly string[]): Promise<string> {
  let turn = 0
  const balancer = createServer({ noDelay: true }, (socket) => {
    const { hostname: host, port } = new URL(backends[turn++ % backends.length]!)
    const backend = connect({ host, port: Number(port), noDelay: true })
    pipeline(socket.unref(), backend.unref(), socket, () => {})
  })
  await once(balancer.listen(0, '127.0.0.1').unref(), 'listening')
  return `https://127.0.0.1:${(balancer.address() as AddressInfo).port}`
}
