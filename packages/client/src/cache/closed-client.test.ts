import { FakeClock } from '@freshread/core/testing'
import { expect, it, onTestFinished, vi } from 'vitest'
import { item, manualServer, track } from '../../test/support/stubs/manual-server.ts'
import { FreshReadSession, KubeCache, KubeClient, waitFor } from '../index.ts'

const CLOSED = { code: 'ERR_CLIENT_CLOSED' }

it('stops an informer without an error event, and leaves no timer', async () => {
  const { kube, clock, follow } = manualServer([item('a', 1)])
  const { informer, errors } = await follow()
  await kube.close()
  await clock.step(0)
  expect(informer.connection).toBe('stopped')
  await expect(informer.waitForSession()).rejects.toMatchObject(CLOSED)
  expect(errors).toEqual([])
  expect(clock.pendingTimers).toBe(0)
})

it("rejects a view's reads, and shows the reason in its snapshot", async () => {
  const { kube, maps, clock } = manualServer([item('a', 1)])
  const cache = new KubeCache()
  onTestFinished(() => cache.close())
  const view = cache.of(maps, { watchList: false })
  view.subscribe(() => {})
  await view.list()
  await kube.close()
  await clock.step(0)
  await expect(view.get('a')).rejects.toMatchObject(CLOSED)
  expect(view.getSnapshot()).toMatchObject({ connection: 'stopped', error: CLOSED })
})

it('releases an idle view from its cache', async () => {
  const { kube, maps, clock } = manualServer([item('a', 1)])
  const view = new KubeCache().of(maps, { watchList: false })
  await view.list()
  await kube.close()
  await clock.step(0)
  expect(clock.pendingTimers).toBe(0)
  await expect(view.list()).rejects.toMatchObject(CLOSED)
  expect(clock.pendingTimers).toBe(0)
})

it('rejects a wait that is already watching', async () => {
  const { kube, maps, clock } = manualServer([item('a', 1)])
  const waiting = track(waitFor(maps, 'a', () => false))
  await clock.step(0)
  await kube.close()
  await clock.step(0)
  expect(waiting.state).toContain('The client is closed')
})

it.each([false, true])(
  'session.close() ends the retries of an access review, with resilient: %s',
  async (resilient) => {
    const clock = new FakeClock()
    const session = new FreshReadSession({ clock, resilient })
    const fetch = vi.fn(async () => new Response('Too many requests', { status: 429, headers: { 'retry-after': '1' } }))
    const kube = new KubeClient({ baseURL: 'https://kube.test', session, fetch })
    const user = kube.with({ impersonate: { user: 'jane' }, session: new FreshReadSession({ clock, resilient }) })
    const view = new KubeCache().of(kube.resource('v1', 'configmaps', { namespace: 'default' }))
    const failure = view.list({ as: user }).catch((error: unknown) => error)
    await clock.step(500)
    await session.close()
    await clock.step(20_000)
    expect(fetch).toHaveBeenCalledOnce()
    expect(await failure).toMatchObject({ code: 403, cause: CLOSED })
  },
)
