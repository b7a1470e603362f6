import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { sample } from './sample.ts'

const lists = fc.array(fc.nat())

test.for([false, true])("returns the values of fast-check's sample, with unbiased: %s", async (unbiased) => {
  const expected = await fc.sample(lists, { seed: 17, numRuns: 50, plugins: unbiased ? [fc.unbiased()] : [] })
  expect(sample(lists, { seed: 17, numRuns: 50, unbiased })).toEqual(expected)
})

test('uses the seed of the test run by default', async () => {
  expect(sample(lists, { numRuns: 50 })).toEqual(await fc.sample(lists, { numRuns: 50 }))
})

test('throws the error of a generator', () => {
  const broken = fc.nat().map(() => {
    throw new Error('broken')
  })
  expect(() => sample(broken, { numRuns: 1 })).toThrow('broken')
})
