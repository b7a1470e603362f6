import { type Transform, pipeline } from 'node:stream'
import zlib from 'node:zlib'
import { NULL_BODY_STATUSES } from '../../adapters/fetch/response.ts'
import { RawResponse } from '../../adapters/http-transport.ts'
import { type ChunkReader, chunksOf } from '../../protocol/json-lines.ts'
import { BodyReader } from './body-reader.ts'
import { connectionError } from './errors.ts'
import type { HttpRequest, HttpResponse, Route } from './types.ts'

type CreateDecoder = (isDocument: boolean, firstChunk: Uint8Array) => Transform

const { Z_SYNC_FLUSH, BROTLI_OPERATION_FLUSH, ZSTD_e_flush } = zlib.constants

/** The decoder's output size for large bodies. Each chunk costs a trip to the thread pool, and the default is 16 KiB. */
const LARGE_CHUNK_BYTES = 256 * 2 ** 10
/** A body counts as large if its first compressed chunk has at least this size. */
const LARGE_START_BYTES = 2000

/**
 * Returns the zlib options for a response.
 *
 * - For a JSON document, zlib ignores truncation, which the JSON parser detects. A large document gets a larger buffer.
 * - A watch or log uses the defaults, so that a long-lived stream does not hold a large buffer.
 */
function optionsFor(isDocument: boolean, first: Uint8Array, finishFlush: number): object {
  if (!isDocument) return {}
  return { finishFlush, ...(first.length >= LARGE_START_BYTES && { chunkSize: LARGE_CHUNK_BYTES }) }
}

const unzip: CreateDecoder = (isDocument, first) => zlib.createUnzip(optionsFor(isDocument, first, Z_SYNC_FLUSH))

/**
 * Decodes a `deflate` body. Servers send three formats under this name, and the first byte identifies them: zlib (the
 * low four bits are 8), gzip (0x1f), or otherwise raw deflate.
 */
const inflate: CreateDecoder = (isDocument, first) =>
  (first[0]! & 0x0f) === 8 || first[0] === 0x1f
    ? unzip(isDocument, first)
    : zlib.createInflateRaw(optionsFor(isDocument, first, Z_SYNC_FLUSH))

const DECODERS = new Map<string, CreateDecoder>([
  ['gzip', unzip],
  ['x-gzip', unzip],
  ['deflate', inflate],
  ['br', (isDocument, first) => zlib.createBrotliDecompress(optionsFor(isDocument, first, BROTLI_OPERATION_FLUSH))],
  ['zstd', (isDocument, first) => zlib.createZstdDecompress(optionsFor(isDocument, first, ZSTD_e_flush))],
])

/** The most content encodings of one response, as in fetch. Each encoding needs memory for its decoder. */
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

/** Returns a response's decoders in the order to apply them. As with fetch, an unknown encoding disables decoding. */
function decodersFor({ status, headers }: HttpResponse): CreateDecoder[] {
  const header = headers['content-encoding']
  if (!header || NULL_BODY_STATUSES.includes(status)) return []
  const names = String(header).toLowerCase().split(',')
  const decoders = names.flatMap((name) => DECODERS.get(name.trim()) ?? [])
  return decoders.length === names.length && names.length <= MAX_ENCODINGS ? decoders.toReversed() : []
}

/**
 * Whether the body is a single JSON document. If so, the JSON parser detects truncation. For a watch or a log, the
 * decompressor has to detect it.
 */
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
    // Ignore errors in the callback. `pipeline` also passes them to the decoder, whose reader reports them.
    pipeline(chunksOf({ getReader: () => body }), decoder, () => {})
    // Cancel the body at once. The pipeline would otherwise keep the connection until the next chunk arrives.
    decoder.on('close', () => void body.cancel())
    return new BodyReader(decoder, signal)
  }
  return { read: async () => (decoded ??= await start()).read(), cancel: () => (decoded ?? body).cancel() }
}
