import {
  endOfString,
  goQuote,
  JSONNumber,
  readJSON,
  setOwn,
  TooLargeNumber,
  untypedNumber,
} from '@freshread/core/apiserver'
import { isJsonObject } from './json-object.ts'

/** The result of parsing JSON. */
export interface GoJson {
  readonly value: unknown
  /** Whether any object has a duplicate key. Use {@link duplicateFields} to find out which keys are duplicated. */
  readonly hasDuplicates: boolean
  /** The source text of the first number that overflows a float64, if any. */
  readonly tooLarge: string | undefined
}

/**
 * The kind of Go value that the parsed JSON will be decoded into:
 * - `'types'`: a Go struct. If a duplicate key has two objects as its values, they are merged.
 * - `'raw'`: raw JSON.
 * - `'no type'`: `interface{}`.
 *
 * With `'types'` and `'raw'`, a number that JavaScript would print differently, such as `1e3`, is returned as a
 * {@link JSONNumber}, which keeps the original text.
 */
export type ReadFor = 'types' | 'raw' | 'no type'

/** Parses JSON. Throws a SyntaxError with the message of Go's `encoding/json`. */
export function readGoJson(text: string, purpose: ReadFor): GoJson {
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch {
    throw new SyntaxError(syntaxErrorOf(text))
  }
  let tooLarge: string | undefined
  const seen = scanFacts(text)
  // Enforce Go's nesting limit here, because `JSON.parse` has none.
  if (seen.depth > MAX_DEPTH) throw new SyntaxError(syntaxErrorOf(text))
  const hasDuplicates = seen.members !== countMembers(value)
  if (seen.oddNumbers || (seen.escapes && HALF_SURROGATE.test(text)) || (hasDuplicates && purpose === 'types')) {
    const toNumber = (literal: string): unknown => {
      const number = untypedNumber(literal)
      if (number === undefined) tooLarge ??= literal
      // Keep the original text of a number such as `1e3`, because decoding depends on it. For example, Go rejects `1e3`
      // for an int64 field, but accepts `1000`. A quantity also preserves the notation.
      return purpose === 'no type' || String(number) === literal ? number : new JSONNumber(literal)
    }
    value = readJSON(
      text,
      toNumber,
      purpose === 'types' ? (map, key, later) => mergeMembers(map[key], later) : undefined,
    )
  }
  return { value, hasDuplicates, tooLarge }
}

/** Parses JSON without a target type. Throws a SyntaxError with Go's message. */
export function parseGoJson(text: string): unknown {
  const { value, tooLarge } = readGoJson(text, 'no type')
  if (tooLarge !== undefined) throw new TooLargeNumber(tooLarge)
  return value
}

const HALF_SURROGATE = /\\u[dD][89a-fA-F]/

/**
 * Combines the two values of a duplicate key. Two objects are merged, because Go decodes the second object into the
 * first. Otherwise, the later value wins.
 */
function mergeMembers(before: unknown, value: unknown): unknown {
  if (!isJsonObject(before) || !isJsonObject(value)) return value
  for (const [name, member] of Object.entries(value)) {
    setOwn(before, name, Object.hasOwn(before, name) ? mergeMembers(before[name], member) : member)
  }
  return before
}

interface TextFacts {
  /** The maximum nesting depth. */
  readonly depth: number
  readonly members: number
  /**
   * Whether the text may contain a number that `JSON.parse` would not preserve exactly, such as `1.0` or a very long
   * integer.
   */
  readonly oddNumbers: boolean
  readonly escapes: boolean
}

/** Every integer with up to this many digits is a safe integer. */
const SAFE_DIGITS = 15

/**
 * Scans valid JSON for the properties that `JSON.parse` does not report: nesting depth, key count, unusual numbers and
 * escapes.
 */
function scanFacts(text: string): TextFacts {
  let [depth, deepest, members, digits] = [0, 0, 0, 0]
  let [oddNumbers, escapes] = [false, false]
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at)
    if (code >= 0x30 && code <= 0x39) {
      if (++digits > SAFE_DIGITS) oddNumbers = true
      continue
    }
    // A `.`, `e` or `E` after a digit marks a fraction or exponent. Requiring the digit excludes the `e` in `true` and
    // `false`. The check for `-` (0x2d) below also sets `oddNumbers` for `-0`, because Go reads `-0` as 0.
    if (digits > 0 && (code === 0x2e || code === 0x65 || code === 0x45)) oddNumbers = true
    digits = 0
    if (code === 0x22) {
      const end = text.indexOf('"', at + 1)
      if (text.charCodeAt(end - 1) === 0x5c) {
        escapes = true
        at = endOfString(text, at)
      } else at = end
    } else if (code === 0x3a) members++
    else if (code === 0x5b || code === 0x7b) deepest = Math.max(deepest, ++depth)
    else if (code === 0x5d || code === 0x7d) depth--
    else if (code === 0x2d) oddNumbers ||= text.charCodeAt(at + 1) === 0x30
  }
  return { depth: deepest, members, oddNumbers, escapes: escapes || text.includes('\\') }
}

