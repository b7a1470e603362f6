import * as v from 'valibot'
import { expect, test } from 'vitest'
import { builtIn } from './built-in.ts'

test('returns the whole schema of a type', () => {
  expect(builtIn('LabelSelector')).toEqual({
    type: 'object',
    'x-kubernetes-map-type': 'atomic',
    properties: {
      matchLabels: { type: 'object', additionalProperties: { type: 'string' } },
      matchExpressions: {
        type: 'array',
        'x-kubernetes-list-type': 'atomic',
        items: {
          type: 'object',
          required: ['key', 'operator'],
          properties: {
            key: { type: 'string' },
            operator: { type: 'string' },
            values: { type: 'array', items: { type: 'string' }, 'x-kubernetes-list-type': 'atomic' },
          },
        },
      },
    },
  })
})

test.each([
  ['JobTemplatSpec', 'unknown type "JobTemplatSpec"; did you mean "JobTemplateSpec"?'],
  ['__proto__', 'use a name from @freshread/client/types'],
  [undefined, 'unknown type undefined'],
])('refuses the name %s', (name, message) => {
  expect(() => builtIn(name as never)).toThrow(message)
})

test('explains how to use another library than zod', () => {
  expect(() => builtIn(v, 'Quantity')).toThrow("use builtIn('Quantity') as metadata")
})
