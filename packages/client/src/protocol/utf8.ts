const LAST_ASCII = 0x7f

/** Decodes a stream of UTF-8, whose chunks may split a character. */
export class Utf8Decoder {
  /** Without `ignoreBOM`, the decoder would drop a leading U+FEFF from each chunk that it decodes separately. */
  readonly #decoder = new TextDecoder('utf-8', { ignoreBOM: true })
  #isAtStart = true

  /** Returns the characters that `chunk` completes. */
  write(chunk: Uint8Array | string): string {
    if (typeof chunk === 'string') return chunk
    if (chunk.length === 0) return ''
    // Set `stream` only if the chunk may end mid-character. Once that option has been used, Node's decoder stays
    // several times slower.
    const text = this.#decoder.decode(chunk, { stream: chunk.at(-1)! > LAST_ASCII })
    if (!this.#isAtStart || !text) return text
    this.#isAtStart = false
    return text.replace(/^\ufeff/, '')
  }

  /** Returns a replacement character if the stream has ended within a character. */
  end(): string {
    return this.#decoder.decode()
  }
}
