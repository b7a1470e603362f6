import { expect, it } from 'vitest'
import { rememberAbort, triesOf } from './history.ts'

const tries = [{ resourceVersion: '1', status: 429, outcome: 'throttled', waitedMs: 1000 }]

it('joins the attempts of the calls that one reason aborts', () => {
  const reason = new Error('aborted')
  rememberAbort(reason, tries)
  rememberAbort(reason, tries)
  expect(triesOf(reason)).toEqual([...tries, ...tries])
})

it.each([null, 'aborted', 0])('accepts the abort reason %j, which has no history', (reason) => {
  rememberAbort(reason, tries)
  expect(triesOf(reason)).toBeUndefined()
})
