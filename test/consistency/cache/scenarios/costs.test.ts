import { KubeClient } from '@freshread/client'
import { describe, expect, it } from 'vitest'
import { type MeteredRequest, costOf } from '../meter.ts'
import {
  type WorkloadCost,
  type WorkloadOptions,
  conflicts,
  liveLists,
  manyViews,
  replicasWithTokens,
} from '../workloads.ts'
import { Lab } from './lab.ts'

async function readsOf(
  workload: (options: WorkloadOptions) => Promise<WorkloadCost>,
  scale: number,
): Promise<readonly MeteredRequest[]> {
  const lab = new Lab()
  const { clock, fetch } = lab
  return (await lab.finish(workload({ clock, fetch, namespace: 'shop', scale, isCached: true }))).reads
}

const textsOf = (requests: readonly MeteredRequest[]): string[] => requests.map(({ text }) => text)

describe('the workloads of the benchmark', () => {
  it('sends no request for reads with tokens on three replicas', async () => {
    expect(textsOf(await readsOf(replicasWithTokens, 0.1))).toEqual([])
  })

  it('sends no request for many views of one client', async () => {
    expect(textsOf(await readsOf(manyViews, 0.05))).toEqual([])
  })

  it("adds nothing to a controller's live lists", async () => {
    const reads = await readsOf(liveLists, 0.05)
    expect(reads.map(({ scope }) => scope.labelSelector).sort()).toEqual(['id=0', 'id=1', 'id=2'])
  })

  it("sends at most one GET, and no list, for each of a controller's conflicts", async () => {
    const reads = await readsOf(conflicts, 0.1)
    expect(textsOf(reads.filter(({ kind }) => kind !== 'get'))).toEqual([])
    expect(reads.length).toBeLessThanOrEqual(40)
  })
})

describe('a read that must ask the server', () => {
  it('asks only for its own scope', async () => {
    const lab = new Lab()
    await lab.createMaps(50)
    const maps = lab.maps()
    const view = lab.cache().of(maps)
    await lab.finish(view.list())
    await lab.finish(maps.deleteCollection({ labelSelector: 'id=0' }))

    const cached = await lab.meter.readsDuring(() => lab.finish(view.list({ labelSelector: 'id=1' })))
    const live = await lab.meter.readsDuring(() => lab.finish(maps.list({ labelSelector: 'id=1' }).all()))
    expect(costOf(cached).bytes).toBeLessThanOrEqual(costOf(live).bytes)
  })

  it('pays for a conflict once, and only if it covers the object', async () => {
    const lab = new Lab()
    await lab.createMaps(2)
    const maps = lab.maps()
    const view = lab.cache().of(maps)
    await lab.finish(view.list())
    await expect(lab.finish(maps.create({ metadata: { name: 'map-0' } }))).rejects.toMatchObject({ code: 409 })

    expect(await lab.cost(() => view.get('map-1'))).toEqual({ ms: 0, requests: [] })
    expect((await lab.cost(() => view.get('map-0'))).requests.length).toBeLessThanOrEqual(1)
    expect(await lab.cost(() => Promise.all([view.get('map-0'), view.list()]))).toEqual({ ms: 0, requests: [] })
  })
})

describe('a token that arrives again', () => {
  it('costs one request in all if it knows the cluster by another URL', async () => {
    const lab = new Lab()
    const view = lab.cache().of(lab.maps())
    await lab.finish(view.list())
    const kube = new KubeClient({ baseURL: 'http://alias.test', session: lab.session(), fetch: lab.fetch })
    await lab.finish(kube.resource('v1', 'configmaps', { namespace: 'default' }).create({ metadata: { name: 'a' } }))
    const list = (): Promise<unknown> => view.list({ session: lab.session(kube.session.toToken()) })

    expect((await lab.cost(list)).requests).toHaveLength(1)
    expect((await lab.cost(list)).requests).toEqual([])
  })

  it("leaves the importing session's own token unchanged", async () => {
    const lab = new Lab()
    await lab.createMaps(1)
    const maps = lab.maps()
    await lab.finish(maps.delete('map-0'))
    const token = maps.client.session.toToken()
    const session = lab.session(token)
    const before = session.toToken()

    expect(session.fromToken(token, { mayBeOutdated: true }).toToken()).toBe(before)
  })
})

it('sends no request for a token that has folded deletes, if a create has followed them', async () => {
  const lab = new Lab()
  const view = lab.cache().of(lab.maps())
  await lab.finish(view.waitForSession())
  const requests: string[] = []
  let token: string | undefined
  for (let round = 0; round < 50; round++) {
    const session = lab.session(token)
    const maps = lab.client(lab.fetch, session).resource('v1', 'configmaps', { namespace: 'default' })
    await lab.finish(maps.create({ metadata: { name: `brief-${round}` } }))
    await lab.finish(maps.delete(`brief-${round}`))
    token = session.toToken()
    requests.push(...(await lab.cost(() => view.list({ session: lab.session(token) }))).requests)
  }
  expect(requests).toEqual([])
})
