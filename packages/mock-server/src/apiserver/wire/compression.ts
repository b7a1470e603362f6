import type * as Zlib from 'node:zlib'
import { concatBytes } from '../../lib/concat-bytes.ts'
import type { BodySink, BodyStream } from './message.ts'

/**
 * A response body is compressed only if it exceeds this size (`pkg/endpoints/handlers/responsewriters:
 * defaultGzipThresholdBytes`).
 */
export const GZIP_THRESHOLD_BYTES: number = 128 * 1024

// Use Node's zlib, because the standard CompressionStream cannot set the compression level.
const zlib = globalThis.process?.getBuiltinModule?.('node:zlib')
/** The default gzip options. The compression level is 1, as in kube-apiserver (`defaultGzipContentEncodingLevel`). */
const OPTIONS: Zlib.ZlibOptions = { level: 1, chunkSize: 64 * 1024 }

const SAMPLE_BYTES = 8 * 1024
/**
 * Data counts as repetitive if a sample compresses to less than this fraction of its size. The base64 of random bytes
 * compresses to 75%, while JSON and protobuf compress much further.
 */
const REPETITIVE_RATIO = 0.72

/**
 * Chooses the gzip options by compressing a sample of the data. If the sample is not repetitive, as with the base64 of
 * a compressed Helm release, the options select Huffman coding only, like Go's encoder. With the default options, zlib
 * would spend three quarters of its time searching such data for repetitions.
 */
function optionsFor(bytes: Uint8Array): Zlib.ZlibOptions {
  if (bytes.length < GZIP_THRESHOLD_BYTES) return OPTIONS
  const middle = bytes.length >> 1
  const compressed = zlib!.deflateRawSync(bytes.subarray(middle, middle + SAMPLE_BYTES), { level: OPTIONS.level })
  const isRepetitive = compressed.length < SAMPLE_BYTES * REPETITIVE_RATIO
  return isRepetitive ? OPTIONS : { ...OPTIONS, strategy: zlib!.constants.Z_HUFFMAN_ONLY }
}

/**
 * Whether gzip is available. Browsers have no zlib. They need no compression either, because a mock server's responses
 * in a page never cross a network.
 */
export const canCompress: boolean = zlib !== undefined

/** An empty gzip member: the header, one empty final block, and a zero checksum and length. */
const EMPTY_MEMBER = Uint8Array.of(0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3, 3, 0, 0, 0, 0, 0, 0, 0, 0, 0)

/**
 * Compresses bytes so that a client can read them immediately from a stream that stays open. Go's gzip reader withholds
 * the last block of a gzip member until it has read the next member's header, so this function appends an empty member.
 * Upstream writes an empty last block for the same reason (`pkg/endpoints/handlers/watch.go: perFlushGzipWriter`).
 */
export async function gzipFlushed(bytes: Uint8Array): Promise<Uint8Array> {
  const member = await new Promise<Uint8Array>((resolve, reject) => {
    zlib!.gzip(bytes, optionsFor(bytes), (error, result) => (error ? reject(error) : resolve(result)))
  })
  return concatBytes([member, EMPTY_MEMBER])
}

/** Compresses the last bytes of a stream, for a caller that cannot wait. */
export function gzipLast(bytes: Uint8Array): Uint8Array {
  return zlib!.gzipSync(bytes, optionsFor(bytes))
}

/** Compresses a body as one gzip stream. */
export class GzipBody implements BodyStream {
  readonly #source: BodyStream
  #gzip: Zlib.Gzip | undefined

  constructor(source: BodyStream) {
    this.#source = source
  }

  start(sink: BodySink): void {
    // Create the gzip stream lazily, because its options depend on the content of the first chunk.
    const gzip = (chunk: Uint8Array = new Uint8Array(0)): Zlib.Gzip => (this.#gzip ??= this.#open(sink, chunk))
    this.#source.start({
      write: (chunk, onSent) => gzip(chunk).write(chunk, (error) => (error ? undefined : onSent?.())),
      end: () => void gzip().end(),
      fail: (error) => void gzip().destroy(error),
    })
  }

  #open(sink: BodySink, firstChunk: Uint8Array): Zlib.Gzip {
    const gzip = zlib!.createGzip(optionsFor(firstChunk))
    gzip.on('data', (chunk: Uint8Array) => {
      if (!sink.write(chunk)) gzip.pause()
    })
    gzip.on('end', () => sink.end())
    gzip.on('error', (error) => sink.fail(error))
    gzip.on('drain', () => this.#source.drain())
    return gzip
  }

  drain(): void {
    this.#gzip?.resume()
  }

  cancel(): void {
    this.#source.cancel()
    this.#gzip?.removeAllListeners('data').destroy()
  }
}
