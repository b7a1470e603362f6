import { expect, it, onTestFinished } from 'vitest'
import { item, manualServer, track } from '../../test/support/stubs/manual-server.ts'
import { KubeCache, waitFor } from '../index.ts'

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
