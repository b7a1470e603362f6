import { afterEach, beforeEach, expect, it } from 'vitest'
import { type Cluster, settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { clientOf } from '../../../test/support/kube.ts'
import { KubeCache } from '../../cache/views/kube-cache.ts'
import type { KubeList, KubeObject } from '../../protocol/kube-types.ts'
import type { Listing, Page } from './pager.ts'

let cluster: Cluster
let token: string | undefined
const run = <T>(promise: Promise<T>): Promise<T> => settle(cluster.clock, promise)
/** A new session each time, as in a service's later request. */
const maps = () => clientOf(cluster).resource('v1', 'configmaps', { namespace: 'default' })
const names = ({ items }: KubeList<KubeObject>) => items.map(({ metadata }) => metadata?.name)
const expired = (): Response => Response.json({ kind: 'Status', code: 410, reason: 'Expired' }, { status: 410 })

async function firstPage<T>(listing: Listing<T>): Promise<Page<T>> {
  for await (const page of listing) return page
  throw new Error('A list has at least one page')
}

beforeEach(async () => {
  cluster = await startCluster()
  await run(maps().deleteCollection())
  for (const name of ['a', 'b', 'c', 'd', 'e']) await run(maps().create({ metadata: { name } }))
  token = (await run(firstPage(maps().list({ limit: 2 })))).metadata.continue
  cluster.sent.length = 0
})
afterEach(() => cluster.close())

it('continue returns the next page with one request', async () => {
  expect(names(await run(firstPage(maps().list({ limit: 2, continue: token }))))).toEqual(['c', 'd'])
  expect(cluster.sent).toHaveLength(1)
})

it("continue returns the rest of the first page's snapshot, whatever the session has written", async () => {
  const resource = maps()
  await run(resource.delete('d'))
  const rest = await run(resource.list({ limit: 2, continue: token, resourceVersion: '0' }).all())
  expect(names(rest)).toEqual(['c', 'd', 'e'])
})

it.each(['', undefined, null as never])('continue: %o starts at the first page', async (empty) => {
  expect(names(await run(firstPage(maps().list({ limit: 2, continue: empty }))))).toEqual(['a', 'b'])
})

it.each([0, 1])('continue fails instead of starting over if a token expires after %i pages', async (pages) => {
  if (pages) cluster.instead.push((request) => cluster.kube.fetch(request))
  cluster.instead.push(expired)
  await expect(run(maps().list({ limit: 2, continue: token }).all())).rejects.toMatchObject({ code: 410 })
})

it('continue does not make a cache of the same session drop the earlier pages', async () => {
  const resource = maps()
  const cache = new KubeCache()
  await run(cache.of(resource).list())
  await run(resource.list({ continue: token }).all())
  expect(await run(cache.of(resource).list())).toHaveLength(5)
  await cache.close()
})

it('continue must be a string', () => {
  expect(() => maps().list({ continue: ['x'] as never })).toThrow('option "continue" must be a string')
})

it('a loop that outlasts its token gets a 410, and sees no object twice', async () => {
  const resource = maps()
  const pages: unknown[] = []
  const loop = async (): Promise<void> => {
    for await (const page of resource.list({ limit: 2 })) {
      pages.push(...names(page))
      await resource.patch('e', { data: { page: String(pages.length) } })
      await cluster.kube.control.compact({ known: true })
    }
  }
  await expect(run(loop())).rejects.toMatchObject({ code: 410, message: expect.stringContaining('.all() first') })
  expect(pages).toEqual(['a', 'b'])
})

it('all() starts over three times, and then fails with 410', async () => {
  const expireOnce = () => cluster.instead.push((request) => cluster.kube.fetch(request), expired)
  for (let count = 0; count < 3; count++) expireOnce()
  expect(names(await run(maps().list({ limit: 2 }).all()))).toEqual(['a', 'b', 'c', 'd', 'e'])
  for (let count = 0; count < 4; count++) expireOnce()
  await expect(run(maps().list({ limit: 2 }).all())).rejects.toMatchObject({ code: 410 })
})

it('all() does not start over after a 410 for its first page', async () => {
  cluster.instead.push(expired)
  await expect(run(maps().list({ limit: 2 }).all())).rejects.toMatchObject({ code: 410 })
})
