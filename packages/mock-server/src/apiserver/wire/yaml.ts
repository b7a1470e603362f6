import { goFloat } from '@freshread/core/apiserver'

/**
 * Serializes a JSON value as YAML, byte for byte like `sigs.k8s.io/yaml` (`go.yaml.in/yaml/v2: emitterc.go`). Keys are
 * in natural sort order, sequences are not indented, and long strings are folded after 80 columns.
 */
export function toYAML(value: unknown, style: YAMLStyle = {}): string {
  const emitter = new Emitter(value, style)
  emitter.write(Infinity)
  return emitter.take()
}

/** Like {@link toYAML}, but yields the output in pieces, so that other requests can run in between. */
export function* yamlPieces(value: unknown): Generator<string, void> {
  const emitter = new Emitter(value, {})
  while (!emitter.write(PIECE)) yield emitter.take()
  yield emitter.take()
}

/** The approximate number of characters per piece. */
const PIECE = 64 * 1024

/** Options for imitating other YAML writers. */
export interface YAMLStyle {
  /** Keeps keys in insertion order instead of sorting them. */
  readonly keepOrder?: boolean
}

const BEST_WIDTH = 80
const INDENT = 2

/** A collection whose members are being written. */
interface OpenCollection {
  /** The keys of a map, or `undefined` if the collection is a list. */
  readonly keys: readonly string[] | undefined
  readonly members: Readonly<Record<string, unknown>>
  readonly length: number
  readonly indent: number
  next: number
}

class Emitter {
  readonly #style: YAMLStyle
  /** The stack of open collections, outermost first. */
  readonly #open: OpenCollection[] = []
  #out = ''
  #column = 0

  constructor(value: unknown, style: YAMLStyle) {
    this.#style = style
    this.#node(value, 0)
  }

