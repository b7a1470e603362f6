import { expect, it } from 'vitest'
import { decodeLossyText, decodeText } from './decode-text.ts'

const TEXT = 'a: 1\r\nb: rené 👩\r\n'
const utf16 = (text: string): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le')

it.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${TEXT}`)],
  ['UTF-16LE', utf16(TEXT)],
  ['UTF-16BE', utf16(TEXT).swap16()],
])('decodes %s', (_, bytes) => {
  expect(decodeText(bytes)).toBe(TEXT)
  expect(decodeLossyText(bytes)).toBe(TEXT)
})

it.each([
  [Buffer.from('a\r\nb\rrené\n', 'latin1'), 'line 3 is not valid UTF-8, and may be in Windows-1252 ("ANSI"); save'],
  [utf16('a\nb').subarray(0, -1), 'line 2 is not valid UTF-16LE; save the file as UTF-8'],
])('names the line and the encoding of invalid bytes (%#)', (bytes, message) => {
  expect(() => decodeText(bytes)).toThrow(message)
})

it.each([
  ['UTF-16 without a byte order mark', Buffer.from('a: 1', 'utf16le')],
  ['UTF-32', Buffer.from('fffe000061000000', 'hex')],
])('refuses %s', (_, bytes) => {
  expect(() => decodeText(bytes)).toThrow('text has NUL characters')
})
