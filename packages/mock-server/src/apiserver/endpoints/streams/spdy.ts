import { concatBytes } from '../../../lib/concat-bytes.ts'
import { ByteQueue, splitIntoMessages } from './byte-streams.ts'
import type { Output } from './produced-body.ts'
import { SpdyHeaders } from './spdy-headers.ts'
import type { Conversation } from './upgrade.ts'

/** The first 32 bits of each type of control frame. A data frame starts with a stream ID instead. */
const CONTROL = { synStream: 0x8003_0001, synReply: 0x8003_0002, reset: 0x8003_0003, ping: 0x8003_0006 } as const
const FLAG_FIN = 1
const FRAME_HEADER_BYTES = 8
/** The size of the fields before the headers in a SYN_STREAM frame: stream ID, associated stream ID and priority. */
const SYN_STREAM_PREFIX_BYTES = 10

export interface SpdyStream {
  /** The headers with which the client opened the stream, by lowercase name. */
  readonly headers: ReadonlyMap<string, string>
  readonly readable: ReadableStream<Uint8Array>
  readonly write: (data: Uint8Array) => Promise<unknown>
  readonly close: () => void
  /** Aborts when the stream is closed or reset. */
  readonly signal: AbortSignal
}

/** The subset of SPDY/3.1 that client-go uses: the client opens all streams, and there is no flow control. */
export class SpdyServer implements Conversation {
  readonly #onStream: (stream: SpdyStream) => void
  readonly #headers = new SpdyHeaders()
  readonly #streams = new Map<number, { readonly input: ByteQueue; readonly over: AbortController }>()
  #unparsed: Uint8Array = new Uint8Array(0)
  #output!: Output

  constructor(onStream: (stream: SpdyStream) => void) {
    this.#onStream = onStream
  }

  async run(output: Output): Promise<void> {
    this.#output = output
    await new Promise((resolve) => output.signal.addEventListener('abort', resolve))
    for (const id of this.#streams.keys()) this.#remove(id)
  }

  /**
   * Handles each complete SPDY frame in a WebSocket message. A frame can span messages, so the remainder is buffered.
   */
  receive(message: Uint8Array): void {
    let bytes = concatBytes([this.#unparsed, message])
    while (bytes.length >= FRAME_HEADER_BYTES) {
      const end = FRAME_HEADER_BYTES + (readWord(bytes, 4) & 0xff_ffff)
      if (bytes.length < end) break
      this.#onFrame(readWord(bytes, 0), bytes[4]!, bytes.subarray(FRAME_HEADER_BYTES, end))
      bytes = bytes.subarray(end)
    }
    this.#unparsed = bytes
  }

  #onFrame(type: number, flags: number, payload: Uint8Array): void {
    if (type === CONTROL.synStream) this.#accept(flags, payload)
    else if (type === CONTROL.reset) this.#remove(readWord(payload, 0))
    else if (type === CONTROL.ping) void this.#send(CONTROL.ping, 0, payload)
    else {
      const input = this.#streams.get(type)?.input
      input?.push(payload)
      if (flags & FLAG_FIN) input?.close()
    }
  }

  #accept(flags: number, payload: Uint8Array): void {
    const id = readWord(payload, 0)
    const headers = this.#headers.decode(payload.subarray(SYN_STREAM_PREFIX_BYTES))
    const input = new ByteQueue()
    const over = new AbortController()
    if (flags & FLAG_FIN) input.close()
    this.#streams.set(id, { input, over })
    void this.#send(CONTROL.synReply, 0, concatBytes([word(id), this.#headers.encodeEmpty()]))
    this.#onStream({
      headers,
      readable: input.readable,
      signal: over.signal,
      write: (data) => Promise.all(splitIntoMessages(data).map((part) => this.#send(id, 0, part))),
      close: () => {
        if (this.#streams.has(id)) void this.#send(id, FLAG_FIN, new Uint8Array(0))
        this.#remove(id)
      },
    })
  }

  #remove(id: number): void {
    const stream = this.#streams.get(id)
    this.#streams.delete(id)
    stream?.input.close()
    stream?.over.abort()
  }

  #send(type: number, flags: number, payload: Uint8Array): Promise<void> {
    return this.#output.write(concatBytes([word(type), word((flags << 24) | payload.length), payload]))
  }
}

function readWord(bytes: Uint8Array, offset: number): number {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length).getUint32(offset)
}

function word(value: number): Uint8Array {
  return Uint8Array.of(value >>> 24, value >>> 16, value >>> 8, value)
}
