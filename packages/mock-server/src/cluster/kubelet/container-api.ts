/**
 * The program of an image, or one of its commands. It returns the exit code (default 0). If it throws, the error goes
 * to stderr and the code is 1. A main function that handles a port and returns nothing runs until stopped.
 */
export type ContainerFunction = (container: ContainerContext) => number | void | Promise<number | void>

/** What an image contains. */
export interface ImageDefinition {
  /** The main process, whatever the pod's command. Without it, the built-in shell runs the command. */
  readonly run?: ContainerFunction
  /** Commands for exec, probes, hooks and scripts, by name. They take precedence over built-in commands. */
  readonly commands?: Readonly<Record<string, ContainerFunction>>
  /** File contents by absolute path. */
  readonly files?: Readonly<Record<string, string | Uint8Array>>
  /** Default environment variables. */
  readonly env?: Readonly<Record<string, string>>
  /** Makes every pull fail with this message. */
  readonly pullError?: string
}

/** Images by name. `app:1` matches one tag, `app` every tag, and `*` every other image. */
export type Images = Readonly<Record<string, ContainerFunction | ImageDefinition>>

/** The argument of a {@link ContainerFunction}. Its members can be destructured. */
export interface ContainerContext {
  readonly pod: { readonly name: string; readonly namespace: string; readonly uid: string; readonly nodeName: string }
  /** The container's name. */
  readonly name: string
  readonly image: string
  readonly restartCount: number
  /** The container's `command` followed by its `args`, with `$(VAR)` expanded. For a command, its name and arguments. */
  readonly command: readonly string[]
  readonly env: Readonly<Record<string, string>>
  readonly cwd: string
  /** The container's in-memory files, including mounted volumes. */
  readonly fs: ContainerFileSystem
  readonly stdin: ContainerInput
  readonly stdout: ContainerOutput
  readonly stderr: ContainerOutput
  readonly tty: boolean
  /** Aborts when the process should stop, like SIGTERM. */
  readonly signal: AbortSignal
  /** Waits on the server's clock. Rejects if `signal` aborts meanwhile; uncaught, that is exit code 143. */
  readonly sleep: (ms: number) => Promise<void>
  /** Resolves when `signal` has aborted. */
  readonly untilStopped: () => Promise<void>
  /** A container is ready by default. Its readiness probe, if it has one, must pass as well. */
  readonly setReady: (isReady: boolean) => void
  /** Handles HTTP on a port, for probes, proxies and port forwarding. */
  readonly serve: (port: number, handler: ContainerRequestHandler) => void
  /** Handles raw TCP connections on a port. */
  readonly listen: (port: number, handler: ContainerSocketHandler) => void
  /** Runs a built-in or registered command with this process's stdio, and returns its exit code. */
  readonly exec: (command: readonly string[]) => Promise<number>
}

export type ContainerRequestHandler = (request: Request) => Response | Promise<Response>

export type ContainerSocketHandler = (socket: {
  readonly readable: ReadableStream<Uint8Array>
  readonly writable: WritableStream<Uint8Array>
}) => void | Promise<void>

export interface ContainerInput extends AsyncIterable<Uint8Array> {
  /** The next line without its newline, or `undefined` at the end. */
  readLine(): Promise<string | undefined>
  /** Reads to the end. */
  text(): Promise<string>
  /** Reads to the end. */
  bytes(): Promise<Uint8Array>
}

export interface ContainerOutput {
  write(data: string | Uint8Array): void
}

/** Relative paths start at the working directory. Errors have a POSIX `code`, such as `ENOENT`. */
export interface ContainerFileSystem {
  exists(path: string): boolean
  readText(path: string): string
  readFile(path: string): Uint8Array
  writeFile(path: string, data: string | Uint8Array): void
  appendFile(path: string, data: string | Uint8Array): void
  /** The sorted names in a directory. */
  readdir(path: string): string[]
  /** Creates a directory and its parents. */
  mkdir(path: string): void
  /** Removes a file, or a directory with its contents. */
  remove(path: string): void
}

/** Options of `cluster.crashContainer()`. */
export interface CrashOptions {
  /** Default `default`. */
  readonly namespace?: string
  /** Default: the pod's first container. */
  readonly container?: string
  /** Default 137 for the reason `OOMKilled`, otherwise 1. */
  readonly exitCode?: number
  /** The reason of the terminated state. Default `Error`, or `Completed` for exit code 0. */
  readonly reason?: string
}
