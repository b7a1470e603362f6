import { expect, it } from 'vitest'
import { addFindings, findingsOf, type RequestScope } from './scope.ts'

it('addFindings on one RequestScope does not affect a copy of the scope for another object', () => {
  const scope = { name: 'a' } as RequestScope
  addFindings(scope, { withoutManagedFields: true })
  const other: RequestScope = { ...scope, name: 'b' }
  expect([findingsOf(scope), findingsOf(other)]).toEqual([{ withoutManagedFields: true }, {}])
})
