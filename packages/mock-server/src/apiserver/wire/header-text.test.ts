import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { headerText, headerValue } from './header-text.ts'

describe('headerValue', () => {
  it('is a character for each byte of UTF-8', () => {
    expect(headerValue('plain')).toBe('plain')
    expect(headerValue('Ā')).toBe('\xc4\x80')
  })

  it('can be sent, and read again, whatever the text', () => {
    fc.assert(
      fc.property(fc.string({ unit: 'grapheme' }), (text) => {
        const value = headerValue(text)
        expect([...value].every((char) => char.charCodeAt(0) < 0x100)).toBe(true)
        expect(headerText(value)).toBe(text)
      }),
    )
  })
})

describe('headerText', () => {
  it('leaves texts that are no bytes as they are', () => {
    expect(headerText('Ā')).toBe('Ā')
  })
})
