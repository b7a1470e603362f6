import { ownError } from '../lib/caller-stack.ts'
import { textOfBytes } from '../lib/platform.ts'
import { MAX_BODY_SIZE, collectChunks, joinChunks } from './body.ts'
import { parseJson } from './json.ts'

/** A streamed body: a web stream, or a Node stream. */
export type ByteStream = ReadableStream<Uint8Array> | AsyncIterable<Uint8Array | string>

/** The part of `ReadableStream` that we use. Our HTTP client implements it directly, as web streams are much slower. */
export interface ChunkSource {
  getReader(): ChunkReader
}

export interface ChunkReader {
  read(): Promise<{ done: false; value: Uint8Array } | { done: true; value?: Uint8Array | undefined }>
  cancel(reason?: unknown): Promise<void>
}

export type ChunkListener = (isWithinLine: boolean) => void

/** The key under which an informer passes a `ChunkListener` to its watch. */
export const ON_CHUNK: unique symbol = /* @__PURE__ */ Symbol.for('freshread.onChunk')

/** The longest accepted line, in characters. For comparison, etcd stores objects of up to 1.5 MiB by default. */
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
    // Do not await `cancel()`, because it may never settle.
    if (!isDone) reader.cancel().catch(() => {})
  }
}

/** Releases the connection of a body that will not be read. Does nothing if the body is not a stream. */
export function discard(body: ByteStream | ChunkSource | null | undefined): void {
  const { getReader, destroy, locked } = Object(body) as Partial<ChunkSource> & { destroy?(): void; locked?: boolean }
  if (locked) return
  if (getReader) Promise.resolve(getReader.call(body).cancel?.()).catch(() => {})
  else destroy?.call(body)
}

function textOfChunk(decoder: InstanceType<typeof TextDecoder>, chunk: Uint8Array | string): string {
  return typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true })
}

async function* decodeUtf8(stream: ByteStream): AsyncGenerator<string> {
  const decoder = new TextDecoder()
  for await (const chunk of chunksOf(stream)) yield textOfChunk(decoder, chunk)
  yield decoder.decode()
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
      throw ownError(
        new RangeError('A line of the response exceeds the limit of 64 MiB; expected a newline-delimited stream'),
      )
    }
    this.#rest = lines.pop()!
    return lines
  }
}

/** The lines of a stream with their newlines, batched by chunk. Only the last line can lack its newline. */
export async function* lineBatches(stream: ByteStream): AsyncGenerator<string[]> {
  const splitter = new LineSplitter()
  for await (const text of decodeUtf8(stream)) yield splitter.push(text).map((line) => `${line}\n`)
  if (splitter.rest) yield [splitter.rest]
}

export function withoutNewline(line: string): string {
  return line.endsWith('\n') ? line.slice(0, -1) : line
}

/**
 * Newline-delimited JSON values, batched by chunk so that a reader can process them in one turn.
 *
 * @param observe receives each value before the reader does
 * @param checkStart receives the first text that is not blank, and may throw
 * @param onChunk learns whether each chunk has ended within a line, after the reader has processed its values
 */
export async function* jsonLines<T>(
  stream: ByteStream | ChunkSource,
  observe?: (value: unknown) => void,
  checkStart?: (text: string) => void,
  onChunk?: ChunkListener,
): AsyncGenerator<T[]> {
  const splitter = new LineSplitter()
  const decoder = new TextDecoder()
  for await (const chunk of chunksOf(stream)) {
    const text = textOfChunk(decoder, chunk)
    if (checkStart && text.trim()) {
      checkStart(text)
      checkStart = undefined
    }
    const values: T[] = []
    for (const line of splitter.push(text)) if (line.trim()) values.push(parseLine(line) as T)
    if (observe) values.forEach(observe)
    if (values.length) yield values
    onChunk?.(splitter.rest !== '')
  }
  let last: T
  try {
    last = parseJson(splitter.rest + decoder.decode()) as T
  } catch {
    // No complete value is left: the stream ended after a newline, or in the middle of a value.
    return
  }
  observe?.(last)
  yield [last]
}

function parseLine(line: string): unknown {
  try {
    return parseJson(line)
  } catch (error) {
    if ((error as Error).name !== 'SyntaxError') throw error
  }
  // Replace the parser's error, because its message quotes the line, which may contain a Secret.
  throw ownError(new SyntaxError('A line of the watch is not valid JSON; check any proxy in front of the API server'))
}

/** The whole stream as text. Throws a RangeError beyond the limit, in bytes. */
export async function textOf(stream: ByteStream, limit: number = MAX_BODY_SIZE, ownsChunks = false): Promise<string> {
  // Bytes lie outside the JavaScript heap, so an oversized body cannot exhaust it. Decode them in one step, because V8
  // copies a concatenated string again before parsing it.
  return textOfBytes(joinChunks(await collectChunks(chunksOf(stream), new Map(), limit, ownsChunks)))
}
