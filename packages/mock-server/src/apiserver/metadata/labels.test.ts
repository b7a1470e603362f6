import { describe, expect, it } from 'vitest'
import { validateLabelSelector, validateLabels } from './labels.ts'

describe('validateLabelSelector', () => {
  it('reports invalid matchExpressions', () => {
    const selector = {
      matchExpressions: [
        { key: 'a', operator: 'In' },
        { key: 'b', operator: 'Exists', values: ['c'] },
        { key: 'c', operator: 'Near' },
      ],
    }
    expect(validateLabelSelector('spec.selector', selector).map(({ field, body }) => `${field}: ${body}`)).toEqual([
      "spec.selector.matchExpressions[0].values: Required value: must be specified when `operator` is 'In' or 'NotIn'",
      "spec.selector.matchExpressions[1].values: Forbidden: may not be specified when `operator` is 'Exists' or 'DoesNotExist'",
      'spec.selector.matchExpressions[2].operator: Invalid value: "Near": not a valid selector operator',
    ])
  })
})

describe('validateLabels', () => {
  it('rejects invalid keys and values', () => {
    expect(validateLabels('metadata.labels', { 'example.com/a': 'b', ok: '' })).toEqual([])
    expect(validateLabels('metadata.labels', { 'a b': 'c', d: 'not ok!' })).toHaveLength(2)
  })
})
