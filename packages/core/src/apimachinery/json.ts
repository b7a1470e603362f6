import { isErrorNamed, isStackOverflow } from './thrown.ts'

/*
 * JSON parsing and encoding that keeps the precision of Go's int64. An integer becomes a bigint only if it is too large
 * for a JavaScript `number` to hold exactly, and still fits in an int64. The same integer is therefore never a bigint
 * in one place and a `number` in another. All other values are parsed as by `JSON.parse`.
 */

/** Detects an integer of 16 or more digits in JSON text. Such an integer can lose precision as a JavaScript `number`. */
const LONG_INTEGER = /(?:^|"\s*:|[[,])\s*-?\d{16}/

/** Like `JSON.parse`, but returns a bigint for an integer that would lose precision. */
export function parseJSON(text: string): unknown {
  const value: unknown = JSON.parse(text)
  return LONG_INTEGER.test(text) ? readJSON(text, (literal) => untypedNumber(literal) ?? Infinity) : value
}

const INTEGER = /^-?\d+$/
const MAX_INT64 = 2n ** 63n - 1n

/**
 * Converts a number literal as Go does when no schema gives its type (`sigs.k8s.io/json: convertNumber`). A literal
 * that is written as an integer becomes an int64, and any other becomes a float64. Returns `undefined` if the value
 * overflows a float64.
 *
 * @param stored whether to return the value as it would be read back from storage. For example, the float `1e18` is
 * stored as plain digits, so it is read back as an integer
 */
export function untypedNumber(literal: string, stored = true): number | bigint | undefined {
  const value = Number(literal)
  if (Number.isSafeInteger(value) || !Number.isInteger(value)) return Number.isFinite(value) ? value || 0 : undefined
  if (!stored && !INTEGER.test(literal)) return value
  return int64(INTEGER.test(literal) ? BigInt(literal) : BigInt(value)) ?? value
}

/**
 * Returns `value` as a JavaScript `number` if that loses no precision, and otherwise as a bigint. Returns `undefined`
 * if `value` is outside the int64 range.
 */
export function int64(value: bigint): number | bigint | undefined {
  if (value > MAX_INT64 || value < -MAX_INT64 - 1n) return undefined
  const number = Number(value)
  return Number.isSafeInteger(number) ? number : value
}

/** Whether a value is an integer, either as a `number` or as a bigint. */
export function isInteger(value: unknown): value is number | bigint {
  return typeof value === 'bigint' || Number.isInteger(value)
}

/**
 * A number kept as its source text, like Go's `json.Number`. It is converted to a `number` or bigint before an object
 * is stored.
 */
export class JSONNumber {
  readonly text: string

  constructor(text: string) {
    this.text = text
  }

  toString(): string {
    return this.text
  }

  toJSON(): never {
    throw new NeedsStringifyJSON()
  }
}

/** A JSON object that keeps its keys in insertion order. A plain JavaScript object would move integer-like keys first. */
export class OrderedObject extends Map<string, unknown> {
  toJSON(): never {
    throw new NeedsStringifyJSON()
  }
}

/** Thrown when `JSON.stringify` meets a value that only {@link stringifyJSON} can encode. */
class NeedsStringifyJSON extends TypeError {
  constructor() {
    super('JSON.stringify cannot write this value, stringifyJSON can')
  }
}

interface Frame {
  readonly container: unknown[] | Record<string, unknown>
  /** In an object, the key that was just read and is still waiting for its value. */
  key: string | undefined
  keyLine: number
}

/**
 * Parses JSON of any depth, with callbacks for numbers and duplicate keys. `text` must be valid JSON.
 *
 * @param toNumber converts a number literal
 * @param again is called for a duplicate key, with the enclosing object, the key, the later value and the key's 1-based
 * line. It returns the value to keep. By default, the later value wins
 */
export function readJSON(
  text: string,
  toNumber: (literal: string) => unknown,
  again: (map: Record<string, unknown>, key: string, value: unknown, line: number) => unknown = (_map, _key, value) =>
    value,
): unknown {
  const open: Frame[] = []
  let line = 1
  for (let at = 0; ;) {
    while (SEPARATORS.has(text.charCodeAt(at))) if (text[at++] === '\n') line++
    const char = text[at]!
    let value: unknown
    if (char === '{' || char === '[') {
      open.push({ container: char === '{' ? {} : [], key: undefined, keyLine: 0 })
      at++
      continue
    }
    if (char === '}' || char === ']') {
      value = open.pop()!.container
      at++
    } else if (char === '"') {
      const start = at
      at = endOfString(text, at) + 1
      const raw = text.slice(start + 1, at - 1)
      value = raw.includes('\\') ? (JSON.parse(text.slice(start, at)) as string).toWellFormed() : raw
    } else {
      const start = at
      while (at < text.length && !ENDS.has(text.charCodeAt(at))) at++
      const literal = text.slice(start, at)
      value = literal === 'null' ? null : literal === 'true' || (literal !== 'false' && toNumber(literal))
    }
    const around = open.at(-1)
    if (around === undefined) return value
    const { container, key } = around
    if (Array.isArray(container)) container.push(value)
    else if (key === undefined) {
      around.key = value as string
      around.keyLine = line
    } else {
      setOwn(container, key, Object.hasOwn(container, key) ? again(container, key, value, around.keyLine) : value)
      around.key = undefined
    }
  }
}

const codes = (chars: string): ReadonlySet<number> => new Set(Array.from(chars, (char) => char.charCodeAt(0)))
const SEPARATORS = codes(' \t\r\n,:')
const ENDS = codes(' \t\r\n,]}')

/** Returns the index of the closing quote of the string at `start`. `text` must be valid JSON. */
export function endOfString(text: string, start: number): number {
  for (let end = text.indexOf('"', start + 1); ; end = text.indexOf('"', end + 1)) {
    let escapes = 0
    while (text.charCodeAt(end - 1 - escapes) === 0x5c) escapes++
    if (escapes % 2 === 0) return end
  }
}

/** Sets an own property. Unlike assignment, this works for the key `__proto__`. */
export function setOwn(map: object, key: string, value: unknown): void {
  if (key === '__proto__') {
    Object.defineProperty(map, key, { value, enumerable: true, configurable: true, writable: true })
    return
  }
  // oxlint-disable-next-line user-keys/no-assignment
  ;(map as Record<string, unknown>)[key] = value
}

/** Deep-copies a JSON value. */
export function copyJSON<T>(value: T): T {
  return copyWith(value, (number) => number) as T
}

/** Thrown when a JSON number overflows a float64. The message matches Go's. */
export class TooLargeNumber extends Error {
  constructor(literal: string, target = 'Go value') {
    super(`json: cannot unmarshal number ${literal} into ${target} of type float64`)
  }
}

/**
 * Copies a JSON value that has no schema, and converts each JSONNumber with {@link untypedNumber}. Throws
 * {@link TooLargeNumber} if a number overflows a float64.
 */
export function untypedJSON<T>(value: T, stored = true): T {
  return copyWith(value, ({ text }) => {
    const number = untypedNumber(text, stored)
    if (number === undefined) throw new TooLargeNumber(text)
    return number
  }) as T
}

function copyWith(value: unknown, number: (number: JSONNumber) => unknown, depth = 0): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (value instanceof JSONNumber) return number(value)
  if (depth > MAX_RECURSION) return copyDeep(value, number)
  if (Array.isArray(value)) return value.map((item) => copyWith(item, number, depth + 1))
  const map = value as Readonly<Record<string, unknown>>
  if (isWide(map)) return mapped(map, (member) => copyWith(member, number, depth + 1))
  const copy = { ...map }
  for (const name in copy) {
    const member = copy[name]
    if (typeof member === 'object' && member !== null) setOwn(copy, name, copyWith(member, number, depth + 1))
  }
  return copy
}