function countMembers(value: unknown): number {
  let members = 0
  const left: object[] = []
  const visit = (item: unknown): void => {
    if (typeof item === 'object' && item !== null) left.push(item)
  }
  visit(value)
  for (let next = left.pop(); next !== undefined; next = left.pop()) {
    if (Array.isArray(next)) for (const item of next) visit(item)
    else {
      for (const name in next) {
        members++
        visit((next as Record<string, unknown>)[name])
      }
    }
  }
  return members
}

const WHITESPACE = /[ \t\r\n]/
const LITERALS: Readonly<Record<string, string>> = { t: 'true', f: 'false', n: 'null' }

/** Returns Go's message for the first syntax error in invalid JSON (`encoding/json: v2_scanner.go`). */
export function syntaxErrorOf(text: string): string {
  try {
    new Scanner(text).scan()
  } catch (error) {
    if (error instanceof ScanError) return error.message
    throw error
  }
  // A fallback that should be unreachable, because JavaScript and Go accept the same JSON.
  return 'invalid JSON'
}

class ScanError extends Error {}

/** The maximum nesting depth that Go accepts (`encoding/json: maxNestingDepth`). */
const MAX_DEPTH = 10_000

class Scanner {
  readonly #text: string
  #at = 0

  constructor(text: string) {
    this.#text = text
  }

  scan(): void {
    this.#space()
    this.#value()
    this.#space()
    if (this.#at < this.#text.length) this.#fail('after top-level value')
  }

  /** Returns the current character. At the end of the input, throws Go's "unexpected end of JSON input". */
  #peek(): string {
    const char = this.#text[this.#at]
    if (char === undefined) throw new ScanError('unexpected end of JSON input')
    return char
  }

