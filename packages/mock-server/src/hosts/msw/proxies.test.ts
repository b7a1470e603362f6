import { once } from 'node:events'
import http from 'node:http'
import net from 'node:net'
import { pipeline } from 'node:stream'
import { text } from 'node:stream/consumers'
import { setupServer } from 'msw/node'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { startStandIn } from '../../../test/stand-in.ts'
import { createKubeServer } from '../../index.ts'
import { blockRealClusters, kubeHandlers, setupKubeServer, type SetupKubeServerOptions } from '../msw.ts'

const host = '127.0.0.1'
const PODS = '/api/v1/pods'

/** A proxy, and a stand-in for the cluster behind it. The proxy resolves `name` to that stand-in. */
async function startProxy(name: string, { refuses = false } = {}) {
  const real = await startStandIn()
  const realPort = Number(new URL(real.url).port)
  const target = `${name}:${realPort}`
  const tunnels: unknown[] = []
  const server = http.createServer().on('connect', ({ url }, socket) => {
    tunnels.push(url)
    if (refuses) return void socket.end('HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n')
    pipeline(socket, net.connect(realPort, host), socket, () => undefined)
    socket.write('HTTP/1.1 200 OK\r\n\r\n')
  })
  await once(server.listen(0, host), 'listening')
  onTestFinished(() => void server.close())
  onTestFinished(real.close)
  const { port } = server.address() as net.AddressInfo

  const connect = async () => {
    const request = http.request({ host, port, method: 'CONNECT', path: target, agent: false })
    const [{ statusCode }, socket] = await once(request.end(), 'connect')
    onTestFinished(() => void socket.destroy())
    return { statusCode, socket }
  }
  const get = async (path: string, method = 'GET') => {
    const { statusCode, socket } = await connect()
    expect(statusCode).toBe(200)
    const request = http.get({ path, method, headers: { host: target }, createConnection: () => socket })
    return text((await once(request, 'response'))[0])
  }
  return { real, target, tunnels, connect, get }
}

const startGuard = async () => onTestFinished(await blockRealClusters())

async function startMock(options?: SetupKubeServerOptions): Promise<void> {
  const server = await setupKubeServer(options)
  onTestFinished(() => server.close())
}

function startHandlers(): void {
  const server = createKubeServer()
  const msw = setupServer(...kubeHandlers(server))
  msw.listen({ onUnhandledFrame: 'bypass' })
  onTestFinished(() => server.close())
  onTestFinished(() => msw.close())
}

describe.each(['localhost', '127.0.0.1', '[::1]', '1st_name.localhost'])('CONNECT to %s', (name) => {
  describe.each([
    ['under the guard', startGuard],
    ['beside a mock server', () => startMock()],
    ['beside kubeHandlers', startHandlers],
  ])('%s', (_, start) => {
    it('opens a tunnel', async () => {
      const proxy = await startProxy(name)
      await start()
      expect(await proxy.get('/orders')).toBe('stand-in')
      expect(proxy.tunnels).toEqual([proxy.target])
    })

    it("receives the proxy's refusal", async () => {
      const proxy = await startProxy(name, { refuses: true })
      await start()
      expect((await proxy.connect()).statusCode).toBe(403)
    })
  })

  it('blocks a tunnelled Kubernetes request unless FRESHREAD_ALLOW_CLUSTERS lists the target', async () => {
    const { real, target, get } = await startProxy(name)
    await startGuard()
    await expect(get(PODS)).rejects.toThrow(`Blocked GET http://${target}${PODS}`)
    expect(real.received).toEqual([])

    // The proxy runs in this process, so the guard also sees its side of the tunnel.
    vi.stubEnv('FRESHREAD_ALLOW_CLUSTERS', `http://${target},${real.url}`)
    onTestFinished(() => void vi.unstubAllEnvs())
    expect(await get(PODS)).toBe('stand-in')
  })

  it('blocks a tunnelled Kubernetes request that MSW cannot parse', async () => {
    const { target, get } = await startProxy(name)
    await startMock()
    await expect(get(PODS, 'REMOVE')).rejects.toThrow(`Blocked REMOVE http://${target}${PODS}`)
  })

  it('sends tunnelled requests to the mock server, and applies onUnhandledRequest to other paths', async () => {
    const { real, target, get } = await startProxy(name)
    await startMock({ onUnhandledRequest: 'error' })
    expect(await get(PODS)).toContain('PodList')
    await expect(get('/orders')).rejects.toThrow(`Blocked GET http://${target}/orders`)
    expect(real.received).toEqual([])
  })
})
