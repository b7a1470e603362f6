import type { Socket } from 'node:net'
import type { BodySink, KubeResponse } from '../../apiserver/endpoints/wire/message.ts'

/** A request as it came to a port. */
export interface Arrival {
  readonly method: string
  /** Path and query; a whole URL from who takes the server for a proxy. */
  readonly target: string
  /** Names in lower case; several values joined by `, `. */
  readonly headers: Readonly<Record<string, string | undefined>>
  readonly socket: Socket
  /** Reads one byte more than is allowed, so that the server can tell a body that is too large. */
  readBody(): Uint8Array | undefined | Promise<Uint8Array | undefined>
}

/** The way back to who has sent a request. */
export interface Reply {
  /** Nobody hears an answer any more. */
  readonly isOver: boolean
  /** Its headers are out. */
  readonly hasBegun: boolean
  /**
   * Calls back when the client goes away before the answer has ended, or has gone already. One that closes its own
   * direction only may still hear the answer: it `hears`. Another call may follow, when it is gone altogether.
   */
  onGone(then: (hears: boolean) => void): void
  /** Sends an answer that is there. Throws, with nothing sent, for headers that cannot be. */
  send(status: number, headers: KubeResponse['headers'], body: Uint8Array | undefined): void
  /**
   * Sends the headers of an answer that comes in pieces, and takes these. Throws as {@link Reply.send} does.
   *
   * @param drain called when there is room again after a piece that had none
   * @param length bytes of all pieces together, where that is known
   */
  begin(status: number, headers: KubeResponse['headers'], drain: () => void, length?: number): BodySink
  /** Breaks the connection. */
  destroy(error: Error): void
}
