import { expect, it } from 'vitest'
import { escapeControls } from './escape-controls.ts'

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
  const value = { userAgent: '\u001b\u009b\u202e\n##[error]' }
  expect(JSON.parse(escapeControls(JSON.stringify(value)))).toEqual(value)
})

it.each([
  ['x ###[error]forged', String.raw`x #\u0023#[error]forged`],
  ['##vso[task.complete]', String.raw`\u0023#vso[task.complete]`],
  ['  ::error file=a::forged', String.raw`  \u003a:error file=a::forged`],
])('breaks up the runner command in %j', (text, escaped) => {
  expect(escapeControls(text)).toBe(escaped)
})

it.each(['::1', 'listening on [::1]:80 and [::]:80', '## [heading]', 'std::a::b'])('leaves %j unchanged', (text) => {
  expect(escapeControls(text)).toBe(text)
})
