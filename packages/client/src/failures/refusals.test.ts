import { expect, it } from 'vitest'
import { LIST, after, setup, write } from '../../test/support/stubs/scripted-session.ts'
import { mayHaveBeenApplied } from '../index.ts'

it.each([
  [503, false],
  [502, true],
])('after a %i that mentions a shutdown, mayHaveBeenApplied is %s', async (status, expected) => {
  const { fetch, clock } = setup([{ status, body: { kind: 'Status', message: 'apiserver is shutting down' } }], {
    warn() {},
  })
  expect(mayHaveBeenApplied(await after(clock, 60_000, fetch(LIST, write)))).toBe(expected)
})

it.each([
  ['repeats a collection delete', '', 2],
  ['does not repeat a collection delete with a limit', '?limit=2', 1],
])('%s after a webhook has stopped it with a 429', async (_, query, attempts) => {
  const body = { kind: 'Status', message: 'admission webhook "a.example.com" denied the request: slow down' }
  const { fetch, clock, queries } = setup([{ status: 429, headers: { 'retry-after': '1' }, body }, { body: {} }])
  await after(clock, 60_000, fetch(LIST + query, { method: 'DELETE' }))
  expect(queries()).toHaveLength(attempts)
})
