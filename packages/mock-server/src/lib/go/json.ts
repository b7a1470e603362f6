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

/** A JSON text that was read. */
export interface GoJson {
  readonly value: unknown
  /** Some object has a member twice: {@link duplicateFields} tells which. */
  readonly hasDuplicates: boolean
  /** The first number that no float64 holds, as it is written. */
  readonly tooLarge: string | undefined
}

/**
 * What a text is read for. For Go types and raw JSON a number stays as it was written where that may make a difference
 * ({@link JSONNumber}); types also take both of two objects under one name.
 */
export type ReadFor = 'types' | 'raw' | 'no type'

/** Reads JSON; what is wrong is told in the words of Go's `encoding/json`. Throws a SyntaxError. */
export function readGoJson(text: string, purpose: ReadFor): GoJson {
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch {
    throw new SyntaxError(syntaxErrorOf(text))
  }
  let tooLarge: string | undefined
  const seen = look(text)
  // JavaScript reads any depth.
  if (seen.depth > MAX_DEPTH) throw new SyntaxError(syntaxErrorOf(text))
  const hasDuplicates = seen.members !== countMembers(value)
  if (seen.oddNumbers || (seen.escapes && HALF_SURROGATE.test(text)) || (hasDuplicates && purpose === 'types')) {
    const toNumber = (literal: string): unknown => {
      const number = untypedNumber(literal)
      if (number === undefined) tooLarge ??= literal
      // A number whose spelling says more than its value: an int64 cannot be `1e3`, and a quantity stays so.
      return purpose === 'no type' || String(number) === literal ? number : new JSONNumber(literal)
    }
    value = readJSON(text, toNumber, purpose === 'types' ? mergeMembers : undefined)
  }
  return { value, hasDuplicates, tooLarge }
}

/** Parses JSON for nobody's type. Throws a SyntaxError with Go's text. */
export function parseGoJson(text: string): unknown {
  const { value, tooLarge } = readGoJson(text, 'no type')
  if (tooLarge !== undefined) throw new TooLargeNumber(tooLarge)
  return value
}

const HALF_SURROGATE = /\\u[dD][89a-fA-F]/

/** Go decodes the second of two objects into the first one. */
function mergeMembers(before: unknown, value: unknown): unknown {
  if (!isJsonObject(before) || !isJsonObject(value)) return value
  for (const [name, member] of Object.entries(value)) {
    setOwn(before, name, Object.hasOwn(before, name) ? mergeMembers(before[name], member) : member)
  }
  return before
}

interface TextFacts {
  /** Most brackets that are open at once. */
  readonly depth: number
  readonly members: number
  /** There may be a number that is not written as JavaScript would, or that it cannot hold. */
  readonly oddNumbers: boolean
  readonly escapes: boolean
}

/** Longest run of digits that is a safe integer whatever they are. */
const SAFE_DIGITS = 15

/** One pass over a valid text for all that the parser does not tell. */
function look(text: string): TextFacts {
  let [depth, deepest, members, digits] = [0, 0, 0, 0]
  let [oddNumbers, escapes] = [false, false]
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at)
    if (code >= 0x30 && code <= 0x39) {
      if (++digits > SAFE_DIGITS) oddNumbers = true
      continue
    }
    // A point or an exponent; what else has an e is a word. Of `-0` Go makes 0.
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

/** The first thing wrong with `text`, which is known not to be JSON (`encoding/json: scanner.go`). */
export function syntaxErrorOf(text: string): string {
  try {
    new Scanner(text).scan()
  } catch (error) {
    if (error instanceof ScanError) return error.message
    throw error
  }
  // JavaScript and Go agree on what JSON is; this is for a text that only one of them refuses.
  return 'invalid JSON'
}

class ScanError extends Error {}

/** Go gives up below this depth (`encoding/json: maxNestingDepth`). */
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

  /** @param inside what the text ends in the middle of: Go tries a space there before it gives up */
  #peek(inside?: string): string {
    const char = this.#text[this.#at]
    if (char !== undefined) return char
    throw new ScanError(inside === undefined ? 'unexpected end of JSON input' : `invalid character ' ' ${inside}`)
  }

  #fail(context: string): never {
    throw new ScanError(`invalid character ${quoteChar(this.#text, this.#at)} ${context}`)
  }

  #space(): void {
    while (this.#at < this.#text.length && WHITESPACE.test(this.#text[this.#at]!)) this.#at++
  }

  /** Without recursion: a body of many thousand brackets must not overflow the stack. */
  #value(): void {
    const open: ('{' | '[')[] = []
    for (;;) {
      this.#space()
      const char = this.#peek()
      if (char === '{' || char === '[') {
        if (open.push(char) > MAX_DEPTH) this.#fail('exceeded max depth')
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
      // A value is complete: close what it completes, or go on to the next.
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
      if (char < ' ') this.#fail('in string literal')
      this.#at++
      if (char === '"') return
      if (char !== '\\') continue
      const escape = this.#peek('in string escape code')
      if (escape === 'u') {
        this.#at++
        for (let i = 0; i < 4; i++, this.#at++) {
          const context = 'in \\u hexadecimal character escape'
          if (!/[0-9a-fA-F]/.test(this.#peek(context))) this.#fail(context)
        }
      } else if ('"\\/bfnrt'.includes(escape)) this.#at++
      else this.#fail('in string escape code')
    }
  }

  #digits(context: string): void {
    if (!isDigit(this.#peek(context))) this.#fail(context)
    while (isDigit(this.#text[this.#at])) this.#at++
  }

  #number(): void {
    if (this.#text[this.#at] === '-') this.#at++
    const first = this.#peek('in numeric literal')
    if (first === '0') this.#at++
    else this.#digits('in numeric literal')
    if (this.#text[this.#at] === '.') {
      this.#at++
      this.#digits('after decimal point in numeric literal')
    }
    if (this.#text[this.#at] === 'e' || this.#text[this.#at] === 'E') {
      this.#at++
      const sign = this.#peek('in exponent of numeric literal')
      if (sign === '+' || sign === '-') this.#at++
      this.#digits('in exponent of numeric literal')
    }
  }

  #literal(word: string): void {
    this.#at++
    for (let i = 1; i < word.length; i++, this.#at++) {
      const context = `in literal ${word} (expecting '${word[i]}')`
      if (this.#peek(context) !== word[i]) this.#fail(context)
    }
  }
}

const isDigit = (char: string | undefined): boolean => char !== undefined && char >= '0' && char <= '9'

function quoteChar(text: string, at: number): string {
  const char = String.fromCodePoint(text.codePointAt(at)!)
  if (char === "'") return "'\\''"
  if (char === '"') return `'"'`
  // Go looks at one byte at a time: of a longer character it names the first.
  const byte = new TextEncoder().encode(char)[0]!
  return `'${goQuote(byte < 0x80 ? char : String.fromCodePoint(byte)).slice(1, -1)}'`
}

/**
 * Fields that an object of this JSON text has twice, as strict decoding tells them: `duplicate field "spec.a"`.
 * The text must be valid JSON. List items are named by their index.
 */
export function duplicateFields(text: string): string[] {
  return strictErrorsOf(text, new Set())
}

/** The same with the fields that are unknown, all in the order of the text. What these hold is passed over. */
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
  /** The field being read is unknown. */
  isUnknown: boolean
  /** It is inside an unknown field. */
  readonly ignored: boolean
}
