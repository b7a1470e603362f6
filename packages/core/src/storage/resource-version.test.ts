import { describe, expect, it } from 'vitest'
import { InvalidStorageRequestError } from './storage-error.ts'
import { parseResourceVersion, printListResourceVersion, printResourceVersion } from './resource-version.ts'

const highest = 2n ** 64n - 1n

describe('parseResourceVersion', () => {
  it.each([
    ['', 0n],
    ['0', 0n],
    ['00', 0n],
    ['007', 7n],
    ['18446744073709551615', highest],
  ])('reads %j as %d', (text, value) => {
    expect(parseResourceVersion(text)).toBe(value)
  })

  it.each([
    ['abc', 'invalid syntax'],
    ['-1', 'invalid syntax'],
    ['+1', 'invalid syntax'],
    [' 1', 'invalid syntax'],
    ['1_0', 'invalid syntax'],
    ['0x1', 'invalid syntax'],
    ['1.0', 'invalid syntax'],
    ['é"', 'invalid syntax'],
    ['18446744073709551616', 'value out of range'],
  ])('refuses %j: %s', (text, why) => {
    const quoted = text === 'é"' ? '"é\\""' : `"${text}"`
    const parse = (): unknown => parseResourceVersion(text)
    expect(parse).toThrow(InvalidStorageRequestError)
    expect(parse).toThrow(`resourceVersion: Invalid value: ${quoted}: strconv.ParseUint: parsing ${quoted}: ${why}`)
  })
})

describe('printing', () => {
  it('omits resourceVersion 0 from objects, and rejects it for lists', () => {
    expect([printResourceVersion(0), printResourceVersion(0n), printResourceVersion(7)]).toEqual(['', '', '7'])
    expect(printListResourceVersion(highest)).toBe('18446744073709551615')
    expect(() => printListResourceVersion(0)).toThrow('illegal resource version from storage: 0')
  })
})
