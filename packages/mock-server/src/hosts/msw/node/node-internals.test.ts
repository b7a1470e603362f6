import { once } from 'node:events'
import { createServer, type AddressInfo } from 'node:net'
import { connect } from 'node:tls'
import { expect, onTestFinished, test } from 'vitest'
import { connectOptionsOf, resourcesOf } from './node-internals.ts'

test("connectOptionsOf and resourcesOf find a socket's TLS options, handle and idle timer in Node's internals", async () => {
  const server = createServer((peer) => peer.destroy())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const socket = connect({ host: '127.0.0.1', port: (server.address() as AddressInfo).port, servername: 'cluster' })
  onTestFinished(() => {
    socket.destroy()
    server.close()
  })
  socket.on('error', () => {}).setTimeout(60_000)
  const closable = { close: expect.any(Function) }
  expect(connectOptionsOf(socket).servername).toBe('cluster')
  expect(resourcesOf(socket)).toMatchObject([closable, closable])
})
