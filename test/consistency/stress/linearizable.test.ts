import { array, assert, constantFrom, nat, property, record, shuffledSubarray } from 'fast-check'
import { describe, expect, it } from 'vitest'
import { isLinearizable, type Operation } from './linearizable.ts'

type Value = string | undefined

const read = (called: number, returned: number, found: Value): Operation<Value> => ({
  called,
  returned,
  step: (state) => (state === found ? { state } : undefined),
})
const write = (called: number, returned: number, state: Value): Operation<Value> => ({
  called,
  returned,
  step: () => ({ state }),
})

describe('isLinearizable', () => {
  it.each<[string, boolean, Operation<Value>[]]>([
    ['a read of what was written', true, [write(1, 2, 'a'), read(3, 4, 'a')]],
    ['a read of the past', false, [write(1, 2, 'a'), write(3, 4, 'b'), read(5, 6, 'a')]],
    ['either value while it is written', true, [write(1, 2, 'a'), write(3, 8, 'b'), read(4, 5, 'a'), read(6, 7, 'b')]],
    ['the new value and then the old', false, [write(1, 2, 'a'), write(3, 8, 'b'), read(4, 5, 'b'), read(6, 7, 'a')]],
    [
      'a write without an answer that happens late',
      true,
      [write(1, Infinity, 'a'), read(2, 3, undefined), read(4, 5, 'a')],
    ],
    ['a write without an answer that never happens', true, [write(1, Infinity, 'a'), read(2, 3, undefined)]],
    ['what nobody wrote', false, [write(1, 2, 'a'), read(3, 4, 'c')]],
  ])('judges %s', (_, right, operations) => {
    expect(isLinearizable(undefined, operations)).toBe(right)
  })

  it('accepts any history of a single register, however its operations overlap', async () => {
    const done = record({
      writes: constantFrom(true, false),
      value: constantFrom('a', 'b', 'c'),
      before: nat(5),
      after: nat(5),
    })
    await assert(
      property(array(done, { maxLength: 60 }), shuffledSubarray([...Array(60).keys()]), (all, order) => {
        let state: Value
        const operations = all.map(({ writes, value, before, after }, i) => {
          if (writes) state = value
          return (writes ? write : read)(i - before, i + 0.5 + after, state)
        })
        const shuffled = operations.map((one, i) => ({ one, at: order.indexOf(i) })).sort((a, b) => a.at - b.at)
        expect(
          isLinearizable<Value>(
            undefined,
            shuffled.map(({ one }) => one),
          ),
        ).toBe(true)
      }),
    )
  })

  it('gives up after its limit', () => {
    const many = Array.from({ length: 20 }, (_, i) => write(i, 100, String(i)))
    expect(isLinearizable<Value>(undefined, [...many, read(101, 102, 'x')], 1000)).toBeUndefined()
  })
})
