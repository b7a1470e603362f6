import { describe, expect, it } from 'vitest'
import type { JsonSchemaProps } from '../types.ts'
import { compileRules, type CompilationResult } from './compile.ts'
import { schemaDeclType } from './schema-type.ts'
import { asRecorded } from '../../../../test/as-recorded.ts'
import recorded from '../../../../test/fixtures/recorded-cel-errors.json' with { type: 'json' }

const schema = recorded.schema as JsonSchemaProps

function compileRule(rule: string, node: JsonSchemaProps = schema, preexisting = new Set<string>()): CompilationResult {
  const withRule = { ...node, 'x-kubernetes-validations': [{ rule }] }
  return compileRules(withRule, schemaDeclType(node, false)!, preexisting)[0]!
}

describe('CEL compiler results recorded from a real kube-apiserver', () => {
  const cases = Object.entries(recorded.rules as Record<string, string>)
  it.each(cases)('%j', (rule, expected) => {
    const error = asRecorded(() => compileRule(rule)).error ?? ''
    expect(error.replaceAll(/selfType\d+/g, 'selfType')).toBe(expected)
  })
})

describe('compileRules', () => {
  it('allows functions that are new in this version only in stored expressions', () => {
    const rule = 'self.l.includes("x")'
    expect(compileRule(rule).error).toContain("undeclared reference to 'includes'")
    expect(compileRule(rule, schema, new Set([rule])).error).toBeUndefined()
  })

  it('detects whether a rule uses oldSelf', () => {
    expect(compileRule('self == oldSelf').usesOldSelf).toBe(true)
    expect(compileRule('self == self').usesOldSelf).toBe(false)
  })

  it('requires a rule to return a bool, and a message to return a string', () => {
    expect(compileRule('self.a').error).toBe('cel expression must evaluate to a bool')
    const rules = [{ rule: 'true', messageExpression: 'self.a' }]
    const [result] = compileRules(
      { ...schema, 'x-kubernetes-validations': rules },
      schemaDeclType(schema, false)!,
      new Set(),
    )
    expect(result!.messageExpressionError).toBe('messageExpression must evaluate to a string')
  })

  it('resolves field names that are escaped or are keywords', () => {
    const node: JsonSchemaProps = {
      type: 'object',
      properties: {
        'a-b': { type: 'integer' },
        'x.y': { type: 'integer' },
        if: { type: 'integer' },
        __u: { type: 'integer' },
      },
    }
    const rule = 'self.a__dash__b + self.x__dot__y + self.if + self.__if__ + self.__underscores__u > 0'
    expect(compileRule(rule, node).error).toBeUndefined()
  })

  it.each([
    ['self.a > 1', 3n],
    ['self.l.all(x, x == "y")', 28n],
    ['self.b.contains("abc")', 314575n],
    ['has(self.a)', 1n],
  ])('estimates the cost of %s', (rule, cost) => {
    expect(compileRule(rule).maxCost).toBe(cost)
  })

  it('estimates nested loops by the product of their sizes', () => {
    const once = compileRule('self.l.all(x, x == x)').maxCost
    const twice = compileRule('self.l.all(x, self.l.all(y, x == y))').maxCost
    expect(twice).toBeGreaterThan(once * 5n)
  })
})
