import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { expect, it, onTestFinished, vi } from 'vitest'
import { WebSocket, WebSocketServer } from 'ws'
import { type Clock, systemClock } from '../../../lib/clock.ts'
import { writeChannel } from '../../../workloads/exec/channels.ts'
import { connectWebSocket, failIfTruncated } from './websocket.ts'

/** The server sends no pongs of its own accord. */
async function setUp() {
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0, autoPong: false })
  onTestFinished(() => {
    vi.useRealTimers()
    for (const client of server.clients) client.terminate()
    server.close()
  })
  await once(server, 'listening')
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const accepted = once(server, 'connection') as Promise<[WebSocket]>
  const url = new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
  // Other files in this process may still start global timers.
  const timers = new Set<unknown>()
  const clock: Clock = {
    ...systemClock,
    setTimeout(callback, ms) {
      const handle = systemClock.setTimeout(() => (timers.delete(handle), callback()), ms)
      timers.add(handle)
      return handle
    },
    clearTimeout: (handle) => (timers.delete(handle), systemClock.clearTimeout(handle)),
  }
  const handshake = { url, protocols: [], headers: {}, signal: undefined, clock }
  const connection = await connectWebSocket((address) => new WebSocket(address), handshake)
  const socket = connection.socket as WebSocket
  const [peer] = await accepted
  return {
    peer,
    timers,
    socket,
    reader: failIfTruncated(connection, 'the stream').getReader(),
    send: (bytes: number) => writeChannel(socket, 0, new Uint8Array(bytes), new AbortController().signal),
    isOpenAfter(ms: number): boolean {
      vi.advanceTimersByTime(ms)
      return socket.readyState === WebSocket.OPEN
    },
    async nextPing(): Promise<Buffer> {
      vi.advanceTimersByTime(5000)
      return (await once(peer, 'ping'))[0] as Buffer
    },
    async pong(payload: Buffer): Promise<void> {
      peer.pong(payload)
      await once(socket, 'pong')
    },
  }
}

it.each([0, 1000])('fails 60 s after a ping without a reply, after %i bytes of input', async (bytes) => {
  const { reader, timers, send, nextPing, isOpenAfter } = await setUp()
  await send(bytes)
  await nextPing()
  expect([isOpenAfter(59_999), isOpenAfter(1)]).toEqual([true, false])
  await expect(reader.read()).rejects.toMatchObject({ code: 'ECONNRESET' })
  expect(timers.size).toBe(0)
})

it.each(['pong', 'message'] as const)('takes a %s as a sign of life', async (event) => {
  const { peer, socket, isOpenAfter } = await setUp()
  for (let round = 0; round < 3; round++) {
    expect(isOpenAfter(60_000)).toBe(true)
    peer[event === 'pong' ? 'pong' : 'send']('')
    await once(socket, event)
  }
  expect(isOpenAfter(70_000)).toBe(false)
})

it('waits while the server may be blocked on input, until a later ping gets its reply', async () => {
  const { send, nextPing, pong, isOpenAfter } = await setUp()
  const earlier = await nextPing()
  await send(100_000)
  const later = await nextPing()
  await pong(earlier)
  expect(isOpenAfter(600_000)).toBe(true)
  await pong(later)
  expect(isOpenAfter(65_000)).toBe(false)
})

it('waits while a slow reader has paused the connection', async () => {
  const { peer, socket, nextPing, isOpenAfter } = await setUp()
  await nextPing()
  // The pipe behind the receiver holds one message.
  for (const bytes of [1, 2 ** 21]) {
    peer.send(new Uint8Array(bytes))
    await once(socket, 'message')
  }
  expect([socket.isPaused, isOpenAfter(600_000)]).toEqual([true, true])
})
