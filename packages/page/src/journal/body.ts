/** A request or response body, as the control API returns it. */
export interface RecordedBody {
  readonly base64: string
  /** The full size in bytes. `base64` may be truncated. */
  readonly size: number
}

/** The number of bytes that the server has kept. */
export function keptBytes({ base64 }: RecordedBody): number {
  return Uint8Array.fromBase64(base64).length
}

/** Formats a body for display: decompresses gzip, indents JSON, and replaces unprintable protobuf bytes with dots. */
export async function readable(body: RecordedBody, headers: Readonly<Record<string, unknown>>): Promise<string> {
  const packed = Uint8Array.fromBase64(body.base64)
  const bytes = headers['content-encoding'] === 'gzip' ? await gunzip(packed) : packed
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

/** Decompresses as much as possible of a gzip body that may be truncated. */
async function gunzip(packed: Uint8Array<ArrayBuffer>): Promise<Uint8Array<ArrayBuffer>> {
  const chunks: Uint8Array<ArrayBuffer>[] = []
  try {
    const stream = new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'))
    // Safari's streams are not async iterable.
    const reader = stream.getReader()
    for (let next = await reader.read(); !next.done; next = await reader.read()) chunks.push(next.value)
  } catch {
    // The body was truncated, so return the part that was decompressed.
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer())
}
