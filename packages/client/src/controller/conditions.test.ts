import { expect, it } from 'vitest'
import { type WithConditions, findCondition, isConditionTrue, removeCondition, setCondition } from './conditions.ts'

const at = (seconds: number) => `1970-01-01T00:00:0${seconds}Z`

it.each([
  [{}, false, at(1)],
  [{ message: '' }, false, at(1)],
  [{ lastTransitionTime: at(9) }, false, at(1)],
  [{ reason: 'Other' }, true, at(1)],
  [{ observedGeneration: 2 }, true, at(1)],
  [{ status: 'False' }, true, at(2)],
  [{ status: 'False', lastTransitionTime: at(9) }, true, at(9)],
])('setCondition with %j returns %s and leaves the time at %s', (change, hasChanged, lastTransitionTime) => {
  const object: WithConditions = {}
  for (const type of ['Ready', 'Other']) setCondition(object, { type, status: 'True' }, 1500)
  expect(setCondition(object, { type: 'Ready', status: 'True', ...change }, 2000)).toBe(hasChanged)
  expect(object.status?.conditions).toMatchObject([{ type: 'Ready', lastTransitionTime }, { type: 'Other' }])
})

it('removeCondition removes one type', () => {
  const object = { status: { conditions: ['A', 'B'].map((type) => ({ type, status: 'True' })) } }
  expect([removeCondition(object, 'A'), removeCondition(object, 'A')]).toEqual([true, false])
  expect([findCondition(object, 'A'), isConditionTrue(object, 'B')]).toEqual([undefined, true])
})

it.each([undefined, {}, { status: {} }, { status: { conditions: [{ type: 'A', status: 'False' }] } }])(
  'isConditionTrue is false for %j',
  (object) => expect(isConditionTrue(object, 'A')).toBe(false),
)
