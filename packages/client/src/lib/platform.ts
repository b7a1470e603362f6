/*
 * Values of the platform, told by what they have and not by their class: the environment of a test (jsdom) brings a
 * second class of the same name.
 */

export function isWebStream(value: unknown): value is ReadableStream<Uint8Array<ArrayBuffer>> {
  return 'getReader' in Object(value)
}

export function isBlob(value: unknown): value is Blob {
  return 'arrayBuffer' in Object(value)
}

export function isBytes(value: unknown): value is ArrayBuffer | ArrayBufferView<ArrayBuffer> {
  return 'byteLength' in Object(value)
}

/** Whether `fetch` is a browser's, which lets nobody say what encodings of an answer he takes. */
export function isBrowserFetch(): boolean {
  return !new Request('http://localhost', { headers: { 'accept-encoding': 'identity' } }).headers.has('accept-encoding')
}

/** What text or bytes say as JSON, `undefined` where they are none; what was parsed already as it is. */
export function jsonOf(data: unknown): unknown {
  try {
    const text = isBytes(data) ? new TextDecoder().decode(data) : data
    return typeof text === 'string' ? (JSON.parse(text) as unknown) : text
  } catch {
    return undefined
  }
}

/** What a thrown value says. */
export function messageOf(thrown: unknown): string {
  const { message } = Object(thrown) as { message?: unknown }
  return typeof message === 'string' ? message : String(thrown)
}
