import type { KubeObject } from '@freshread/core'
import type { UserInfo } from '../../resources/strategy.ts'

/** A request as the server's heart takes it, whichever host it came through. */
export interface KubeRequest {
  readonly method: string
  /** Path as sent, still percent-encoded, without the query: `/api/v1/namespaces/default/pods`. */
  readonly path: string
  /** The raw query string, without `?`. */
  readonly query: string
  /** Names in lower case; several values joined by `, `. */
  readonly headers: Readonly<Record<string, string | undefined>>
  /** The whole body; absent when there is none. Read by the host, at most {@link MAX_BODY_BYTES} + 1 bytes of it. */
  readonly body?: Uint8Array | undefined
  /** Whom the client's certificate names; `invalid` for one that no known authority has signed. */
  readonly clientCertificate?: UserInfo | 'invalid' | undefined
  /** Address of the connection's other end. */
  readonly remoteAddress?: string | undefined
  /** Aborted when the client goes away. */
  readonly signal: AbortSignal
  /** The answer stays in this process: it is not compressed, and no list is streamed. Default false. */
  readonly local?: boolean | undefined
  /** A stored object is answered as it is, in place of its bytes. It must not be changed. Default false. */
  readonly unencoded?: boolean | undefined
}

/** Where a streamed body goes. */
export interface BodySink {
  /**
   * Takes a chunk; false asks the writer to wait for {@link BodyStream}'s `drain`. Nothing is lost when it does not.
   *
   * @param onSent called when the bytes are out, so that the array may be filled anew; never by a sink that hands the
   *   array on
   */
  write(chunk: Uint8Array, onSent?: () => void): boolean
  /** Ends the body cleanly. */
  end(): void
  /** Breaks the connection, so that the client sees an incomplete body. */
  fail(error: Error): void
}

/** A body that comes in pieces: a watch, or a list too long for one piece. */
export interface BodyStream {
  /** Bytes of all pieces together, where that is known before they are written. */
  readonly length?: number | undefined
  /** Begins to write; called once, by the host, when the headers are out. */
  start(sink: BodySink): void
  /** The sink has room again. */
  drain(): void
  /** The client is gone or the host is closing: nothing must be written any more. Idempotent. */
  cancel(): void
}

/** An answer, for a host to send. */
export interface KubeResponse {
  readonly status: number
  /** Names in lower case; a list for a header that is sent several times (`warning`). */
  readonly headers: Readonly<Record<string, string | readonly string[]>>
  readonly body?: Uint8Array | BodyStream | undefined
  /** In place of the body, for a request that is {@link KubeRequest.unencoded}. */
  readonly object?: KubeObject
  /** The body is a stream of events, each chunk of it whole events. */
  readonly isWatch?: true | undefined
  /** The body is a followed log, which like a watch may stay quiet indefinitely. */
  readonly isFollowed?: boolean | undefined
  /** Accepts a WebSocket handshake. Each chunk of the body is one message. */
  readonly webSocket?: WebSocketUpgrade | undefined
}

/** The terms of an accepted WebSocket. */
export interface WebSocketUpgrade {
  readonly protocol: string | undefined
  readonly messageType: 'text' | 'binary'
  /** Called with each message from the client, once the body has started. */
  readonly receive: (message: Uint8Array) => void
}

/** Larger request bodies are refused with 413 (`pkg/server/config.go: MaxRequestBodyBytes`). */
export const MAX_BODY_BYTES: number = 3 * 1024 * 1024
