import type { ConnectionOptions } from 'node:tls'
import type { BodyReader } from './body-reader.ts'
import type { OpenSockets } from './open-sockets.ts'

/** Headers by lower-case name. Each value of an array is sent as a separate header. */
export type HeaderRecord = Readonly<Record<string, string | string[]>>

export interface HttpRequest {
  readonly url: URL
  readonly method: string
  readonly headers: HeaderRecord
  readonly body?: string | Uint8Array | undefined
  readonly signal?: AbortSignal | undefined
}

export interface HttpResponse {
  readonly status: number
  readonly statusText?: string | undefined
  readonly headers: Readonly<Record<string, string | string[] | undefined>>
  /** The body as it was received, before decompression. */
  readonly body: BodyReader
}

/** How connections to one origin are opened. */
export interface Route {
  readonly origin: URL
  readonly tls: ConnectionOptions
  readonly proxy: URL | undefined
  /** Tracks each new connection, so that closing the client can destroy it. */
  readonly sockets?: OpenSockets | undefined
}

/** Called after a failure to connect. Returns the TLS settings for a second attempt, if they have changed. */
export type ReloadTls = (cause: unknown) => ConnectionOptions | undefined

/** Reusable connections to one origin. */
export interface Pool {
  send(request: HttpRequest): Promise<HttpResponse>
  /** Closes each connection once its requests have finished. */
  close(): void
}
