import { describe, expect, it } from 'vitest'
import type { JsonSchemaProps } from '../types.ts'
import { ExpressionCache, type CompiledText, type Expression } from './expression-cache.ts'
import { schemaDeclType } from './schema-type.ts'

const integer: JsonSchemaProps = { type: 'integer' }
const string = (maxLength: number): JsonSchemaProps => ({ type: 'string', maxLength })
const list = (items: JsonSchemaProps, maxItems = 5): JsonSchemaProps => ({ type: 'array', items, maxItems })
const map = (additionalProperties: JsonSchemaProps): JsonSchemaProps => ({ type: 'object', additionalProperties })
const object = (properties: Record<string, JsonSchemaProps>): JsonSchemaProps => ({ type: 'object', properties })

function compile(
  cache: ExpressionCache,
  schema: JsonSchemaProps,
  text: string,
  options: Partial<Expression> = {},
): CompiledText {
  return cache.compilerFor(schemaDeclType(schema, false)!)({
    text,
    minor: 36,
    optionalOldSelf: false,
    ...options,
  })
}

describe('ExpressionCache', () => {
  it('reuses the result for an equal type', () => {
    const cache = new ExpressionCache(1000)
    const first = compile(cache, object({ a: integer }), 'self.a > 0')
    expect(compile(cache, object({ a: integer }), 'self.a > 0')).toBe(first)
  })

  it.each([
    ['type', 'self + 1 > 0', integer, { type: 'number' }],
    ['field name', 'has(self.a)', object({ a: integer }), object({ b: integer })],
    ['nested type', 'self[0].a + 1 > 0', list(object({ a: integer })), list(object({ a: { type: 'number' } }))],
  ])('checks an expression again for another %s', (_, text, valid, invalid) => {
    const cache = new ExpressionCache(1000)
    expect(compile(cache, valid, text).issues).toBeUndefined()
    expect(compile(cache, invalid, text).issues).toContain('ERROR')
  })

  it.each([
    ['list', 'self.all(x, x > 0)', list(integer, 5), list(integer, 500)],
    ['field', 'self.a.contains("x")', object({ a: string(5) }), object({ a: string(500) })],
    ['item', 'self.all(x, x.contains("x"))', list(string(5)), list(string(500))],
    ['map value', 'self["a"].contains("x")', map(string(5)), map(string(500))],
  ])('estimates the cost again for a longer %s', (_, text, short, long) => {
    const cache = new ExpressionCache(1000)
    const { maxCost } = compile(cache, short, text)
    expect(compile(cache, long, text).maxCost).toBeGreaterThan(maxCost!)
  })

  it.each([
    [{ minor: 37 }, 'self.includes(1)'],
    [{ optionalOldSelf: true }, 'oldSelf.hasValue()'],
  ])('checks an expression again without %j', (options, text) => {
    const cache = new ExpressionCache(1000)
    expect(compile(cache, list(integer), text, options).issues).toBeUndefined()
    expect(compile(cache, list(integer), text).issues).toContain('ERROR')
  })

  it('forgets old results after many expressions', () => {
    const cache = new ExpressionCache(1000)
    const first = compile(cache, integer, 'true')
    for (let i = 0; i < 100; i++) compile(cache, integer, `self > ${i}`)
    expect(compile(cache, integer, 'true')).not.toBe(first)
  })

  it.each([
    ['an expression', integer, `"${'a'.repeat(1000)}" != ""`],
    ['a type', object({ ['a'.repeat(1000)]: integer }), 'true'],
  ])('compiles %s that exceeds the bound, but does not keep it', (_, schema, text) => {
    const cache = new ExpressionCache(1000)
    const first = compile(cache, schema, text)
    expect(first.program!.evaluate(new Map(), Infinity).value).toBe(true)
    expect(compile(cache, schema, text)).not.toBe(first)
  })

  it('caches again after it was cleared', () => {
    const cache = new ExpressionCache(1000)
    compile(cache, integer, `"${'a'.repeat(1000)}" != ""`)
    const first = compile(cache, integer, 'true')
    expect(compile(cache, integer, 'true')).toBe(first)
  })
})