/**
 * Shallow-copies an object. An object with more than 200 keys is copied in a loop, which is faster than a spread at
 * that size.
 */
export function copyMap<T>(map: Readonly<Record<string, T>>): Record<string, T> {
  return isWide(map) ? mapped(map, (member) => member) : { ...map }
}

function isWide(map: object): boolean {
  let names = 0
  for (const _ in map) if (++names > 200) return true
  return false
}

function mapped<T, V>(map: Readonly<Record<string, T>>, change: (member: T) => V): Record<string, V> {
  const out: Record<string, V> = {}
  for (const name in map) setOwn(out, name, change(map[name]!))
  return out
}

/** A recursion depth that does not overflow the stack in any JavaScript runtime. */
const MAX_RECURSION = 500

/** Like `copyWith`, but without recursion, so it handles any depth. */
function copyDeep(value: object, number: (number: JSONNumber) => unknown): unknown {
  const whole = { value }
  const left: object[] = [whole]
  for (let copy = left.pop(); copy !== undefined; copy = left.pop()) {
    for (const [name, member] of Object.entries(copy)) {
      if (typeof member !== 'object' || member === null) continue
      if (member instanceof JSONNumber) {
        setOwn(copy, name, number(member))
        continue
      }
      const inner: object = Array.isArray(member) ? [...(member as unknown[])] : { ...member }
      setOwn(copy, name, inner)
      left.push(inner)
    }
  }
  return whole.value
}

