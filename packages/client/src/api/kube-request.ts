import type { CallLimits } from '../lib/deadline.ts'
import type { ByteStream } from '../protocol/json-lines.ts'
import type { RequestOptions } from '../session/options.ts'
import type { FreshReadSession } from '../session/fresh-read-session.ts'

/** How a call may differ from others. */
export interface CallOptions extends CallLimits, RequestOptions {}

/** One request to a Kubernetes API. */
export interface KubeRequest {
  readonly method: string
  readonly path: string
  readonly query?: Readonly<Record<string, string | number | boolean | undefined>>
  readonly body?: unknown
  readonly contentType?: string
}

/** What sends requests: a {@link KubeClient}, as its resources see it. */
export interface KubeSender {
  readonly session: FreshReadSession
  /** The API server, as events of the session name it: its origin and path prefix, or the id that it was given. */
  readonly server: string
  /** The kind of a resource's objects, by discovery. */
  kindOf(apiVersion: string, resource: string, options?: CallOptions): Promise<string>
  /** Sends a request and answers its body. */
  request<R>(request: KubeRequest, options?: CallOptions): Promise<R>
  /** Sends a request and answers its body as a stream, as soon as it begins; `timeoutMs` is until then. */
  stream(request: KubeRequest, options?: CallOptions): Promise<ByteStream>
}
