import { expect, it } from 'vitest'
import { BASE, after, setup, write } from '../../../../test/support/stubs/scripted-session.ts'

it.each([
  ['repeats a dry run', 'services', 3],
  ["does not repeat a POST with dryRun to a Service's proxy", 'services/a/proxy/orders', 1],
  ["does not repeat a POST with dryRun to a pod's proxy", 'pods/a/proxy/orders', 1],
])('%s after a lost connection', async (_, path, attempts) => {
  const { fetch, clock, queries } = setup([{ broken: true }, { broken: true }, { body: {} }])
  await after(clock, 60_000, Promise.allSettled([fetch(`${BASE}/api/v1/namespaces/default/${path}?dryRun=All`, write)]))
  expect(queries()).toHaveLength(attempts)
})
