import { concatBytes } from '../../../lib/concat-bytes.ts'

/**
 * The first part of SPDY/3's preset zlib dictionary, in which each word is prefixed with its 32-bit length.
 * `DICTIONARY_TEXT` is the second part.
 */
const DICTIONARY_WORDS =
  'options,head,post,put,delete,trace,accept,accept-charset,accept-encoding,accept-language,accept-ranges,age,all' +
  'ow,authorization,cache-control,connection,content-base,content-encoding,content-language,content-length,conten' +
  't-location,content-md5,content-range,content-type,date,etag,expect,expires,from,host,if-match,if-modified-sinc' +
  'e,if-none-match,if-range,if-unmodified-since,last-modified,location,max-forwards,pragma,proxy-authenticate,pro' +
  'xy-authorization,range,referer,retry-after,server,te,trailer,transfer-encoding,upgrade,user-agent,vary,via,war' +
  'ning,www-authenticate,method,get,status,200 OK,version,HTTP/1.1,url,public,set-cookie,keep-alive,origin'
const DICTIONARY_TEXT =
  '100101201202205206300302303304305306307402405406407408409410411412413414415416417502504505203 Non-Authoritativ' +
  'e Information204 No Content301 Moved Permanently400 Bad Request401 Unauthorized403 Forbidden404 Not Found500 I' +
  'nternal Server Error501 Not Implemented503 Service UnavailableJan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec' +
  ' 00:00:00 Mon, Tue, Wed, Thu, Fri, Sat, Sun, GMTchunked,text/html,image/png,image/jpg,image/gif,application/xm' +
  'l,application/xhtml+xml,text/plain,text/javascript,publicprivatemax-age=gzip,deflate,sdchcharset=utf-8charset=' +
  'iso-8859-1,utf-,*,enq=0.'

const encoder = new TextEncoder()
const decoder = new TextDecoder()
const DICTIONARY = concatBytes([
  ...DICTIONARY_WORDS.split(',').flatMap((word) => [Uint8Array.of(0, 0, 0, word.length), encoder.encode(word)]),
  encoder.encode(DICTIONARY_TEXT),
])
const WINDOW_BYTES = 32 * 1024

/**
 * Compresses and decompresses the header blocks of a SPDY connection. All blocks in one direction form a single zlib
 * stream. Only the first block has a zlib header, and later blocks are raw deflate data that may refer to earlier ones.
 */
export class SpdyHeaders {
  // Use node:zlib, because DecompressionStream has no dictionary option. SPDY clients need a TCP port, so this code never
  // runs in a browser.
  readonly #zlib = process.getBuiltinModule('node:zlib')
  readonly #options = { finishFlush: this.#zlib.constants.Z_SYNC_FLUSH, maxOutputLength: WINDOW_BYTES }
  #window = DICTIONARY
  #hasEncoded = false

  decode(block: Uint8Array): Map<string, string> {
    const inflate = this.#window === DICTIONARY ? this.#zlib.inflateSync : this.#zlib.inflateRawSync
    const bytes = inflate(block, { ...this.#options, dictionary: this.#window })
    this.#window = concatBytes([this.#window, bytes]).subarray(-WINDOW_BYTES)
    let offset = 4
    const readString = (): string => {
      const start = offset + 4
      offset = start + bytes.readUInt32BE(offset)
      return decoder.decode(bytes.subarray(start, offset))
    }
    const headers = new Map<string, string>()
    while (offset < bytes.length) headers.set(readString(), readString())
    return headers
  }

  /** Returns a compressed header block that contains no headers. */
  encodeEmpty(): Uint8Array {
    const deflate = this.#hasEncoded ? this.#zlib.deflateRawSync : this.#zlib.deflateSync
    this.#hasEncoded = true
    return deflate(new Uint8Array(4), this.#options)
  }
}
