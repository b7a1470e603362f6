import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import { clientFactory } from './clients.ts'
import type { Connection } from './connection.ts'

function setUp(fetch: Connection['fetch']) {
  const clock = new FakeClock()
  const create = clientFactory({ baseURL: 'https://cluster.test', fetch, clock }, clock, new AbortController().signal)
  return { clock, kube: create('test') }
}

it('starts no timer for a request, so that a test can step the clock past one in flight', async () => {
  const response = Promise.withResolvers<Response>()
  const { clock, kube } = setUp(() => response.promise)
  const read = kube.resource('v1', 'nodes').get('a')
  await clock.step(3_600_000)
  response.resolve(Response.json({ kind: 'Node' }))
  expect(await read).toEqual({ kind: 'Node' })
})

it("leaves an unavailable server to the component's work queue", async () => {
  const { clock, kube } = setUp(async () => new Response('', { status: 503 }))
  let error: unknown
  kube.kind('v1', 'Node').catch((thrown: unknown) => (error = thrown))
  await clock.step(5000)
  expect(error).toMatchObject({ code: 503 })
})
