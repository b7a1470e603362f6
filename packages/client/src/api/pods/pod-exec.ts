import { isStream, toWebStream } from '../../adapters/streams.ts'
import { codedError } from '../../lib/coded-error.ts'
import { type CallLimits, abortable, withDeadline } from '../../lib/deadline.ts'
import { isBytes, isWebStream, jsonOf } from '../../lib/platform.ts'
import { onAbort } from '../../lib/signal.ts'
import { type Rules, describeValue, duration, ofType, validateOptions, withMethods } from '../../lib/validate.ts'
import { type ByteStream, chunksOf } from '../../protocol/json-lines.ts'
import type { Status } from '../../protocol/kube-types.ts'
import { PROTOCOL_V4, PROTOCOL_V5, openChannels, writeChannel } from './channels.ts'
import { withDefaultContainer } from './default-container.ts'
import { KubeError } from '../kube-error.ts'
import { requireNamespace } from '../resource/missing-namespace.ts'
import { type PodResource, podPath, rethrowPodError } from './pod-request.ts'
import type { WebSocketLike } from '../transport/websocket.ts'
import { EXEC_ARGUMENTS } from '../explain/arguments.ts'

/** Options of {@link execInPod}. `timeoutMs` covers the whole command. */
export interface ExecOptions extends CallLimits {
  /**
   * Default: the container that the annotation `kubectl.kubernetes.io/default-container` names, or else the first.
   * Finding the default needs permission to `get` the pod.
   */
  readonly container?: string
  /**
   * The command's input, which is closed at its end. A stream is cancelled if the command exits first.
   *
   * Before Kubernetes 1.30, the client cannot tell the command that its input has ended, and logs a warning.
   */
  readonly stdin?: string | Uint8Array | ByteStream
  /** How long to keep trying to connect while the server is unavailable. Default: the client's. */
  readonly waitForServerMs?: number
  /** Allocates a terminal, which merges stderr into stdout. */
  readonly tty?: boolean
  /**
   * The terminal's sizes in characters, beginning with the initial one. Each is sent as it arrives. It needs `tty`. A
   * stream is cancelled when the command exits, and an invalid size or an error in the stream ends the session.
   */
  readonly resize?: Iterable<TerminalSize> | AsyncIterable<TerminalSize> | ReadableStream<TerminalSize>
  /** Receives stdout as it arrives, instead of the result. The connection is not read while a returned promise is pending. */
  readonly onStdout?: (chunk: Uint8Array) => unknown
  /** Like `onStdout`. */
  readonly onStderr?: (chunk: Uint8Array) => unknown
}

interface TerminalSize {
  readonly width: number
  readonly height: number
}

/** The result of {@link execInPod}. Output is decoded as UTF-8. */
export interface ExecResult {
  readonly exitCode: number
  readonly stdout: string
  readonly stderr: string
}

const RULES: Rules<ExecOptions> = {
  container: ofType('string'),
  stdin: {
    expected: 'a string, a Uint8Array or a stream',
    test: (value) =>
      typeof value === 'string' || isBytes(value) || isWebStream(value) || Symbol.asyncIterator in Object(value),
  },
  tty: ofType('boolean'),
  resize: {
    expected: 'an array or a stream of sizes, such as [{ width: 80, height: 24 }]',
    test: (value) => isStream(value) || Symbol.iterator in Object(value),
  },
  onStdout: ofType('function'),
  onStderr: ofType('function'),
  signal: withMethods('addEventListener'),
  timeoutMs: duration,
  waitForServerMs: duration,
}

const CHANNEL = { stdin: 0, stdout: 1, stderr: 2, status: 3, resize: 4, close: 255 } as const

const MAX_OUTPUT_BYTES = 64 * 2 ** 20
const MAX_TERMINAL_SIZE = 65_535

