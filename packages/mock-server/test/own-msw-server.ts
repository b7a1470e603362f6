import { once } from 'node:events'
// MSW does not replace a named import.
import nodeHttp from 'node:http'
import type * as Msw from 'msw'
import type * as MswNode from 'msw/node'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { expectWarning } from '../../../test/setup/warnings.ts'
import { blockRealClusters, kubeHandlers } from '../src/hosts/msw.ts'
import { createKubeServer, type KubeServer } from '../src/index.ts'
import { startStandIn } from './stand-in.ts'

const MAP = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }

/** Tests `kubeHandlers` in a project's own `setupServer()`. Each version of msw needs its own process. */
export function describeOwnServer({ http, ws, delay }: typeof Msw, { setupServer }: typeof MswNode): void {
  const network = setupServer()
  let real: Awaited<ReturnType<typeof startStandIn>>
  let kube: KubeServer

  function startServer(): void {
    kube = createKubeServer()
    network.resetHandlers(...kubeHandlers(kube))
  }

  function open(path: string): WebSocket {
    const socket = new WebSocket(real.url.replace('http', 'ws') + path)
    onTestFinished(() => socket.close())
    return socket
  }

  beforeAll(() => network.listen())
  afterAll(() => network.close())
  beforeEach(async () => {
    real = await startStandIn()
    startServer()
  })
  afterEach(async () => {
    await kube.close()
    real.close()
  })

  describe('a watch', () => {
    it('starts with its first event', async () => {
      const { body } = await fetch(`${real.maps}?watch=true`)
      await kube.load(MAP)
      expect(new TextDecoder().decode((await body!.getReader().read()).value)).toContain('ADDED')
    })

    it('sends its headers to node:http before any event', async () => {
      const [response] = await once(nodeHttp.get(`${real.maps}?watch=true`), 'response')
      expect(response.resume().statusCode).toBe(200)
    })
  })

  describe("an application's path", () => {
    it.each(['/api/v1/users', '/api/v1/events/1', '/apis/docs'])('%s causes one warning', async (path) => {
      expectWarning(new RegExp(`${path}, but no Kubernetes server.*baseUrl`))
      const warn = vi.spyOn(console, 'warn')
      onTestFinished(() => warn.mockRestore())
      await fetch(real.url + path)
      await fetch(`${real.url}${path}/2`)
      expect(warn).toHaveBeenCalledOnce()
    })

    it.each(['/api/v1/nodes/a', '/apis/tekton.dev/v1', '/apis/batch/v1beta1'])(
      'is not assumed for %s',
      async (path) => {
        expect((await fetch(real.url + path)).status).toBe(404)
      },
    )
  })

  describe("a version from an earlier test's server", () => {
    let watch: string
    beforeEach(async () => {
      await fetch(real.maps)
      watch = `${real.maps}?watch=true&resourceVersion=${(await kube.load(MAP))[0]!.metadata.resourceVersion}`
    })

    it('causes a warning from a new server', async () => {
      expectWarning('Keep one server and reset() it')
      await kube.close()
      startServer()
      expect((await fetch(watch)).status).toBe(200)
    })

    it('causes no warning after reset()', async () => {
      await kube.reset()
      expect((await fetch(watch)).status).toBe(200)
    })

    it('is not assumed if no server has reached it', async () => {
      expect((await fetch(`${watch}000`)).status).toBe(200)
    })
  })

  it('only the first mock server that matches serves a WebSocket', async () => {
    const first = createKubeServer()
    onTestFinished(() => first.close())
    network.use(...kubeHandlers(first, { baseUrl: real.url }))
    await once(open('/api/v1/namespaces?watch=true'), 'message')
    expect(kube.journal.entries()).toEqual([])
  })

  it('leaves a WebSocket that baseUrl excludes to a ws.link() handler', async () => {
    const baseUrl = (url: URL) => url.origin === real.url && !url.pathname.endsWith('/exec')
    const link = ws.link(/exec/).addEventListener('connection', ({ client }) => {
      client.addEventListener('message', ({ data }) => client.send(data))
    })
    network.resetHandlers(...kubeHandlers(kube, { baseUrl }), link)
    const socket = open('/api/v1/namespaces/default/pods/a/exec')
    await once(socket, 'open')
    socket.send('ping')
    expect((await once(socket, 'message'))[0].data).toBe('ping')
    expect(kube.journal.entries()).toEqual([])
  })

  describe('an earlier ws.link() handler', () => {
    const echo = ws.link(/api\/v1/).addEventListener('connection', ({ client }) => {
      client.addEventListener('message', ({ data }) => client.send(data))
    })

    it.each(['/api/v1/chat', '/api/v1/namespaces/default/pods/a/exec'])('keeps %s open', async (path) => {
      network.use(echo)
      const socket = open(path)
      await expect.poll(() => kube.journal.entries()).toHaveLength(1)
      await expect.poll(() => socket.readyState).toBe(WebSocket.OPEN)
      socket.send('ping')
      expect((await once(socket, 'message'))[0].data).toBe('ping')
    })

    it('replaces the mock server if it sends at once', async () => {
      network.use(ws.link(/namespaces/).addEventListener('connection', ({ client }) => client.send('mine')))
      expect((await once(open('/api/v1/namespaces?watch=true'), 'message'))[0].data).toBe('mine')
      await fetch(real.maps)
      expect(kube.journal.entries()).toHaveLength(1)
    })

    it("can add a message to the mock server's watch", async () => {
      network.use(echo)
      const socket = open('/api/v1/configmaps?watch=true&fieldSelector=metadata.name=a')
      await once(socket, 'open')
      await expect.poll(async () => (await kube.control.state()).watches).toBe(1)
      const received: string[] = []
      socket.addEventListener('message', ({ data }) => received.push(data))
      socket.send('ping')
      await once(socket, 'message')
      await kube.load(MAP)
      await expect.poll(() => received).toEqual(['ping', expect.stringContaining('ADDED')])
    })

    it.each([401, 403, 429, 503])('does not hide a fault with the status %i', async (status) => {
      network.use(echo)
      kube.control.failNext({ status })
      expect((await once(open('/api/v1/pods?watch=true'), 'close'))[0].code).toBe(1006)
    })

    it('does not hide a refusal at another URL', async () => {
      network.use(echo)
      expect((await once(open('/apis/example.com/v1/widgets'), 'close'))[0].code).toBe(1006)
    })
  })

  it('blockRealClusters() blocks only the requests that miss the mock server', async () => {
    onTestFinished(await blockRealClusters())
    network.use(http.all('*', () => delay(5)))
    expect((await fetch(real.maps)).status).toBe(200)
    await expect(fetch(`${real.url}/proxy/api/v1/nodes/a`, { method: 'DELETE' })).rejects.toThrow('fetch failed')
    expect(real.received).toEqual([])
  })
}
