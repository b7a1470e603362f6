/* oxlint-disable vitest/no-standalone-expect -- the linter does not recognize the fixture's `test` */
// An application's own fetch, axios and ky use a client, with each host of the mock server.
import { type KubeServer, createKubeServer } from '@freshread/mock-server'
import { serve } from '@freshread/mock-server/http'
import { kubeHandlers } from '@freshread/mock-server/msw'
import { test as withFixture } from '@freshread/mock-server/vitest'
import { create } from 'axios'
import ky from 'ky'
import { setupServer } from 'msw/node'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { attachFreshRead } from '../axios.ts'
import { KubeClient } from '../index.ts'
import { connect } from '../node.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const TUNING = { tuning: { blockTimeout: 20 } }

const test = withFixture.extend({ kubeOptions: TUNING })

type Send = (method: string, path: string, json?: object) => Promise<unknown>

const LIBRARIES: Record<string, (kube: KubeClient) => Send> = {
  fetch: (kube) => async (method, path, json) =>
    (await kube.fetch(path, { method, body: JSON.stringify(json) })).json(),
  axios(kube) {
    const http = create({ timeout: 60_000 })
    attachFreshRead(http, kube)
    return async (method, url, data) => (await http({ method, url, data })).data
  },
  ky({ baseURL, fetch }) {
    const api = ky.create({ prefix: baseURL, fetch, timeout: false })
    return (method, path, json) => api(path, { method, json }).json()
  },
}

describe.each(Object.entries(LIBRARIES))('%s reads its write from a lagging cache', (_, senderOf) => {
  async function listAfterWrite(server: KubeServer, kube: KubeClient) {
    const send = senderOf(kube)
    server.control.freeze()
    kube.session.on('wait', () => server.control.thaw())
    try {
      await send('POST', MAPS, { metadata: { name: 'theme' } })
      return { list: await send('GET', `${MAPS}?resourceVersion=0`), retries: kube.session.stats().retry }
    } finally {
      await kube.close()
    }
  }
  const FRESH = { list: { items: [{ metadata: { name: 'theme' } }] }, retries: 1 }

  it('with server.fetch', async () => {
    const server = createKubeServer(TUNING)
    onTestFinished(() => server.close())
    const kube = new KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch })
    expect(await listAfterWrite(server, kube)).toMatchObject(FRESH)
  })

  it('with serve()', async () => {
    const { server, kubeconfig, close } = await serve({ ...TUNING, port: 0, tls: true })
    onTestFinished(() => close())
    expect(await listAfterWrite(server, connect({ config: kubeconfig }))).toMatchObject(FRESH)
  })

  it('with MSW', async () => {
    const server = createKubeServer(TUNING)
    const network = setupServer(...kubeHandlers(server))
    network.listen()
    onTestFinished(() => network.close())
    onTestFinished(() => server.close())
    expect(await listAfterWrite(server, connect({ server: 'https://cluster.test', token: 't' }))).toMatchObject(FRESH)
  })

  test('with the fixture', async ({ kube }) => {
    expect(await listAfterWrite(kube, connect())).toMatchObject(FRESH)
  })
})

describe.each(Object.entries(LIBRARIES))('%s gets responses through connect() under fake timers', (_, senderOf) => {
  async function create(kube: KubeClient) {
    vi.useFakeTimers()
    try {
      for (const name of 'ab') await senderOf(kube)('POST', MAPS, { metadata: { name } })
      return await senderOf(kube)('GET', MAPS)
    } finally {
      vi.useRealTimers()
      await kube.close()
    }
  }
  const BOTH = { items: [{ metadata: { name: 'a' } }, { metadata: { name: 'b' } }] }

  test('with the fixture', async ({ kube: _server }) => {
    expect(await create(connect())).toMatchObject(BOTH)
  })

  it('with MSW', async () => {
    const server = createKubeServer()
    const network = setupServer(...kubeHandlers(server))
    network.listen()
    onTestFinished(() => network.close())
    onTestFinished(() => server.close())
    expect(await create(connect({ server: 'https://cluster.test', token: 't' }))).toMatchObject(BOTH)
  })
})
