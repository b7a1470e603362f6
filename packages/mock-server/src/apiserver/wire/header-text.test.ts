import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { headerText, headerValue } from './header-text.ts'

describe('headerValue', () => {
  it('encodes each UTF-8 byte as one character', () => {
    expect(headerValue('plain')).toBe('plain')
    expect(headerValue('Ā')).toBe('\xc4\x80')
  })

  it('round-trips any string through a header', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'grapheme' }), (text) => {
        const value = headerValue(text)
        expect([...value].every((char) => char.charCodeAt(0) < 0x100)).toBe(true)
        expect(headerText(value)).toBe(text)
      }),
    )
  })
})

describe('headerText', () => {
  it('returns a string unchanged if it is not a byte string', () => {
    expect(headerText('Ā')).toBe('Ā')
  })
})