  /** Emits until the buffer exceeds `maxLength` characters. Returns true if the document is complete. */
  write(maxLength: number): boolean {
    for (let open = this.#open.at(-1); open !== undefined; open = this.#open.at(-1)) {
      if (this.#out.length > maxLength) return false
      if (open.next === open.length) this.#open.pop()
      else if (open.keys === undefined) this.#item(open)
      else this.#member(open, open.keys[open.next++]!)
    }
    if (this.#column > 0) this.#out += '\n'
    return true
  }

  /** Returns the buffered output and clears it. */
  take(): string {
    const text = this.#out
    this.#out = ''
    return text
  }

  #put(text: string, length: number = lengthOf(text)): void {
    this.#out += text
    this.#column += length
  }

  #newline(indent: number): void {
    if (this.#column > 0) this.#out += '\n'
    this.#out += ' '.repeat(indent)
    this.#column = indent
  }

  /** Writes a node at the current position: the document root, a list item or a map value. */
  #node(value: unknown, indent: number): void {
    if (typeof value !== 'object' || value === null) this.#scalar(value, indent + INDENT, false)
    else if (!this.#openCollection(value, indent)) this.#put(Array.isArray(value) ? '[]' : '{}')
  }

  /** Pushes a list or map onto the stack, so that {@link write} emits its members. Returns false if it has no members. */
  #openCollection(collection: object, indent: number): boolean {
    const keys = Array.isArray(collection) ? undefined : Object.keys(collection)
    const { length } = keys ?? (collection as readonly unknown[])
    if (length === 0) return false
    if (this.#style.keepOrder !== true) keys?.sort(keys.some(hasSurrogates) ? compareWideKeys : compareKeys)
    this.#open.push({ keys, members: collection as OpenCollection['members'], length, indent, next: 0 })
    return true
  }

  #member({ members, indent }: OpenCollection, key: string): void {
    const value = members[key]
    if (value === undefined) return
    if (this.#column !== indent) this.#newline(indent)
    // A long or multi-line key needs the explicit `? key` form.
    const simple = !key.includes('\n') && lengthOf(key) <= 128
    if (!simple) this.#put('? ')
    this.#scalar(key, indent + INDENT, simple)
    if (!simple) this.#newline(indent)
    this.#put(':', 1)
    const inner = Array.isArray(value) ? indent : indent + INDENT
    if (typeof value === 'object' && value !== null && this.#openCollection(value, inner)) this.#newline(inner)
    else {
      this.#put(' ', 1)
      this.#node(value, indent)
    }
  }

  #item(list: OpenCollection): void {
    const { members, indent } = list
    const item = members[list.next++]
    if (this.#column !== indent) this.#newline(indent)
    this.#put('- ', 2)
    const nested = typeof item === 'object' && item !== null
    this.#node(item, nested ? indent + INDENT : indent)
  }

  #scalar(value: unknown, indent: number, isKey: boolean): void {
    if (typeof value !== 'string') {
      this.#put(typeof value === 'number' ? numberText(value) : String(value ?? null))
      return
    }
    if (WORD.test(value) && !RESERVED_WORDS.has(value)) {
      this.#put(value, value.length)
      return
    }
    const analysis = analyse(value)
    let style = value.includes('\n') ? 'literal' : resolvesToString(value) ? 'plain' : 'double'
    if (isKey && value.includes('\n')) style = 'double'
    if (style === 'plain' && !analysis.plain) style = 'single'
    if (style === 'single' && !analysis.single) style = 'double'
    if (style === 'literal' && (!analysis.block || isKey)) style = 'double'
    if (style === 'literal') this.#literal(value, indent)
    else if (style === 'double') this.#double(value, indent, !isKey)
    else this.#folded(value, indent, !isKey, style === 'single')
  }

  /** Writes a plain or single-quoted scalar, and folds it at the first space past the line width. */
  #folded(text: string, indent: number, allowBreaks: boolean, quoted: boolean): void {
    if (quoted) this.#put("'")
    this.#words(
      text,
      (word) => this.#word(quoted ? word.replaceAll("'", "''") : word, indent),
      (at) => {
        const inside = !quoted || (at > 0 && at < text.length - 1)
        if (allowBreaks && inside && text[at + 1] !== ' ') this.#newline(indent)
        else this.#put(' ', 1)
      },
    )
    if (quoted) this.#put("'")
  }

  /** Writes a word. If the word contains a Unicode line break such as U+2028, the text after the break is indented. */
  #word(text: string, indent: number): void {
    const indented = text.replace(UNICODE_BREAK, `$1${' '.repeat(indent)}`)
    const start = 1 + Math.max(indented.lastIndexOf('\u2028'), indented.lastIndexOf('\u2029'))
    this.#put(indented)
    if (start > 0) this.#column = lengthOf(indented.slice(start))
  }

  #double(text: string, indent: number, allowBreaks: boolean): void {
    this.#put('"')
    this.#words(
      text,
      (word) => this.#put(word.replace(ESCAPED, escape)),
      (at) => {
        if (allowBreaks && at > 0 && at < text.length - 1) {
          this.#newline(indent)
          if (text[at + 1] === ' ') this.#put('\\')
        } else this.#put(' ', 1)
      },
    )
    this.#put('"')
  }

  /**
   * Writes a string word by word.
   *
   * @param space called with the index of each space at which the line may be folded because it exceeds the line width.
   *   The callback must write either the space or a line break
   */
  #words(text: string, write: (word: string) => void, space: (at: number) => void): void {
    for (let at = 0; at < text.length; at++) {
      if (text[at] === ' ') {
        if (this.#column > BEST_WIDTH && text[at - 1] !== ' ') space(at)
        else this.#put(' ', 1)
        continue
      }
      const next = text.indexOf(' ', at)
      const end = next < 0 ? text.length : next
      write(text.slice(at, end))
      at = end - 1
    }
  }

  #literal(text: string, indent: number): void {
    const hint = /^[ \n]/.test(text) ? String(INDENT) : ''
    const chomp = !text.endsWith('\n') ? '-' : text === '\n' || text.endsWith('\n\n') ? '+' : ''
    this.#put(`|${hint}${chomp}`)
    const lines = text.replace(UNICODE_BREAK, `$1${' '.repeat(indent)}`).split('\n')
    if (lines.at(-1) === '') lines.pop()
    const start = `\n${' '.repeat(indent)}`
    // Indent each line, except that an empty line is written without indentation.
    this.#out += lines.map((line) => (line === '' ? '\n' : start + line)).join('')
    const last = lines.at(-1)!
    this.#column = last === '' ? 1 : indent + lengthOf(last)
  }
}

