import { goQuote } from '../apimachinery/go-text.ts'

/*
 * A continue token (`pkg/storage/continue.go`) is base64url-encoded JSON with three fields: the format version `v`, the
 * resource version `rv`, and the key `start`. Tokens arrive from clients, so their content is untrusted.
 */

const version = 'meta.k8s.io/v1'
const invalidKey = 'continue key is not valid'

const encoder = new TextEncoder()
const decoder = new TextDecoder()

/** The content of a continue token. */
export interface ContinuePosition {
  /** The full key at which the next page starts (inclusive). */
  readonly startKey: string
  /** The list's resource version, which is never 0. If it is negative, the list continues at the latest revision. */
  readonly resourceVersion: bigint
}

/**
 * Creates a continue token for the page that starts at `key`. Throws if `key` does not start with `keyPrefix`.
 * @param resourceVersion the list's resource version, or a negative number to continue at the latest revision
 */
export function encodeContinue(key: string, keyPrefix: string, resourceVersion: bigint | number): string {
  if (keyPrefix === '' || !key.startsWith(keyPrefix)) {
    throw new Error('unable to encode next field: the key and key prefix do not match')
  }
  const start = goJSONString(key.slice(keyPrefix.length))
  return encoder
    .encode(`{"v":"${version}","rv":${resourceVersion},"start":${start}}`)
    .toBase64({ alphabet: 'base64url', omitPadding: true })
}

/** Encodes a string like Go's `json.Marshal`. */
function goJSONString(text: string): string {
  return JSON.stringify(text).replace(
    /[<>&\u2028\u2029]/g,
    (char) => '\\u' + char.charCodeAt(0).toString(16).padStart(4, '0'),
  )
}

/**
 * Decodes a token for a list under `keyPrefix`, which ends in a slash. Throws a SyntaxError for an invalid token,
 * including one whose start key escapes the prefix.
 */
export function decodeContinue(token: string, keyPrefix: string): ContinuePosition {
  const { v, rv, start } = parseToken(token)
  if (v !== version) throw new SyntaxError(`${invalidKey}: server does not recognize this encoded version ${v}`)
  if (rv === 0n) throw new SyntaxError(`${invalidKey}: incorrect encoded start resourceVersion (version ${version})`)
  if (start === '') throw new SyntaxError(`${invalidKey}: encoded start key empty (version ${version})`)
  const path = start.startsWith('/') ? start : `/${start}`
  // Reject empty, `.` and `..` segments and a trailing slash, so that the start key cannot escape the prefix.
  if (path !== '/' && /\/(\.{0,2})(\/|$)/.test(path)) throw new SyntaxError(`${invalidKey}: ${start}`)
  return { startKey: keyPrefix + path.slice(1), resourceVersion: rv }
}

/** The pagination fields of a list's metadata. */
export interface ListContinuation {
  readonly continue: string
  readonly remainingItemCount: number | undefined
}

/**
 * Returns the continue token for the next page, and the number of remaining items if it is known
 * (`PrepareContinueToken`).
 * @param itemCount the number of items in this page and all later pages
 * @param predicate the list's predicate. If it has a selector, `remainingItemCount` is omitted, because the number of
 * remaining matches is unknown
 */
export function prepareContinueToken(
  lastKey: string,
  keyPrefix: string,
  resourceVersion: bigint | number,
  itemCount: number,
  hasMore: boolean,
  predicate: { readonly empty: boolean; readonly limit: number },
): ListContinuation {
  if (!hasMore) return { continue: '', remainingItemCount: undefined }
  return {
    continue: encodeContinue(lastKey + '\0', keyPrefix, resourceVersion),
    remainingItemCount: predicate.empty ? itemCount - predicate.limit : undefined,
  }
}

interface RawToken {
  readonly v: string
  readonly rv: bigint
  readonly start: string
}

