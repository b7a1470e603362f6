// MSW cannot intercept HTTP/2, but it sees a client's next connection. undici keeps its HTTP/2 connections, so these
// functions end one at its next use.
import type { Socket } from 'node:net'
import { undiciSessionOf } from '../node/node-internals.ts'

const LAST_STREAM_ID = 2 ** 31 - 1

/** Makes undici send the socket's next request on a new connection. It does that after this error of Node. */
export function retireSession(socket: Socket): void {
  const session = undiciSessionOf(socket)
  function request(): never {
    // Without a GOAWAY, undici would take this socket's `close` for that of the next one, and send its request again.
    session?.emit('goaway', 0, LAST_STREAM_ID)
    const message = 'The mock server has ended an HTTP/2 connection that it cannot intercept. Repeat the request'
    throw Object.assign(new Error(message), { code: 'ERR_HTTP2_GOAWAY_SESSION' })
  }
  Object.assign(session ?? {}, { request })
}

export function isRetired(socket: Socket): boolean {
  return Object.hasOwn(undiciSessionOf(socket) ?? {}, 'request')
}
