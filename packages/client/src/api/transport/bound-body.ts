// A streamed body outlives the call that opened it, and its transport may have no signal. It is therefore ended here.
import { ownIfFromNetwork } from '../../adapters/network-error.ts'
import type { NodeStream } from '../../adapters/streams.ts'
import { onAbort } from '../../lib/signal.ts'
import type { ChunkReader } from '../../protocol/json-lines.ts'
import { type BoundCall, isClientClosed } from './lifetime.ts'

/** Returns a reader that fails with the reason of the call's signal, and that releases the call when the body ends. */
export function bindReader(reader: ChunkReader, { signal, release, end }: BoundCall): ChunkReader {
  // This also ends a pending read. The transport has the caller's own signal, and ends the body for it.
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

/** The same for the body of a `fetch` such as node-fetch. */
export function bindNodeStream(stream: NodeStream, { signal, end }: BoundCall): void {
  stream.once('close', end)
  // Nobody may be reading, and an error without a listener would end the process.
  onAbort(signal, () => stream.once('error', () => {}).destroy(signal.reason))
}
