import { LETTER_ESCAPES } from '../escapes.ts'
import { END, isBlank, isBlankOrEnd, isBreak, isDigit, SPACE, TAB, type Cursor } from './cursor.ts'

/** Scans plain, quoted and block scalars, and folds their lines (`scannerc.go`). */

/**
 * Applies YAML line folding. A single line break becomes a space. Of several consecutive line breaks, the first is
 * dropped and the others are kept.
 */
function folded(first: string, others: string): string {
  if (first !== '\n') return first + others
  return others === '' ? ' ' : others
}

function isDocumentIndicator(cursor: Cursor): boolean {
  if (cursor.column !== 0) return false
  const code = cursor.code()
  if (code !== 0x2d && code !== 0x2e) return false
  return cursor.code(1) === code && cursor.code(2) === code && isBlankOrEnd(cursor.code(3))
}

/**
 * Reads white space inside a scalar. Returns that white space after line folding, and whether it contained a line
 * break.
 */
function readSpace(cursor: Cursor, broken: boolean, indent = 0): { readonly text: string; readonly broken: boolean } {
  let [spaces, first, others] = ['', '', '']
  for (;;) {
    const code = cursor.code()
    if (isBlank(code)) {
      if (broken && cursor.column < indent && code === TAB) {
        cursor.fail('found a tab character that violates indentation')
      }
      const start = cursor.at
      cursor.at++
      if (!broken) {
        cursor.skipBlanks()
        spaces += cursor.text.slice(start, cursor.at)
      }
    } else if (isBreak(code)) {
      if (broken) others += cursor.readBreak()
      else {
        first = cursor.readBreak()
        broken = true
      }
    } else return { text: broken ? folded(first, others) : spaces, broken }
  }
}

/**
 * Reads an unquoted scalar. `endsLine` is true if a line break follows the scalar, which means that the next token may
 * be a map key.
 */
export function readPlain(
  cursor: Cursor,
  flow: boolean,
  indent: number,
): { readonly value: string; readonly endsLine: boolean } {
  let value = ''
  let space = { text: '', broken: false }
  for (;;) {
    if (isDocumentIndicator(cursor) || cursor.code() === 0x23) break
    const start = cursor.at
    for (let code = cursor.code(); !isBlankOrEnd(code); code = cursor.code()) {
      if (code === 0x3a && isBlankOrEnd(cursor.code(1))) break
      if (flow && isFlowIndicator(code)) break
      cursor.at++
    }
    if (cursor.at > start) {
      value += space.text + cursor.text.slice(start, cursor.at)
      space = { text: '', broken: false }
    }
    if (!isBlank(cursor.code()) && !isBreak(cursor.code())) break
    space = readSpace(cursor, space.broken, indent)
    if (!flow && cursor.column < indent) break
  }
  return { value, endsLine: space.broken }
}

function isFlowIndicator(code: number): boolean {
  return code === 0x2c || code === 0x3f || code === 0x5b || code === 0x5d || code === 0x7b || code === 0x7d
}

/** Reads a single- or double-quoted scalar. The cursor must be at the opening quote. */
export function readQuoted(cursor: Cursor): string {
  const quote = cursor.code()
  const single = quote === 0x27
  let value = ''
  cursor.at++
  for (;;) {
    if (isDocumentIndicator(cursor)) cursor.fail('found unexpected document indicator')
    if (cursor.code() === END) cursor.fail('found unexpected end of stream')
    let broken = false
    let start = cursor.at
    for (let code = cursor.code(); !isBlankOrEnd(code); code = cursor.code()) {
      if (code === quote && !(single && cursor.code(1) === quote)) break
      if (code !== quote && (single || code !== 0x5c)) {
        cursor.at++
        continue
      }
      value += cursor.text.slice(start, cursor.at)
      if (code === quote) {
        value += "'"
        cursor.at += 2
      } else if (isBreak(cursor.code(1))) {
        cursor.at++
        cursor.readBreak()
        broken = true
        start = cursor.at
        break
      } else value += readEscape(cursor)
      start = cursor.at
    }
    value += cursor.text.slice(start, cursor.at)
    if (cursor.code() === quote) break
    value += readQuotedSpace(cursor, broken)
  }
  cursor.at++
  return value
}

/**
 * Reads white space in a quoted scalar. `broken` is true if the white space follows a line break that was escaped with
 * a backslash. In that case, spaces and tabs are dropped, and each empty line becomes a line break.
 */