/**
 * Runs a command in a container over WebSocket. No shell is involved, and a command that has started is never retried.
 * A non-zero exit code is a result, not an error.
 *
 * A quiet WebSocket is pinged every 5 s, so that proxies keep it open.
 *
 * @param command the program and its arguments: `['ls', '-l']`
 * @throws KubeError if the command cannot start; an error with the code `ERR_STREAM_INTERRUPTED` if the connection
 * closes before an exit code arrives
 * @example
 * const { exitCode, stdout } = await execInPod(pods, 'web', ['wc', '-l'], { stdin: 'a\nb\n' })
 * @example
 * // An interactive shell
 * const { stdin, stdout } = process
 * const resize = new PassThrough({ objectMode: true })
 * const sendSize = () => resize.write({ width: stdout.columns, height: stdout.rows })
 * sendSize()
 * stdout.on('resize', sendSize)
 * stdin.setRawMode(true)
 * await execInPod(pods, 'web', ['sh'], { tty: true, stdin, resize, onStdout: (bytes) => stdout.write(bytes) })
 * stdout.off('resize', sendSize)
 */
export async function execInPod(
  pods: PodResource,
  name: string,
  command: readonly string[],
  options: ExecOptions = {},
): Promise<ExecResult> {
  if (typeof command === 'string' && Array.isArray(options)) {
    throw new TypeError(`execInPod: the third argument must be the command. ${EXEC_ARGUMENTS}`)
  }
  const { stdin, tty, resize } = validateOptions('execInPod', options, RULES)
  if (resize && !tty) throw new TypeError('execInPod: option "resize" needs a terminal; pass { tty: true }')
  const path = podPath(pods, name, 'exec')
  const query = execQuery(command, options)
  const { client } = pods
  const subject = `"${command[0]}" in Pod ${requireNamespace(pods)}/${name}`

  const run = async (signal: AbortSignal | undefined): Promise<ExecResult> => {
    const ended = new AbortController()
    const removeAbortListener = onAbort(signal, () => ended.abort(signal?.reason))
    try {
      const { socket, messages } = await withDefaultContainer(
        pods,
        name,
        { container: options.container, signal },
        (container) => {
          if (container) query.set('container', container)
          return openChannels(
            client,
            `${path}?${query}`,
            [PROTOCOL_V5, PROTOCOL_V4],
            ended.signal,
            options.waitForServerMs,
          )
        },
      )
      if (resize) writeSizes(socket, resize, ended.signal).catch((error: unknown) => ended.abort(error))
      if (stdin !== undefined) {
        if (socket.protocol !== PROTOCOL_V5) {
          client.session.options.warn(
            `FreshRead: the server cannot close stdin (Kubernetes 1.30 can), so ${subject} will not see the end of its input`,
          )
        }
        writeStdin(socket, stdin, ended.signal).catch((error: unknown) => ended.abort(error))
      }
      return await abortable(readResult(messages, options, subject), ended.signal)
    } finally {
      ended.abort()
      removeAbortListener()
    }
  }
  return withDeadline(client.session.options.clock, options, run, () => subject).catch((error) =>
    rethrowPodError(error, pods, options),
  )
}

function execQuery(command: readonly string[], { container, stdin, tty }: ExecOptions): URLSearchParams {
  if (!Array.isArray(command) || !command[0] || command.some((argument) => typeof argument !== 'string')) {
    throw new TypeError("execInPod: command must be an array of strings, such as ['sh', '-c', 'ls | wc -l']")
  }
  const query = new URLSearchParams(command.map((argument: string) => ['command', argument]))
  if (container) query.set('container', container)
  if (stdin !== undefined) query.set('stdin', 'true')
  query.set('stdout', 'true')
  query.set(tty ? 'tty' : 'stderr', 'true')
  return query
}

async function writeStdin(
  socket: WebSocketLike,
  stdin: string | Uint8Array | ByteStream,
  signal: AbortSignal,
): Promise<void> {
  const encoder = new TextEncoder()
  const write = (chunk: string | Uint8Array): Promise<void> =>
    writeChannel(
      socket,
      CHANNEL.stdin,
      typeof chunk === 'string' ? encoder.encode(chunk) : new Uint8Array(chunk),
      signal,
    )
  if (typeof stdin === 'string' || isBytes(stdin)) await write(stdin as string | Uint8Array)
  else await forEachInput<string | Uint8Array>(stdin as ByteStream, signal, write)
  if (socket.protocol === PROTOCOL_V5 && !signal.aborted) socket.send(Uint8Array.of(CHANNEL.close, CHANNEL.stdin))
}

