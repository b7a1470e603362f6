import { describe, expect, it } from 'vitest'
import { Fnv64 } from './fnv.ts'
import { hexLess, ShardSelector, type ShardRange } from './shard-selector.ts'

const half = '0x8000000000000000'
const lower: ShardRange = { key: 'object.metadata.uid', start: '0x0000000000000000', end: half }
const upper: ShardRange = { key: 'object.metadata.uid', start: half, end: '0x10000000000000000' }

describe('ShardSelector', () => {
  it('hashes as FNV-1a does', () => {
    const hash = new Fnv64('1a')
    hash.write('foobar')
    expect(hash.toString()).toBe('85944171f73967e8')
  })

  it('assigns every object to one shard if the shards cover the whole range', () => {
    const shards = [new ShardSelector([lower]), new ShardSelector([upper])]
    const counts = [0, 0]
    for (let i = 0; i < 1_000; i++) {
      const matching = shards.map((shard) => shard.matches({ metadata: { uid: `${i}-of-many-objects` } }))
      expect(matching.filter(Boolean)).toHaveLength(1)
      counts[matching.indexOf(true)]!++
    }
    expect(Math.min(...counts)).toBeGreaterThan(300)
    expect(new ShardSelector([lower, upper]).matches({ metadata: {} })).toBe(true)
  })

  it('compares hexadecimal bounds numerically', () => {
    expect([hexLess('0xffffffffffffffff', '0x10000000000000000'), hexLess(half, half)]).toEqual([true, false])
  })

  it('prints itself in the syntax of the query parameter', () => {
    expect(String(new ShardSelector([lower]))).toBe(
      "shardRange(object.metadata.uid, '0x0000000000000000', '0x8000000000000000')",
    )
  })

  it('rejects ranges over different keys', () => {
    expect(() => new ShardSelector([lower, { ...upper, key: 'object.metadata.namespace' }])).toThrow(TypeError)
  })
})
