import { array, assert, constantFrom, property } from 'fast-check'
import { expect, it } from 'vitest'
import { item, track } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import { EventRecorder, FreshReadSession } from '../../index.ts'
import { EventWriter } from './event-writer.ts'

/** `refused` fails before the server applies a write, and `lost` afterwards. */
type Fault = 'refused' | 'lost' | 'hang' | number | Response | undefined

const object = item('a', 5)

/** A server that stores Events. `faults` apply to the next requests, and `server.fault` to all later ones. */
function setUp(...faults: Fault[]) {
  const stored = new Map<string, { reason: string; count: number }>()
  const server = { fault: undefined as Fault }
  const stub = stubClient(async (url, request) => {
    const fault = faults.length > 0 ? faults.shift() : server.fault
    if (fault === 'refused') throw new TypeError('fetch failed')
    if (fault === 'hang') return new Promise(() => {})
    if (typeof fault === 'object') return fault
    if (typeof fault === 'number') return statusResponse(fault)
    const body = JSON.parse(await request.text())
    const name = body.metadata?.name ?? url.pathname.split('/').at(-1)
    if (request.method === 'POST' && stored.has(name)) return statusResponse(409, { reason: 'AlreadyExists' })
    if (request.method === 'PATCH' && !stored.has(name)) return statusResponse(404)
    stored.set(name, { ...stored.get(name), ...body })
    if (fault === 'lost') throw new TypeError('fetch failed')
    return Response.json({})
  })
  return {
    ...stub,
    server,
    recorder: new EventRecorder(stub.kube, { component: 'test' }),
    events: () => [...stored.values()].map(({ reason, count }) => `${reason} ${count}`),
  }
}

it.each<Fault>(['refused', 'lost', 429, 500, 502, 503])(
  'retries an Event after %s, and flush() waits',
  async (fault) => {
    const { recorder, clock, events, warnings, requests } = setUp(fault)
    recorder.normal(object, 'Started', '')
    const flushed = track(recorder.flush())
    await clock.step(200)
    expect([flushed.state, recorder.pending]).toEqual(['pending', 1])
    await clock.step(200)
    expect(requests.map(({ method }) => method)).toEqual(['POST', 'POST'])
    await recorder.flush()
    expect([events(), warnings, recorder.dropped]).toEqual([['Started 1'], [], 0])
  },
)

it.each([401, 403, 422])('does not retry after %i, and counts each dropped Event', async (code) => {
  const { recorder, warnings, requests } = setUp(code, code)
  for (const reason of ['First', 'Second']) recorder.normal(object, reason, '')
  await recorder.flush()
  expect([requests.length, warnings.length, recorder.dropped]).toEqual([2, 1, 2])
})

it('counts a flood and an Event for a deleted namespace as dropped, without a warning', async () => {
  const { recorder, warnings } = setUp(404)
  for (let count = 0; count < 27; count++) recorder.normal(object, 'Same', '')
  await recorder.flush()
  expect([recorder.dropped, warnings]).toEqual([3, []])
})

it('waits for Retry-After', async () => {
  const { recorder, clock, events } = setUp(new Response('', { status: 503, headers: { 'retry-after': '4' } }))
  recorder.normal(object, 'Started', '')
  await clock.step(3999)
  expect(events()).toEqual([])
  await clock.step(2001)
  expect(events()).toEqual(['Started 1'])
})

it('writes each Event once and in order, whichever requests or responses are lost', async () => {
  const faults = array(constantFrom<Fault>('refused', 'lost', 503, undefined), { maxLength: 6 })
  const reasons = array(constantFrom('A', 'B', 'C'), { minLength: 1, maxLength: 6 })
  await assert(
    property(faults, reasons, async (failures, recorded) => {
      const { recorder, clock, events } = setUp(...failures)
      for (const reason of recorded) recorder.normal(object, reason, '')
      await clock.step(30_000)
      await recorder.flush()
      const countOf = (reason: string) => recorded.filter((other) => other === reason).length
      expect(events()).toEqual([...new Set(recorded)].map((reason) => `${reason} ${countOf(reason)}`))
    }),
    { numRuns: 30 },
  )
})

it('drops a whole backlog within a minute, and retries later Events again', async () => {
  const { recorder, clock, server, warnings, events } = setUp()
  server.fault = 'refused'
  for (const reason of ['A', 'B', 'C']) recorder.normal(object, reason, '')
  await clock.step(50_000)
  expect(recorder.pending).toBe(3)
  await clock.step(10_000)
  expect([recorder.pending, recorder.dropped, clock.pendingTimers]).toEqual([0, 3, 0])
  expect(warnings).toEqual([
    expect.stringContaining('is unreachable'),
    expect.stringMatching(/dropped the Event A .*fetch failed/),
  ])
  recorder.normal(object, 'Later', '')
  await clock.step(200)
  server.fault = undefined
  await clock.step(200)
  expect(events()).toEqual(['Later 1'])
})

it.each([false, true])('EventWriter.flush() needs no timer for five retries (in backoff: %s)', async (isInBackoff) => {
  const { kube, recorder, clock, events } = setUp(503, 503, 503, 503, 503)
  recorder.normal(object, 'Started', '')
  if (isInBackoff) await clock.step(1)
  await EventWriter.of(kube.session).flush()
  expect([events(), clock.pendingTimers]).toEqual([['Started 1'], 0])
})

it('EventWriter.flush() resolves during a longer outage, and keeps the Event', async () => {
  const { kube, recorder, clock, server, events, requests } = setUp()
  server.fault = 503
  recorder.normal(object, 'Started', '')
  const writer = EventWriter.of(kube.session)
  await Promise.all([writer.flush(), writer.flush()])
  await writer.flush()
  expect([requests.length, recorder.pending]).toEqual([7, 1])
  server.fault = undefined
  await clock.step(12_000)
  expect(events()).toEqual(['Started 1'])
})

it('drain() waits for the retries of a derived client that has its own session', async () => {
  const { kube, clock, events } = setUp(503)
  const derived = kube.with({ session: new FreshReadSession({ clock }) })
  new EventRecorder(derived, { component: 'test' }).normal(object, 'Started', '')
  const drained = EventWriter.drain(kube).then(events)
  await clock.step(400)
  expect(await drained).toEqual(['Started 1'])
})

it.each<Fault>([503, 'hang'])('an aborted drain() drops the backlog after %s and leaves no timer', async (fault) => {
  const { kube, recorder, clock, warnings, requests } = setUp(fault)
  for (const reason of ['A', 'B']) recorder.normal(object, reason, '')
  const gracePeriod = new AbortController()
  const drained = EventWriter.drain(kube, gracePeriod.signal)
  await clock.step(1)
  gracePeriod.abort(new Error('The grace period has ended'))
  await drained
  expect([recorder.dropped, requests.length, clock.pendingTimers]).toEqual([2, 1, 0])
  expect(warnings).toEqual([expect.stringMatching(/dropped the Event A .*The grace period has ended/)])
})
