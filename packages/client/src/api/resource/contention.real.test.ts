import { setTimeout as sleep } from 'node:timers/promises'
import { create } from 'axios'
import { afterAll, describe, expect, it } from 'vitest'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import { attachFreshRead } from '../../axios.ts'
import { FreshReadSession, KubeClient, retryOnConflict } from '../../index.ts'

const server = startTableServer()
afterAll(() => server.close())

const baseURL = server.connection.baseURL!
/** Without latency, the jitter of the backoff is enough to separate the calls. */
const fetch = (url: string, init: RequestInit) => sleep(5).then(() => server.connection.fetch!(url, init))

const incremented = (data?: Record<string, string>) => ({ count: String(Number(data?.count ?? 0) + 1) })

const kube = new KubeClient({ baseURL, fetch })
const configMaps = kube.resource('v1', 'configmaps', { namespace: 'default' })

describe.each([
  [20, ''],
  [100, ' [slow]'],
])('%i concurrent calls', (count, tier) => {
  const concurrently = (call: () => Promise<unknown>) => Promise.all(Array.from({ length: count }, call))
  const countOf = async (name: string) => Number((await configMaps.get(name, { consistent: true })).data!.count)

  it(`of createOrUpdate all succeed${tier}`, async () => {
    const name = `created-${count}`
    await concurrently(() =>
      configMaps.createOrUpdate({ metadata: { name } }, (copy) => void (copy.data = incremented(copy.data))),
    )
    expect(await countOf(name)).toBe(count)
  })

  it(`of retryOnConflict with axios all succeed${tier}`, async () => {
    const name = `updated-${count}`
    await configMaps.create({ metadata: { name } })
    const env = { fetch: (request: unknown) => fetch((request as Request).url, request as Request) }
    const http = create({ baseURL: `${baseURL}/api/v1/namespaces/default`, adapter: 'fetch', env })
    attachFreshRead(http, new FreshReadSession())
    await concurrently(() =>
      retryOnConflict(async () => {
        const { data: stored } = await http.get(`/configmaps/${name}`)
        await http.put(`/configmaps/${name}`, { ...stored, data: incremented(stored.data) })
      }),
    )
    expect(await countOf(name)).toBe(count)
  })
})
