import type { KubeObject } from '@freshread/core'
import type { UserInfo } from '../../lib/auth/users.ts'

/** An HTTP request, independent of the host that received it. */
export interface KubeRequest {
  readonly method: string
  /** Path as sent, still percent-encoded, without the query: `/api/v1/namespaces/default/pods`. */
  readonly path: string
  /** The raw query string, without `?`. */
  readonly query: string
  /** Names in lower case; several values joined by `, `. */
  readonly headers: Readonly<Record<string, string | undefined>>
  /** The separate values of `Impersonate-*` headers that were sent several times. A comma does not separate values. */
  readonly repeatedHeaders?: Readonly<Record<string, readonly string[]>> | undefined
  /** The whole body; absent when there is none. Read by the host, at most {@link MAX_BODY_BYTES} + 1 bytes of it. */
  readonly body?: Uint8Array | undefined
  /** The client certificate's identity, or `invalid` if no trusted CA signed it. */
  readonly clientCertificate?: UserInfo | 'invalid' | undefined
  /** Whether the request arrived over TLS, where a client can present a certificate. Default false. */
  readonly isTls?: boolean | undefined
  /** The client's IP address. */
  readonly remoteAddress?: string | undefined
  /** Aborts when the client disconnects. */
  readonly signal: AbortSignal
  /** Marks an in-process request: the response is not compressed, and lists are not streamed. Default false. */
  readonly local?: boolean | undefined
  /** Returns the stored object, which must not be mutated, instead of its bytes. Default false. */
  readonly unencoded?: boolean | undefined
}

/** The destination of a streamed body. */
export interface BodySink {
  /**
   * Writes a chunk. Returns false to request a pause until {@link BodyStream.drain}; later chunks are still buffered.
   *
   * @param onSent called when the array can be reused; never called if the sink passes the array on
   */
  write(chunk: Uint8Array, onSent?: () => void): boolean
  /** Ends the body cleanly. */
  end(): void
  /** Breaks the connection, so that the client sees an incomplete body. */
  fail(error: Error): void
}

/** A streamed body: a watch or a large list. */
export interface BodyStream {
  /** The total size in bytes, if known in advance. */
  readonly length?: number | undefined
  /** Starts writing. The host calls it once, after sending the headers. */
  start(sink: BodySink): void
  /** Resumes writing after backpressure. */
  drain(): void
  /** Stops writing because the client disconnected or the host is closing. Idempotent. */
  cancel(): void
}

/** An HTTP response for a host to send. */
export interface KubeResponse {
  readonly status: number
  /** Names in lower case; a list for a header that is sent several times (`warning`). */
  readonly headers: Readonly<Record<string, string | readonly string[]>>
  readonly body?: Uint8Array | BodyStream | undefined
  /** Replaces the body if the request set {@link KubeRequest.unencoded}. */
  readonly object?: KubeObject
  /** The body is an event stream, and each chunk holds complete events. */
  readonly isWatch?: true | undefined
  /** The body is a followed log, which like a watch may stay quiet indefinitely. */
  readonly isFollowed?: boolean | undefined
  /** An injected fault breaks the connection. The host must close it without sending the status. */
  readonly isLost?: true | undefined
  /** Accepts a WebSocket handshake. Each chunk of the body is one message. */
  readonly webSocket?: WebSocketUpgrade | undefined
}

/** The settings of an accepted WebSocket connection. */
export interface WebSocketUpgrade {
  readonly protocol: string | undefined
  readonly messageType: 'text' | 'binary'
  /** Called with each message from the client, once the body has started. */
  readonly receive: (message: Uint8Array) => void
}

/** Larger request bodies are refused with 413 (`pkg/server/config.go: MaxRequestBodyBytes`). */
export const MAX_BODY_BYTES: number = 3 * 1024 * 1024