/** Formats a number like Go's YAML library: an int64 or uint64 with all its digits, and anything else as a float64. */
function numberText(value: number): string {
  return Number.isInteger(value) && value > -(2 ** 63) && value < 2 ** 64 ? String(value) : goFloat(value)
}

const SURROGATE = /[\ud800-\udfff]/

/** The length of a string in code points. */
const lengthOf = (text: string): number => (hasSurrogates(text) ? text.replace(PAIRS, ' ').length : text.length)
const PAIRS = /[\ud800-\udbff][\udc00-\udfff]/g
const hasSurrogates = (text: string): boolean => SURROGATE.test(text)

const isLetter = (char: string): boolean =>
  char < '\x80' ? (char >= 'a' && char <= 'z') || (char >= 'A' && char <= 'Z') : /\p{L}/u.test(char)
const isDigit = (char: string | undefined): boolean =>
  char !== undefined && (char < '\x80' ? char >= '0' && char <= '9' : /\p{Nd}/u.test(char))

/**
 * Returns a digit's value for key sorting. Like Go's YAML library, it subtracts the code point of `'0'` even from a
 * non-ASCII digit.
 */
const digitOf = (char: string): number => char.codePointAt(0)! - 0x30

/**
 * Natural key order: embedded numbers compare by value, and letters sort after other characters
 * (`sorter.go: keyList.Less`).
 */
function compareKeys(ar: ArrayLike<string>, br: ArrayLike<string>): number {
  for (let i = 0; i < ar.length && i < br.length; i++) {
    const [ac, bc] = [ar[i]!, br[i]!]
    if (ac === bc) continue
    const [al, bl] = [isLetter(ac), isLetter(bc)]
    if (al && bl) return ac < bc ? -1 : 1
    if (al || bl) return bl ? -1 : 1
    let [an, bn] = [0, 0]
    if (ac === '0' || bc === '0') {
      for (let j = i - 1; j >= 0 && isDigit(ar[j]); j--) {
        if (ar[j] !== '0') {
          an = bn = 1
          break
        }
      }
    }
    let [ai, bi] = [i, i]
    for (; isDigit(ar[ai]); ai++) an = an * 10 + digitOf(ar[ai]!)
    for (; isDigit(br[bi]); bi++) bn = bn * 10 + digitOf(br[bi]!)
    if (an !== bn) return an < bn ? -1 : 1
    if (ai !== bi) return ai < bi ? -1 : 1
    return ac < bc ? -1 : 1
  }
  return ar.length - br.length
}

/** Like {@link compareKeys}, for keys that contain surrogate pairs. */
const compareWideKeys = (a: string, b: string): number => compareKeys(Array.from(a), Array.from(b))

/** Matches a Unicode line or paragraph separator that is followed by more text on the line. */
const UNICODE_BREAK = /([\u2028\u2029])(?=[^\n\u2028\u2029])/g

