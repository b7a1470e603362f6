// Ends a streamed response body when the client closes. The body is still being read after the call has returned, and
// a custom transport may ignore its abort signal.
import { ownIfFromNetwork } from '../../../adapters/network-error.ts'
import type { NodeStream } from '../../../adapters/streams.ts'
import { onAbort } from '../../../lib/signal.ts'
import type { ChunkReader } from '../../../protocol/json-lines.ts'
import { type BoundCall, isClientClosed } from '../lifetime.ts'

/** Wraps a reader so that it throws the abort reason if the call aborts. The call is released when the body ends. */
export function bindReader(reader: ChunkReader, { signal, release, end }: BoundCall): ChunkReader {
  // Cancel the body and any pending read when the client closes. The transport itself handles the caller's abort.
  onAbort(signal, () => void (isClientClosed(signal.reason) && cancel(signal.reason).catch(() => {})))
  async function cancel(reason: unknown): Promise<void> {
    release()
    await reader.cancel(reason)
  }
  async function read(): ReturnType<ChunkReader['read']> {
    try {
      const next = await reader.read()
      signal.throwIfAborted()
      if (next.done) end()
      // A test double may return text.
      return typeof next.value === 'string' ? { done: false, value: new TextEncoder().encode(next.value) } : next
    } catch (error) {
      const reason: unknown = signal.aborted ? signal.reason : ownIfFromNetwork(error)
      end()
      throw reason
    }
  }
  return { read, cancel }
}

/** Destroys a Node stream, such as node-fetch's body, when the call aborts. Ends the call when the stream closes. */
export function bindNodeStream(stream: NodeStream, { signal, end }: BoundCall): void {
  stream.once('close', end)
  // Add an error listener, because the stream may have no reader, and an unhandled error would end the process.
  onAbort(signal, () => stream.once('error', () => {}).destroy(signal.reason))
}
