import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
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

describe('an access review', () => {
  /** The server throttles the first review for a second, and denies the others. */
  function start() {
    const clock = new FakeClock()
    const fetch = vi
      .fn(async () => Response.json({ status: { allowed: false, reason: 'reviewed' } }))
      .mockResolvedValueOnce(new Response('Too many requests', { status: 429, headers: { 'retry-after': '1' } }))
    const session = () => new FreshReadSession({ clock, random: () => 0 })
    const kube = new KubeClient({ baseURL: 'https://kube.test', session: session(), fetch })
    const read = () => {
      const owner = kube.with({ session: session() })
      const user = kube.with({ impersonate: { user: 'jane' }, session: session() })
      const view = new KubeCache().of(owner.resource('v1', 'configmaps', { namespace: 'default' }))
      const list = () => view.list({ as: user }).catch((error: unknown) => error)
      return { owner, user, list, failure: list() }
    }
    return { clock, fetch, read }
  }
  const DENIED = { code: 403, message: expect.stringContaining('reviewed') }

  it.each(['owner', 'user'] as const)("ends when the %s's session closes", async (role) => {
    const { clock, fetch, read } = start()
    const only = read()
    await clock.step(500)
    await only[role].session.close()
    const later = only.list()
    await clock.step(20_000)
    expect(fetch).toHaveBeenCalledOnce()
    expect([await only.failure, await later]).toMatchObject([CLOSED, CLOSED])
  })

  it.each(['owner', 'user'] as const)("continues for another read when one %s's session closes", async (role) => {
    const { clock, fetch, read } = start()
    const [first, second] = [read(), read()]
    await clock.step(500)
    await first[role].session.close()
    expect(await first.failure).toMatchObject(CLOSED)
    await clock.step(2000)
    expect(await second.failure).toMatchObject(DENIED)
    expect(fetch).toHaveBeenCalledTimes(2)
  })

  it('starts again for a read that begins just as it ends', async () => {
    const { clock, read } = start()
    const first = read()
    await clock.step(500)
    void first.owner.session.close()
    const second = read()
    await clock.step(2000)
    expect(await second.failure).toMatchObject(DENIED)
  })

  it('fails with a 403 after kube.close()', async () => {
    const { clock, fetch, read } = start()
    const { owner, failure, list } = read()
    await clock.step(500)
    await owner.close()
    expect(await failure).toMatchObject({ code: 403, cause: CLOSED })
    await list()
    await clock.step(20_000)
    expect(fetch).toHaveBeenCalledOnce()
  })
})
