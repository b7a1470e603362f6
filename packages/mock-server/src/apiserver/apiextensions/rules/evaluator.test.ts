import { describe, expect, it } from 'vitest'
import { nilPath } from '../field-errors.ts'
import type { JsonSchemaProps } from '../types.ts'
import { newCelValidator, runtimeCelCostBudget } from './validator.ts'
import recorded from '../../../../test/fixtures/recorded-cel-values.json' with { type: 'json' }

const text: JsonSchemaProps = { type: 'string' }

const schema = recorded.schema as JsonSchemaProps
const { object } = recorded

function messagesOf(rule: Record<string, unknown>, value: unknown = object, old?: unknown): string[] {
  const validator = newCelValidator({ ...schema, 'x-kubernetes-validations': [{ rule: 'true', ...rule }] }, false)!
  return validator.validate(nilPath, value, old, runtimeCelCostBudget).errors.map((error) => error.body)
}

describe('CEL results recorded from a real kube-apiserver', () => {
  const cases = Object.entries(recorded.expressions as Record<string, { text?: string; error?: string }>)
  const found = (expression: string): { text?: string; error?: string } => {
    const [shown] = messagesOf({ rule: 'false', messageExpression: `"=" + string(dyn(${expression}))` })
    const text = shown?.startsWith('Invalid value: =') === true ? shown.slice('Invalid value: ='.length) : undefined
    if (text !== undefined) return { text }
    const [message = ''] = messagesOf({ rule: `dyn(${expression}) == dyn(1)`, message: 'rule' })
    const plain = message.replace(/^Invalid value: "object": /, '').replace(/ evaluating rule: rule$/, '')
    return { error: plain.replace(/^'(.*)': call arguments did not match .*$/s, '$1') }
  }

  it.each(cases)('%s', (expression, expected) => {
    expect(found(expression)).toEqual(expected)
  })
})

describe('evaluation', () => {
  it('stops a rule that exceeds the per-call cost limit [slow]', () => {
    const list = Array.from({ length: 2000 }, (_, i) => i)
    const [message] = messagesOf({ rule: 'self.n.all(x, self.n.all(y, x + y >= 0))' }, { ...object, n: list })
    expect(message).toBe(
      `Invalid value: "object": 'operation cancelled: actual cost limit exceeded': no further validation rules will be run due to call cost exceeds limit for rule: self.n.all(x, self.n.all(y, x + y >= 0))`,
    )
  })

  it('stops when the rules exceed the total cost budget [slow]', () => {
    const rules = Array.from({ length: 30 }, () => ({ rule: 'self.n.all(x, self.n.all(y, x + y >= 0))' }))
    const validator = newCelValidator({ ...schema, 'x-kubernetes-validations': rules }, false)!
    const list = Array.from({ length: 250 }, (_, i) => i)
    const { errors, remainingBudget } = validator.validate(nilPath, { n: list }, undefined, runtimeCelCostBudget)
    expect(remainingBudget).toBe(-1)
    expect(errors.at(-1)!.body).toContain('validation failed due to running out of cost budget')
  })

  it('evaluates transition rules only if there is an old value', () => {
    expect(messagesOf({ rule: 'self.a == oldSelf.a', message: 'a is fixed' })).toEqual([])
    expect(messagesOf({ rule: 'self.a == oldSelf.a', message: 'a is fixed' }, object, { ...object, a: 6 })).toEqual([
      'Invalid value: a is fixed',
    ])
  })

  it('evaluates an optionalOldSelf rule with an empty oldSelf on create', () => {
    const rule = { rule: 'oldSelf.hasValue() || self.a == 5', optionalOldSelf: true }
    expect(messagesOf(rule)).toEqual([])
    expect(messagesOf(rule, { ...object, a: 6 })).toEqual([`Invalid value: failed rule: ${rule.rule}`])
  })

  it('correlates the items of a map list by their keys', () => {
    const items: JsonSchemaProps = {
      type: 'object',
      properties: { k: text, v: { type: 'integer', 'x-kubernetes-validations': [{ rule: 'self >= oldSelf' }] } },
    }
    const list: JsonSchemaProps = {
      type: 'array',
      items,
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['k'],
    }
    const validator = newCelValidator({ type: 'object', properties: { list } }, false)!
    const old = {
      list: [
        { k: 'a', v: 1 },
        { k: 'b', v: 5 },
      ],
    }
    const now = {
      list: [
        { k: 'b', v: 4 },
        { k: 'a', v: 2 },
        { k: 'c', v: 0 },
      ],
    }
    const { errors } = validator.validate(nilPath, now, old, runtimeCelCostBudget)
    expect(errors.map(({ message }) => message)).toEqual(['list[0].v: Invalid value: 4: failed rule: self >= oldSelf'])
  })
})
