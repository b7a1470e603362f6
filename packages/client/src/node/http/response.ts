import { type Transform, pipeline } from 'node:stream'
import { createBrotliDecompress, createUnzip } from 'node:zlib'
import { NULL_BODY_STATUSES } from '../../adapters/fetch-response.ts'
import { RawResponse } from '../../adapters/http-transport.ts'
import { type ChunkReader, chunksOf } from '../../protocol/json-lines.ts'
import { BodyReader } from './body-reader.ts'
import { connectionError } from './errors.ts'
import type { HttpResponse, Route } from './types.ts'

const DECODERS = new Map<unknown, () => Transform>([
  ['gzip', createUnzip],
  ['x-gzip', createUnzip],
  ['deflate', createUnzip],
  ['br', createBrotliDecompress],
])

/** As with fetch, the body is decompressed, and reading it fails with the signal's reason after an abort. */
export function decodeResponse(response: HttpResponse, route: Route, signal: AbortSignal | undefined): RawResponse {
  const decoder = !NULL_BODY_STATUSES.includes(response.status) && DECODERS.get(response.headers['content-encoding'])
  const body = decoder ? decompress(response.body, decoder(), signal) : response.body
  const fail = (error: unknown): never => {
    throw signal?.aborted ? signal.reason : connectionError(error, route)
  }
  const reader: ChunkReader = { read: () => body.read().catch(fail), cancel: () => body.cancel() }
  return new RawResponse(response, { getReader: () => reader })
}

function decompress(body: BodyReader, decoder: Transform, signal: AbortSignal | undefined): BodyReader {
  // The decoder receives the error, and its reader reports it.
  pipeline(chunksOf({ getReader: () => body }), decoder, () => {})
  // The pipeline alone would keep the connection until the next chunk arrives.
  decoder.on('close', () => void body.cancel())
  return new BodyReader(decoder, signal)
}
