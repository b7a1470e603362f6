// The only file that reads private members of Node's sockets. node-internals.test.ts fails if a Node release renames or
// removes one of them.
import type { Http2Session } from 'node:http2'
import type { Socket } from 'node:net'
import type { ConnectionOptions } from 'node:tls'

function symbolProperty(object: object, description: string): unknown {
  const key = Object.getOwnPropertySymbols(object).find((symbol) => symbol.description === description)
  return key === undefined ? undefined : Reflect.get(object, key)
}

/** The options that a TLS socket was connected with. */
export function connectOptionsOf(socket: Socket): ConnectionOptions {
  return (symbolProperty(socket, 'connect-options') ?? {}) as ConnectionOptions
}

/** The socket of an HTTP/2 session. `session.socket` is a proxy, whose `destroy()` first sends the queued frames. */
export function socketOfSession(session: Http2Session): Socket | undefined {
  return symbolProperty(session, 'socket') as Socket | undefined
}

/** The `:scheme` and `:authority` that an HTTP/2 session sends by default. It has no public origin while it connects. */
export function defaultsOfSession(session: Http2Session): { readonly scheme: string; readonly authority: string } {
  return {
    scheme: String(symbolProperty(session, 'protocol')).replace(/:$/, ''),
    authority: String(symbolProperty(session, 'authority')),
  }
}

/** A socket's native handle and idle timer, if it has them. */
export function resourcesOf(socket: Socket): { close(): unknown }[] {
  const resources = [Reflect.get(socket, '_handle'), symbolProperty(socket, 'timeout')] as ({
    close(): unknown
  } | null)[]
  return resources.flatMap((resource) => resource ?? [])
}
