import { expect, it } from 'vitest'
import { escapeControls, escapeLines } from './terminal.ts'

it('escapes C0 and C1 controls, line separators and bidirectional controls', () => {
  expect(escapeControls('\0\b\r\n\u001b\u007f\u0085\u009f\u2028\u061c\u200f\u202e\u2066')).toBe(
    String.raw`\u0000\u0008\u000d\n\u001b\u007f\u0085\u009f\u2028\u061c\u200f\u202e\u2066`,
  )
})

it('does not escape tabs, backslashes, non-ASCII letters or emoji', () => {
  const text = 'a\tb\\c é שלום 👩‍💻'
  expect(escapeControls(text)).toBe(text)
})

it('escapes JSON without changing its parsed value', () => {
  const value = { userAgent: '\u001b\u009b\u202e\n' }
  expect(JSON.parse(escapeControls(JSON.stringify(value)))).toEqual(value)
})

it('keeps line breaks on request, but no carriage return that would overwrite a line', () => {
  expect(escapeLines('a\r\nb\nc\rd')).toBe('a\nb\nc\\u000dd')
})
