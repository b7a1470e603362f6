import { describe, expect, it } from 'vitest'
import { isDNS1035Label, isDNSLabel, isPathSegmentName, isPathSegmentPrefix, maskTrailingDash } from './names.ts'

describe('names', () => {
  it('distinguishes dots in a DNS label from other invalid characters', () => {
    expect(isDNSLabel('a.b')).toEqual(['must not contain dots'])
    expect(isDNSLabel('A')).toEqual([expect.stringMatching(/^a lowercase RFC 1123 label must consist of /)])
    expect(isDNSLabel('a-b')).toEqual([])
  })

  it('measures length in bytes, although the message says characters', () => {
    expect(isDNS1035Label('a'.repeat(63))).toEqual([])
    expect(isDNS1035Label('a'.repeat(64))).toEqual(['must be no more than 63 characters'])
    expect(isDNS1035Label('ü'.repeat(32))[0]).toBe('must be no more than 63 characters')
  })

  it('rejects dot segments as names, but allows them as prefixes', () => {
    expect(isPathSegmentName('..')).toEqual([`may not be '..'`])
    expect(isPathSegmentPrefix('..')).toEqual([])
    expect(isPathSegmentPrefix('a/%')).toEqual([`may not contain '/'`, `may not contain '%'`])
  })

  it("replaces a prefix's trailing dash and the preceding character with one letter", () => {
    expect(maskTrailingDash('ab-')).toBe('aa')
    expect(maskTrailingDash('-')).toBe('-')
    expect(maskTrailingDash('ab')).toBe('ab')
  })
})
