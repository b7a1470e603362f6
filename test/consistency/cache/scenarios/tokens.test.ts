import type { CacheView } from '@freshread/client'
import { delay } from '@freshread/core'
import { describe, expect, it } from 'vitest'
import { forge } from '../forgeries.ts'
import type { Fetch } from '../meter.ts'
import { FORGERIES } from '../script.ts'
import { type ConfigMap, Lab, namesOf } from './lab.ts'
import { withLaggingWatches, withSlow } from './proxies.ts'

const FREE = { ms: 0, requests: [] }

async function loadReplica(lab: Lab, fetch?: Fetch): Promise<CacheView<ConfigMap>> {
  const view = lab.cache().of(lab.maps(fetch))
  await lab.finish(view.waitForSession())
  return view
}

describe('cost rule 1', () => {
  it('lists from memory with the token of a delete', async () => {
    const lab = new Lab()
    await lab.createMaps(2)
    const view = await loadReplica(lab)
    const maps = lab.maps()
    await lab.finish(maps.delete('map-0'))
    const token = maps.client.session.toToken()

    const { requests } = await lab.cost(async () => {
      for (let count = 0; count < 3; count++) {
        expect(namesOf(await view.list({ session: lab.session(token) }))).toEqual(['map-1'])
      }
    })
    expect(requests).toEqual([])
  })

  it('lists from memory with the token of an unused session', async () => {
    const lab = new Lab()
    const view = await loadReplica(lab)
    expect(await lab.cost(() => view.list({ session: lab.session(lab.session().toToken()) }))).toEqual(FREE)
  })

  it('lists from memory with the token of a session that has watched over 1,000 objects', async () => {
    const lab = new Lab()
    const watcher = await loadReplica(lab)
    const view = await loadReplica(lab)
    const maps = watcher.resource
    const { metadata } = await lab.finish(maps.list().all())
    await lab.createMaps(1010)
    const watch = async (): Promise<void> => {
      let count = 0
      for await (const _ of maps.watch({ resourceVersion: metadata.resourceVersion! })) if (++count === 1010) break
    }
    await lab.finish(watch())
    await lab.clock.step(100)

    const token = maps.client.session.toToken()
    expect(await lab.cost(() => view.list({ session: lab.session(token) }))).toEqual(FREE)
  })

  it('serves a read-only caller from the memory of two replicas', async () => {
    const lab = new Lab()
    await lab.createMaps(2)
    const first = await loadReplica(lab)
    await lab.writeElsewhere()
    const replicas = [first, await loadReplica(lab)]

    let token: string | undefined
    const requests: string[] = []
    for (let count = 0; count < 20; count++) {
      const session = lab.session(token)
      requests.push(...(await lab.cost(() => replicas[count % 2]!.list({ session }))).requests)
      token = session.toToken()
      await lab.writeElsewhere()
    }
    expect(requests).toEqual([])
  })
})

describe('cost rules 3 and 5', () => {
  async function setUp(): Promise<{ lab: Lab; list: () => Promise<void> }> {
    const lab = new Lab()
    await lab.createMaps(2)
    const view = await loadReplica(lab, withSlow('reads', lab, 100))
    const maps = lab.maps()
    await lab.finish(maps.deleteCollection({ labelSelector: 'id=0' }))
    const token = maps.client.session.toToken()
    const list = async (): Promise<void> =>
      expect(namesOf(await view.list({ session: lab.session(token) }))).toEqual(['map-1'])
    return { lab, list }
  }

  it('shares requests among 30 overlapping reads with one token', async () => {
    const { lab, list } = await setUp()
    const reads = (): Promise<void>[] => Array.from({ length: 30 }, (_, ms) => delay(lab.clock, ms).then(list))
    expect((await lab.cost(() => Promise.all(reads()))).requests.length).toBeLessThanOrEqual(2)
  })

  it('settles a token once', async () => {
    const { lab, list } = await setUp()
    await lab.finish(list())
    expect(await lab.cost(list)).toEqual(FREE)
  })
})

describe.each([...FORGERIES, 'genuine'] as const)("cost rule 4, with one user's token (%s)", (kind) => {
  it.each(['get', 'list'])("costs that user's %s one request, and other users nothing", async (verb) => {
    const lab = new Lab()
    await lab.createMaps(2)
    const lag = { ms: 0 }
    const maps = lab.maps(withLaggingWatches(lab, lag))
    const cache = lab.cache()
    const [view, sibling] = [cache.of(maps), cache.of(maps, { labelSelector: 'id=0' })]
    const listBoth = (): Promise<unknown> =>
      Promise.all([view, sibling].map((each) => each.list({ session: lab.session() })))
    await lab.finish(listBoth())
    lag.ms = 2500
    const writer = lab.maps()
    await lab.finish(writer.patch('map-0', { data: { changed: 'yes' } }))
    const session = lab.session(kind === 'genuine' ? writer.client.session.toToken() : forge(kind, 'configmaps'))

    const waits: number[] = []
    const requests = await lab.meter.readsDuring(async () => {
      const read = verb === 'get' ? view.get('map-0', { session }) : view.list({ session })
      for (let count = 0; count < 5; count++) {
        await lab.clock.step(400)
        waits.push((await lab.cost(listBoth)).ms)
      }
      await lab.finish<unknown>(read)
    })
    expect(waits).toEqual([0, 0, 0, 0, 0])
    // A genuine write that is overdue may replace the watch. That is a repair, not a cost of the read.
    expect(requests.filter((request) => kind !== 'genuine' || request.kind !== 'watch').length).toBeLessThanOrEqual(1)
  })
})