/** Matches the characters that must be escaped in a double-quoted scalar. */
const ESCAPED = /[^!#-[\]-~\xa0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd]/gu

const ESCAPES: Readonly<Record<string, string>> = {
  '\0': '0',
  '\x07': 'a',
  '\b': 'b',
  '\t': 't',
  '\n': 'n',
  '\v': 'v',
  '\f': 'f',
  '\r': 'r',
  '\x1b': 'e',
  '"': '"',
  '\\': '\\',
  '\u0085': 'N',
  '\u00a0': '_',
  '\u2028': 'L',
  '\u2029': 'P',
}

function escape(char: string): string {
  const short = ESCAPES[char]
  if (short !== undefined) return `\\${short}`
  const code = char.codePointAt(0)!
  const hex = code.toString(16).toUpperCase()
  if (code <= 0xff) return `\\x${hex.padStart(2, '0')}`
  return code <= 0xffff ? `\\u${hex.padStart(4, '0')}` : `\\U${hex.padStart(8, '0')}`
}

interface Analysis {
  readonly plain: boolean
  readonly single: boolean
  readonly block: boolean
}

/**
 * Determines which scalar styles can represent a string outside flow collections
 * (`emitterc.go: yaml_emitter_analyze_scalar`).
 */
function analyse(text: string): Analysis {
  if (text === '') return { plain: true, single: true, block: false }
  const special = UNPRINTABLE.test(text)
  const spaceBreak = SPACE_BREAK.test(text)
  const single = !(special || spaceBreak || BREAK_SPACE.test(text))
  return {
    plain: single && !(EDGES.test(text) || BREAK.test(text) || INDICATORS.test(text)),
    single,
    block: !(special || spaceBreak || text.endsWith(' ')),
  }
}

const UNPRINTABLE = /[^\n -~\xa0-\ud7ff\ue000-\ufefe\uff00-\ufffd]/
const BREAK = /[\n\r\x85\u2028\u2029]/
const SPACE_BREAK = / [\n\r\x85\u2028\u2029]/
const BREAK_SPACE = /[\n\r\x85\u2028\u2029] /
const EDGES = /^[ \n\r\x85\u2028\u2029]|[ \n\r\x85\u2028\u2029]$/
/** Matches the YAML indicators that rule out a plain scalar, such as a leading `-`, `: ` or ` #`. */
const INDICATORS =
  /^(?:---|\.\.\.|[#,[\]{}&*!|>'"%@`]|[?:-](?:[ \t\n\r\x85\u2028\u2029]|$))|:(?:[ \t\n\r\x85\u2028\u2029]|$)|[ \t\n\r\x85\u2028\u2029]#/

/** Matches a simple word, which needs no quotes unless it is in {@link RESERVED_WORDS}. Most keys and values match. */
const WORD = /^[A-Za-z][\w./-]*$/
const RESERVED_WORDS = new Set(
  [
    'y Y yes Yes YES true True TRUE on On ON',
    'n N no No NO false False FALSE off Off OFF',
    '~ null Null NULL <<',
    '.nan .NaN .NAN .inf .Inf .INF +.inf +.Inf +.INF -.inf -.Inf -.INF',
  ].flatMap((words) => words.split(' ')),
)
const INTEGER = /^[-+]?(0[xX][0-9a-fA-F]+|0[oO]?[0-7]+|0[bB][01]+|0|[1-9][0-9]*)$/
const FLOAT = /^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?$/
const BASE_60 = /^[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+(?:\.[0-9_]*)?$/
const TIMESTAMP =
  /^[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}([Tt ][0-9]{1,2}:[0-9]{1,2}:[0-9]{1,2}(\.[0-9]+)?(Z|[-+][0-9]{2}:[0-9]{2})?)?$/

/** Whether an unquoted scalar would be parsed as a string (`resolve.go: resolve`). */
function resolvesToString(text: string): boolean {
  if (text === '' || RESERVED_WORDS.has(text)) return false
  if (!/^[-+.0-9]/.test(text)) return true
  const plain = text.startsWith('.') ? text : text.replaceAll('_', '')
  return !(INTEGER.test(plain) || FLOAT.test(plain) || BASE_60.test(text) || TIMESTAMP.test(text))
}
