import { newYAMLError } from './cursor.ts'

const PREFIX = 'tag:yaml.org,2002:'
const BINARY = `${PREFIX}binary`

type ScalarType = 'bool' | 'int' | 'float' | 'null' | 'str' | 'timestamp'

/** A scalar's resolved type and value. */
export interface Resolved {
  readonly type: ScalarType
  readonly value: string | number | bigint | boolean | null
}

const WORDS: ReadonlyMap<string, Resolved> = new Map(
  (
    [
      ['bool', true, 'y Y yes Yes YES true True TRUE on On ON'],
      ['bool', false, 'n N no No NO false False FALSE off Off OFF'],
      ['null', null, '~ null Null NULL'],
      ['float', Number.NaN, '.nan .NaN .NAN'],
      ['float', Infinity, '.inf .Inf .INF +.inf +.Inf +.INF'],
      ['float', -Infinity, '-.inf -.Inf -.INF'],
    ] as const
  ).flatMap(([type, value, words]) => words.split(' ').map((word) => [word, { type, value }] as const)),
)
const NULL: Resolved = { type: 'null', value: null }

/** The tags that convert a scalar's text to another type, such as `!!int`. A scalar with an unknown tag stays a string. */
const RESOLVABLE: ReadonlySet<string> = new Set(
  ['bool', 'int', 'float', 'null', 'timestamp'].map((name) => PREFIX + name),
)

const FLOAT = /^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?$/
const INTEGER = /^([-+]?)(?:0[xX]([0-9a-fA-F]+)|0[bB]([01]+)|0[oO]?([0-7]+)|(0|[1-9][0-9]*))$/
const TIMESTAMP =
  /^\d{4}-\d{1,2}-\d{1,2}([Tt]\d{1,2}:\d{1,2}:\d{1,2}(\.\d+)?(Z|[-+]\d{2}:\d{2})| \d{1,2}:\d{1,2}:\d{1,2}(\.\d+)?)?$/

/** Resolves a scalar's type and value (`go.yaml.in/yaml/v2: resolve.go`). Throws a {@link YAMLSyntaxError}. */
export function resolveScalar(text: string, tag: string, implicit: boolean): Resolved {
  if (tag === '' && implicit) return resolvePlain(text)
  if (tag === BINARY) return { type: 'str', value: binary(text) }
  if (!RESOLVABLE.has(tag)) return { type: 'str', value: text }
  const plain = resolvePlain(text)
  const wanted = tag.slice(PREFIX.length)
  // If the tag is not `!!timestamp`, treat text that looks like a timestamp as a string.
  const found = plain.type === 'timestamp' && wanted !== 'timestamp' ? { ...plain, type: 'str' } : plain
  if (found.type === wanted) return found as Resolved
  if (wanted === 'float' && found.type === 'int') return { type: 'float', value: Number(found.value) }
  throw newYAMLError(`cannot decode !!${found.type} \`${text}\` as a !!${wanted}`)
}

function resolvePlain(text: string): Resolved {
  if (text === '') return NULL
  const first = text.charCodeAt(0)
  const isNumber = (first >= 0x30 && first <= 0x39) || first === 0x2b || first === 0x2d || first === 0x2e
  // Skip the lookup for longer text, because no key of `WORDS` has more than five characters.
  const word = text.length <= 5 ? WORDS.get(text) : undefined
  if (word !== undefined) return word
  const string: Resolved = { type: 'str', value: text }
  if (!isNumber) return string
  // A timestamp keeps its source text as its value.
  if (TIMESTAMP.test(text)) return { type: 'timestamp', value: text }
  const plain = first === 0x2e ? text.replace(/(?<=\d)_(?=\d)/g, '') : text.replaceAll('_', '')
  const integer = toInteger(plain)
  if (integer !== undefined) return { type: 'int', value: integer }
  const float = FLOAT.test(plain) ? Number(plain) : Infinity
  return Number.isFinite(float) ? { type: 'float', value: float } : string
}

const MIN_INT64 = -(2n ** 63n)
const MAX_UINT64 = 2n ** 64n - 1n

/** Parses an int64 or uint64. Returns a `number` if no precision is lost, and otherwise a bigint. */
function toInteger(text: string): number | bigint | undefined {
  const match = INTEGER.exec(text)
  if (match === null) return undefined
  const [, sign, hex, binary, octal, decimal] = match
  const [digits, base] = hex ? [hex, 16] : binary ? [binary, 2] : octal ? [octal, 8] : [decimal!, 10]
  const value = Number.parseInt(digits, base)
  if (Number.isSafeInteger(value)) return sign === '-' ? 0 - value : value
  // More than 64 digits cannot fit in 64 bits in any base, so reject such input without parsing it.
  const significant = digits.replace(/^0+/, '')
  if (significant.length > 64) return undefined
  const prefix = { 16: '0x', 2: '0b', 8: '0o', 10: '' }[base]!
  const exact = BigInt(prefix + significant) * (sign === '-' ? -1n : 1n)
  return exact < MIN_INT64 || exact > MAX_UINT64 || (sign === '+' && exact > -MIN_INT64 - 1n) ? undefined : exact
}

const decoder = new TextDecoder()

function binary(text: string): string {
  let bytes: string
  try {
    bytes = atob(text.replace(/[\r\n]/g, ''))
  } catch {
    throw newYAMLError('!!binary value contains invalid base64 data')
  }
  return decoder.decode(Uint8Array.from(bytes, (char) => char.charCodeAt(0)))
}
