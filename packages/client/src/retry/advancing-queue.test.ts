import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import { settle } from '../../test/support/clusters/cluster.ts'
import { FreshReadSession, KubeClient } from '../index.ts'

/** `respond` returns a failure's Retry-After, which may be empty, or `undefined` for a success. */
function setup(
  respond: (name: string, now: number) => string | undefined,
  { session = {}, client = {}, status = 429 } = {},
) {
  const clock = new FakeClock(0)
  const fetch = async (url: string) => {
    const seconds = respond(url.split('/').at(-1)!, clock.now())
    const headers = seconds ? { 'retry-after': seconds } : {}
    return Response.json({}, { status: seconds === undefined ? 200 : status, headers })
  }
  const options = { session: new FreshReadSession({ clock, random: () => 0, ...session }), ...client }
  const nodes = new KubeClient({ baseURL: 'https://cluster.test', fetch, ...options }).resource('v1', 'nodes')
  const failureOf = (name: string) =>
    nodes.get(name).then(
      () => undefined,
      ({ code }) => ({ code, at: clock.now() }),
    )
  return { clock, failureOf }
}

/** The object `lucky` is refused only at first. */
const refuseWith = (seconds: string) => (name: string, now: number) => {
  if (name !== 'lucky') return seconds
  return now === 0 ? '1' : undefined
}

it.each([
  ['5', {}, 105_000],
  ['5', { client: { timeoutMs: Infinity } }, 120_000],
  ['5', { client: { timeoutMs: 50_000 } }, 45_000],
  ['5', { session: { maxWaitMs: 30_000 } }, 30_000],
  ['61', {}, 0],
  ['', {}, 23_500],
])("after another retry's success, Retry-After %j with %j fails at %d ms", async (seconds, options, at) => {
  const { clock, failureOf } = setup(refuseWith(seconds), options)
  void failureOf('lucky')
  expect(await settle(clock, failureOf('a'))).toEqual({ code: 429, at })
})

it.each([
  ['5', 30_000],
  ['32', 0],
])('with waitForServerMs: 0, a 503 with Retry-After %j gets no extra time, and fails at %d ms', async (seconds, at) => {
  const { clock, failureOf } = setup(refuseWith(seconds), { status: 503, session: { waitForServerMs: 0 } })
  void failureOf('lucky')
  expect(await settle(clock, failureOf('a'))).toEqual({ code: 503, at })
})

it('a success before the call adds no time', async () => {
  const { clock, failureOf } = setup(refuseWith('5'))
  void failureOf('lucky')
  await clock.step(2000)
  expect(await settle(clock, failureOf('a'))).toEqual({ code: 429, at: 32_000 })
})

it('queued calls outlast a server that accepts one request a second', async () => {
  let freeAt = 0
  const { clock, failureOf } = setup((_, now) => (now < freeAt ? '1' : void (freeAt = now + 1000)))
  const failures = Promise.all(Array.from({ length: 50 }, (_, index) => failureOf(`node-${index}`)))
  expect((await settle(clock, failures)).filter(Boolean)).toEqual([])
})
