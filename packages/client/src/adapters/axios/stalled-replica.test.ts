import { Agent, type IncomingMessage, createServer, get } from 'node:http'
import type { Socket } from 'node:net'
import { FakeClock } from '@freshread/core/testing'
import { create } from 'axios'
import { expect, it, onTestFinished } from 'vitest'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'
import { FreshReadSession } from '../../index.ts'
import { attachFreshRead } from './axios.ts'

const LIST = '/api/v1/namespaces/default/configmaps'
const CACHED = `${LIST}?resourceVersion=0`

/** Writes version 7 to a server that fails every GET. Each response names its connection. */
async function start(httpAgent: Agent | undefined, status = 504) {
  const sockets: Socket[] = []
  const server = createServer(({ method, socket }, response) => {
    response.writeHead(method === 'GET' ? status : 201, { connection: 'keep-alive', socket: sockets.indexOf(socket) })
    response.end(JSON.stringify({ kind: 'ConfigMap', metadata: { name: 'a', resourceVersion: '7' } }))
  }).on('connection', (socket) => sockets.push(socket))
  const baseURL = `http://127.0.0.1:${await listenOnLoopback(server)}`
  onTestFinished(() => void server.close().closeAllConnections())
  const http = create({ baseURL, httpAgent, proxy: false, validateStatus: null })
  attachFreshRead(http, new FreshReadSession({ clock: new FakeClock(), maxWaitMs: 0, fallback: 'error', warn() {} }))
  /** Resolves with the index of the connection that the write used. */
  const write = async (): Promise<string> => (await http.post(LIST, { metadata: { name: 'a' } })).headers['socket']
  await write()
  return { http, write }
}

it.each([
  ["the application's", new Agent({ keepAlive: true })],
  ["Node's global", undefined],
])('closes the socket of a pinned read that gets 504, in %s agent', async (_, agent) => {
  const { http, write } = await start(agent)
  expect((await http.get(CACHED)).status).toBe(504)
  expect(await write()).toBe('1')
})

it.each([
  ["an application's own route", '/reports?resourceVersion=3', 504],
  ['a read that the caller has pinned', `${LIST}?resourceVersion=9`, 504],
  ['a read that the session has not pinned', '/api/v1/secrets?resourceVersion=0&limit=5', 504],
  ['a pinned read with another failure', CACHED, 503],
])('keeps the socket of %s', async (_, path, status) => {
  const { http, write } = await start(new Agent({ keepAlive: true }), status)
  expect((await http.get(path)).status).toBe(status)
  expect(await write()).toBe('0')
})

it('keeps a socket that the agent has given to a queued request', async () => {
  const httpAgent = new Agent({ keepAlive: true, maxSockets: 1 })
  const { http, write } = await start(httpAgent)
  const [socket] = Object.values(httpAgent.freeSockets).flat()
  const read = http.get(CACHED)
  // Queue a request when the 504 arrives, while the read still occupies the only socket.
  const queued = new Promise<IncomingMessage>((resolve, reject) => {
    const send = () => get(`${http.defaults.baseURL}/other`, { agent: httpAgent }, resolve).on('error', reject)
    socket!.prependOnceListener('data', send)
  })
  expect((await read).status).toBe(504)
  expect((await queued).resume().headers['socket']).toBe('0')
  expect(await write()).toBe('0')
})
