import { parseYAML } from '@freshread/core/apiserver'
import { describe, expect, it } from 'vitest'
import * as fc from 'fast-check'
import { toYAML } from './yaml.ts'

describe('toYAML', () => {
  // Each line is what the real server answered for this value of a ConfigMap.
  it.each([
    ['plain', 'plain'],
    ['true', '"true"'],
    ['12', '"12"'],
    ['1e3', '"1e3"'],
    ['12:30', '"12:30"'],
    ['2001-01-01', '"2001-01-01"'],
    ['a: b', "'a: b'"],
    ['a:b', 'a:b'],
    ['# x', "'# x'"],
    [' lead', "' lead'"],
    ['multi\nline', '|-\n  multi\n  line'],
    ['multi\nline\n', '|\n  multi\n  line'],
    ['multi\n\nline\n\n', '|+\n  multi\n\n  line\n'],
    [' x\n y\n', '|2\n   x\n   y'],
    ['tab\there', '"tab\\there"'],
    ["it's", "it's"],
    ['"q"', '\'"q"\''],
    ['é 😀', '"é \\U0001F600"'],
    ['- a', "'- a'"],
    ['-a', '-a'],
    ['', '""'],
    ['a\u2028\u2029b', "'a\u2028\u2029  b'"],
    ['a\nb\u2028c', '|-\n  a\n  b\u2028  c'],
    ['~', '"~"'],
    ['.5', '".5"'],
    ['-', "'-'"],
    ['08', '"08"'],
    ['off', '"off"'],
    [
      'wo: rd '.repeat(14).trim(),
      "'wo: rd wo: rd wo: rd wo: rd wo: rd wo: rd wo: rd wo: rd wo: rd wo: rd wo: rd wo:\n  rd wo: rd wo: rd'",
    ],
  ])('writes %j as %s', (text, yaml) => {
    expect(toYAML({ a: text })).toBe(`a: ${yaml}\n`)
  })

  it('indents nested maps, but not lists', () => {
    expect(toYAML({ b: [{ d: 1, c: [] }, ['x', { y: null }]], a: {}, a10: 1, a2: 1.5 })).toBe(
      'a: {}\na2: 1.5\na10: 1\nb:\n- c: []\n  d: 1\n- - x\n  - "y": null\n',
    )
  })

  it('produces YAML that parses to the original value', async () => {
    const key = fc.string({ unit: 'binary-ascii', minLength: 1, maxLength: 8 })
    const text = fc.string({ unit: fc.constantFrom('a', 'b', ' ', '\n', ':', '#', '-', "'", '"', '1', '\t', ',') })
    const value = fc.letrec((tie) => ({
      node: fc.oneof(
        { depthSize: 'small' },
        text,
        fc.integer(),
        fc.boolean(),
        fc.constant(null),
        fc.array(tie('node'), { maxLength: 10, size: 'max' }),
        fc.dictionary(key, tie('node'), { maxKeys: 10, size: 'max' }),
      ),
    })).node
    await fc.assert(
      fc.property(fc.dictionary(key, value), (object) => {
        expect(parseYAML(toYAML(object)).value).toEqual(object)
      }),
      { numRuns: 200 },
    )
  })
})
