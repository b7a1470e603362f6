import { describe, expect, it } from 'vitest'
import { parseShardSelector } from './shard-selector.ts'

const [zero, half, all] = ['0x0000000000000000', '0x8000000000000000', '0x10000000000000000']
const uid = 'object.metadata.uid'

describe('parseShardSelector', () => {
  it('reads ranges joined by ||', () => {
    const text = `shardRange(${uid}, '${zero}', '${half}') || shardRange(${uid}, '${half}', '${all}')`
    expect(String(parseShardSelector(`  ${text} `))).toBe(text)
  })

  it.each([
    [' ', 'empty shard selector is not allowed; omit the parameter for unfiltered lists'],
    ['true', 'unexpected expression kind 5; expected shardRange() call or || operator'],
    ['size(x)', 'unsupported function "size"; only shardRange() and || are allowed'],
    [`shardRange(${uid}, '${zero}')`, 'shardRange() requires exactly 3 arguments, got 2'],
    [
      `shardRange(object.metadata.name, '${zero}', '${half}')`,
      'unsupported field path "object.metadata.name"; supported: object.metadata.uid, object.metadata.namespace',
    ],
    [`shardRange(${uid}, 0, '${half}')`, 'hexStart must be a string literal, got int64'],
    [`shardRange(${uid}, '0', '${half}')`, `hexStart must have '0x' prefix, got "0"`],
    [
      `shardRange(${uid}, '${zero}', '0xff')`,
      'hexEnd must be a 0x-prefixed 16-digit hex value, got "0xff" (did you mean "0x00000000000000ff"?)',
    ],
    [`shardRange(${uid}, '${half}', '${half}')`, `shard range start ${half} must be less than end ${half}`],
    [
      `shardRange(${uid}, '${zero}', '${half}') || shardRange(object.metadata.namespace, '${half}', '${all}')`,
      'all shard ranges must use the same field, got "object.metadata.uid" and "object.metadata.namespace"',
    ],
  ])('refuses %j', (text, message) => {
    expect(() => parseShardSelector(text)).toThrow(`invalid shard selector: ${message}`)
  })
})
