import { createServer } from 'node:http'
import axios from 'axios'
import { http as mswHttp, HttpResponse } from 'msw-v2'
import { setupServer } from 'msw-v2/node'
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest'
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import { createKubeServer } from '../../server/kube-server.ts'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'

vi.mock('msw', () => import('msw-v2'))
const { kubeHandlers } = await import('./handlers.ts')

const server = createKubeServer()
const mine = mswHttp.get('https://shop.example/api/orders', () => HttpResponse.json({ orders: [] }))
const network = setupServer(...(kubeHandlers(server) as unknown as (typeof mine)[]), mine)

beforeAll(() => network.listen({ onUnhandledRequest: 'error' }))
afterEach(() => server.reset())
afterAll(async () => {
  network.close()
  await server.close()
})

it('serves Kubernetes requests in an msw 2 set-up, and leaves the rest to other handlers', async () => {
  const created = await fetch('https://any.cluster/api/v1/namespaces/default/configmaps', {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ metadata: { name: 'a' }, data: { k: 'v' } }),
  })
  expect(created.status).toBe(201)
  const read = await fetch('https://any.cluster/api/v1/namespaces/default/configmaps/a')
  expect(await read.json()).toMatchObject({ kind: 'ConfigMap', data: { k: 'v' } })
  expect(await (await fetch('https://shop.example/api/orders')).json()).toEqual({ orders: [] })
})

it('fails a lost request with ECONNRESET in axios, and with a network error in fetch', async () => {
  const url = 'https://any.cluster/api/v1/namespaces'
  server.control.schedule('1 lost, 2 lost')
  await expect(axios.get(url, { adapter: 'http', proxy: false })).rejects.toMatchObject({ code: 'ECONNRESET' })
  await expect(fetch(url)).rejects.toThrow('Failed to fetch')
})

it('streams a watch through msw 2', async () => {
  const abort = new AbortController()
  const response = await fetch(
    'https://any.cluster/api/v1/namespaces/default/configmaps?watch=true&resourceVersion=1',
    {
      signal: abort.signal,
    },
  )
  const reader = response.body!.getReader()
  await fetch('https://any.cluster/api/v1/namespaces/default/configmaps', {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ metadata: { name: 'b' } }),
  })
  let text = ''
  while (!text.includes('\n')) text += new TextDecoder().decode((await reader.read()).value)
  expect(JSON.parse(text.split('\n')[0]!)).toMatchObject({ type: 'ADDED', object: { metadata: { name: 'b' } } })
  // Not the reader's cancel: MSW 2 keeps a clone of the response for its log, and waits for that to be read.
  abort.abort()
  await expect.poll(async () => (await server.control.state()).watches).toBe(0)
})

it('lets msw 2 reject unhandled requests', async () => {
  expectWarning('without a matching request handler')
  let asked = 0
  const outside = createServer((_, response) => void response.end(String(++asked)))
  const port = await listenOnLoopback(outside)
  await expect(fetch(`http://127.0.0.1:${port}/page`)).rejects.toThrow()
  expect(asked).toBe(0)
  outside.close()
})

it('setupKubeServer rejects with msw 2, and suggests kubeHandlers', async () => {
  vi.doMock('msw/experimental', async () => ({
    NetworkReadyState: undefined,
    ...(await import('msw-v2/experimental')),
  }))
  const { setupKubeServer } = await import('../msw.ts')
  await expect(setupKubeServer()).rejects.toThrow('setupKubeServer needs msw 3; with msw 2, add kubeHandlers(server)')
})
