import { describe, expect, it } from 'vitest'
import { parseShardSelector } from './shard-selector.ts'

const [ZERO, HALF, END] = ['0x0000000000000000', '0x8000000000000000', '0x10000000000000000']
const range = (start: string, end: string, field = 'namespace') =>
  `shardRange(object.metadata.${field}, '${start}', '${end}')`

// The cases are those of the recording `sharding-selectors`.
describe('parseShardSelector', () => {
  it.each([
    [range('0x3773d016b4a3b4bd', '0x3773d016b4a3b4be'), ['a-shard']],
    [range(ZERO, '0x3773d016b4a3b4bd'), []],
    [range(HALF, END), ['b-shard']],
    [`${range(HALF, END)}||${range(ZERO, HALF)}`, ['a-shard', 'b-shard']],
    [` ( shardRange( object.metadata.namespace,"${ZERO}" , "${HALF}" ) ) `, ['a-shard']],
  ])('selects what the server does with %s', (selector, expected) => {
    expect(['a-shard', 'b-shard'].filter((name) => parseShardSelector(selector)!.includes(name))).toEqual(expected)
  })

  it.each([
    [' ', 'expected ranges such as'],
    [`${range(ZERO, HALF)} && ${range(HALF, END)}`, 'expected ranges such as'],
    [range(ZERO, HALF, 'name'), 'expected ranges such as'],
    [range('0x0', HALF), 'expected ranges such as'],
    [range(ZERO, '0xA000000000000000'), 'expected ranges such as'],
    [range(ZERO, '0x20000000000000000'), 'expected ranges such as'],
    [range(HALF, HALF), 'must be less than the end'],
    [`${range(ZERO, HALF, 'uid')} || ${range(HALF, END)}`, 'must use the same field'],
  ])('rejects %j', (selector, message) => {
    expect(() => parseShardSelector(selector)).toThrow(message)
  })
})
