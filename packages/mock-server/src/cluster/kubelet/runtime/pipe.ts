import { concatBytes } from '../../../lib/concat-bytes.ts'
import type { ContainerInput, ContainerOutput } from '../container-api.ts'
import { NEWLINE, toBytes, toText } from './bytes.ts'
import { SystemError } from './system-error.ts'
import { MAX_VOLUME_BYTES } from './volume.ts'

/**
 * An in-memory byte stream. A write never blocks, but throws `ENOSPC` if the buffer is full. Several readers may share
 * a pipe, and each byte goes to only one of them.
 */
export class Pipe implements ContainerInput, ContainerOutput {
  /** Called with each chunk that a reader consumes. */
  onRead: ((chunk: Uint8Array) => void) | undefined
  readonly #chunks: Uint8Array[] = []
  readonly #readers: (() => void)[] = []
  #bufferedBytes = 0
  #isEnded = false

  /** Creates a closed pipe that contains `data`. */
  static of(data: string | Uint8Array = ''): Pipe {
    const pipe = new Pipe()
    pipe.write(data)
    pipe.end()
    return pipe
  }

  write(data: string | Uint8Array): void {
    if (this.#isEnded) throw new SystemError('EPIPE', 'write error')
    if (this.#bufferedBytes + data.length > MAX_VOLUME_BYTES) throw new SystemError('ENOSPC', 'write error')
    if (data.length === 0) return
    const chunk = toBytes(data)
    this.#bufferedBytes += chunk.length
    this.#chunks.push(chunk)
    this.#wakeReaders()
  }

  /** Closes the pipe. Buffered data can still be read, but later writes fail. */
  end(): void {
    this.#isEnded = true
    this.#wakeReaders()
  }

  /** Reads the next chunk of up to `limit` bytes. Returns `undefined` at EOF. */
  async read(limit: number = Infinity): Promise<Uint8Array | undefined> {
    return (await this.#hasData()) ? this.#consume(limit) : undefined
  }

  /** Returns the next byte without consuming it. */
  async peek(): Promise<number | undefined> {
    return (await this.#hasData()) ? this.#chunks[0]?.[0] : undefined
  }

  /** Reads the next line, including its newline. Returns `undefined` at EOF. */
  async readLineBytes(): Promise<Uint8Array | undefined> {
    const line = new Pipe()
    while (line.#chunks.at(-1)?.at(-1) !== NEWLINE && (await this.#hasData())) {
      line.write(this.#consume((this.#chunks[0]?.indexOf(NEWLINE) ?? -1) + 1 || Infinity))
    }
    return line.#bufferedBytes > 0 ? concatBytes(line.#chunks) : undefined
  }

  async readLine(): Promise<string | undefined> {
    const line = await this.readLineBytes()
    return line && toText(line).replace(/\n$/, '')
  }

  async bytes(): Promise<Uint8Array<ArrayBuffer>> {
    while (!this.#isEnded) await this.#changed()
    this.#bufferedBytes = 0
    const chunks = this.#chunks.splice(0)
    for (const chunk of chunks) this.onRead?.(chunk)
    return concatBytes(chunks)
  }

  async text(): Promise<string> {
    return toText(await this.bytes())
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array> {
    while (await this.#hasData()) yield this.#consume(Infinity)
  }

  async #hasData(): Promise<boolean> {
    while (this.#bufferedBytes === 0 && !this.#isEnded) await this.#changed()
    return this.#bufferedBytes > 0
  }

  /** Consumes up to `limit` bytes. The result is empty if another reader has already consumed the data. */
  #consume(limit: number): Uint8Array {
    const [chunk = new Uint8Array()] = this.#chunks
    if (chunk.length > limit) this.#chunks[0] = chunk.subarray(limit)
    else this.#chunks.shift()
    this.#bufferedBytes -= Math.min(limit, chunk.length)
    const taken = chunk.subarray(0, limit)
    this.onRead?.(taken)
    return taken
  }

  #changed(): Promise<void> {
    return new Promise((resolve) => this.#readers.push(resolve))
  }

  #wakeReaders(): void {
    for (const wake of this.#readers.splice(0)) wake()
  }
}
