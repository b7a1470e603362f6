// Runs the manual's samples that write, a second time and beside other writers.
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { allowWarning, expectWarning } from '../setup/warnings.ts'
import { configMap } from '../support/objects.ts'
import { axiosWithSession, plainAxios, startSampleCluster } from './sample-cluster.ts'
import { importSample, sampleWith } from './sample-folder.ts'

describe('writes.md', () => {
  async function start() {
    const cluster = await startSampleCluster()
    vi.stubGlobal('http', (await axiosWithSession(cluster.url)).http)
    return cluster
  }

  test('a repeated create reports that the object exists', async () => {
    const { server, printed } = await start()
    const create = sampleWith('docs/client/writes.md', 'It may exist')
    server.control.disruptNext({ effect: 'now', status: 504, match: { verb: 'create' } })
    expectWarning('It may exist')
    await importSample(create)
    await importSample(create)
    expect(printed).toEqual(['It exists already.'])
  })

  test('a repeated delete keeps a new object of the same name', async () => {
    const { server, kube, names } = await start()
    const configMaps = kube.resource('v1', 'configmaps', { namespace: 'default' })
    await configMaps.create(configMap('report-42'))
    const loseResponse = async () => {
      await configMaps.delete('report-42')
      await configMaps.create(configMap('report-42'))
      return new Response('', { status: 502 })
    }
    server.control.failNext(loseResponse, { verb: 'delete' })
    const code = `${sampleWith('docs/client/writes.md', 'http.delete')}\nawait remove(http, 'report-42')`
    await expect(importSample(code)).rejects.toThrow('409')
    expect(await names('configmaps')).toContain('report-42')
  })
})

describe('the bulk job', () => {
  async function runJob(url: string) {
    vi.stubGlobal('job', await plainAxios(url)).stubGlobal('names', ['a', 'b', 'c'])
    await importSample(sampleWith('docs/client/retries.md', 'maxConcurrentWrites'))
  }

  test('finishes an interrupted run', async () => {
    const { url, server, names } = await startSampleCluster()
    await server.load(configMap('a'))
    await runJob(url)
    expect(await names('configmaps')).toEqual(expect.arrayContaining(['a', 'b', 'c']))
  })

  test('fails if a create is forbidden', async () => {
    const { url, server } = await startSampleCluster()
    server.control.fail({ status: 403, match: { verb: 'create' } })
    await expect(runJob(url)).rejects.toThrow('403')
  })
})

describe('the orders', () => {
  interface Orders {
    createOrder(request: Request, id: string): Promise<Response>
    listOrders(request: Request): Promise<Response>
    kube: { session: { close(): Promise<void> } }
  }
  const ID = '6f1c2a9e-3b7d-4c58-9a10-5e8f2d4b7c63'
  const post = (init?: RequestInit) => new Request('https://shop.test/orders', { method: 'POST', ...init })

  async function start() {
    const cluster = await startSampleCluster()
    const orders = await importSample<Orders>(`${sampleWith('docs/client/cache.md', 'createOrder')}export { kube }`)
    onTestFinished(() => orders.kube.session.close())
    return { ...cluster, orders }
  }

  test("list no other ConfigMap, and include the caller's write", async () => {
    const { server, orders } = await start()
    await server.load(configMap('passwords'))
    const { headers } = await orders.createOrder(post(), ID)
    const listed = await orders.listOrders(new Request('https://shop.test/orders', { headers }))
    expect(await listed.json()).toMatchObject([{ metadata: { name: `order-${ID}` } }])
  })

  test('are placed once for a double click', async () => {
    const { orders } = await start()
    const responses = await Promise.all([orders.createOrder(post(), ID), orders.createOrder(post(), ID)])
    expect(responses.map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([200, 409])
  })

  test.each([null, undefined, '', '../a'])('are refused with the id %j', async (id) => {
    const { orders } = await start()
    expect((await orders.createOrder(post(), id as string)).status).toBe(400)
  })

  test('are not placed after the caller has left', async () => {
    const { server, orders } = await start()
    const caller = new AbortController()
    server.control.failNext(
      () => {
        caller.abort()
        return new Response('', { status: 429, headers: { 'retry-after': '1' } })
      },
      { verb: 'create' },
    )
    await expect(orders.createOrder(post({ signal: caller.signal }), ID)).rejects.toMatchObject({ name: 'AbortError' })
  })
})

test('two copies of the controller create one password', async () => {
  const { server, names } = await startSampleCluster()
  const code = sampleWith('docs/client/controllers.md', 'needs-password')
  // Hold each create until both copies have missed the Secret.
  const both = Promise.withResolvers<undefined>()
  server.control.failNext(() => both.promise, { verb: 'create', resource: 'secrets' })
  server.control.failNext(() => void both.resolve(undefined), { verb: 'create', resource: 'secrets' })
  await server.load(configMap('shop', { labels: { 'needs-password': 'true' } }))
  allowWarning('already exists')

  const copy = code.replace(/^await configMaps.create.*$/m, '')
  await Promise.all([importSample(copy), importSample(copy)])

  expect(await names('secrets')).toHaveLength(1)
})