async function writeSizes(
  socket: WebSocketLike,
  sizes: NonNullable<ExecOptions['resize']>,
  signal: AbortSignal,
): Promise<void> {
  const write = (size: TerminalSize): Promise<void> => writeChannel(socket, CHANNEL.resize, encodeSize(size), signal)
  if (Symbol.iterator in sizes) for (const size of sizes) await write(size)
  else await forEachInput(sizes, signal, write)
}

/** The server ignores all later sizes after one that it cannot decode as two uint16. */
function encodeSize(size: TerminalSize): Uint8Array {
  const { width, height } = size ?? {}
  if (![width, height].every((count) => Number.isInteger(count) && count >= 0 && count <= MAX_TERMINAL_SIZE)) {
    throw new TypeError(
      `execInPod: a size in "resize" must be { width, height } with integers from 0 to ${MAX_TERMINAL_SIZE}, got width ${describeValue(width)} and height ${describeValue(height)}`,
    )
  }
  return new TextEncoder().encode(`${JSON.stringify({ Width: width, Height: height })}\n`)
}

/** Passes each value of a stream to `write`, and cancels the stream when the session ends. */
async function forEachInput<T>(
  source: AsyncIterable<T> | ReadableStream<T>,
  signal: AbortSignal,
  write: (value: T) => Promise<void>,
): Promise<void> {
  // Reading ahead would let a source that reuses its buffer overwrite an unsent chunk.
  const stream = isWebStream(source) ? source : toWebStream(source as AsyncIterable<Uint8Array>, { highWaterMark: 0 })
  const reader = (stream as ReadableStream<T>).getReader()
  // A pending read of process.stdin would keep the process alive.
  onAbort(signal, () => void reader.cancel().catch(() => {}))
  for (let next = await reader.read(); !next.done; next = await reader.read()) await write(next.value)
}

/** Reads until the server closes the connection, because output may follow the status. */
async function readResult(
  messages: ReadableStream<Uint8Array>,
  options: ExecOptions,
  subject: string,
): Promise<ExecResult> {
  const [stdout, stderr, status] = [textCollector(), textCollector(), textCollector()]
  const sinks: Readonly<Record<number, (chunk: Uint8Array) => unknown>> = {
    [CHANNEL.stdout]: options.onStdout ?? stdout.write,
    [CHANNEL.stderr]: options.onStderr ?? stderr.write,
    [CHANNEL.status]: status.write,
  }
  for await (const message of chunksOf(messages) as AsyncIterable<Uint8Array>) {
    if (message.length > 1) await sinks[message[0]!]?.(message.subarray(1))
  }
  return { exitCode: exitCodeOf(status.end(), subject), stdout: stdout.end(), stderr: stderr.end() }
}

function textCollector(): { write(chunk: Uint8Array): void; end(): string } {
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
  let text = ''
  let bytes = 0
  return {
    write(chunk) {
      bytes += chunk.length
      if (bytes > MAX_OUTPUT_BYTES)
        throw new RangeError('execInPod: the output exceeds 64 MiB; stream it with "onStdout" or "onStderr"')
      text += decoder.decode(chunk, { stream: true })
    },
    end: () => text + decoder.decode(),
  }
}

function exitCodeOf(statusText: string, subject: string): number {
  if (!statusText)
    throw codedError(
      'ERR_STREAM_INTERRUPTED',
      `The connection closed before ${subject} reported an exit code; it may still be running`,
    )
  const status = (jsonOf(statusText) ?? { message: statusText }) as Status
  if (status.status === 'Success') return 0
  const exitCode = status.details?.causes?.find(({ reason }) => reason === 'ExitCode')?.message ?? ''
  if (status.reason === 'NonZeroExitCode' && /^-?\d+$/.test(exitCode)) return Number(exitCode)
  throw new KubeError(status.code ?? 500, status)
}
