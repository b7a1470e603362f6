import type { CacheView, KubeError } from '@freshread/client'
import { delay } from '@freshread/core'
import { array, assert, constantFrom, nat, property, record } from 'fast-check'
import { describe, expect, it } from 'vitest'
import { forge } from '../forgeries.ts'
import type { Fetch } from '../meter.ts'
import { FORGERIES } from '../step.ts'
import { type ConfigMap, Lab, namesOf } from './lab.ts'
import { withLaggingWatches, withSlow } from './proxies.ts'

const FREE = { ms: 0, requests: [] }

async function loadReplica(lab: Lab, fetch?: Fetch): Promise<CacheView<ConfigMap>> {
  const view = lab.cache().of(lab.maps(fetch))
  await lab.finish(view.waitForSession())
  return view
}

it('never serves a stale read with a token that has overflowed', async () => {
  const write = record({
    verb: constantFrom('create', 'create', 'relabel', 'delete'),
    resource: constantFrom('configmaps', 'configmaps', 'secrets', 'serviceaccounts'),
    namespace: constantFrom('default', 'kube-system'),
    index: nat(20),
    labelCount: constantFrom(0, 3, 80),
  })
  const scenario = property(array(write, { minLength: 60, maxLength: 90 }), async (writes) => {
    const lab = new Lab()
    const lag = { ms: 0 }
    const replica = lab.client(withLaggingWatches(lab, lag))
    const cache = lab.cache()
    const selections = ['configmaps', 'secrets', 'serviceaccounts'].flatMap((resource) =>
      ['', 'label-0=even'].map((labelSelector) => {
        const view = cache.of(replica.resource('v1', resource), { labelSelector })
        return { resource, labelSelector, view }
      }),
    )
    await lab.finish(Promise.all(selections.map(({ view }) => view.list())))
    lag.ms = 500

    let token: string | undefined
    for (const [step, { verb, resource, namespace, index, labelCount }] of writes.entries()) {
      const session = lab.session(token)
      const objects = lab.client(lab.fetch, session).resource('v1', resource, { namespace })
      const name = `object-${index}`.padEnd(200, 'x')
      const value = step % 2 ? 'odd' : 'even'
      const labels = Object.fromEntries(Array.from({ length: labelCount }, (_, label) => [`label-${label}`, value]))
      const send = {
        create: () => objects.create({ metadata: { name, labels } }),
        relabel: () => objects.patch(name, { metadata: { labels } }),
        delete: () => objects.delete(name),
      }[verb]
      await lab.finish<unknown>(send().catch((error: KubeError) => expect([404, 409]).toContain(error.code)))
      token = session.toToken()
      expect(token.length).toBeLessThanOrEqual(1024)
    }

    const cached = await lab.finish(
      Promise.all(selections.map(({ view }) => view.list({ session: lab.session(token) }))),
    )
    for (const [index, { resource, labelSelector }] of selections.entries()) {
      const { items } = await lab.finish(lab.client().resource('v1', resource).list({ labelSelector }).all())
      expect(cached[index]!.map(({ metadata }) => metadata)).toEqual(items.map(({ metadata }) => metadata))
    }
  })
  await assert(scenario, { numRuns: 5 })
})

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
    // With a genuine token, do not count watch requests. The cache may restart a watch that is slow to deliver the
    // token's write.
    expect(requests.filter((request) => kind !== 'genuine' || request.kind !== 'watch').length).toBeLessThanOrEqual(1)
  })
})