  #fail(context: string): never {
    throw new ScanError(`invalid character ${quoteChar(this.#text, this.#at)} ${context}`)
  }

  #space(): void {
    while (this.#at < this.#text.length && WHITESPACE.test(this.#text[this.#at]!)) this.#at++
  }

  /** Scans a value iteratively, so that deep nesting cannot overflow the stack. */
  #value(): void {
    const open: ('{' | '[')[] = []
    for (;;) {
      this.#space()
      const char = this.#peek()
      if (char === '{' || char === '[') {
        if (open.push(char) > MAX_DEPTH) throw new ScanError('exceeded max depth')
        this.#at++
        this.#space()
        if (this.#peek() === (char === '{' ? '}' : ']')) {
          this.#at++
          open.pop()
        } else {
          if (char === '{') this.#key()
          continue
        }
      } else this.#scalar(char)
      // After a complete value, close any collections that end here, or continue with the next member.
      for (;;) {
        const around = open.at(-1)
        if (around === undefined) return
        this.#space()
        const next = this.#peek()
        if (next === ',') {
          this.#at++
          this.#space()
          if (around === '{') this.#key()
          break
        }
        if (next !== (around === '{' ? '}' : ']'))
          this.#fail(around === '{' ? 'after object key:value pair' : 'after array element')
        this.#at++
        open.pop()
      }
    }
  }

  #key(): void {
    if (this.#peek() !== '"') this.#fail('looking for beginning of object key string')
    this.#string()
    this.#space()
    if (this.#peek() !== ':') this.#fail('after object key')
    this.#at++
  }

  #scalar(char: string): void {
    if (char === '"') this.#string()
    else if (char === '-' || (char >= '0' && char <= '9')) this.#number()
    else if (char in LITERALS) this.#literal(LITERALS[char]!)
    else this.#fail('looking for beginning of value')
  }

  #string(): void {
    this.#at++
    for (;;) {
      const char = this.#peek()
      if (char < ' ') this.#fail('in string')
      this.#at++
      if (char === '"') return
      if (char === '\\') this.#escape()
    }
  }

  /** Scans what follows a backslash. */
  #escape(): void {
    const start = this.#at - 1
    const isUnicode = this.#peek() === 'u'
    // Go quotes a fixed number of bytes. If that splits a character, Go shows its bytes, and this shows U+FFFD.
    const bytes = new TextEncoder().encode(this.#text.slice(start, start + 6)).subarray(0, isUnicode ? 6 : 2)
    const escape = new TextDecoder().decode(bytes)
    if (/^\\(["\\/bfnrt]|u[0-9a-fA-F]*)$/.test(escape)) {
      this.#at = start + escape.length
      return
    }
    const shown = /[`\ufffd\p{C}\p{Z}]/u.test(escape) ? goQuote(escape) : `\`${escape}\``
    throw new ScanError(`invalid escape sequence ${shown} in string`)
  }

  #digits(): void {
    if (!isDigit(this.#peek())) this.#fail('in numeric literal')
    while (isDigit(this.#text[this.#at])) this.#at++
  }

  #number(): void {
    if (this.#text[this.#at] === '-') this.#at++
    if (this.#peek() === '0') this.#at++
    else this.#digits()
    if (this.#text[this.#at] === '.') {
      this.#at++
      this.#digits()
    }
    if (this.#text[this.#at] === 'e' || this.#text[this.#at] === 'E') {
      this.#at++
      const sign = this.#peek()
      if (sign === '+' || sign === '-') this.#at++
      this.#digits()
    }
  }

  #literal(word: string): void {
    this.#at++
    for (let i = 1; i < word.length; i++, this.#at++) {
      if (this.#peek() !== word[i]) this.#fail(`in literal ${word} (expecting '${word[i]}')`)
    }
  }
}

const isDigit = (char: string | undefined): boolean => char !== undefined && char >= '0' && char <= '9'

function quoteChar(text: string, at: number): string {
  const char = String.fromCodePoint(text.codePointAt(at)!)
  if (char === "'") return "'\\''"
  if (char === '"') return `'"'`
  return `'${goQuote(char).slice(1, -1)}'`
}

/**
 * Returns a strict decoding error for each duplicate key in valid JSON, such as `duplicate field "spec.a"`. Paths
 * identify list items by index.
 */
export function duplicateFields(text: string): string[] {
  return strictErrorsOf(text, new Set())
}

/**
 * Like {@link duplicateFields}, but also returns an `unknown field` error for each path in `unknown`. The errors are in
 * input order. Nothing inside an unknown field is reported.
 */
export function strictErrorsOf(text: string, unknown: ReadonlySet<string>): string[] {
  const found: string[] = []
  const stack: Frame[] = []
  let key: string | undefined
  let at = 0
  const pathOf = (name: string): string => {
    let path = ''
    for (const frame of stack) {
      if (frame.keys === undefined) path += `[${frame.index}]`
      else if (frame.key !== undefined && frame !== stack.at(-1)) path += path === '' ? frame.key : `.${frame.key}`
    }
    return path === '' ? name : `${path}.${name}`
  }
  while (at < text.length) {
    const char = text[at]!
    if (char === '"') {
      const end = endOfString(text, at)
      const top = stack.at(-1)
      if (top?.keys !== undefined && top.expectsKey) {
        const raw = text.slice(at + 1, end)
        key = raw.includes('\\') ? (JSON.parse(`"${raw}"`) as string) : raw
        if (!top.ignored) {
          top.isUnknown = unknown.size > 0 && unknown.has(pathOf(key))
          const isRepeated = top.keys.has(key)
          if (isRepeated && !top.isUnknown) found.push(`duplicate field ${goQuote(pathOf(key))}`)
          else if (!isRepeated && top.isUnknown) found.push(`unknown field ${goQuote(pathOf(key))}`)
          top.keys.add(key)
        }
        top.key = key
        top.expectsKey = false
      }
      at = end + 1
      continue
    }
    if (char === '{' || char === '[') {
      const top = stack.at(-1)
      const isObject = char === '{'
      stack.push({
        keys: isObject ? new Set() : undefined,
        key: undefined,
        expectsKey: isObject,
        index: 0,
        isUnknown: false,
        ignored: top !== undefined && (top.ignored || top.isUnknown),
      })
    } else if (char === '}' || char === ']') stack.pop()
    else if (char === ',') {
      const top = stack.at(-1)
      if (top !== undefined) {
        top.index++
        top.expectsKey = top.keys !== undefined
      }
    }
    at++
  }
  return found
}

interface Frame {
  readonly keys: Set<string> | undefined
  key: string | undefined
  expectsKey: boolean
  index: number
  /** Whether the field that is currently being read is an unknown field. */
  isUnknown: boolean
  /** Whether this object or array is inside an unknown field. If so, its keys are not reported. */
  readonly ignored: boolean
}
