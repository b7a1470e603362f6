import { expect, it } from 'vitest'
import { attributesOf, keepFields } from '../../facts/attributes.ts'
import { type Selectors, createFact } from '../../facts/facts.ts'
import { factsForToken } from '../../session/token/token-facts.ts'
import { Selector, selectedFields } from './selector.ts'

const subject = { namespace: 'n', name: 'a' }
const metadata = { labels: { app: 'web', size: '3' } }
const object = { apiVersion: 'v1', metadata, reason: 'a,b=c', spec: { nodeName: 'n1', replicas: 2 } }

/** The prediction from a response, and from a token. */
function predict(selectors: Selectors, apiVersion = 'v1') {
  keepFields('selector-tests', selectedFields(selectors))
  const fact = createFact(subject, { kind: 'object', version: '1', attributes: attributesOf(object, 'selector-tests') })
  const selector = Selector.parse(apiVersion, selectors)
  return [fact, factsForToken([fact])[0] as typeof fact].map((each) => selector.matches(each, each.state.attributes))
}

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
])('evaluates the field selector %s as %s', (fieldSelector, expected) => {
  expect(predict({ fieldSelector })).toEqual([expected, expected])
})

it.each([
  ['app=web', true, true],
  ['app in (db,cache)', false, false],
  ['app!=web', false, false],
  ['!tier,app', true, true],
  ['size>2', true, undefined],
  ['a=b c', undefined, undefined],
])("evaluates the label selector %s as %s, and as %s for a token's labels", (labelSelector, ...expected) => {
  expect(predict({ labelSelector })).toEqual(expected)
})

it('does not read fields from another API version, or assume labels that a response omits', () => {
  expect(predict({ fieldSelector: 'spec.nodeName=n1' }, 'v2')).toEqual([undefined, undefined])
  expect(Selector.parse('v1', { labelSelector: '!app' }).matches(subject)).toBeUndefined()
})

it('without() removes the terms that the other selector already requires', () => {
  const narrow = Selector.parse('v1', { labelSelector: 'app=web, tier=a', fieldSelector: 'source=x' })
  const wide = Selector.parse('v1', { labelSelector: 'app=web', fieldSelector: 'source=x' })
  expect([wide.without(narrow).isEmpty, narrow.without(wide).matches(subject, { tier: 'a' })]).toEqual([true, true])
})
