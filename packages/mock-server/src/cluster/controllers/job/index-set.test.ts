import { expect, test } from 'vitest'
import { IndexSet } from './index-set.ts'

test('IndexSet merges ranges, prints two adjacent indexes as "0,1", and drops indexes beyond the limit', () => {
  const set = new IndexSet(['4-5,9-20', 0, undefined, 6, 1, 5, 30], 10)
  expect([String(set), set.size, set.firstMissing(3)]).toEqual(['0,1,4-6,9', 6, [2, 3, 7]])
})