/** Matches short strings that need no escapes, such as enum values. `goJSON` quotes them directly, for speed. */
const PLAIN = /^[\w ./:-]{0,100}$/
const UNSAFE_IN_HTML = /[<>&\u2028\u2029]/g
const htmlEscapes: Readonly<Record<string, string>> = {
  '<': '\\u003c',
  '>': '\\u003e',
  '&': '\\u0026',
  '\u2028': '\\u2028',
  '\u2029': '\\u2029',
}

/** Encodes a value like Go's `json.Marshal`, with HTML-safe strings. Preserves key order. */
export function goJSON(value: unknown): string {
  if (typeof value === 'string' && PLAIN.test(value)) return `"${value}"`
  return stringifyJSON(value).replace(UNSAFE_IN_HTML, (char) => htmlEscapes[char]!)
}

/** The inverse of {@link parseJSON}: `JSON.stringify` with support for bigints and any depth. */
export function stringifyJSON(value: unknown): string {
  try {
    return JSON.stringify(value) ?? 'null'
  } catch (error) {
    // `JSON.stringify` fails on very deep nesting, bigints, JSONNumbers and OrderedObjects. Use `printJSON` in those
    // cases, and rethrow any other error.
    const isOurs = error instanceof NeedsStringifyJSON || isErrorNamed(error, 'RangeError') || isStackOverflow(error)
    if (!isOurs && !/BigInt/i.test((error as Error).message)) throw error
    return printJSON(value)
  }
}

/** The maximum nesting depth of Go's JSON decoder. */
const MAX_DEPTH = 10_000

/** The slow path of {@link stringifyJSON}. It uses no recursion, so it handles deeply nested values. */
export function printJSON(value: unknown): string {
  const parts: string[] = []
  /**
   * The stack of work that remains. A string is output as it is, and any other entry is a value that must still be
   * encoded.
   */
  const left: (string | { readonly value: unknown; readonly depth: number })[] = [{ value, depth: 0 }]
  while (left.length > 0) {
    const next = left.pop()!
    if (typeof next === 'string') {
      parts.push(next)
      continue
    }
    const { value: item, depth } = next
    if (typeof item === 'bigint' || item instanceof JSONNumber) parts.push(String(item))
    else if (typeof item !== 'object' || item === null) parts.push(JSON.stringify(item) ?? 'null')
    else if (!(item instanceof OrderedObject) && 'toJSON' in item && typeof item.toJSON === 'function')
      left.push({ value: item.toJSON(), depth })
    else {
      if (depth > MAX_DEPTH) throw new TypeError('cannot encode as JSON: the value is circular or too deeply nested')
      const isList = Array.isArray(item)
      const members: Iterable<[string | number, unknown]> =
        isList || item instanceof OrderedObject ? item.entries() : Object.entries(item)
      const inner: typeof left = []
      for (const [key, member] of members) {
        if (!isList && member === undefined) continue
        inner.push(`${inner.length === 0 ? '' : ','}${isList ? '' : `${JSON.stringify(key)}:`}`)
        inner.push({ value: member, depth: depth + 1 })
      }
      parts.push(isList ? '[' : '{')
      left.push(isList ? ']' : '}')
      for (let i = inner.length - 1; i >= 0; i--) left.push(inner[i]!)
    }
  }
  return parts.join('')
}

/**
 * Indents the output of {@link goJSON} like Go's `json.Indent`.
 *
 * @param prefix prepended to every line after the first
 */
export function indentJSON(text: string, prefix = ''): string {
  let out = ''
  let line = `\n${prefix}`
  for (let at = 0; at < text.length;) {
    const char = text[at]!
    const next = text[at + 1]
    if (char === '"') {
      const end = endOfString(text, at) + 1
      out += text.slice(at, end)
      at = end
      continue
    }
    if ((char === '{' && next === '}') || (char === '[' && next === ']')) {
      out += char + next
      at += 2
      continue
    }
    if (char === '{' || char === '[') out += char + (line += '  ')
    else if (char === '}' || char === ']') out += (line = line.slice(0, -2)) + char
    else out += char === ',' ? char + line : char === ':' ? ': ' : char
    at++
  }
  return out
}
