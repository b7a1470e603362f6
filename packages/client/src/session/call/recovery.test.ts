import { expect, it } from 'vitest'
import { LIST, OBJECT, setup, write } from '../../../test/support/stubs/scripted-session.ts'
import { type Scripted, configMap } from '../../../test/support/stubs/scripted.ts'

const OK = configMap('a', '7')
const BAD_GATEWAY = { status: 502, body: '<html>' }
const ABSENT = { status: 404, body: { kind: 'Status', details: { name: 'freshread-probe' } } }

/** A session. `sent` has the last path segment of each request. */
function start(script: Scripted[]) {
  const sent: string[] = []
  const recorded = script.map((response) => (url: URL) => {
    sent.push(url.pathname.split('/').at(-1)!)
    return response
  })
  return { ...setup(recorded), sent }
}

it("waits for a probe's Retry-After before the next probe", async () => {
  const unavailable = { status: 503, headers: { 'retry-after': '7' } }
  const { fetch, clock, sent, times } = start([BAD_GATEWAY, unavailable, ABSENT, OK])
  await fetch(LIST, write)
  await Promise.all([fetch(LIST, write), clock.step(10_000)])
  expect(sent).toEqual(['configmaps', 'freshread-probe', 'freshread-probe', 'configmaps'])
  expect(times()[2]! - times()[1]!).toBeGreaterThanOrEqual(7000)
})

it.each([
  ['names its object', { kind: 'Status', details: { name: 'a' } }, ['configmaps']],
  ["may be a gateway's", 'default backend - 404', ['freshread-probe', 'configmaps']],
])('accepts only a 404 from storage as proof of recovery: one that %s', async (_, body, expected) => {
  const { fetch, clock, sent } = start([BAD_GATEWAY, { status: 404, body }, OK])
  await fetch(LIST, write)
  await fetch(OBJECT)
  await Promise.all([fetch(LIST, write), clock.step(1000)])
  expect(sent.slice(2)).toEqual(expected)
})

it('still probes after the success of a request that was sent before the failure', async () => {
  const { fetch, clock, sent } = start([{ ...OK, after: 100 }, BAD_GATEWAY, ABSENT, OK])
  const earlier = fetch(OBJECT)
  await clock.step(50)
  await fetch(LIST, write)
  await Promise.all([earlier, clock.step(50)])
  await Promise.all([fetch(LIST, write), clock.step(1000)])
  expect(sent).toEqual(['a', 'configmaps', 'freshread-probe', 'configmaps'])
})

it('returns a 200 without metadata, but still probes after it', async () => {
  const { fetch, clock, sent } = start([BAD_GATEWAY, { body: { maintenance: true } }, ABSENT, OK])
  await fetch(LIST, write)
  expect(await (await fetch(OBJECT)).json()).toEqual({ maintenance: true })
  await Promise.all([fetch(LIST, write), clock.step(1000)])
  expect(sent.slice(2)).toEqual(['freshread-probe', 'configmaps'])
})
