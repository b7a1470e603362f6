// Tests which changes a lagging view must reflect after the session has listed objects, and which reads need not wait.
import type { ResourceClient } from '@freshread/client'
import { describe, expect, it } from 'vitest'
import { type ConfigMap, Lab, namesOf } from './lab.ts'
import { withLaggingWatches } from './proxies.ts'

const LAG_MS = 300
const FREE = { ms: 0, requests: [] }

/** A loaded view of `map-0` and so on, whose watch then begins to lag. */
async function laggingView(count: number, namespace = 'default') {
  const lab = new Lab()
  await lab.createMaps(count)
  const lag = { ms: 0 }
  const maps = lab.maps(withLaggingWatches(lab, lag)).in(namespace)
  const cache = lab.cache()
  const view = cache.of(maps)
  await lab.finish(view.list())
  lag.ms = LAG_MS
  return { lab, maps, cache, view, other: lab.maps() }
}

async function readPages(maps: ResourceClient<ConfigMap>, count: number): Promise<void> {
  let read = 0
  for await (const _ of maps.list({ limit: 2 })) if (++read === count) return
}

describe('a live list in pages of two', () => {
  it.each([
    { pages: 1, deleted: 'map-0' },
    { pages: 2, deleted: 'map-2' },
    { pages: 3, deleted: 'map-5' },
  ])('shows the deletion of $deleted with page $pages', async ({ pages, deleted }) => {
    const { lab, maps, view, other } = await laggingView(6)
    await lab.finish(other.delete(deleted))
    await lab.finish(readPages(maps, pages))

    expect((await lab.cost(() => view.get(deleted))).requests).toEqual([])
    expect(await lab.finish(view.get(deleted))).toBeUndefined()
  })

  it('does not delay a read for an object beyond the pages that were read', async () => {
    const { lab, maps, view, other } = await laggingView(6)
    await lab.finish(other.delete('map-5'))
    await lab.finish(readPages(maps, 2))

    expect(await lab.cost(() => view.list())).toEqual(FREE)
  })

  it('is reflected by a replica that receives it in a token', async () => {
    const { lab, view, other } = await laggingView(6)
    await lab.finish(other.delete('map-0'))
    const user = lab.maps()
    await lab.finish(readPages(user, 1))

    const session = lab.session(user.client.session.toToken())
    expect(namesOf(await lab.finish(view.list({ session })))).not.toContain('map-0')
  })
})

it('delays only the reads of the namespace in which a live list has shown a change', async () => {
  const { lab, maps, view, other } = await laggingView(2, '')
  await lab.finish(other.delete('map-0'))
  await lab.finish(maps.list().all())

  expect(await lab.cost(() => view.list({ namespace: 'kube-public' }))).toEqual(FREE)
  expect(namesOf(await lab.finish(view.list({ namespace: 'default' })))).toEqual(['map-1'])
})

describe("another client's view of the same objects", () => {
  async function listAhead(change: (maps: ResourceClient<ConfigMap>) => Promise<unknown>) {
    const { lab, view, other } = await laggingView(2)
    const ahead = lab.cache().of(lab.maps())
    await lab.finish(ahead.list())
    await lab.finish(change(other))
    await lab.clock.step(1)
    const session = lab.session()
    await lab.finish(ahead.list({ session }))
    return { lab, view, session }
  }

  it('makes a list wait for an update that it has returned, without a request', async () => {
    const { lab, view, session } = await listAhead((maps) => maps.patch('map-0', { data: { changed: 'yes' } }))
    const read = view.list({ session })

    expect((await lab.cost(() => read)).requests).toEqual([])
    expect(await read).toMatchObject([{ data: { changed: 'yes' } }, {}])
  })

  it('makes a get wait for a deletion that it has returned', async () => {
    const { lab, view, session } = await listAhead((maps) => maps.delete('map-0'))
    expect(await lab.finish(view.get('map-0', { session }))).toBeUndefined()
  })
})

it('lists the view once GETs for a collection delete have cost as much, and then reads from memory', async () => {
  const { lab, maps, view } = await laggingView(10)
  await lab.finish(maps.deleteCollection({ labelSelector: 'id=none' }))
  const getEach = async (): Promise<void> => {
    for (let index = 0; index < 20; index++) await view.get(`map-${index}`)
  }

  const requests = await lab.meter.readsDuring(() => lab.finish(getEach()))
  expect(requests.map(({ kind }) => kind)).toEqual([...Array.from({ length: 10 }, () => 'get'), 'list'])
})

it('reloads if the deletion that a finished wait has relied on never arrives', async () => {
  const lab = new Lab()
  const other = lab.maps()
  const lag = { ms: 0 }
  const lagging = withLaggingWatches(lab, lag)
  // A proxy claims to have deleted the object, and does not pass the request on.
  const maps = lab.maps(async (url, init) => (init.method === 'DELETE' ? Response.json(created) : lagging(url, init)))
  const view = lab.cache().of(maps, { labelSelector: 'app=web' })
  view.subscribe(() => {})
  await lab.finish(view.list())
  lag.ms = LAG_MS
  const created = await lab.finish(other.create({ metadata: { name: 'a', labels: { app: 'web' } } }))
  await lab.finish(maps.delete('a'))
  await lab.finish(view.waitForSession())

  // The view waits 25 seconds for a late event.
  await lab.clock.step(24_000)
  expect(view.getSnapshot().items).toEqual([])
  await lab.clock.step(3000)
  expect(namesOf(view.getSnapshot().items!)).toEqual(['a'])
})
