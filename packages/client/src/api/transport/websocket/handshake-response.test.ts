import { EventEmitter } from 'node:events'
import { Readable } from 'node:stream'
import { expect, it } from 'vitest'
import { type HandshakeResponse, onRefusal } from './handshake-response.ts'

const KIB = 1024

/** Refuses a handshake as `ws` reports it, with a body in chunks of 1 KiB. */
function refuse(bodyKib: number) {
  const body = Readable.from(Array.from({ length: bodyKib }, () => Buffer.alloc(KIB, 'x')))
  const socket = new EventEmitter()
  const refusal = new Promise<HandshakeResponse>((resolve) => onRefusal(socket, resolve))
  socket.emit('unexpected-response', {}, Object.assign(body, { statusCode: 502, headers: {} }))
  return refusal
}

it('reads the whole body of a refused handshake up to 16 KiB', async () => {
  expect((await refuse(16)).text).toHaveLength(16 * KIB)
})

it('stops reading a longer body at the chunk that exceeds 16 KiB', async () => {
  expect((await refuse(1000)).text.length).toBe(17 * KIB)
})
