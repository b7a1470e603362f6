import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { nilPath } from '../field-errors.ts'
import type { JsonSchemaProps } from '../types.ts'
import { ExpressionCache } from './expression-cache.ts'
import { newCelValidator, runtimeCelCostBudget } from './validator.ts'

const positive = (message: string): JsonSchemaProps => ({
  type: 'integer',
  'x-kubernetes-validations': [{ rule: 'self > 0', message }],
})

function newValidator(): (value: object) => string[] {
  const validator = newCelValidator(
    { type: 'object', properties: { a: positive('first'), b: positive('second') } },
    false,
  )!
  return (value) =>
    validator.validate(nilPath, value, undefined, runtimeCelCostBudget).errors.map(({ message }) => message)
}

describe('newCelValidator', () => {
  it('compiles a node once, when a value first reaches it', () => {
    const compilerFor = vi.spyOn(ExpressionCache.prototype, 'compilerFor')
    onTestFinished(() => compilerFor.mockRestore())
    const validate = newValidator()
    validate({ a: 1 })
    expect(compilerFor).toHaveBeenCalledTimes(1)
    validate({ a: 1, b: 1 })
    expect(compilerFor).toHaveBeenCalledTimes(2)
  })

  it('keeps the messages of rules that share an expression', () => {
    expect(newValidator()({ a: 0, b: 0 })).toEqual(['a: Invalid value: 0: first', 'b: Invalid value: 0: second'])
  })
})
