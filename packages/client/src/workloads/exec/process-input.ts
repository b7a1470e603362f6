// Sends stdin and terminal sizes to a process in a container.
import { ownError } from '../../lib/caller-stack.ts'
import { toWebStream } from '../../adapters/streams.ts'
import { isBytes, isWebStream } from '../../lib/platform.ts'
import { onAbort } from '../../lib/signal.ts'
import { describeValue } from '../../lib/validate.ts'
import type { ByteStream } from '../../protocol/json-lines.ts'
import type { WebSocketLike } from '../../api/transport/websocket/websocket.ts'
import { PROTOCOL_V5 } from '../../api/transport/websocket/subprotocols.ts'
import { CHANNEL, writeChannel } from './channels.ts'
import type { ExecOptions, TerminalSize } from './exec-options.ts'

const MAX_TERMINAL_SIZE = 65_535

export async function writeStdin(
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

export async function writeSizes(
  owner: string,
  socket: WebSocketLike,
  sizes: NonNullable<ExecOptions['resize']>,
  signal: AbortSignal,
): Promise<void> {
  const write = (size: TerminalSize): Promise<void> =>
    writeChannel(socket, CHANNEL.resize, encodeSize(owner, size), signal)
  if (Symbol.iterator in sizes) for (const size of sizes) await write(size)
  else await forEachInput(sizes, signal, write)
}

/** Validates and encodes a terminal size. If a size does not fit in two uint16, the server ignores all later sizes. */
function encodeSize(owner: string, size: TerminalSize): Uint8Array {
  const { width, height } = size ?? {}
  if (![width, height].every((count) => Number.isInteger(count) && count >= 0 && count <= MAX_TERMINAL_SIZE)) {
    throw ownError(
      new TypeError(
        `${owner}: a size in "resize" must be { width, height } with integers from 0 to ${MAX_TERMINAL_SIZE}, got width ${describeValue(width)} and height ${describeValue(height)}`,
      ),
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
  // Disable read-ahead, or a source that reuses its buffer could overwrite an unsent chunk.
  const stream = isWebStream(source) ? source : toWebStream(source as AsyncIterable<Uint8Array>, { highWaterMark: 0 })
  const reader = (stream as ReadableStream<T>).getReader()
  // Cancel the reader, because a pending read of process.stdin would keep the process alive.
  onAbort(signal, () => void reader.cancel().catch(() => {}))
  for (let next = await reader.read(); !next.done; next = await reader.read()) await write(next.value)
}
