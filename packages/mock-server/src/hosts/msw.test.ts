import { Agent, createServer, get } from 'node:http'
import { AppsV1Api, CoreV1Api, KubeConfig, Watch } from '@kubernetes/client-node'
import axios from 'axios'
import { http as mswHttp, HttpResponse } from 'msw'
import { setupServer } from 'msw/node'
import { fetch as undiciFetch } from 'undici'
import { afterEach, describe, expect, it } from 'vitest'
import { expectWarning } from '../../../../test/setup/warnings.ts'
import { createKubeServer, type KubeServer } from '../server/kube-server.ts'
import { kubeHandlers, setupKubeServer, type InterceptedKubeServer, type SetupKubeServerOptions } from './msw.ts'
import { listenOnLoopback } from '../../../../test/support/net/listen.ts'

const CLUSTER = 'https://any.cluster'
const CONFIG_MAPS = `${CLUSTER}/api/v1/namespaces/default/configmaps`

let kube: InterceptedKubeServer | undefined
afterEach(async () => {
  await kube?.close()
  kube = undefined
})

async function start(options?: SetupKubeServerOptions): Promise<InterceptedKubeServer> {
  kube = await setupKubeServer(options)
  return kube
}

/** Starts a real HTTP server. `asked` counts its GET requests, which excludes CORS preflights. */
async function outside(): Promise<{ url: string; asked(): number; close(): void }> {
  let asked = 0
  const server = createServer(({ method }, response) => {
    if (method === 'GET') asked++
    response.writeHead(200, { 'access-control-allow-origin': '*' }).end('outside')
  })
  const port = await listenOnLoopback(server)
  return {
    url: `http://127.0.0.1:${port}/page`,
    asked: () => asked,
    close: () => void server.close(),
  }
}

function kubeConfig(server: string = CLUSTER): KubeConfig {
  const config = new KubeConfig()
  config.loadFromClusterAndUser({ name: 'test', server, skipTLSVerify: true }, { name: 'admin' })
  return config
}

