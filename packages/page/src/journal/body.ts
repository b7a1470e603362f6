import { indentJson } from './indent-json.ts'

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
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes)
  if (String(headers['content-type']).includes('protobuf')) return text.replaceAll(/[^\x20-\x7E\n]+/g, '·')
  const lines = text.split('\n').map((line) => (line === '' ? '' : indentJson(line)))
  return indentJson(text) ?? (lines.includes(undefined) ? text : lines.join('\n'))
}

/** The start of a gzip member without a name and a time. */
const GZIP_HEADER = [0x1f, 0x8b, 8, 0, 0, 0, 0, 0]

/** Decompresses as much as possible of a gzip body that may be truncated. */
async function gunzip(packed: Uint8Array<ArrayBuffer>): Promise<Uint8Array<ArrayBuffer>> {
  // A watch sends a member for each batch of events, and a DecompressionStream accepts only one.
  const starts = [...packed.keys()].filter((at) => at === 0 || GZIP_HEADER.every((byte, i) => packed[at + i] === byte))
  const chunks: Uint8Array<ArrayBuffer>[] = []
  try {
    for (const [index, start] of starts.entries()) {
      const member = new Blob([packed.subarray(start, starts[index + 1])])
      // Safari's streams are not async iterable.
      const reader = member.stream().pipeThrough(new DecompressionStream('gzip')).getReader()
      for (let next = await reader.read(); !next.done; next = await reader.read()) chunks.push(next.value)
    }
  } catch {
    // The body was truncated, so return the part that was decompressed.
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer())
}
