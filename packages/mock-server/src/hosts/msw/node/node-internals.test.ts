import { createServer } from 'node:net'
import { connect } from 'node:tls'
import { expect, onTestFinished, test } from 'vitest'
import { connectOptionsOf, resourcesOf } from './node-internals.ts'
import { listenOnLoopback } from '../../../../../../test/support/net/listen.ts'

test("connectOptionsOf and resourcesOf find a socket's TLS options, handle and idle timer in Node's internals", async () => {
  const server = createServer((peer) => peer.destroy())
  const socket = connect({ host: '127.0.0.1', port: await listenOnLoopback(server), servername: 'cluster' })
  onTestFinished(() => {
    socket.destroy()
    server.close()
  })
  socket.on('error', () => {}).setTimeout(60_000)
  const closable = { close: expect.any(Function) }
  expect(connectOptionsOf(socket).servername).toBe('cluster')
  expect(resourcesOf(socket)).toMatchObject([closable, closable])
})
