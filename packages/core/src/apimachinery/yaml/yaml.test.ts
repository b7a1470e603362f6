import { parseJSON } from '../json.ts'
import { describe, expect, it } from 'vitest'
import { parseYAML, readDocuments, YAMLSyntaxError } from './index.ts'
import recorded from '../../../test/fixtures/recorded-yaml.json' with { type: 'json' }

const texts: readonly { text: string; json?: string; strict?: string; error?: string }[] = recorded

describe('YAML input', () => {
  it.each(texts)('is read as Go reads it: $text', ({ text, json, strict, error }) => {
    if (error !== undefined) {
      expect(() => parseYAML(text)).toThrow(new YAMLSyntaxError(error))
      return
    }
    const { value, duplicates } = parseYAML(text)
    expect(value).toEqual(parseJSON(json!))
    const told = duplicates.map((line) => `\n  ${line}`).join('')
    expect(told === '' ? undefined : `yaml: unmarshal errors:${told}`).toBe(strict)
  })

  it('may hold several documents', () => {
    expect(Array.from(readDocuments('a: 1\n---\nb: 2\n...\n'), ({ value }) => value)).toEqual([{ a: 1 }, { b: 2 }])
  })

  it.each([
    [[0x61, 0xff], 'invalid leading UTF-8 octet'],
    [[0xc3, 0x28], 'invalid trailing UTF-8 octet'],
    [[0xe2, 0x82], 'incomplete UTF-8 octet sequence'],
  ])('is refused when its bytes %j are not UTF-8', (bytes, message) => {
    expect(() => parseYAML(Uint8Array.from(bytes))).toThrow(new YAMLSyntaxError(`yaml: ${message}`))
  })

  it('may be in UTF-16', () => {
    expect(parseYAML(Uint8Array.of(0xff, 0xfe, 0x61, 0, 0x3a, 0, 0x20, 0, 0x31, 0)).value).toEqual({ a: 1 })
  })

  it('may be nested up to 10,000 levels deep', () => {
    expect(parseYAML('['.repeat(9999) + ']'.repeat(9999)).value).toBeInstanceOf(Array)
    expect(() => parseYAML('['.repeat(20_000))).toThrow(new YAMLSyntaxError('yaml: exceeded max depth of 10000'))
  })
})

describe('allowOverrides', () => {
  const read = (text: string) => [...readDocuments(text, false, { allowOverrides: true })][0]!
  const bases = 'a: &a {k: 1}\nb: &b {<<: *a, k: 2}\n'

  it.each([
    '{<<: *a, k: 3}',
    '{k: 3, <<: *a}',
    '{<<: [*a, *b]}',
    '{<<: *a, <<: *b}',
    '{<<: *b, k: 3}',
    '{<<: {k: 1}, k: 3}',
    '{<<: [{k: 1}, {k: 2}]}',
    '{!!merge <<: *a, k: {<<: *a, k: 3}}',
  ])('reports no duplicate key in %s, and does not change the parsed value', (map) => {
    const text = `${bases}c: ${map}`
    expect(read(text)).toEqual({ value: parseYAML(text).value, duplicates: [] })
  })

  it.each([
    ['{<<: *a, k: 3, k: 4}', 'k'],
    ['{k: 3, <<: *a, "k": 4}', 'k'],
    ['{<<: {x: 1, x: 2}}', 'x'],
    ['{k: *a, k: *b}', 'k'],
    ['[&c {x: 1, x: 2}, *c, {<<: *c}]', 'x'],
    ['{"<<": 1, "<<": 2}', '<<'],
  ])('reports the duplicate key in %s exactly once', (map, key) => {
    expect(read(`${bases}c: ${map}`).duplicates).toEqual([expect.stringContaining(`key "${key}" already set`)])
  })

  it('is off by default, as in the API server', () => {
    expect([...readDocuments(bases)][0]!.duplicates).toEqual(['line 2: key "k" already set in map'])
  })
})

describe('aliases', () => {
  const excessive = new YAMLSyntaxError('yaml: document contains excessive aliasing')

  it('cannot expand a small document into a huge one', () => {
    const lists = Array.from({ length: 12 }, (_, i) => {
      const items = i === 0 ? 'x' : Array.from({ length: 9 }, () => `*l${i - 1}`).join(',')
      return `l${i}: &l${i} [${items}]`
    })
    expect(() => parseYAML(lists.join('\n'))).toThrow(excessive)
  })

  it('cannot expand a small document into a huge one through merge keys', () => {
    const maps = Array.from({ length: 2000 }, (_, i) => `a${i + 1}: &a${i + 1} {<<: *a${i}, k${i}: 1}`)
    expect(() => parseYAML(`a0: &a0 {x: 1}\n${maps.join('\n')}`)).toThrow(excessive)
  })

  it('are accepted in large numbers', () => {
    const keys = Array.from({ length: 2000 }, (_, i) => `k${i}: *a`)
    expect(Object.keys(parseYAML(`a: &a x\n${keys.join('\n')}`).value as object)).toHaveLength(2001)
  })
})
