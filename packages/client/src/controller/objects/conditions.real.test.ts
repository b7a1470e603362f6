import { afterAll, expect, it } from 'vitest'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import { nextCondition, setCondition } from './conditions.ts'

const server = startTableServer()
const budgets = server.client().resource('policy/v1', 'poddisruptionbudgets', { namespace: 'default' })
afterAll(() => server.close())

const create = () => budgets.create({ metadata: { generateName: 'condition-' }, spec: { minAvailable: 1 } })
const failed = (message: string) => ({ type: 'Ready', status: 'False', reason: 'Failed', message })
const CUT = ['Failed 💥'.slice(0, -1), '💥 failed'.slice(1)]

it.each(CUT)('setCondition reports no change once the server has stored %j', async (message) => {
  const budget = await create()
  expect(setCondition(budget, failed(message))).toBe(true)
  expect(setCondition(budget, failed(message))).toBe(false)
  const stored = await budgets.status.update(budget)
  expect(stored.status?.conditions?.[0]?.message).toContain('\ufffd')
  expect(setCondition(stored, failed(message))).toBe(false)
  expect(setCondition(stored, failed(`${message}.`))).toBe(true)
})

it.each(CUT)('the result of nextCondition for %j can be applied', async (message) => {
  const budget = await create()
  const status = { conditions: [nextCondition(budget, failed(message))] }
  const stored = await budgets.status.apply(
    { metadata: { name: budget.metadata!.name! }, status },
    { fieldManager: 'test' },
  )
  expect(stored.status?.conditions).toEqual(status.conditions)
})