describe('setupKubeServer', () => {
  it('reports a lost request to node:http as a closed connection', async () => {
    const server = await start()
    server.control.schedule('1 lost')
    await expect(axios.get(CONFIG_MAPS, { adapter: 'http', proxy: false })).rejects.toMatchObject({
      code: 'ECONNRESET',
    })
  })

  it.each<[string, (url: string, body: unknown) => Promise<unknown>]>([
    [
      'fetch',
      async (url, body) =>
        (
          await fetch(url, {
            method: 'POST',
            body: JSON.stringify(body),
            headers: { 'content-type': 'application/json' },
          })
        ).json(),
    ],
    [
      'undici',
      async (url, body) =>
        (
          await undiciFetch(url, {
            method: 'POST',
            body: JSON.stringify(body),
            headers: { 'content-type': 'application/json' },
          })
        ).json(),
    ],
    ['axios over http', async (url, body) => (await axios.post<unknown>(url, body, { adapter: 'http' })).data],
    ['axios over fetch', async (url, body) => (await axios.post<unknown>(url, body, { adapter: 'fetch' })).data],
  ])('responds to %s', async (_, post) => {
    await start()
    await expect(post(CONFIG_MAPS, { metadata: { name: 'a' }, data: { k: 'v' } })).resolves.toMatchObject({
      kind: 'ConfigMap',
      metadata: { name: 'a', namespace: 'default', uid: expect.any(String) },
    })
  })

  it('serves the generated APIs of client-node', async () => {
    await start()
    const core = kubeConfig().makeApiClient(CoreV1Api)
    await core.createNamespacedConfigMap({ namespace: 'default', body: { metadata: { name: 'a' }, data: { k: 'v' } } })
    const list = await core.listNamespacedConfigMap({ namespace: 'default' })
    expect(list.items.map((item) => item.metadata?.name)).toContain('a')
    const missing = kubeConfig()
      .makeApiClient(AppsV1Api)
      .readNamespacedDeployment({ namespace: 'default', name: 'nope' })
    await expect(missing).rejects.toMatchObject({ code: 404 })
  })

  it('keeps a connection alive for the next request', async () => {
    await start()
    const agent = new Agent({ keepAlive: true })
    const isReused = (): Promise<boolean> =>
      new Promise((resolve, reject) => {
        const request = get('http://any.cluster/version', { agent }, (response) => {
          response.resume().on('end', () => setImmediate(resolve, request.reusedSocket))
        }).on('error', reject)
      })
    expect([await isReused(), await isReused()]).toEqual([false, true])
    agent.destroy()
  })

  it('streams a watch to client-node and ends it on abort', async () => {
    const server = await start()
    const seen: string[] = []
    let arrived: () => void
    const first = new Promise<void>((resolve) => (arrived = resolve))
    const controller = await new Watch(kubeConfig()).watch(
      '/api/v1/namespaces/default/configmaps',
      { resourceVersion: '1' },
      (type, object: { metadata: { name: string } }) => {
        seen.push(`${type} ${object.metadata.name}`)
        if (object.metadata.name === 'a') arrived()
      },
      () => undefined,
    )
    await axios.post(CONFIG_MAPS, { metadata: { name: 'a' } })
    await first
    expect(seen).toContain('ADDED a')
    controller.abort()
    await expect.poll(async () => (await server.control.state()).watches).toBe(0)
  })

  it('releases a watch when its fetch is aborted', async () => {
    const server = await start()
    const abort = new AbortController()
    const response = await fetch(`${CONFIG_MAPS}?watch=true&resourceVersion=1`, { signal: abort.signal })
    expect(response.headers.get('content-type')).toBe('application/json')
    expect((await server.control.state()).watches).toBe(1)
    abort.abort()
    await expect.poll(async () => (await server.control.state()).watches).toBe(0)
  })

  it('serves requests after an aborted watch', async () => {
    await start()
    await axios.post(CONFIG_MAPS, { metadata: { name: 'a' } })
    const abort = new AbortController()
    const response = await fetch(`${CONFIG_MAPS}?watch=true&resourceVersion=0`, { signal: abort.signal })
    await response.body!.getReader().read()
    abort.abort()
    for (const _ of [1, 2, 3]) expect((await fetch(CONFIG_MAPS)).status).toBe(200)
  })

  it('ends open watches cleanly on close', async () => {
    const server = await start()
    const response = await fetch(`${CONFIG_MAPS}?watch=true&resourceVersion=1`)
    const text = response.text()
    await server.close()
    await expect(text).resolves.toBe('')
  })

  it("serves several clusters by URL, and gives the user's handlers precedence", async () => {
    const other = createKubeServer()
    await start({
      baseUrl: CLUSTER,
      clusters: [{ server: other, baseUrl: 'https://rancher.example/k8s/clusters/c1' }],
      handlers: [
        // A page asks for permission first.
        mswHttp.all('https://shop.example/api/v1/orders', () =>
          HttpResponse.json({ orders: [] }, { headers: { 'access-control-allow-origin': '*' } }),
        ),
        mswHttp.get(`${CLUSTER}/api/v1/nodes`, () =>
          HttpResponse.json({ items: ['mine'] }, { headers: { 'access-control-allow-origin': '*' } }),
        ),
      ],
    })
    await axios.post(CONFIG_MAPS, { metadata: { name: 'only-here' } })
    const names = async (base: string): Promise<string[]> => {
      const { data } = await axios.get<{ items: { metadata: { name: string } }[] }>(
        `${base}/api/v1/namespaces/default/configmaps`,
      )
      return data.items.map((item) => item.metadata.name)
    }
    expect(await names(CLUSTER)).toContain('only-here')
    expect(await names('https://rancher.example/k8s/clusters/c1')).not.toContain('only-here')
    expect((await axios.get('https://shop.example/api/v1/orders')).data).toEqual({ orders: [] })
    expect((await axios.get(`${CLUSTER}/api/v1/nodes`)).data).toEqual({ items: ['mine'] })
    await other.close()
  })

  it('passes an unhandled request through, fails it, or calls onUnhandledRequest', async () => {
    const real = await outside()
    await start({ baseUrl: CLUSTER })
    expect(await (await fetch(real.url)).text()).toBe('outside')
    await kube!.close()
    await start({ baseUrl: CLUSTER, onUnhandledRequest: 'error' })
    await expect(fetch(real.url)).rejects.toThrow()
    // What MSW would take for a file of a page.
    await expect(fetch(`${real.url}.json`)).rejects.toThrow()
    await kube!.close()
    const asked: string[] = []
    await start({
      baseUrl: CLUSTER,
      onUnhandledRequest: async (request) => {
        if (request.method === 'OPTIONS') return 'bypass'
        asked.push(request.url)
        return request.url.endsWith('?out') ? 'bypass' : 'error'
      },
    })
    await expect(fetch(real.url)).rejects.toThrow()
    expect(await (await fetch(`${real.url}?out`)).text()).toBe('outside')
    expect(asked).toEqual([real.url, `${real.url}?out`])
    expect(real.asked()).toBe(2)
    real.close()
  })

  it("lets the user's own set-up reject unhandled requests", async () => {
    expectWarning('without a matching request handler')
    const real = await outside()
    const server = createKubeServer()
    const network = setupServer(...kubeHandlers(server))
    network.listen({ onUnhandledFrame: 'error' })
    expect((await fetch(`${CLUSTER}/version`)).status).toBe(200)
    await expect(fetch(real.url)).rejects.toThrow()
    network.close()
    expect(real.asked()).toBe(0)
    real.close()
    await server.close()
  })

  it.each<[string, unknown]>([
    ['onUnhandledRequest', { onUnhandledRequest: 'warn' }],
    ['baseUrl', { baseUrl: 'not a url' }],
    ['options', null],
    ['server', { server: {} }],
    ['journalLimit', { server: createKubeServer(), journalLimit: 5 }],
    ['option handlers', { handlers: {} }],
    ['option clusters', { clusters: {} }],
    ['clusters\\[0\\]\\.server', { clusters: [{ baseUrl: 'https://my.cluster' }] }],
    ['clusters\\[0\\]\\.baseUrl', { clusters: [{ server: createKubeServer() }] }],
    ['handlers\\[0', { handlers: [5] }],
  ])('rejects an invalid %s and names it', async (name, options) => {
    await expect(setupKubeServer(options as SetupKubeServerOptions)).rejects.toThrow(new RegExp(`^.*${name}\\b`))
  })

  it('refuses to create handlers for a value that is not a server', () => {
    expect(() => kubeHandlers(undefined as never)).toThrow('kubeHandlers: server must be a server')
  })

  it('refuses to create handlers with an unknown option, because they would match every host', () => {
    const options = { baseURL: 'https://my.cluster' } as never
    expect(() => kubeHandlers(createKubeServer(), options)).toThrow(
      'kubeHandlers: unknown option "baseURL"; the options are baseUrl',
    )
  })

  it('closes twice without an error and intercepts nothing afterwards', async () => {
    const real = await outside()
    const server = await start({ onUnhandledRequest: 'error' })
    await server.close()
    await server.close()
    expect(await (await fetch(new URL('/api/v1/namespaces', real.url))).text()).toBe('outside')
    real.close()
  })

  it('does not close a server that was passed in the server option', async () => {
    const server: KubeServer = createKubeServer()
    const first = await setupKubeServer({ server })
    await axios.post(CONFIG_MAPS, { metadata: { name: 'kept' } })
    await first.close()
    await start({ server })
    expect((await axios.get(`${CONFIG_MAPS}/kept`)).status).toBe(200)
    await kube?.close()
    await server.close()
  })
})
