import { LETTER_ESCAPES } from '@freshread/core/apiserver'
import type { Token } from './lexer.ts'
import { Uint, type Value } from './values.ts'

const simpleEscapes: Readonly<Record<string, string>> = {
  ...LETTER_ESCAPES,
  '\\': '\\',
  "'": "'",
  '"': '"',
  '`': '`',
  '?': '?',
}
const encoder = new TextEncoder()

/** Removes the quotes and resolves the escapes of a literal that the lexer has accepted (`parser/unescape.go`). */
function unquote(
  literal: string,
  isBytes: boolean,
): { readonly value: string | Uint8Array } | { readonly error: string } {
  let text = (isBytes ? literal.slice(1) : literal).replaceAll('\r\n', '\n').replaceAll('\r', '\n')
  const raw = /^[rR]/.test(text)
  if (raw) text = text.slice(1)
  const quote = /^("""|''')/.test(text) && text.length >= 6 ? 3 : 1
  text = text.slice(quote, -quote)
  if (raw || !text.includes('\\')) return { value: isBytes ? encoder.encode(text) : text }
  const bytes: number[] = []
  let out = ''
  let error: string | undefined
  const pattern =
    /\\(?:([abfnrtv\\'"`?])|[xX]([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|([0-3][0-7]{2}))|[^]/gu
  for (const match of text.matchAll(pattern)) {
    const [whole, simple, hex, short, long, octal] = match
    const code = hex ?? short ?? long
    if (simple !== undefined) {
      out += simpleEscapes[simple]
      if (isBytes) bytes.push(...encoder.encode(simpleEscapes[simple]))
    } else if (code !== undefined || octal !== undefined) {
      const value = code === undefined ? Number.parseInt(octal!, 8) : Number.parseInt(code, 16)
      if (isBytes && (short !== undefined || long !== undefined)) error ??= 'unable to unescape string'
      else if (value > 0x10ffff || (value >= 0xd800 && value <= 0xdfff)) error ??= 'invalid unicode code point'
      else if (isBytes) bytes.push(value & 0xff)
      else out += String.fromCodePoint(value)
    } else {
      out += whole
      if (isBytes) bytes.push(...encoder.encode(whole))
    }
  }
  if (error !== undefined) return { error }
  return { value: isBytes ? Uint8Array.from(bytes) : out }
}

/** Returns a literal's value or an error, or `undefined` if the token is not a literal. */
export function readLiteral(
  { type, text }: Token,
  negative: boolean,
): { readonly value: Value } | { readonly error: string } | undefined {
  switch (type) {
    case 'true':
      return { value: true }
    case 'false':
      return { value: false }
    case 'null':
      return { value: null }
    case 'NUM_INT': {
      const size = BigInt(text)
      const value = negative ? -size : size
      return BigInt.asIntN(64, value) === value ? { value } : { error: 'invalid int literal' }
    }
    case 'NUM_UINT': {
      const value = BigInt(text.slice(0, -1))
      return BigInt.asUintN(64, value) === value ? { value: new Uint(value) } : { error: 'invalid uint literal' }
    }
    case 'NUM_FLOAT': {
      const value = Number(text) * (negative ? -1 : 1)
      return Number.isFinite(value) ? { value } : { error: 'invalid double literal' }
    }
    case 'STRING':
    case 'BYTES':
      return unquote(text, type === 'BYTES')
    default:
      return undefined
  }
}
