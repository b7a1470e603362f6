import { FakeClock } from '@freshread/core/testing'
import { expect, onTestFinished, test } from 'vitest'
import { send } from '../../../test/requests.ts'
import { createKubeServer, type KubeServer } from '../../server/kube-server.ts'
import type { EntryDetails } from './details.ts'
import { reported } from './entry.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'

function start(): { server: KubeServer; clock: FakeClock; details: () => EntryDetails[] } {
  const clock = new FakeClock()
  const server = createKubeServer({ clock })
  onTestFinished(() => server.close())
  return { server, clock, details: () => server.journal.entries().map((entry) => reported(entry).details) }
}

test("a cache's version is reported only while the cache is held back", async () => {
  const { server, details } = start()
  await send(server, 'POST', MAPS, { metadata: { name: 'a' } })
  await server.fetch(MAPS)
  const { revision } = await server.control.state()
  server.control.lag(1000)
  await send(server, 'POST', MAPS, { metadata: { name: 'b' } })
  await server.fetch(`${MAPS}?resourceVersion=0`)
  expect(details().slice(1)).toMatchObject([
    { after: { storage: revision, cache: undefined } },
    { before: { storage: revision, cache: undefined } },
    { after: { storage: revision + 1, cache: revision } },
  ])
})

test.each([
  [0, undefined],
  [1500, undefined],
  [2000, 1],
  [3000, 1],
  [4001, undefined],
])('a copy that comes %i ms after Retry-After: 2 is a retry of request %s', async (ms, retryOf) => {
  const { server, clock, details } = start()
  server.control.failNext({ status: 429, retryAfterSeconds: 2 })
  await server.fetch(MAPS)
  await clock.step(ms)
  await server.fetch(MAPS)
  expect(details()[0]).toMatchObject({ isInjected: true, retryAfter: '2' })
  expect(details()[1]!.retryOf).toBe(retryOf)
})

test.each([
  ['nothing', '', {}, 1],
  ['its query', '?dryRun=All', {}, undefined],
  ['its body', '', { body: '{"metadata":{"name":"b"}}' }, undefined],
  ['its client', '', { headers: { 'user-agent': 'other' } }, undefined],
])('a write that differs in %s is linked accordingly', async (_, query, changes, retryOf) => {
  const { server, clock, details } = start()
  const init = { method: 'POST', body: '{"metadata":{"name":"a"}}' }
  server.control.failNext({ status: 429, retryAfterSeconds: 1 })
  await server.fetch(MAPS, init)
  await clock.step(1000)
  await server.fetch(MAPS + query, { ...init, ...changes })
  expect(details()[1]!.retryOf).toBe(retryOf)
})

test('a request that could be the retry of several others is linked to none', async () => {
  const { server, clock, details } = start()
  server.control.failNext({ status: 429, retryAfterSeconds: 1, times: 2 })
  await Promise.all([server.fetch(MAPS), server.fetch(MAPS)])
  await clock.step(1000)
  await Promise.all([server.fetch(MAPS), server.fetch(MAPS)])
  expect(details().filter(({ retryOf }) => retryOf !== undefined)).toEqual([])
})
