import type { KubeObject, Status } from '@freshread/core'
import type { UserInfo } from '../../lib/auth/users.ts'

/** An HTTP request, independent of the host adapter (such as Node's HTTP server or `fetch`) that received it. */
export interface KubeRequest {
  readonly method: string
  /** Path as sent, still percent-encoded, without the query: `/api/v1/namespaces/default/pods`. */
  readonly path: string
  /** The raw query string, without `?`. */
  readonly query: string
  /** The request headers, with names in lower case. The values of a repeated header are joined by `, `. */
  readonly headers: Readonly<Record<string, string | undefined>>
  /**
   * The individual values of repeated `Impersonate-*` headers. They cannot be recovered from `headers`, because a value
   * may itself contain a comma.
   */
  readonly repeatedHeaders?: Readonly<Record<string, readonly string[]>> | undefined
  /**
   * The request body, if there is one. The host adapter may truncate a body that exceeds 3 MiB. A
   * truncated body is still longer than that limit, so the server can tell that it was too large.
   */
  readonly body?: Uint8Array | undefined
  /** The user that the client certificate identifies, or `invalid` if no trusted CA signed the certificate. */
  readonly clientCertificate?: UserInfo | 'invalid' | undefined
  /** Whether the request arrived over TLS, where a client can present a certificate. Default false. */
  readonly isTls?: boolean | undefined
  /** The client's IP address. */
  readonly remoteAddress?: string | undefined
  /** Aborts when the client disconnects. */
  readonly signal: AbortSignal
  /** Marks an in-process request: the response is not compressed, and lists are not streamed. Default false. */
  readonly local?: boolean | undefined
  /**
   * If true, the response carries the stored object itself instead of an encoded body. The caller must not mutate the
   * object. Default false.
   */
  readonly unencoded?: boolean | undefined
}

/** The destination of a streamed body. */
export interface BodySink {
  /**
   * Writes a chunk. Returns false to ask the producer to pause until {@link BodyStream.drain} is called. Chunks that are
   * written during the pause are buffered.
   *
   * @param onSent called when the producer may reuse the memory of `chunk`. A sink that passes `chunk` on without
   *   copying it never calls `onSent`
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
  /** The response headers, with names in lower case. A repeated header, such as `warning`, has a list of values. */
  readonly headers: Readonly<Record<string, string | readonly string[]>>
  readonly body?: Uint8Array | BodyStream | undefined
  /** The stored object. It replaces `body` if the request set {@link KubeRequest.unencoded}. */
  readonly object?: KubeObject
  /** Set if the body is a watch stream. An event is then never split across chunks. */
  readonly isWatch?: true | undefined
  /** Returns the Status of the ERROR event that the watch has sent, if any. */
  readonly watchError?: (() => Status | undefined) | undefined
  /** Whether the body is a log stream with `follow=true`. Like a watch, such a stream can stay idle indefinitely. */
  readonly isFollowed?: boolean | undefined
  /** Set if an injected fault drops this response. The host must close the connection without sending anything. */
  readonly isLost?: true | undefined
  /** Set if the response accepts a WebSocket handshake. Each chunk of the body is then sent as one message. */
  readonly webSocket?: WebSocketUpgrade | undefined
}

/** The settings of an accepted WebSocket connection. */
export interface WebSocketUpgrade {
  readonly protocol: string | undefined
  readonly messageType: 'text' | 'binary'
  /** Called with each message from the client, once the body has started. */
  readonly receive: (message: Uint8Array) => void
}

/** The maximum size of a request body. A larger body is rejected with 413 (`pkg/server/config.go: MaxRequestBodyBytes`). */
export const MAX_BODY_BYTES: number = 3 * 1024 * 1024
