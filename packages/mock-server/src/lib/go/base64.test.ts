import { base64Encode } from '@bufbuild/protobuf/wire'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { decodeBase64, normalizeBase64 } from './base64.ts'

describe('base64', () => {
  it('round-trips any bytes', async () => {
    await fc.assert(
      fc.property(fc.uint8Array(), (bytes) => {
        expect(decodeBase64(base64Encode(bytes))).toEqual(bytes)
      }),
    )
  })

  it('normalizes line breaks and unused bits', () => {
    expect(['', 'YWJj', 'YWJj\nYR==', 'YWJ='].map(normalizeBase64)).toEqual(['', 'YWJj', 'YWJjYQ==', 'YWI='])
  })

  it('ignores line breaks', () => {
    expect(decodeBase64('AA\r\nEC\n')).toEqual(Uint8Array.of(0, 1, 2))
  })

  it.each([
    ['YQ', 0],
    ['!', 0],
    ['YQ=', 3],
    ['YQ=a', 2],
    ['YQ==\nYQ==', 5],
    ['YWI ', 3],
    ['YWI=a', 4],
    ['YWJ?', 3],
  ])('refuses %s at byte %i', (text, at) => {
    expect(() => decodeBase64(text)).toThrow(`illegal base64 data at input byte ${at}`)
  })
})
