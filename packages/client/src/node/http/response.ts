import { type Transform, pipeline } from 'node:stream'
import zlib from 'node:zlib'
import { NULL_BODY_STATUSES } from '../../adapters/fetch-response.ts'
import { RawResponse } from '../../adapters/http-transport.ts'
import { type ChunkReader, chunksOf } from '../../protocol/json-lines.ts'
import { BodyReader } from './body-reader.ts'
import { connectionError } from './errors.ts'
import type { HttpRequest, HttpResponse, Route } from './types.ts'

type CreateDecoder = (isDocument: boolean, firstChunk: Uint8Array) => Transform

const { Z_SYNC_FLUSH, BROTLI_OPERATION_FLUSH, ZSTD_e_flush } = zlib.constants

/** Each chunk of output costs a round trip to the thread pool, and zlib's default is 16 KiB. */
const LARGE_CHUNK_BYTES = 256 * 2 ** 10
/** A body that begins with less compressed data is probably small. */
const LARGE_START_BYTES = 2000

/** A document's compressed data may end early. A watch or a log would hold a large buffer for as long as it is open. */
function optionsFor(isDocument: boolean, first: Uint8Array, finishFlush: number): object {
  if (!isDocument) return {}
  return { finishFlush, ...(first.length >= LARGE_START_BYTES && { chunkSize: LARGE_CHUNK_BYTES }) }
}

const unzip: CreateDecoder = (isDocument, first) => zlib.createUnzip(optionsFor(isDocument, first, Z_SYNC_FLUSH))

/** Some servers omit the zlib header, whose first byte ends in 8, and some send gzip under this name. */
const inflate: CreateDecoder = (isDocument, first) =>
  (first[0]! & 0x0f) === 8 || first[0] === 0x1f
    ? unzip(isDocument, first)
    : zlib.createInflateRaw(optionsFor(isDocument, first, Z_SYNC_FLUSH))

const DECODERS = new Map<string, CreateDecoder | undefined>([
  ['gzip', unzip],
  ['x-gzip', unzip],
  ['deflate', inflate],
  ['br', (isDocument, first) => zlib.createBrotliDecompress(optionsFor(isDocument, first, BROTLI_OPERATION_FLUSH))],
  // Node 20 has no zstd.
  [
    'zstd',
    zlib.createZstdDecompress &&
      ((isDocument, first) => zlib.createZstdDecompress(optionsFor(isDocument, first, ZSTD_e_flush))),
  ],
])

/** The limit of fetch. Each encoding costs a decoder's memory. */
const MAX_ENCODINGS = 5

/** As with fetch, the body is decompressed, and reading it fails with the signal's reason after an abort. */
export function decodeResponse(
  response: HttpResponse,
  route: Route,
  { url, signal }: Pick<HttpRequest, 'url' | 'signal'>,
): RawResponse {
  let body: ChunkReader = response.body
  for (const create of decodersFor(response)) {
    const isDocument = isOneDocument(response, url)
    body = decompress(body, (first) => create(isDocument, first), signal)
  }
  const fail = (error: unknown): never => {
    throw signal?.aborted ? signal.reason : connectionError(error, route)
  }
  const reader: ChunkReader = { read: () => body.read().catch(fail), cancel: () => body.cancel() }
  return new RawResponse(response, { getReader: () => reader })
}

/** In the order of decoding. As with fetch, a body with an unknown encoding is left as it is. */
function decodersFor({ status, headers }: HttpResponse): CreateDecoder[] {
  const header = headers['content-encoding']
  if (!header || NULL_BODY_STATUSES.includes(status)) return []
  const names = String(header).toLowerCase().split(',')
  const decoders = names.flatMap((name) => DECODERS.get(name.trim()) ?? [])
  return decoders.length === names.length && names.length <= MAX_ENCODINGS ? decoders.toReversed() : []
}

/** A JSON document shows by itself whether it is complete. For a watch or a log, only the compression shows that. */
function isOneDocument({ headers }: HttpResponse, url: URL): boolean {
  return /^application\/json/i.test(String(headers['content-type'])) && !/[?&]watch(=|&|$)/.test(url.search)
}

function decompress(
  body: ChunkReader,
  create: (first: Uint8Array) => Transform,
  signal: AbortSignal | undefined,
): ChunkReader {
  let decoded: ChunkReader | undefined
  const start = async (): Promise<ChunkReader> => {
    const first = await body.read()
    if (first.done) return body
    const decoder = create(first.value)
    decoder.write(first.value)
    // The decoder receives the error, and its reader reports it.
    pipeline(chunksOf({ getReader: () => body }), decoder, () => {})
    // The pipeline alone would keep the connection until the next chunk arrives.
    decoder.on('close', () => void body.cancel())
    return new BodyReader(decoder, signal)
  }
  return { read: async () => (decoded ??= await start()).read(), cancel: () => (decoded ?? body).cancel() }
}
