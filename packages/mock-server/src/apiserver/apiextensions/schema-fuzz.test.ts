import type { KubeObject } from '@freshread/core'
import { copyJSON } from '@freshread/core/apiserver'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { jsonValue } from '../../../../../test/support/json-value.ts'
import { widgetDefinition } from '../../../../../test/support/widgets.ts'
import { setDefinitionDefaults } from './definition-strategy.ts'
import { validateDefinition } from './definition/validate.ts'
import { customResourceStrategy } from './strategy.ts'
import type { CustomResourceDefinition, JsonSchemaProps } from './types.ts'
import type { Strategy, StrategyContext } from '../resources/strategy.ts'

const name = fc.constantFrom('a', 'b', 'c', 'if', 'x-y', '__proto__', 'constructor', 'metadata')
const small = fc.integer({ min: -1, max: 5 })

const leafKeywords = {
  type: fc.constantFrom('object', 'array', 'string', 'integer', 'number', 'boolean', 'odd'),
  format: fc.constantFrom('date', 'byte', 'int32', 'ipv4', 'odd'),
  nullable: fc.boolean(),
  default: jsonValue({ maxDepth: 2 }),
  enum: fc.array(jsonValue({ maxDepth: 1 }), { maxLength: 2 }),
  minimum: small,
  maximum: small,
  minLength: small,
  maxLength: small,
  pattern: fc.constantFrom('^a+$', '(', '[a-z]{2,3}'),
  minItems: small,
  maxItems: small,
  required: fc.array(name, { maxLength: 2 }),
  'x-kubernetes-int-or-string': fc.boolean(),
  'x-kubernetes-preserve-unknown-fields': fc.boolean(),
  'x-kubernetes-embedded-resource': fc.boolean(),
  'x-kubernetes-list-type': fc.constantFrom('set', 'map', 'atomic'),
  'x-kubernetes-list-map-keys': fc.array(name, { maxLength: 2 }),
  'x-kubernetes-validations': fc.array(
    fc.record({
      rule: fc.constantFrom(
        'self == self',
        'self.a',
        'has(self.a)',
        'self.size() > 1',
        'self >= oldSelf',
        'self.all(x, x == x)',
      ),
    }),
    { maxLength: 1 },
  ),
}

/** Arbitrary schemas with any combination of keywords, nested up to `depth` levels. */
function schemas(depth: number): fc.Arbitrary<JsonSchemaProps> {
  if (depth === 0) return fc.record(leafKeywords, { requiredKeys: [] }) as fc.Arbitrary<JsonSchemaProps>
  const below = schemas(depth - 1)
  const keywords = {
    ...leafKeywords,
    items: below,
    properties: fc.dictionary(name, below, { maxKeys: 2 }),
    additionalProperties: fc.oneof(fc.boolean(), below),
    anyOf: fc.array(below, { maxLength: 2 }),
    allOf: fc.array(below, { maxLength: 2 }),
    not: below,
  }
  return fc.record(keywords, { requiredKeys: [] }) as fc.Arbitrary<JsonSchemaProps>
}
const schema = schemas(2)

const fields = fc.dictionary(name, jsonValue({ maxDepth: 3 }), { maxKeys: 4 })

function definition(root: JsonSchemaProps): CustomResourceDefinition {
  const crd = widgetDefinition({ ...root, type: 'object' }) as CustomResourceDefinition
  setDefinitionDefaults(crd)
  return crd
}

/** Returns a coerced Widget with the given fields, or `undefined` if coercion rejects malformed metadata. */
function coerced({ coerce }: Strategy, given: object): KubeObject | undefined {
  const object = {
    ...copyJSON(given),
    apiVersion: 'example.com/v1',
    kind: 'Widget',
    metadata: { name: 'x' },
  } as KubeObject
  try {
    coerce!(object)
    return object
  } catch {
    return undefined
  }
}

it('never crashes on a random schema or object', async () => {
  await fc.assert(
    fc.property(schema, fields, (root, given) => {
      const crd = definition(root)
      validateDefinition(crd)
      const strategy = customResourceStrategy(crd, 'v1')
      const object = coerced(strategy, given)
      if (object === undefined) return
      strategy.setDefaults!(object)
      strategy.validate!(object, {} as StrategyContext)
      const context = { subresource: '', warn: () => undefined } as Partial<StrategyContext> as StrategyContext
      expect(strategy.validateUpdate!(object, copyJSON(object), context)).toBeInstanceOf(Array)
    }),
    { numRuns: 150 },
  )
})

it('prunes and applies defaults idempotently', async () => {
  await fc.assert(
    fc.property(schema, fields, (root, given) => {
      const crd = definition(root)
      if (validateDefinition(crd).length > 0) return
      const strategy = customResourceStrategy(crd, 'v1')
      const object = coerced(strategy, given)
      if (object === undefined) return
      strategy.setDefaults!(object)
      const once = copyJSON(object)
      expect(strategy.coerce!(object)).toEqual([])
      strategy.setDefaults!(object)
      expect(object).toEqual(once)
    }),
    { numRuns: 100 },
  )
})
