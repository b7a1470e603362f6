import { MAX_BODY_SIZE, bodyTooLarge } from './body.ts'
import { parseJson } from './json.ts'
import { Utf8Decoder } from './utf8.ts'

/** A streamed body: a web stream, or a Node stream. */
export type ByteStream = ReadableStream<Uint8Array> | AsyncIterable<Uint8Array | string>

/** The part of a web stream that this package reads. Our HTTP client implements only this, which costs much less. */
export interface ChunkSource {
  getReader(): ChunkReader
}

export interface ChunkReader {
  read(): Promise<{ done: false; value: Uint8Array } | { done: true; value?: Uint8Array | undefined }>
  cancel(reason?: unknown): Promise<void>
}

/** In characters. etcd stores objects of up to 1.5 MiB by default. */
const MAX_LINE_LENGTH = 64 * 2 ** 20

/** Iterates over a stream and cancels it when the iteration ends. Safari's streams are not async iterable. */
export async function* chunksOf(stream: ByteStream | ChunkSource): AsyncGenerator<Uint8Array | string> {
  if (!('getReader' in stream)) return yield* stream
  const reader: ChunkReader = stream.getReader()
  let isDone = false
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) {
      // A test double may return ArrayBuffers.
      yield typeof next.value === 'string' || ArrayBuffer.isView(next.value) ? next.value : new Uint8Array(next.value)
    }
    isDone = true
  } finally {
    // Not awaited: the source's cancel() may never settle.
    if (!isDone) reader.cancel().catch(() => {})
  }
}

async function* decodeUtf8(stream: ByteStream): AsyncGenerator<string> {
  const decoder = new Utf8Decoder()
  for await (const chunk of chunksOf(stream)) yield decoder.write(chunk)
  yield decoder.end()
}

/** Splits streamed text into lines in linear time. */
class LineSplitter {
  #rest = ''

  /** The text after the last newline. */
  get rest(): string {
    return this.#rest
  }

  /** Returns the lines that `text` completes. Throws a RangeError for a line over the limit. */
  push(text: string): string[] {
    const lines = text.split('\n')
    lines[0] = this.#rest + lines[0]!
    if (lines.some((line) => line.length > MAX_LINE_LENGTH)) {
      throw new RangeError('A line of the response exceeds the limit of 64 MiB; expected a newline-delimited stream')
    }
    this.#rest = lines.pop()!
    return lines
  }
}

/** The lines of a stream, without their newlines. */
export async function* textLines(stream: ByteStream): AsyncGenerator<string> {
  const splitter = new LineSplitter()
  for await (const text of decodeUtf8(stream)) yield* splitter.push(text)
  if (splitter.rest) yield splitter.rest
}

/**
 * Newline-delimited JSON values, batched by chunk so that a reader can process them in one turn.
 *
 * @param observe receives each value before the reader does
 */
export async function* jsonLines<T>(
  stream: ByteStream | ChunkSource,
  observe?: (value: unknown) => void,
): AsyncGenerator<T[]> {
  const splitter = new LineSplitter()
  const decoder = new Utf8Decoder()
  for await (const chunk of chunksOf(stream)) {
    const values: T[] = []
    for (const line of splitter.push(decoder.write(chunk))) if (line.trim()) values.push(parseJson(line) as T)
    if (observe) values.forEach(observe)
    if (values.length) yield values
  }
  let last: T
  try {
    last = parseJson(splitter.rest + decoder.end()) as T
  } catch {
    // The stream ended after a newline, or in the middle of a value.
    return
  }
  observe?.(last)
  yield [last]
}

/** The whole stream as text. Throws a RangeError beyond the limit. */
export async function textOf(stream: ByteStream): Promise<string> {
  let whole = ''
  for await (const text of decodeUtf8(stream)) {
    if (whole.length + text.length > MAX_BODY_SIZE) throw bodyTooLarge()
    whole += text
  }
  return whole
}
