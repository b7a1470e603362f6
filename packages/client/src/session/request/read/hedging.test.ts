import { expect, it } from 'vitest'
import { LIST, OBJECT, after, setup, write } from '../../../../test/support/stubs/scripted-session.ts'
import { NOT_YET, type Scripted, configMap } from '../../../../test/support/stubs/scripted.ts'
import { wrapFetch } from '../../../adapters/fetch/fetch.ts'
import { withDeadline } from '../../../lib/deadline.ts'

const OK = configMap('a', '7')
const headers = { 'retry-after': '3' }
const body = { kind: 'Status', details: { retryAfterSeconds: 3 } }

// The consistent attempt starts at 800 ms, and fails at 1,000 ms. The pinned one fails before that, or during the delay.
it.each<[string, Scripted, number]>([
  ['a 502', { status: 502, headers }, 3900],
  ['a 500', { status: 500, headers }, 3900],
  ['a 408', { status: 408, headers }, 3900],
  ["a gateway's 504", { status: 504, headers }, 3900],
  ["the Status of the server's own 504", { status: 504, body }, 3900],
  ['the Status of a 429', { status: 429, body }, 3900],
  ['the Status of a 503, during the delay', { status: 503, body, after: 1100 }, 4100],
  ["the server's plain-text 429", { status: 429, body: 'Too many requests, please try again later.\n' }, 1250],
  ['a 400, which is never retried', { status: 400, headers }, 1250],
  ["the cache's 504", { ...NOT_YET, after: 900 }, 1250],
  ["the cache's 504 in protobuf", { status: 504, headers: { ...headers, 'audit-id': '1' } }, 1250],
])("a hedged read's retry follows the rule for %s", async (_, pinned, retriedAt) => {
  const { fetch, clock, times } = setup([OK, { after: 900, ...pinned }, { status: 502, after: 200 }, OK])
  await fetch(LIST, write)
  const read = withDeadline(clock, { timeoutMs: 7000 }, (signal) => fetch(OBJECT, { signal: signal! }))
  await after(clock, 5000, read)
  expect(times().slice(1)).toEqual([0, 800, retriedAt])
})

it("a hedged read fails without waiting for the body of its pinned attempt's error", async () => {
  const { fetch, clock, session } = setup([OK])
  await fetch(LIST, write)
  const endless = wrapFetch(async (url) => {
    if (!String(url).includes('resourceVersion')) return new Response('', { status: 500 })
    await new Promise<void>((resolve) => clock.setTimeout(resolve, 900))
    return new Response(new ReadableStream(), { status: 502 })
  }, session)
  const read = withDeadline(clock, { timeoutMs: 7000 }, (signal) => endless(OBJECT, { signal: signal! }))
  expect((await after(clock, 1300, read)).status).toBe(500)
})
