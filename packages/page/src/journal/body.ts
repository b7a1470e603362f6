/** A body as the server's control tells it. */
export interface ToldBody {
  readonly base64: string
  /** Bytes of the whole; what is told may be its beginning only. */
  readonly size: number
}

/** A body as people read it: unpacked, JSON with its lines, and what is no text with dots for what cannot be shown. */
export async function readable(body: ToldBody, headers: Readonly<Record<string, unknown>>): Promise<string> {
  const packed = Uint8Array.from(atob(body.base64), (letter) => letter.charCodeAt(0))
  const bytes = headers['content-encoding'] === 'gzip' ? await unpack(packed) : packed
  const text = new TextDecoder().decode(bytes)
  if (String(headers['content-type']).includes('protobuf')) return text.replaceAll(/[^\x20-\x7E\n]+/g, '·')
  return (
    pretty(text) ??
    (text
      .split('\n')
      .map(pretty)
      .every((line) => line !== undefined)
      ? prettyLines(text)
      : text)
  )
}

function prettyLines(text: string): string {
  return text.split('\n').map(pretty).join('\n')
}

function pretty(text: string): string | undefined {
  if (text === '') return ''
  try {
    return JSON.stringify(JSON.parse(text), undefined, 2)
  } catch {
    return undefined
  }
}

/** All that can be unpacked of what may be cut short. */
async function unpack(packed: Uint8Array<ArrayBuffer>): Promise<Uint8Array<ArrayBuffer>> {
  const chunks: Uint8Array<ArrayBuffer>[] = []
  try {
    const stream = new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'))
    // Safari's streams are not async iterable.
    const reader = stream.getReader()
    for (let next = await reader.read(); !next.done; next = await reader.read()) chunks.push(next.value)
  } catch {
    // Its end was not kept.
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer())
}
