// Decodes a container's archive, and works around two problems in modern-tar's decoder:
// - An unused body is read and discarded. Cancelling a body that has fully arrived would make the next entry's body
//   hang.
// - The decoder's input is closed only after the consumer has read all available data. Closing can raise an error,
//   which would discard the queued entries.
import type { ParsedTarEntry, TarHeader } from 'modern-tar'
import { nextTask } from '../../lib/clock.ts'

export interface ArchiveEntry {
  readonly header: TarHeader
  /** The entry's content, which can be read until the next entry is requested. */
  readonly body: AsyncIterable<Uint8Array>
}

/** A tar archive whose entries are read while its bytes arrive. */
export class RemoteArchive {
  readonly #reader: ReadableStreamDefaultReader<ParsedTarEntry>
  readonly #writer: WritableStreamDefaultWriter<Uint8Array>
  #hasEnded = false
  #pendingRead: Promise<unknown> | undefined

  constructor({ readable, writable }: ReadableWritablePair<ParsedTarEntry, Uint8Array>) {
    this.#reader = readable.getReader()
    this.#writer = writable.getWriter()
  }

  /** Rejects if the archive is incomplete or damaged. */
  get decoded(): Promise<void> {
    return this.#reader.closed
  }

  /** Resolves when there is room for more bytes. */
  write(chunk: Uint8Array): Promise<void> {
    return this.#writer.write(chunk)
  }

  /** No more bytes will arrive. The entries that have arrived can still be read. */
  end(): void {
    this.#hasEnded = true
    this.#closeIfExhausted()
  }

  /** Drops the unread entries, and ends every pending read and write. */
  cancel(reason: unknown): void {
    this.#reader.cancel(reason).catch(() => {})
  }

  async *entries(): AsyncGenerator<ArchiveEntry> {
    for await (const { header, body } of this.#valuesOf(this.#reader)) {
      const chunks = this.#valuesOf(body.getReader())
      yield { header, body: chunks }
      for await (const _ of chunks);
    }
  }

  async *#valuesOf<T>(reader: ReadableStreamDefaultReader<T>): AsyncGenerator<T> {
    for (;;) {
      const read = reader.read()
      this.#pendingRead = read
      this.#closeIfExhausted()
      const next = await read.finally(() => (this.#pendingRead = undefined))
      if (next.done) return
      yield next.value
    }
  }

  /**
   * Closes the decoder once it has consumed all input. The decoder does no I/O, so if a read is still pending in the
   * next event loop task, the input is used up.
   */
  #closeIfExhausted(): void {
    const read = this.#pendingRead
    if (!this.#hasEnded || !read) return
    nextTask(() => {
      // Ignore an error from `close`, because the pending read rejects with it too.
      if (this.#pendingRead === read) this.#writer.close().catch(() => {})
    })
  }
}
