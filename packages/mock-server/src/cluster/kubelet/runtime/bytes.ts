const encoder = new TextEncoder()
const decoder = new TextDecoder('utf-8', { ignoreBOM: true })

export const NEWLINE = 0x0a

/** Encodes a string, or copies bytes so that the caller may reuse its buffer. */
export function toBytes(data: string | Uint8Array): Uint8Array {
  if (typeof data === 'string') return encoder.encode(data)
  if (!ArrayBuffer.isView(data)) throw new TypeError(`Expected a string or a Uint8Array, got ${typeof data}`)
  return new Uint8Array(data)
}

export function toText(bytes: Uint8Array): string {
  return decoder.decode(bytes)
}

/** Splits bytes into lines, each including its newline. The last line may have no newline. */
export function* splitLines(bytes: Uint8Array): Generator<Uint8Array> {
  for (let start = 0; start < bytes.length;) {
    const end = bytes.indexOf(NEWLINE, start) + 1 || bytes.length
    yield bytes.subarray(start, end)
    start = end
  }
}
