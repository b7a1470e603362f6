import * as fc from 'fast-check'
import { afterAll, expect, it } from 'vitest'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import { matchSelector } from './selectors.ts'

const server = startTableServer()
afterAll(() => server.close())

it('matchSelector joins labels and expressions', () => {
  const matchExpressions = [
    { key: 'tier', operator: 'NotIn', values: ['b', 'a'] },
    { key: 'canary', operator: 'DoesNotExist' },
  ]
  expect(matchSelector({ matchLabels: { app: 'web' }, matchExpressions })).toBe('app=web,tier notin (a,b),!canary')
})

it.each([
  undefined,
  null,
  'app=web',
  [],
  Promise.resolve({}),
  { app: 'web' },
  { app: undefined },
  { matchLabels: new Map([['app', 'web']]) },
  { matchLabels: { app: undefined } },
  { matchExpressions: {} },
  { matchExpressions: [null] },
  { matchExpressions: [{ key: '!a', operator: 'Exists' }] },
  { matchExpressions: [{ key: 'a', operator: 'Exists', values: ['b'] }] },
  { matchExpressions: [{ key: 'a', operator: 'Gt', values: ['1'] }] },
  { matchExpressions: [{ key: 'a', operator: 'In', values: [] }] },
  { matchExpressions: [{ key: 'a', operator: 'In', values: 'bc' }] },
  { matchExpressions: [{ key: 'a', operator: 'In', values: ['b,c'] }] },
])('matchSelector refuses %j', (selector) => {
  expect(() => matchSelector(selector as never)).toThrow(/^(matchSelector: |Invalid label)/)
})

it('the server selects exactly the objects that the selector describes', async () => {
  const kube = server.client()
  await kube.resource('v1', 'namespaces').create({ metadata: { name: 'selected' } })
  const maps = kube.resource('v1', 'configmaps', { namespace: 'selected' })
  const [keys, values] = [
    ['in', 'a.b/c'],
    ['', 'notin', 'x'],
  ]
  const labelSets: Record<string, string | undefined>[] = [undefined, ...values].flatMap((first) =>
    [undefined, ...values].map((second) => ({ in: first, 'a.b/c': second })),
  )
  for (const [index, labels] of labelSets.entries())
    await maps.create({ metadata: { name: `m${index}`, labels } } as never)

  const [key, value] = [fc.constantFrom(...keys), fc.constantFrom(...values)]
  const expression = fc.oneof(
    fc.record({ key, operator: fc.constantFrom('In', 'NotIn'), values: fc.array(value, { minLength: 1 }) }),
    fc.record({ key, operator: fc.constantFrom('Exists', 'DoesNotExist'), values: fc.constant<string[]>([]) }),
  )
  const selectors = fc.record({
    matchLabels: fc.dictionary(key, value, { maxKeys: 1 }),
    matchExpressions: fc.array(expression, { maxLength: 2 }),
  })
  await fc.assert(
    fc.property(selectors, async (selector) => {
      const isSelected = (labels: (typeof labelSets)[number]) =>
        Object.entries(selector.matchLabels).every(([name, wanted]) => labels[name] === wanted) &&
        selector.matchExpressions.every((term) => {
          const has = term.values.length > 0 ? term.values.includes(labels[term.key]!) : labels[term.key] !== undefined
          return has === ['In', 'Exists'].includes(term.operator)
        })
      const { items } = await maps.list({ labelSelector: matchSelector(selector) }).all()
      const expected = labelSets.flatMap((labels, index) => (isSelected(labels) ? `m${index}` : []))
      expect(new Set(items.map(({ metadata }) => metadata?.name))).toEqual(new Set(expected))
    }),
  )
})
