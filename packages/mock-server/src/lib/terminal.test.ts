import { expect, it } from 'vitest'
import { escapeLines } from './terminal.ts'

it('keeps line breaks on request, but no carriage return that would overwrite a line', () => {
  expect(escapeLines('a\r\nb\nc\rd')).toBe('a\nb\nc\\u000dd')
})

it('breaks up a runner command on a later line', () => {
  expect(escapeLines('a\n::error::forged')).toBe('a\n\\u003a:error::forged')
})
