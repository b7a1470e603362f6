import { once } from 'node:events'
import { createServer, type AddressInfo } from 'node:net'
import { connect } from 'node:tls'
import { expect, onTestFinished, test } from 'vitest'
import { connectOptionsOf, resourcesOf } from './node-internals.ts'

const moved = (member: string): string => `Node has changed ${member}; update node-internals.ts`

test("finds a socket's private members", async () => {
  const server = createServer((peer) => peer.destroy())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const socket = connect({ host: '127.0.0.1', port: (server.address() as AddressInfo).port, servername: 'cluster' })
  onTestFinished(() => {
    socket.destroy()
    server.close()
  })
  socket.on('error', () => {}).setTimeout(60_000)
  const closable = { close: expect.any(Function) }
  expect(connectOptionsOf(socket).servername, moved("a TLS socket's options")).toBe('cluster')
  expect(resourcesOf(socket), moved("a socket's handle or idle timer")).toMatchObject([closable, closable])
})
