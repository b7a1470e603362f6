// A view whose list was refused recovers as soon as a read shows that the refusal is over.
import { describe, expect, it, onTestFinished } from 'vitest'
import { item, manualServer } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { CacheView } from './cache-view.ts'
import { KubeCache } from './kube-cache.ts'

/** Returns a view of all namespaces that has just begun a long backoff, because the server refuses `kinds`. */
async function startRefused(kinds: string[], code = 403) {
  const server = manualServer([item('a', 5)])
  for (const kind of kinds) server.overrides.set(kind, () => statusResponse(code))
  const cache = new KubeCache({ maxDisconnectedMs: 0 })
  onTestFinished(() => cache.close())
  const view = cache.of(server.maps.in(''), { watchList: false })
  view.subscribe(() => {})
  await server.clock.step(120_000)
  server.takeRequests()
  while (server.takeRequests().length === 0) await server.clock.step(100)
  return { ...server, view }
}

describe.each([403, 404, 501])('a view whose list got %i', (code) => {
  it('recovers when a list of the whole view succeeds', async () => {
    const { view, overrides, clock } = await startRefused(['list'], code)
    await clock.step(1000)
    overrides.clear()
    await view.list()
    await clock.step(0)
    expect(view.getSnapshot()).toMatchObject({ items: [item('a', 5)], connection: 'live', error: undefined })
  })

  it('lets the backoff last a second, and then needs no second list', async () => {
    const { view, overrides, clock } = await startRefused(['list'], code)
    overrides.clear()
    await view.list()
    await clock.step(800)
    expect(view.getSnapshot().error).toMatchObject({ code })
    await clock.step(200)
    expect(view.getSnapshot().error).toBeUndefined()
  })
})

describe('the backoff continues', () => {
  async function snapshotAfter(server: Awaited<ReturnType<typeof startRefused>>, read: () => Promise<unknown>) {
    server.overrides.clear()
    await server.clock.step(1000)
    await read()
    await server.clock.step(5000)
    return server.view.getSnapshot()
  }

  it.each<[string, (view: CacheView<KubeObject>) => Promise<unknown>]>([
    ['a get', (view) => view.get('a', { namespace: 'default' })],
    ['a list by label', (view) => view.list({ labelSelector: 'app=web' })],
    ['a list of one namespace', (view) => view.list({ namespace: 'default' })],
  ])('after %s, which a narrower role may allow', async (_, read) => {
    const server = await startRefused(['list'])
    expect((await snapshotAfter(server, () => read(server.view))).error).toMatchObject({ code: 403 })
  })

  it('if a list follows at once on a failed watch, as it would on each of its errors', async () => {
    const { view, clock, takeRequests } = await startRefused(['watch'], 501)
    const { error } = view.getSnapshot()
    while (view.getSnapshot().error === error) await clock.step(100)
    takeRequests()
    await view.list()
    await clock.step(5000)
    expect(takeRequests()).toEqual(['list'])
  })

  it('if the watch was refused', async () => {
    const server = await startRefused(['watch'])
    expect((await snapshotAfter(server, () => server.view.list())).error).toMatchObject({ code: 403 })
  })
})
