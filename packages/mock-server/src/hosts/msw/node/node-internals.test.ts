import { connect as connectHttp2 } from 'node:http2'
import { connect as connectTcp, createServer } from 'node:net'
import { connect } from 'node:tls'
import { expect, onTestFinished, test } from 'vitest'
import { connectOptionsOf, defaultsOfSession, resourcesOf, socketOfSession } from './node-internals.ts'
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

test("socketOfSession and defaultsOfSession find an HTTP/2 session's socket and origin in Node's internals", async () => {
  const server = createServer((peer) => peer.destroy())
  const socket = connectTcp({ host: '127.0.0.1', port: await listenOnLoopback(server) })
  const session = connectHttp2('http://127.0.0.1', { createConnection: () => socket }).on('error', () => {})
  onTestFinished(() => {
    session.destroy()
    server.close()
  })
  expect(socketOfSession(session)).toBe(socket)
  expect(defaultsOfSession(session)).toEqual({ scheme: 'http', authority: '127.0.0.1:80' })
})
