import { expect, it } from 'vitest'
import { NOT_YET, type Scripted, configMap, configMapList } from '../../../test/support/stubs/scripted.ts'
import { LIST, OBJECT, setup } from '../../../test/support/stubs/scripted-session.ts'
import type { SessionOptions } from '../options.ts'

const patch = { method: 'PATCH', body: '{}' }
const SLOW: Scripted = { ...configMap('a', '7'), after: 1000 }

function start(script: Scripted[], options: SessionOptions = {}) {
  const started = setup(script, { share: false, ...options })
  const waits: object[] = []
  started.session.on('wait', ({ reason, delayMs, queue }) => waits.push({ reason, delayMs, queue }))
  return { ...started, waits }
}

it.each([
  ['order', OBJECT, {}],
  ['limit', `${LIST}/b`, { maxConcurrentWrites: 1 }],
])('a write in the queue %s emits one wait event, and counts its time', async (queue, url, options) => {
  const { fetch, clock, session, waits } = start([SLOW], options)
  await Promise.all([fetch(OBJECT, patch), fetch(url, patch), clock.step(5000)])
  expect(waits).toEqual([{ reason: 'throttled', delayMs: 0, queue }])
  expect(session.stats().waitedMs).toBe(1000)
})

it('a write that is held after a 502 names the queue outage, and the retry before it names none', async () => {
  const { fetch, clock, waits } = start([{ status: 502 }, configMap('a', '7')])
  const read = fetch(OBJECT)
  await clock.step(100)
  await Promise.all([read, fetch(OBJECT, patch), clock.step(5000)])
  expect(waits).toEqual([
    { reason: 'unavailable', delayMs: 250, queue: undefined },
    { reason: 'unavailable', delayMs: 0, queue: 'outage' },
  ])
})

it("a list behind another list's 504 names the queue list", async () => {
  const { fetch, clock, waits } = start([configMap('a', '7'), NOT_YET, NOT_YET, configMapList('7')])
  const list = () => fetch(`${LIST}?resourceVersion=0`)
  await fetch(OBJECT, patch)
  const first = list()
  await clock.step(4500)
  await Promise.all([first, list(), list(), clock.step(20_000)])
  expect(waits).toContainEqual({ reason: 'behind', delayMs: 0, queue: 'list' })
})

it.each([
  [{}, 'timeoutMs', 105_000],
  [{ maxWaitMs: 45_000 }, 'maxWaitMs', 45_000],
])('with %o, the error of a write behind a hung one names %s and %i ms', async (options, name, limitMs) => {
  const { fetch, clock } = start([{ ...SLOW, after: 110_000 }], options)
  const [, error] = await Promise.all([fetch(OBJECT, patch), fetch(OBJECT, patch).catch(String), clock.step(200_000)])
  expect(error).toContain(`raise "${name}", which let it wait for ${limitMs} ms`)
})
