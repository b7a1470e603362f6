import { expect, it } from 'vitest'
import {
  type WithConditions,
  findCondition,
  isConditionTrue,
  nextCondition,
  removeCondition,
  setCondition,
} from './conditions.ts'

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

it.each([
  {},
  { message: undefined },
  { message: '' },
  { observedGeneration: 0 },
  { observedGeneration: undefined },
  { lastTransitionTime: null },
  { lastTransitionTime: '1970-01-01T02:00:01.999+02:00' },
])('a condition with %o has the form of metav1.Condition, and is unchanged after a round trip', (fields) => {
  const required = { type: 'Ready', status: 'False', reason: 'Pending' }
  const condition = { ...required, ...fields }
  const expected = { ...required, message: '', lastTransitionTime: at(1) }
  const object: WithConditions = { status: { conditions: null } }
  setCondition(object, condition, 1500)
  expect(object.status?.conditions).toStrictEqual([expected])
  const stored = JSON.parse(JSON.stringify(object)) as WithConditions
  expect(nextCondition(stored, condition, 9000)).toStrictEqual(expected)
  expect(setCondition(stored, condition, 9000)).toBe(false)
})

it('nextCondition adds no message to a condition without a reason', () => {
  const condition = { type: 'Ready', status: 'True' }
  expect(nextCondition({}, condition, 1000)).toStrictEqual({ ...condition, lastTransitionTime: at(1) })
})

it('nextCondition keeps further fields, and leaves an invalid time for the server to reject', () => {
  const condition = {
    type: 'A',
    status: 'True',
    message: 'm',
    observedGeneration: 2,
    severity: 'Info',
    lastTransitionTime: 'soon',
  }
  expect(nextCondition({}, condition)).toStrictEqual(condition)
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
