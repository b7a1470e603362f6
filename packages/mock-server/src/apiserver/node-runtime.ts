export interface PodRef {
  readonly namespace: string
  readonly name: string
  readonly uid: string
  readonly nodeName: string
}

export interface ContainerRef extends PodRef {
  readonly container: string
}

export interface LogOptions {
  readonly follow: boolean
  readonly previous: boolean
  readonly timestamps: boolean
  /** Skips lines written before this time, in milliseconds since the epoch. */
  readonly since: number | undefined
  readonly tailLines: number | undefined
  readonly limitBytes: number | undefined
  /** Aborting this signal ends a log that is streamed with `follow`. */
  readonly signal: AbortSignal
}

/** The client's end of an exec or attach session. Output that the client did not request is discarded. */
export interface ProcessStreams {
  /**
   * The client's input, or undefined if it did not request stdin. The input ends when the client closes stdin or
   * disconnects.
   */
  readonly stdin: AsyncIterable<Uint8Array> | undefined
  readonly stdout: (data: Uint8Array) => void
  readonly stderr: (data: Uint8Array) => void
  readonly tty: boolean
  /** Aborts when the client disconnects. */
  readonly signal: AbortSignal
}

/** One end of a TCP-like connection. Closing `writable` is a half-close. */
export interface ByteConnection {
  readonly readable: ReadableStream<Uint8Array>
  readonly writable: WritableStream<Uint8Array>
}

/** The listener on a pod's port: an HTTP handler, or a handler of raw connections. */
export type PortListener = {
  /** Aborts when the container stops. */
  readonly signal: AbortSignal
} & (
  | { readonly fetch: (request: Request) => Response | Promise<Response> }
  /** Receives the container's end of a new connection. */
  | { readonly connect: (connection: ByteConnection) => unknown }
)

/**
 * The API server's interface to the simulated kubelet. If a method throws a StatusError, the client receives that
 * Status.
 */
export interface NodeRuntime {
  /** Streams a container's log. Throws synchronously if the requested log does not exist. */
  logs(ref: ContainerRef, options: LogOptions): AsyncIterable<Uint8Array>
  /** Whether the container is running, which exec and attach require. */
  isRunning(ref: ContainerRef): boolean
  /** Runs a command in a container, and resolves to the command's exit code. */
  exec(ref: ContainerRef, command: readonly string[], streams: ProcessStreams): Promise<number>
  /** Attaches to a container's main process. Resolves when the container exits or the client detaches. */
  attach(ref: ContainerRef, streams: ProcessStreams): Promise<void>
  /** Returns the listener on a pod's port, or undefined if no running container listens on that port. */
  port(ref: PodRef, port: number): PortListener | undefined
  /** Returns a signal that aborts the next time that the node becomes unreachable. */
  nextFailure(nodeName: string): AbortSignal
  /** Starts a pod again as if it were new, because `load()` has replaced it at `resourceVersion`. */
  restartPod(ref: PodRef, resourceVersion: string): void
}

/**
 * Whether a node is unreachable, which its status shows as `Ready=Unknown`. A node with `Ready=False` is still
 * reachable, because its kubelet reported that status.
 */
export function isNodeUnreachable(
  status: { readonly conditions?: readonly { type?: string; status?: string }[] } | undefined,
): boolean {
  return status?.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'Unknown') ?? false
}