function parseToken(token: string): RawToken {
  const bytes = decodeBase64Url(token)
  let value: unknown
  try {
    value = parseJson(decoder.decode(bytes))
  } catch {
    throw new SyntaxError(`${invalidKey}: ${goJsonError(bytes)}`)
  }
  if (value === null) return { v: '', rv: 0n, start: '' }
  if (typeof value !== 'object' || Array.isArray(value) || value instanceof FractionalNumber) {
    throw new SyntaxError(
      `${invalidKey}: json: cannot unmarshal ${goKind(value)} into Go value of type storage.continueToken`,
    )
  }
  const fields = value as Record<string, unknown>
  return { v: stringField(fields, 'v'), rv: integerField(fields, 'rv'), start: stringField(fields, 'start') }
}

function stringField(fields: Record<string, unknown>, name: string): string {
  const value = fields[name] ?? ''
  if (typeof value !== 'string') throw fieldError(goKind(value), name, 'string')
  return value
}

function integerField(fields: Record<string, unknown>, name: string): bigint {
  const value = fields[name] ?? 0n
  if (typeof value === 'bigint' && BigInt.asIntN(64, value) === value) return value
  const number = typeof value === 'bigint' || value instanceof FractionalNumber
  const shown = number ? `number ${value}` : goKind(value)
  throw fieldError(shown, name, 'int64')
}

function fieldError(got: string, name: string, wanted: string): SyntaxError {
  return new SyntaxError(
    `${invalidKey}: json: cannot unmarshal ${got} into Go struct field continueToken.${name} of type ${wanted}`,
  )
}

/** The source text of a JSON number that has a decimal point or an exponent. */
class FractionalNumber {
  readonly #source: string

  constructor(source: string) {
    this.#source = source
  }

  toString(): string {
    return this.#source
  }
}

/** Like `JSON.parse`, but returns integers as bigints, because a revision can exceed 2^53. */
function parseJson(text: string): unknown {
  return JSON.parse(text, (_key, value: unknown, context?: { source?: string }) => {
    if (typeof value !== 'number') return value
    const source = context?.source ?? String(value)
    return /^-?[0-9]+$/.test(source) ? BigInt(source) : new FractionalNumber(source)
  })
}

function goKind(value: unknown): string {
  if (Array.isArray(value)) return 'array'
  if (typeof value === 'boolean') return 'bool'
  return typeof value === 'bigint' || value instanceof FractionalNumber ? 'number' : typeof value
}

/**
 * Returns the message that Go's JSON decoder gives for these invalid bytes. Only two of Go's messages are reproduced:
 * an invalid first character, and an unexpected end of input.
 */
function goJsonError(bytes: Uint8Array): string {
  const at = bytes.findIndex((byte) => !' \t\r\n'.includes(String.fromCharCode(byte)))
  const [char = ''] = at < 0 ? '' : new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes.subarray(at, at + 4))
  if (char === '' || '[{"-0123456789tfn'.includes(char)) return 'unexpected end of JSON input'
  // A byte that does not start a UTF-8 character is shown in hexadecimal.
  const quoted = char === '\ufffd' ? `\\x${bytes[at]!.toString(16)}` : goQuote(char).slice(1, -1)
  const shown = char === "'" ? "\\'" : quoted
  return `invalid character '${shown}' looking for beginning of value`
}

/** Decodes unpadded base64url, ignoring line breaks. Throws Go's error, which names the offset of the invalid byte. */
function decodeBase64Url(text: string): Uint8Array {
  const illegal = text.search(/[^\w\r\n-]/)
  if (illegal >= 0) throw illegalBase64(illegal)
  const digits = text.replaceAll(/[\r\n]/g, '')
  if (digits.length % 4 === 1) throw illegalBase64(text.length - 1)
  return Uint8Array.fromBase64(digits, { alphabet: 'base64url' })
}

function illegalBase64(at: number): SyntaxError {
  return new SyntaxError(`${invalidKey}: illegal base64 data at input byte ${at}`)
}
