import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import { allowWarning } from '../../../../../test/setup/warnings.ts'
import { settle } from '../../../test/support/clusters/cluster.ts'
import { FreshReadSession, KubeClient } from '../../index.ts'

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
  ['5', { client: { timeoutMs: 50_000 } }, 40_000],
  ['5', { client: { timeoutMs: 30_000 } }, 30_000],
  ['5', { session: { maxWaitMs: 30_000 } }, 30_000],
  ['5', { session: { maxWaitMs: 600_000 } }, 600_000],
  ['61', {}, 61_000],
  ['60', { client: { timeoutMs: 65_000 } }, 0],
  ['106', {}, 0],
  ['', {}, 55_500],
])("whatever another retry's result, Retry-After %j with %j fails at %d ms", async (seconds, options, at) => {
  for (const names of [['a'], ['lucky', 'a']]) {
    const { clock, failureOf } = setup(refuseWith(seconds), options)
    const failure = names.map(failureOf).at(-1)!
    await clock.step(at + 1000)
    expect(await failure).toMatchObject({ at })
  }
})

it('timeoutMs: Infinity retries a 429 without end', async () => {
  const { clock, failureOf } = setup((_, now) => (now < 3_600_000 ? '30' : undefined), {
    client: { timeoutMs: Infinity },
  })
  const failure = failureOf('a')
  await clock.step(3_600_000)
  expect(await failure).toBeUndefined()
})

it.each([
  ['5', {}, 60_000],
  ['5', { waitForServerMs: 0 }, 30_000],
  ['32', { waitForServerMs: 0 }, 0],
])('a 503 with Retry-After %j and %j is an outage, and fails at %d ms', async (seconds, session, at) => {
  allowWarning('new calls stop waiting')
  const { clock, failureOf } = setup(refuseWith(seconds), { status: 503, session })
  expect(await settle(clock, failureOf('a'))).toEqual({ code: 503, at })
})

it('queued calls outlast a server that accepts one request a second', async () => {
  let freeAt = 0
  const { clock, failureOf } = setup((_, now) => (now < freeAt ? '1' : void (freeAt = now + 1000)))
  const failures = Promise.all(Array.from({ length: 50 }, (_, index) => failureOf(`node-${index}`)))
  expect((await settle(clock, failures)).filter(Boolean)).toEqual([])
})
