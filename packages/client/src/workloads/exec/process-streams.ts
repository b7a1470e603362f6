// Connects to the streams of a process in a container, for exec and attach.
import { ownError, showingCaller } from '../../lib/caller-stack.ts'
import { abortable, inheritDeadline, withDeadline } from '../../lib/deadline.ts'
import { jsonOf } from '../../lib/platform.ts'
import { onAbort } from '../../lib/signal.ts'
import { logWarning } from '../../lib/warnings.ts'
import { chunksOf } from '../../protocol/json-lines.ts'
import type { Status } from '../../protocol/kube-types.ts'
import type { WebSocketConnection } from '../../api/transport/websocket/websocket.ts'
import { PROTOCOL_V5 } from '../../api/transport/websocket/subprotocols.ts'
import { CHANNEL, openChannels } from './channels.ts'
import { withDefaultContainer } from '../default-container.ts'
import type { ExecOptions } from './exec-options.ts'
import { type PodResource, rethrowPodError } from '../pod-request.ts'
import { writeSizes, writeStdin } from './process-input.ts'
import { openWithBestProtocol } from './stream-protocol.ts'

interface RemoteProcess {
  /** The public function, for error messages. */
  readonly owner: string
  readonly pods: PodResource
  readonly name: string
  readonly path: string
  /** Empty for the container's main process. */
  readonly command: readonly string[]
  /** Names the process in messages. */
  readonly subject: string
}

interface ProcessOutput {
  /** The final Status, or `undefined` if the connection closed before it arrived. */
  readonly status: Status | undefined
  readonly stdout: string
  readonly stderr: string
}

const MAX_OUTPUT_BYTES = 64 * 2 ** 20

/** Sends the input and receives the output until the server closes the connection. */
export function streamProcess(remote: RemoteProcess, options: ExecOptions): Promise<ProcessOutput> {
  const { owner, pods, subject } = remote
  const { stdin, resize } = options
  const { clock } = pods.client.session.options
  const run = async (signal: AbortSignal | undefined): Promise<ProcessOutput> => {
    const ended = new AbortController()
    inheritDeadline(ended.signal, signal)
    const fail = (error: unknown): void => ended.abort(error)
    const removeAbortListener = onAbort(signal, () => fail(signal?.reason))
    try {
      const { socket, messages } = await withDefaultContainer(
        pods,
        remote.name,
        { container: options.container, signal },
        (container) => connect(remote, container, options, ended.signal),
      )
      if (resize) writeSizes(owner, socket, resize, ended.signal).catch(fail)
      if (stdin !== undefined) {
        if (socket.protocol !== PROTOCOL_V5) {
          logWarning(
            pods.client.session,
            'unread output',
            `the server cannot close stdin (Kubernetes 1.30 can), so ${subject} will not see the end of its input`,
          )
        }
        writeStdin(socket, stdin, ended.signal).catch(fail)
      }
      return await abortable(readOutput(owner, messages, options), ended.signal)
    } finally {
      ended.abort()
      removeAbortListener()
    }
  }
  return showingCaller(
    withDeadline(clock, options, run, () => subject),
    options.signal,
  ).catch((error) => rethrowPodError(error, pods, options))
}

function connect(
  { pods, path, command }: RemoteProcess,
  container: string | undefined,
  { stdin, tty, waitForServerMs }: ExecOptions,
  signal: AbortSignal,
): Promise<WebSocketConnection> {
  const query = new URLSearchParams(command.map((argument) => ['command', argument]))
  if (container) query.set('container', container)
  if (stdin !== undefined) query.set('stdin', 'true')
  query.set('stdout', 'true')
  query.set(tty ? 'tty' : 'stderr', 'true')
  return openWithBestProtocol(query, (search, protocols) =>
    openChannels(pods.client, `${path}?${search}`, protocols, signal, waitForServerMs),
  )
}

/** Reads until the server closes the connection, because output may follow the status. */
async function readOutput(
  owner: string,
  messages: ReadableStream<Uint8Array>,
  options: ExecOptions,
): Promise<ProcessOutput> {
  const [stdout, stderr, status] = [textCollector(owner), textCollector(owner), textCollector(owner)]
  const sinks: Readonly<Record<number, (chunk: Uint8Array) => unknown>> = {
    [CHANNEL.stdout]: options.onStdout ?? stdout.write,
    [CHANNEL.stderr]: options.onStderr ?? stderr.write,
    [CHANNEL.status]: status.write,
  }
  for await (const message of chunksOf(messages) as AsyncIterable<Uint8Array>) {
    if (message.length > 1) await sinks[message[0]!]?.(message.subarray(1))
  }
  return { status: parseStatus(status.end()), stdout: stdout.end(), stderr: stderr.end() }
}

function textCollector(owner: string): { write(chunk: Uint8Array): void; end(): string } {
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
  let text = ''
  let bytes = 0
  return {
    write(chunk) {
      bytes += chunk.length
      if (bytes > MAX_OUTPUT_BYTES)
        throw ownError(new RangeError(`${owner}: the output exceeds 64 MiB; stream it with "onStdout" or "onStderr"`))
      text += decoder.decode(chunk, { stream: true })
    },
    end: () => text + decoder.decode(),
  }
}

function parseStatus(text: string): Status | undefined {
  return text ? ((jsonOf(text) ?? { message: text }) as Status) : undefined
}
