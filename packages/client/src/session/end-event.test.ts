import { expect, it } from 'vitest'
import { manualServer } from '../../test/support/stubs/manual-server.ts'
import { configMap } from '../../test/support/stubs/scripted.ts'
import { LIST, OBJECT, setup, write } from '../../test/support/stubs/scripted-session.ts'
import type { FreshReadSession } from './fresh-read-session.ts'

const THROTTLED = { status: 429, headers: { 'retry-after': '2' } }

function endsOf(session: FreshReadSession) {
  const ends: object[] = []
  session.on('end', (event) => ends.push(event))
  return ends
}

it.each([
  ['succeeded', configMap('a', '7'), [429]],
  ['failed', { status: 404 }, [429, 404]],
])('gives the time and attempts of a call that has %s', async (result, last, statuses) => {
  for (const method of ['GET', 'PUT']) {
    const { fetch, session, clock } = setup([THROTTLED, last])
    const ends = endsOf(session)
    await Promise.all([fetch(OBJECT, { method }), clock.step(5000)])
    expect(ends).toMatchObject([
      { result, attempts: 2, durationMs: 2000, tries: statuses.map((status) => ({ status })) },
    ])
  }
})

it.each([
  ['AbortError', 'aborted'],
  ['TimeoutError', 'failed'],
])('reports an %s during a delay as %s', async (name, result) => {
  const { fetch, session, clock } = setup([THROTTLED])
  const ends = endsOf(session)
  const stop = new AbortController()
  clock.setTimeout(() => stop.abort(new DOMException('', name)), 500)
  await Promise.allSettled([fetch(OBJECT, { signal: stop.signal }), clock.step(500)])
  expect(ends).toMatchObject([{ result, attempts: 1, durationMs: 500 }])
})

it("includes a write's time in the queue", async () => {
  const slow = { ...configMap('a', '7'), after: 1000 }
  const { fetch, session, clock } = setup([slow, slow], { maxConcurrentWrites: 1 })
  const ends = endsOf(session)
  await Promise.all([fetch(LIST, write), fetch(LIST, write), clock.step(2000)])
  expect(ends).toMatchObject([{ durationMs: 1000 }, { durationMs: 2000 }])
})

it('ends a queued write that was never sent', async () => {
  const { fetch, session, clock } = setup([{ ...configMap('a', '7'), after: 1000 }], { maxConcurrentWrites: 1 })
  const ends = endsOf(session)
  const stop = new AbortController()
  clock.setTimeout(() => stop.abort(), 500)
  await Promise.allSettled([fetch(LIST, write), fetch(LIST, { ...write, signal: stop.signal }), clock.step(1000)])
  expect(ends).toMatchObject([
    { result: 'aborted', attempts: 0 },
    { result: 'succeeded', attempts: 1 },
  ])
})

it('is emitted once for shared reads', async () => {
  const { fetch, session } = setup([configMap('a', '7')])
  await Promise.all([fetch(OBJECT), fetch(OBJECT)])
  expect(session.stats()).toMatchObject({ shared: 1, end: 1 })
})

it("ends an informer's request when it stops during a delay", async () => {
  const { kube, follow, overrides, clock } = manualServer()
  const ends = endsOf(kube.session)
  overrides.set('list', () => new Response('', THROTTLED))
  const { informer } = await follow()
  await clock.step(3900)
  expect(ends).toEqual([])
  informer.stop()
  await clock.step(0)
  expect(ends).toMatchObject([{ result: 'aborted', attempts: 2, durationMs: 3900 }])
})
