import { expect, it } from 'vitest'
import type { PrimaryObjects } from './primary-objects.ts'
import { SeenKeys } from './seen-keys.ts'

const keysOf = (count: number): string[] => Array.from({ length: count }, (_, index) => `deleted/${index}`)

function seenKeys(existing: readonly string[], added: readonly string[]): SeenKeys {
  const seen = new SeenKeys(new Set(existing) as unknown as PrimaryObjects)
  for (const key of added) seen.add(key)
  return seen
}

it("selects only a shard's keys", () => {
  expect(
    seenKeys([], ['a/1', 'b/1', 'a/2', 'a/1'])
      .keys()
      .filter((key) => key.startsWith('a/')),
  ).toEqual(['a/2', 'a/1'])
})

it('keeps 20,000 keys that have no object', () => {
  expect(seenKeys(['a/1'], ['a/1', ...keysOf(20_000)]).keys()).toHaveLength(20_001)
})

it('then forgets the older half, but no key of an existing object', () => {
  const deleted = keysOf(20_001)
  expect(seenKeys(['a/1'], ['a/1', ...deleted]).keys()).toEqual(['a/1', ...deleted.slice(-10_000)])
})
