import { expect, it } from 'vitest'
import { Selector } from './selector.ts'
import { objectRef } from './store.ts'

const object = { apiVersion: 'v1', reason: 'a,b=c', spec: { nodeName: 'n1', replicas: 2 } }

it.each([
  ['metadata.name=a,metadata.namespace==n', true],
  ['spec.nodeName!=n1', false],
  ['spec.replicas=2', true],
  ['status.phase=', true],
  ['reason=a\\,b\\=c', true],
  ['spec.unschedulable=false', undefined],
  ['spec.priority=0', undefined],
  ['spec.replicas=0', false],
  ['spec=x', undefined],
  ['no operator', undefined],
  ['status.successful=1', undefined],
  ['status.successful=1,spec.nodeName=n2', false],
])('predicts %s as %s', (fieldSelector, expected) => {
  expect(new Selector('v1', { fieldSelector }).matches(objectRef('a', 'n'), {}, object)).toBe(expected)
})

it('does not read fields from another API version, or assume labels that a response omits', () => {
  expect(new Selector('v2', { fieldSelector: 'spec.nodeName=n1' }).matches(objectRef('a'), {}, object)).toBeUndefined()
  expect(new Selector('v1', { labelSelector: '!app' }).matches(objectRef('a'))).toBeUndefined()
})

it.each([
  [{}, true, true],
  [{ labelSelector: 'a=b c' }, false, undefined],
  [{ fieldSelector: 'spec.nodeName=n1' }, false, undefined],
])('%j is empty: %s, and predicts %s from labels alone', (selection, isEmpty, match) => {
  const selector = new Selector('v1', selection)
  expect([selector.isEmpty, selector.matches(objectRef('a'), {})]).toEqual([isEmpty, match])
})
