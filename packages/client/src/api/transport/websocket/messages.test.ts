import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it, vi } from 'vitest'
import { FakeWebSocket } from '../../../../test/support/stubs/fake-websocket.ts'
import { MessageReceiver } from './messages.ts'

const MIB = 2 ** 20

function setUp(methods: object = {}, protocol = 'v5.channel.k8s.io') {
  const clock = new FakeClock()
  const socket = Object.assign(new FakeWebSocket(), methods)
  const reader = new MessageReceiver(socket, undefined, clock).messages.getReader()
  socket.accept(protocol)
  return { clock, socket, reader }
}

describe('an idle connection', () => {
  it.each([
    ['v5.channel.k8s.io', 2],
    ['binary.k8s.io', 2],
    ['', 0],
  ])('with the protocol %j gets %i empty messages in ten seconds', async (protocol, count) => {
    const { clock, socket } = setUp({}, protocol)
    await clock.step(10_000)
    expect(socket.sent).toEqual(Array.from({ length: count }, () => new Uint8Array(0)))
  })

  it.each([{}, { on() {} }, { terminate() {} }])('is pinged if the socket has ping() and %o', async (methods) => {
    const ping = vi.fn<() => void>()
    const { clock, socket } = setUp({ ping, ...methods })
    await clock.step(5000)
    expect(ping).toHaveBeenCalledOnce()
    expect(socket.sent).toEqual([])
  })

  it('is not pinged in the interval after a message', async () => {
    const { clock, socket } = setUp()
    socket.deliver('output')
    await clock.step(9999)
    expect(socket.sent).toEqual([])
  })

  it('leaves no timer when the reader cancels', async () => {
    const { clock, socket, reader } = setUp()
    await reader.cancel()
    expect(socket.closed).toBe(true)
    expect(clock.pendingTimers).toBe(0)
  })
})

describe('a slow reader', () => {
  it('pauses the socket at 1 MiB, and resumes it after a read', async () => {
    const calls: string[] = []
    const { clock, socket, reader } = setUp({ pause: () => calls.push('pause'), resume: () => calls.push('resume') })
    await clock.step(0)
    socket.deliver(new Uint8Array(MIB - 1))
    expect(calls).toEqual([])
    socket.deliver(new Uint8Array(1))
    await clock.step(20_000)
    expect(calls).toEqual(['pause'])
    expect(socket.sent).toEqual([])
    await reader.read()
    expect(calls).toEqual(['pause', 'resume'])
  })

  it('fails beyond 64 MiB if the socket cannot pause', async () => {
    const { socket, reader } = setUp()
    const message = { data: new ArrayBuffer(MIB) }
    for (let count = 0; count < 64; count++) socket.dispatchEvent(new MessageEvent('message', message))
    expect(socket.closed).toBe(false)
    socket.deliver('x')
    expect(socket.closed).toBe(true)
    await expect(reader.read()).rejects.toThrow('Over 64 MiB of WebSocket messages are unread')
  })
})
