import { expect, it } from 'vitest'
import { addFindings, findingsOf, type RequestScope } from './scope.ts'

it('does not share findings between objects that the same request writes', () => {
  const scope = { name: 'a' } as RequestScope
  addFindings(scope, { withoutManagedFields: true })
  const other: RequestScope = { ...scope, name: 'b' }
  expect([findingsOf(scope), findingsOf(other)]).toEqual([{ withoutManagedFields: true }, {}])
})
