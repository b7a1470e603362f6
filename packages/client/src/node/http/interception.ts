// Announces each HTTP/2 request on a diagnostics channel. The mock server cannot intercept HTTP/2, so it uses the
// channel to block such requests before they reach a real cluster.
import { channel } from 'node:diagnostics_channel'
import type { Socket } from 'node:net'

const sendHeaders = channel('freshread:http2:sendHeaders')

/** Whether the mock server is intercepting the requests of this process. */
export function isIntercepted(): boolean {
  return sendHeaders.hasSubscribers
}

/** Throws if the mock server blocks the request, which it does by destroying the socket. */
export function announceHttp2Request(request: { origin: string; method: string; path: string }, socket: Socket): void {
  sendHeaders.publish({ request, socket })
  if (socket.errored) throw socket.errored
}
