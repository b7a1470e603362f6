import { expect, it, vi } from 'vitest'
import { item, manualServer, notFound } from '../../test/support/stubs/manual-server.ts'
import { statusResponse } from '../../test/support/stubs/stub-client.ts'
import { type KubeObject, hasFinalizer, removeFinalizer, withFinalizer } from '../index.ts'

const OURS = 'example.com/ours'
const ours = { finalizers: [OURS] }
const deleting = { deletionTimestamp: '2026-01-01T00:00:00Z' }

function setUp(stored: KubeObject[]) {
  const server = manualServer(stored)
  server.overrides.set('write', () => Response.json(item('a', 11, ours)))
  const stop = new AbortController()
  const handlers = { apply: vi.fn(async () => {}), cleanup: vi.fn(async () => {}) }
  const reconciler = withFinalizer(server.maps, OURS, handlers)
  const reconcile = (object: KubeObject) => reconciler(object, { signal: stop.signal, failures: 0 })
  return { ...server, ...handlers, stop, reconcile }
}

it.each([
  ['has the finalizer', ours, [], [], 1],
  ['lacks it', {}, [item('a', 5)], ['get', 'write'], 1],
  ['has it only on the server', {}, [item('a', 5, ours)], ['get'], 1],
  ['is being deleted without it', {}, [item('a', 6, deleting)], ['get'], 0],
  ['is gone', {}, [], ['get'], 0],
  ['was recreated', {}, [item('a', 6, { uid: 'new' })], ['get'], 0],
])('applies an object only once the finalizer is stored: it %s', async (_, metadata, stored, requests, applied) => {
  const { reconcile, write, apply, cleanup, takeRequests, overrides } = setUp(stored)
  // A recent write would pin a read that is not consistent.
  const respond = overrides.get('write')!
  await write(item('a', 5))
  overrides.set('write', respond)
  await reconcile(item('a', 5, metadata))
  expect([takeRequests(), apply.mock.calls.length, cleanup.mock.calls.length]).toEqual([requests, applied, 0])
})

it.each([
  [409, 5],
  [403, 1],
])('rejects with a lasting %i after %i writes', async (code, writes) => {
  const { reconcile, overrides, takeRequests } = setUp([item('a', 5)])
  overrides.set('write', () => statusResponse(code))
  await expect(reconcile(item('a', 5))).rejects.toMatchObject({ code })
  expect(takeRequests().filter((kind) => kind === 'write')).toHaveLength(writes)
})

it('skips an object that disappears before the write, and rejects if it cannot be read', async () => {
  const { reconcile, overrides, apply } = setUp([item('a', 5)])
  overrides.set('write', () => notFound('a'))
  await reconcile(item('a', 5))
  overrides.set('get', () => statusResponse(403))
  await expect(reconcile(item('a', 5))).rejects.toMatchObject({ code: 403 })
  expect(apply).not.toHaveBeenCalled()
})

it('passes the signal to its requests', async () => {
  const { reconcile, requests, stop, overrides, clock } = setUp([])
  overrides.set('get', () => new Promise(() => {}))
  const result = reconcile(item('a', 5)).catch(() => {})
  await clock.step(0)
  stop.abort()
  await result
  expect(requests[0]!.signal.aborted).toBe(true)
})

it('removeFinalizer sends nothing for an object without it', async () => {
  const { maps, requests } = setUp([])
  await removeFinalizer(maps, item('a', 5), OURS)
  expect([requests, hasFinalizer({}, OURS)]).toEqual([[], false])
})

it('names bad input and the remedy', async () => {
  const { maps, apply, cleanup } = setUp([])
  const handlers = { apply, cleanup }
  expect(() => withFinalizer(undefined as never, OURS, handlers)).toThrow('expected a resource of a KubeClient')
  for (const name of ['', handlers])
    expect(() => withFinalizer(maps, name as never, handlers)).toThrow('expected a name')
  expect(() => withFinalizer(maps, OURS, { apply } as never)).toThrow('are both required')
  expect(() => withFinalizer(maps, OURS, { clean: cleanup } as never)).toThrow('withFinalizer: unknown option')
  await expect(removeFinalizer(maps, { metadata: { name: 'a', ...ours } }, OURS)).rejects.toThrow(
    '"a" has no resourceVersion',
  )
})

it.each([
  [{ namespace: 'default', name: 'a' }, ['get', 'write']],
  [{ name: 'a' }, ['get', 'write']],
  [{ name: 'a', uid: 'earlier' }, ['get']],
  [{ name: 'absent' }, ['get']],
  [item('a', 4).metadata!, []],
])('removeFinalizer with the metadata %j sends %j', async (metadata, requests) => {
  const { maps, takeRequests } = setUp([item('a', 5, ours)])
  await removeFinalizer(maps, { metadata }, OURS)
  expect(takeRequests()).toEqual(requests)
})

it('rejects an object without a name', async () => {
  const { maps, takeRequests } = setUp([item('a', 5, ours)])
  await expect(removeFinalizer(maps, { name: 'a' } as never, OURS)).rejects.toThrow('a name is missing')
  expect(takeRequests()).toEqual([])
})

it.each([{ requeue: true }, { requeueAfter: 5 }])('keeps the finalizer if cleanup returns %j', async (result) => {
  const { reconcile, cleanup, takeRequests } = setUp([])
  cleanup.mockResolvedValue(result as never)
  await expect(reconcile(item('a', 5, { ...ours, ...deleting }))).rejects.toThrow('return { requeueAfterMs }')
  expect(takeRequests()).toEqual([])
})

it.each([false, { requeue: false }, { requeueAfter: 0 }, { requeued: true }, { requeueCount: 2 }])(
  'removes the finalizer if cleanup returns %j',
  async (result) => {
    const { reconcile, cleanup, takeRequests } = setUp([])
    cleanup.mockResolvedValue(result as never)
    await reconcile(item('a', 5, { ...ours, ...deleting }))
    expect(takeRequests()).toEqual(['write'])
  },
)
