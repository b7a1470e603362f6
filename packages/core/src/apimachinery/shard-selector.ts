import { Fnv64 } from './fnv.ts'
import type { KubeObject } from './types.ts'

/** The field that determines an object's shard. */
export type ShardKey = 'object.metadata.uid' | 'object.metadata.namespace'

/**
 * A range of hash values that includes `start` and excludes `end`. Each bound is written as `0x` followed by 16
 * hexadecimal digits. The exception is an `end` of 2^64, which has 17 digits.
 */
export interface ShardRange {
  readonly key: ShardKey
  readonly start: string
  readonly end: string
}

/**
 * Whether hexadecimal `a` is less than `b` (`apimachinery: pkg/sharding: HexLess`). A longer string always counts as
 * greater, so pad both values with zeros to 16 digits, and no further.
 */
export function hexLess(a: string, b: string): boolean {
  return a.length === b.length ? a < b : a.length < b.length
}

/** Selects the objects whose key hashes into one of several ranges (`apimachinery: pkg/sharding: Selector`). */
export class ShardSelector {
  readonly ranges: readonly ShardRange[]

  /** @param ranges one or more ranges with the same key */
  constructor(ranges: readonly ShardRange[]) {
    if (ranges.length === 0 || ranges.some(({ key }) => key !== ranges[0]!.key)) {
      throw new TypeError('a shard selector needs one or more ranges with the same key')
    }
    this.ranges = ranges
  }

  matches({ metadata }: KubeObject): boolean {
    const { key } = this.ranges[0]!
    const hash = new Fnv64('1a')
    hash.write((key === 'object.metadata.uid' ? metadata.uid : metadata.namespace) ?? '')
    const value = `0x${hash.toString().padStart(16, '0')}`
    return this.ranges.some(({ start, end }) => !hexLess(value, start) && hexLess(value, end))
  }

  /** Formats the selector as a query parameter value. */
  toString(): string {
    return this.ranges.map(({ key, start, end }) => `shardRange(${key}, '${start}', '${end}')`).join(' || ')
  }
}
