import { expect, it } from 'vitest'
import { item, track } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import { EventRecorder, resolveKind } from '../../index.ts'

const object = item('a', 5)

/** Sends `failures` first, then accepts every Event. */
function setUp(...failures: (Response | undefined)[]) {
  const written: { metadata?: { name: string }; type?: string; message: string; count: number }[] = []
  const stub = stubClient(async (_, request) => {
    written.push((await request.json()) as never)
    return failures.shift() ?? Response.json({})
  })
  return { ...stub, written, recorder: new EventRecorder(stub.kube, { component: 'test' }) }
}

it('names Events by their time in nanoseconds, within 253 characters, and skips a name in use', async () => {
  const { recorder, written, clock, warnings } = setUp(statusResponse(409, { reason: 'AlreadyExists' }))
  const nanos = BigInt(clock.now()) * 1_000_000n
  recorder.normal(object, 'Started', '')
  recorder.warning(item('x'.repeat(253), 5), 'Failed', '')
  expect(recorder.pending).toBe(2)
  await recorder.flush()
  expect(written.map(({ type, metadata }) => `${type} ${metadata!.name}`)).toEqual([
    `Normal a.${nanos.toString(16)}`,
    `Normal a.${(nanos + 1n).toString(16)}`,
    `Warning ${'x'.repeat(236)}.${(nanos + 2n).toString(16)}`,
  ])
  expect([recorder.pending, warnings]).toEqual([0, []])
})

it.each([
  [404, {}, 0],
  [403, { details: { causes: [{ reason: 'NamespaceTerminating' }] } }, 0],
  [403, { details: { causes: [{ reason: 'Other' }] } }, 2],
  [409, { details: {} }, 2],
])('drops an Event after %i with %j, and warns %i times in two series', async (code, status, count) => {
  const { recorder, written, warnings } = setUp(statusResponse(code, status), undefined, statusResponse(code, status))
  for (const reason of ['First', 'Second', 'Third']) recorder.normal(object, reason, '')
  await recorder.flush()
  expect([written.length, warnings.length]).toEqual([3, count])
})

it('allows one more Event every five minutes after a flood', async () => {
  const { recorder, written, clock } = setUp()
  for (let count = 0; count < 25; count++) recorder.normal(object, 'Same', '')
  for (const ms of [150_000, 150_000, 0]) {
    await clock.step(ms)
    recorder.normal(object, 'Same', '')
  }
  await recorder.flush()
  expect(written.slice(24).map(({ count }) => count)).toEqual([25, 27])
})

it('combines the Events of each reason separately, and not a repeat of the latest message', async () => {
  const { recorder, written } = setUp()
  for (const reason of ['A', 'B']) for (let index = 1; index <= 10; index++) recorder.normal(object, reason, `${index}`)
  recorder.normal(object, 'B', '10')
  await recorder.flush()
  expect(written.slice(-2)).toMatchObject([
    { message: '(combined from similar events): 10', count: 1 },
    { message: '10' },
  ])
})

it('flush() reports the backlog when it times out', async () => {
  const { kube, clock } = stubClient(() => new Promise(() => {}))
  const recorder = new EventRecorder(kube, { component: 'test' })
  recorder.normal(object, 'Started', '')
  const flushed = track(recorder.flush({ timeoutMs: 10 }))
  await clock.step(10)
  expect(flushed.state).toBe('Timed out after 10 ms waiting for 1 Events to be written')
})

it('names bad input and the remedy', () => {
  const { kube, recorder } = setUp()
  expect(() => new EventRecorder(undefined as never, { component: 'a' })).toThrow('expected a KubeClient')
  expect(() => new EventRecorder(kube, { host: 'node' } as never)).toThrow('option "component" is required')
  expect(() => new EventRecorder(kube, { name: 'a' } as never)).toThrow('EventRecorder: unknown option')
  for (const type of [{ kind: 'Pod' }, { apiVersion: 'v1' }, { apiVersion: 'v1', kind: 'PartialObjectMetadata' }]) {
    expect(() => recorder.normal(type, 'Started', '')).toThrow('call await resolveKind')
  }
})

it('resolveKind sends no request for an object that has a kind', async () => {
  const { kube, requests } = setUp()
  expect([await resolveKind(kube.resource('v1', 'configmaps'), object), requests]).toEqual([object, []])
})
