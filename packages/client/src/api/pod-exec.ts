import { delay, systemClock } from '../lib/clock.ts'
import { type CallLimits, abortable, withDeadline } from '../lib/deadline.ts'
import { isBytes, isWebStream, jsonOf } from '../lib/platform.ts'
import { type Rules, duration, ofType, validateOptions, withMethods } from '../lib/validate.ts'
import { type ByteStream, chunksOf } from '../protocol/json-lines.ts'
import type { Status } from '../protocol/kube-types.ts'
import { KubeError } from './kube-error.ts'
import { requireNamespace } from './missing-namespace.ts'
import { type PodResource, podPath, rethrowPodError } from './pod-request.ts'
import type { WebSocketLike } from './websocket.ts'

/** Options of {@link execInPod}. `timeoutMs` covers the whole command. */
export interface ExecOptions extends CallLimits {
  /** Required if the pod has several containers. */
  readonly container?: string
  /** The command's input, which is closed at its end. */
  readonly stdin?: string | Uint8Array | ByteStream
  /** Allocates a terminal, which merges stderr into stdout. */
  readonly tty?: boolean
  /** Receives stdout as it arrives, instead of the result. A returned promise is awaited. */
  readonly onStdout?: (chunk: Uint8Array) => unknown
  /** Like `onStdout`. */
  readonly onStderr?: (chunk: Uint8Array) => unknown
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
  onStdout: ofType('function'),
  onStderr: ofType('function'),
  signal: withMethods('addEventListener'),
  timeoutMs: duration,
}

/** Version 5 (Kubernetes 1.30) adds closing stdin. */
const PROTOCOL_V5 = 'v5.channel.k8s.io'
const PROTOCOL_V4 = 'v4.channel.k8s.io'
/** The first byte of each message. */
const CHANNEL = { stdin: 0, stdout: 1, stderr: 2, status: 3, close: 255 } as const

const STDIN_FRAME_BYTES = 32 * 1024
const MAX_UNSENT_BYTES = 2 ** 20
const DRAIN_POLL_MS = 10
const MAX_OUTPUT_BYTES = 64 * 2 ** 20

/**
 * Runs a command in a container over WebSocket. No shell is involved, and a command that has started is never retried.
 * A non-zero exit code is a result, not an error.
 *
 * @param command the program and its arguments: `['ls', '-l']`
 */
export async function execInPod(
  pods: PodResource,
  name: string,
  command: readonly string[],
  options: ExecOptions = {},
): Promise<ExecResult> {
  const { stdin } = validateOptions('execInPod', options, RULES)
  const path = `${podPath(pods, name, 'exec')}?${execQuery(command, options)}`
  const { client } = pods
  const subject = `"${command[0]}" in Pod ${requireNamespace(pods)}/${name}`

  const run = async (signal: AbortSignal | undefined): Promise<ExecResult> => {
    if (!client.upgrade) throw new TypeError('execInPod: the client cannot open WebSockets; use a KubeClient')
    const { socket, messages } = await client.upgrade({ method: 'GET', path }, [PROTOCOL_V5, PROTOCOL_V4], signal)
    const ended = new AbortController()
    try {
      if (stdin !== undefined) {
        if (socket.protocol !== PROTOCOL_V5) {
          client.session.options.warn(
            `FreshRead: the server cannot close stdin (Kubernetes 1.30 can), so ${subject} will not see the end of its input`,
          )
        }
        writeStdin(socket, stdin, ended.signal).catch((error: unknown) => ended.abort(error))
      }
      return await abortable(abortable(readResult(messages, options, subject), ended.signal), signal)
    } finally {
      ended.abort()
      socket.close()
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
  const chunks = typeof stdin === 'string' || isBytes(stdin) ? [stdin] : chunksOf(stdin as ByteStream)
  for await (const chunk of chunks) {
    const bytes = typeof chunk === 'string' ? encoder.encode(chunk) : new Uint8Array(chunk as Uint8Array)
    for (let offset = 0; offset < bytes.length; offset += STDIN_FRAME_BYTES) {
      // WebSocket has no drain event, and the network does not follow an injected clock.
      while (socket.bufferedAmount > MAX_UNSENT_BYTES) await delay(systemClock, DRAIN_POLL_MS, signal)
      signal.throwIfAborted()
      const payload = bytes.subarray(offset, offset + STDIN_FRAME_BYTES)
      const frame = new Uint8Array(1 + payload.length)
      frame[0] = CHANNEL.stdin
      frame.set(payload, 1)
      socket.send(frame)
    }
  }
  if (socket.protocol === PROTOCOL_V5 && !signal.aborted) socket.send(Uint8Array.of(CHANNEL.close, CHANNEL.stdin))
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
    throw new Error(`The connection closed before ${subject} reported an exit code; it may still be running`)
  const status = (jsonOf(statusText) ?? { message: statusText }) as Status
  if (status.status === 'Success') return 0
  const exitCode = status.details?.causes?.find(({ reason }) => reason === 'ExitCode')?.message ?? ''
  if (status.reason === 'NonZeroExitCode' && /^-?\d+$/.test(exitCode)) return Number(exitCode)
  throw new KubeError(status.code ?? 500, status)
}
