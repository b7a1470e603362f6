import { array, assert, boolean, constantFrom, property, string, tuple } from 'fast-check'
import { expect, it } from 'vitest'
import { SortedMap, concat } from './sorted-map.ts'

const anyKey = string({ unit: constantFrom('a', '-', '/'), maxLength: 3 })

it('behaves like a sorted array, across the borders of its chunks', async () => {
  const agrees = property(array(tuple(boolean(), anyKey, anyKey), { minLength: 60, maxLength: 120 }), (steps) => {
    const map = new SortedMap<number>(3)
    const model = new Map<string, number>()
    for (const [step, [isSet, key, probe]] of steps.entries()) {
      for (const each of [map, model]) void (isSet ? each.set(key, step) : each.delete(key))
      const keys = [...model.keys()].sort()
      const values = keys.filter((each) => each.startsWith(probe)).map((each) => model.get(each))
      const around = [keys.findLast((each) => each < probe), keys.find((each) => each >= probe)]
      const range = map.range(probe)
      expect([range.values(), range.size, map.isEmpty]).toEqual([values, values.length, keys.length === 0])
      expect(map.around(probe)).toEqual(around.map((each) => model.get(each!)))
    }
  })
  await assert(agrees, { numRuns: 50 })
})

it('joins more arrays than a call has arguments', () => {
  const numbers = Array.from({ length: 200_001 }, (_, index) => index)
  expect(concat(numbers.map((each) => [each])).join()).toBe(numbers.join())
})
