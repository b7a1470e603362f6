import { isCelError, run } from '@bufbuild/cel'
import { Environment } from '@marcbachmann/cel-js'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { nilPath } from '../field-errors.ts'
import type { JsonSchemaProps } from '../types.ts'
import { newCelValidator, runtimeCelCostBudget } from './validator.ts'

/*
 * Two other implementations of CEL, each with mistakes of its own: all three must come to the same end with an
 * expression of the plain language.
 */

const schema: JsonSchemaProps = {
  type: 'object',
  properties: {
    a: { type: 'integer' },
    b: { type: 'integer' },
    s: { type: 'string' },
    t: { type: 'boolean' },
    l: { type: 'array', items: { type: 'integer' } },
  },
}
const environment = new Environment({ unlistedVariablesAreDyn: true })

const { bool } = fc.letrec<{ int: string; bool: string }>((tie) => ({
  int: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom('self.a', 'self.b', '0', '1', '7', 'self.l[0]', 'size(self.l)', 'self.s.size()'),
    fc.tuple(tie('int'), fc.constantFrom('+', '-', '*', '/', '%'), tie('int')).map(([x, op, y]) => `(${x} ${op} ${y})`),
    fc.tuple(tie('bool'), tie('int'), tie('int')).map(([test, x, y]) => `(${test} ? ${x} : ${y})`),
    tie('int').map((x) => `self.l.map(i, i + ${x})[0]`),
  ),
  bool: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom(
      'self.t',
      'true',
      'false',
      'self.s.startsWith("a")',
      'self.s.contains("b")',
      'has(self.a)',
      '2 in self.l',
    ),
    fc
      .tuple(tie('int'), fc.constantFrom('==', '!=', '<', '<=', '>', '>='), tie('int'))
      .map(([x, op, y]) => `(${x} ${op} ${y})`),
    fc.tuple(tie('bool'), fc.constantFrom('&&', '||'), tie('bool')).map(([x, op, y]) => `(${x} ${op} ${y})`),
    tie('bool').map((x) => `!(${x})`),
    fc.tuple(fc.constantFrom('all', 'exists', 'exists_one'), tie('int')).map(([fn, x]) => `self.l.${fn}(i, i > ${x})`),
    tie('int').map((x) => `(self.l.filter(i, i > ${x}).size() == 1)`),
  ),
}))

const object = fc.record({
  a: fc.integer({ min: -5, max: 9 }),
  b: fc.integer({ min: -5, max: 9 }),
  s: fc.constantFrom('', 'abc', 'xyz'),
  t: fc.boolean(),
  l: fc.array(fc.integer({ min: 0, max: 4 }), { maxLength: 4 }),
})

/** Evaluates a rule with the mock's CEL validator. Returns `true`, `false` or `'error'`. */
function own(rule: string, value: unknown): unknown {
  const validator = newCelValidator({ ...schema, 'x-kubernetes-validations': [{ rule, message: 'no' }] }, false)!
  const [error] = validator.validate(nilPath, value, undefined, runtimeCelCostBudget).errors
  if (error === undefined) return true
  return error.body === 'Invalid value: no' ? false : 'error'
}

type Input = bigint | string | boolean | readonly bigint[]

const input = (value: number | string | boolean | readonly number[]): Input =>
  typeof value === 'number' ? BigInt(value) : typeof value === 'object' ? value.map(BigInt) : value

const others: Readonly<Record<string, (rule: string, fields: readonly (readonly [string, Input])[]) => unknown>> = {
  '@marcbachmann/cel-js': (rule, fields) => environment.evaluate(rule, { self: Object.fromEntries(fields) }),
  '@bufbuild/cel': (rule, fields) => {
    const result = run(rule, { self: new Map(fields) })
    return isCelError(result) ? 'error' : result
  },
}

it.each(Object.entries(others))('evaluates rules to the same result as %s', async (_, evaluate) => {
  await fc.assert(
    fc.property(bool, object, (rule, value) => {
      let theirs: unknown
      try {
        theirs = evaluate(
          rule,
          Object.entries(value).map(([name, field]) => [name, input(field)]),
        )
      } catch {
        theirs = 'error'
      }
      expect(own(rule, value)).toBe(theirs)
    }),
    { numRuns: 400 },
  )
})
