import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compareUtf8, orderKey } from '../apimachinery/utf8-order.ts'
import { hasPathPrefix, prefixEnd, prepareKey } from './key.ts'

/** Arbitrary strings with characters that sort differently in UTF-16 and UTF-8. */
const text = fc.string({
  unit: fc.constantFrom('a', 'b', '/', '\0', '\u007f', 'é', '\ud7ff', '\ue000', '\uffff', '\u{10000}', '\u{10ffff}'),
  maxLength: 6,
})

const bytes = (key: string): Buffer => Buffer.from(key, 'utf8')

describe('the order of keys', () => {
  it('follows their UTF-8 bytes', async () => {
    await fc.assert(
      fc.property(text, text, (a, b) => {
        const expected = Buffer.compare(bytes(a), bytes(b))
        expect(compareUtf8(a, b)).toBe(expected)
        expect(orderKey(a) < orderKey(b)).toBe(expected < 0)
      }),
    )
  })

  it('puts exactly the keys with a prefix between that prefix and its prefixEnd', async () => {
    const prefix = text.filter((key) => /[^\u{10ffff}]/u.test(key))
    await fc.assert(
      fc.property(prefix, text, (prefix, key) => {
        const end = prefixEnd(prefix)
        expect(compareUtf8(prefix + key, end)).toBe(-1)
        const inRange = compareUtf8(key, prefix) >= 0 && compareUtf8(key, end) < 0
        expect(inRange).toBe(key.startsWith(prefix))
      }),
    )
  })

  it('has no prefixEnd for the empty prefix', () => {
    expect(() => prefixEnd('')).toThrow(RangeError)
  })
})

describe('hasPathPrefix', () => {
  it.each([
    ['/a', '/a', true],
    ['/a/b', '/a', true],
    ['/a/b', '/a/', true],
    ['/ab', '/a', false],
    ['/ab', '/b', false],
    ['/a', '/a/', false],
  ])('for the key %s and the prefix %s returns %s', (key, prefix, expected) => {
    expect(hasPathPrefix(key, prefix)).toBe(expected)
  })
})

describe('prepareKey', () => {
  it('turns a recursive key into a prefix', () => {
    expect(prepareKey('/pods', '/pods/ns', true)).toBe('/pods/ns/')
    expect(prepareKey('/pods', '/pods/', true)).toBe('/pods/')
    expect(prepareKey('/pods', '/pods/ns/a', false)).toBe('/pods/ns/a')
    expect(prepareKey('/pods', '/pods/ns/..a', false)).toBe('/pods/ns/..a')
  })

  it.each([
    ['..', 'invalid key: ".."'],
    ['../a', 'invalid key: "../a"'],
    ['/pods/..', 'invalid key: "/pods/.."'],
    ['/pods/../a', 'invalid key: "/pods/../a"'],
    ['.', 'invalid key: "."'],
    ['/pods/./a', 'invalid key: "/pods/./a"'],
    ['', 'empty key: ""'],
    ['/', 'empty key: "/"'],
    ['/other', 'invalid key: "/other/" lacks resource prefix: "/pods"'],
  ])('refuses %j', (key, message) => {
    expect(() => prepareKey('/pods', key, true)).toThrow(message)
  })
})
