import { LabelSelector } from '@freshread/core'
import { array, assert, constantFrom, dictionary, property, tuple } from 'fast-check'
import { expect, it } from 'vitest'
import { parseLabelSelector } from './label-selector.ts'

const key = constantFrom('a', 'example.com/b', 'constructor', 'in')
const space = constantFrom('', ' ')
const condition = constantFrom(
  '',
  '=x',
  '== x',
  '=',
  '!=x',
  '!=',
  '>2',
  '< 10',
  '>x',
  '=x y',
  '=-',
  ' in (x)',
  ' in(x, 7)',
  ' in ()',
  ' notin (x,)',
  ' notin (7,x)',
  ' in x',
  ' in (x',
)
const term = tuple(constantFrom('', '', '', '!'), key, space, condition, space).map((parts) => parts.join(''))

function outcome(match: () => boolean) {
  try {
    return match()
  } catch {
    return 'invalid'
  }
}

it("accepts and matches what the server's parser does", async () => {
  const labelSets = dictionary(key, constantFrom('', 'x', '7', '10', '9'.repeat(20)))
  const agrees = property(array(term, { maxLength: 3 }), labelSets, (terms, labels) => {
    const selector = terms.join()
    expect(outcome(() => parseLabelSelector(selector)(labels))).toBe(
      outcome(() => LabelSelector.parse(selector).matches(labels)),
    )
  })
  await assert(agrees, { numRuns: 2000 })
})

it('parses a selector of 400 kB, which a quadratic parser needs a minute for', () => {
  const matches = parseLabelSelector(`${'a=b,'.repeat(100_000)}c`)
  expect([matches({ a: 'b', c: '' }), matches({ a: 'b' })]).toEqual([true, false])
})
