import { expect, it } from 'vitest'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { labelRequirements } from '../../api/values/label-selector.ts'
import { Catalog, MAX_LABEL_INDEXES } from './catalog.ts'

/** 2,000 objects in 20 namespaces. Each app has ten objects in every namespace. */
function setUp() {
  const counter = { labelReads: 0 }
  const objects = new Map<string, KubeObject>()
  for (let index = 0; index < 2000; index++) {
    const labels = { app: `app${Math.floor(index / 200)}`, tier: 'web' }
    const metadata = {
      namespace: `ns${index % 20}`,
      name: `pod${index}`,
      get labels() {
        counter.labelReads++
        return labels
      },
    }
    objects.set(`${metadata.namespace}/${metadata.name}`, { metadata })
  }
  const catalog = new Catalog(objects)
  const select = (namespace: string, selector: string) => catalog.candidates(namespace, labelRequirements(selector))
  return { counter, objects, catalog, select }
}

it.each([
  ['ns1', '', 100],
  ['ns1', 'app=app3', 10],
  ['ns1', 'tier=web,app==app3', 10],
  ['ns1', 'app in (app3,app4,app3)', 20],
  ['', 'app=app3', 200],
  ['ns1', 'app=other', 0],
])('finds only the matches in "%s" for "%s", without a scan after a change', (namespace, selector, count) => {
  const { counter, objects, catalog, select } = setUp()
  select(namespace, selector)
  counter.labelReads = 0
  catalog.update('ns0/pod0', objects.get('ns0/pod0'), objects.get('ns0/pod0'))
  expect(select(namespace, selector)).toHaveLength(count)
  expect(counter.labelReads).toBeLessThan(5)
})

it('keeps only the most recently used label indexes', () => {
  const { counter, select } = setUp()
  const isIndexed = (selector: string): boolean => {
    counter.labelReads = 0
    select('', selector)
    return counter.labelReads === 0
  }
  const others = Array.from({ length: MAX_LABEL_INDEXES * 2 }, (_, index) => `label${index}=x`)
  select('', 'tier=web')
  for (const selector of others) select('', `app=app1,${selector}`)
  expect([isIndexed('app=app2'), isIndexed('tier=web')]).toEqual([true, false])
  expect([isIndexed(others.join()), isIndexed(others.join())]).toEqual([false, true])
})
