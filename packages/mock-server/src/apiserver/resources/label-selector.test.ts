import { describe, expect, it } from 'vitest'
import { matchesSelector, toLabelSelector, type LabelSelectorFields } from './label-selector.ts'

describe('matchesSelector', () => {
  it.each<[LabelSelectorFields | undefined, boolean]>([
    [{ matchLabels: { app: 'x' } }, true],
    [{ matchLabels: { app: 'y' } }, false],
    [{ matchExpressions: [{ key: 'app', operator: 'In', values: ['x', 'y'] }] }, true],
    [{ matchExpressions: [{ key: 'app', operator: 'NotIn', values: ['x'] }] }, false],
    [{ matchExpressions: [{ key: 'gone', operator: 'NotIn', values: ['x'] }] }, true],
    [{ matchExpressions: [{ key: 'app', operator: 'Exists' }] }, true],
    [{ matchExpressions: [{ key: 'app', operator: 'DoesNotExist' }] }, false],
    [{ matchExpressions: [{ key: 'constructor', operator: 'Exists' }] }, false],
    [{ matchExpressions: [{ key: 'cores', operator: 'Gt', values: ['9'] }] }, true],
    [{ matchExpressions: [{ key: 'cores', operator: 'Lt', values: ['9'] }] }, false],
    [{ matchExpressions: [{ key: 'gone', operator: 'Near' }] }, false],
    [{}, true],
    [undefined, false],
  ])('for the selector %j returns %s', (selector, matches) => {
    expect(matchesSelector(selector, { app: 'x', cores: '10' })).toBe(matches)
  })
})

it('formats a selector with sorted keys and values', () => {
  const matchExpressions = [
    { key: 'c', operator: 'DoesNotExist' },
    { key: 'a', operator: 'NotIn', values: ['y', 'x'] },
  ]
  expect(String(toLabelSelector({ matchLabels: { b: '1' }, matchExpressions }))).toBe('a notin (x,y),b=1,!c')
})