function readQuotedSpace(cursor: Cursor, broken: boolean): string {
  if (!broken) return readSpace(cursor, false).text
  let others = ''
  for (;;) {
    cursor.skipBlanks()
    if (!isBreak(cursor.code())) return others
    others += cursor.readBreak()
  }
}

const ESCAPES: Readonly<Record<string, string>> = {
  ...LETTER_ESCAPES,
  0: '\0',
  '\t': '\t',
  e: '\x1b',
  ' ': ' ',
  '"': '"',
  "'": "'",
  '\\': '\\',
  N: '\u0085',
  _: '\u00a0',
  L: '\u2028',
  P: '\u2029',
}
const CODE_LENGTHS: Readonly<Record<string, number>> = { x: 2, u: 4, U: 8 }

function readEscape(cursor: Cursor): string {
  const char = cursor.text[cursor.at + 1]!
  const simple = ESCAPES[char]
  const length = CODE_LENGTHS[char] ?? 0
  if (simple === undefined && length === 0) cursor.fail('found unknown escape character')
  cursor.at += 2
  if (simple !== undefined) return simple
  const digits = cursor.text.slice(cursor.at, cursor.at + length)
  if (!/^[0-9a-fA-F]+$/.test(digits) || digits.length < length) cursor.fail('did not find expected hexdecimal number')
  const code = Number.parseInt(digits, 16)
  if ((code >= 0xd800 && code <= 0xdfff) || code > 0x10ffff) cursor.fail('found invalid Unicode character escape code')
  cursor.at += length
  return String.fromCodePoint(code)
}

/** Reads a block scalar (`|` or `>`). `parentIndent` is the indentation of the enclosing map or sequence. */
export function readBlock(cursor: Cursor, parentIndent: number): string {
  const literal = cursor.code() === 0x7c
  cursor.at++
  const { chomp, increment } = readHeader(cursor)
  cursor.skipRestOfLine()
  const lines = new BlockLines(cursor, parentIndent, increment)
  let value = ''
  let first = ''
  let others = lines.readBreaks()
  let wasIndented = false
  while (cursor.column === lines.indent && cursor.code() !== END) {
    const isIndented = isBlank(cursor.code())
    if (!literal && first === '\n' && !wasIndented && !isIndented) value += others === '' ? ' ' : others
    else value += first + others
    wasIndented = isIndented
    const start = cursor.at
    while (cursor.code() !== END && !isBreak(cursor.code())) cursor.at++
    value += cursor.text.slice(start, cursor.at)
    first = isBreak(cursor.code()) ? cursor.readBreak() : ''
    others = lines.readBreaks()
  }
  if (chomp !== '-') value += first
  if (chomp === '+') value += others
  return value
}

/** Reads the chomping and indentation indicators that follow `|` or `>`. */
function readHeader(cursor: Cursor): { readonly chomp: string; readonly increment: number } {
  let [chomp, increment] = ['', 0]
  for (let i = 0; i < 2; i++) {
    const code = cursor.code()
    if (chomp === '' && (code === 0x2b || code === 0x2d)) chomp = String.fromCharCode(code)
    else if (increment === 0 && isDigit(code)) {
      if (code === 0x30) cursor.fail('found an indentation indicator equal to 0')
      increment = code - 0x30
    } else break
    cursor.at++
  }
  return { chomp, increment }
}

class BlockLines {
  /**
   * The indentation of the block's content. It is 0 while still unknown, and is then detected from the first non-empty
   * line.
   */
  indent: number
  readonly #cursor: Cursor
  readonly #parentIndent: number

  constructor(cursor: Cursor, parentIndent: number, increment: number) {
    this.#cursor = cursor
    this.#parentIndent = parentIndent
    this.indent = increment === 0 ? 0 : Math.max(0, parentIndent) + increment
  }

  /** Advances to the next non-empty line, and returns the skipped line breaks. */
  readBreaks(): string {
    const cursor = this.#cursor
    let breaks = ''
    let deepest = 0
    for (;;) {
      const inIndent = (): boolean => this.indent === 0 || cursor.column < this.indent
      while (inIndent() && cursor.code() === SPACE) cursor.at++
      deepest = Math.max(deepest, cursor.column)
      if (inIndent() && cursor.code() === TAB) {
        cursor.fail('found a tab character where an indentation space is expected')
      }
      if (!isBreak(cursor.code())) break
      breaks += cursor.readBreak()
    }
    if (this.indent === 0) this.indent = Math.max(deepest, this.#parentIndent + 1, 1)
    return breaks
  }
}
