// The rules of the guard under kubeHandlers(), for each version of msw. The guard lasts as long as the process, so a
// file calls this once, and the order of the tests matters.
import { once } from 'node:events'
import { createServer } from 'node:http'
import https, { createServer as createHttpsServer } from 'node:https'
import { expect, it, onTestFinished, vi } from 'vitest'
import { listenOnLoopback } from '../../../test/support/net/listen.ts'
import { kubeHandlers, type ServerAddress } from '../src/hosts/msw.ts'
import { makeCertificate } from '../src/hosts/node/certificate.ts'
import { createKubeServer } from '../src/index.ts'
import { head, MAP, oneConnection, send } from './fail-closed.ts'
import { startStandIn, type StandIn } from './stand-in.ts'

type SetupServer = (...handlers: never[]) => { listen(options: object): void; close(): void }

async function startReal(): Promise<StandIn> {
  const real = await startStandIn()
  onTestFinished(() => real.close())
  return real
}

/** Returns the status, or the first two words of the error. */
const remove = (url: string, options?: Parameters<typeof send>[1]): Promise<unknown> =>
  send(url, { method: 'DELETE', ...options }).catch((error: Error) => error.message.split(' ', 2).join(' '))
const BLOCKED = 'Blocked DELETE'

export function itKeepsTheGuardsRules(setupServer: SetupServer): void {
  function create(baseUrl?: ServerAddress): ReturnType<SetupServer> {
    const server = createKubeServer()
    onTestFinished(() => server.close())
    return setupServer(...(kubeHandlers(server, { baseUrl }) as never[]))
  }

  function listenAndClose(baseUrl?: ServerAddress, network = create(baseUrl)): void {
    network.listen({ onUnhandledRequest: 'bypass', onUnhandledFrame: 'bypass' })
    network.close()
  }

  it("leaves https.get a plain method, which node:test's mock.method() requires", () => {
    create('https://cluster.test')
    expect(Object.getOwnPropertyDescriptor(https, 'get')?.value).toBeTypeOf('function')
  })

  it('blocks nothing until MSW has listened, and then blocks even if no request has reached MSW', async () => {
    const real = await startReal()
    const network = create(real.url)
    const agent = oneConnection(real.url)
    expect(await remove(real.url + MAP, { agent })).toBe(200)
    listenAndClose(real.url, network)
    expect(await remove(real.url + MAP, { agent })).toBe(BLOCKED)
    expect(real.received).toHaveLength(1)
  })

  it.each([
    ['a URL', (url: string) => `${url}/prod/`],
    ['a RegExp', (url: string) => new RegExp(`^${url}/prod/`)],
    ['a function', (url: string) => (given: URL) => given.href.startsWith(`${url}/prod/`)],
  ])('guards only the baseUrl, if it is %s, and keeps it after a later set-up', async (_, baseUrlOf) => {
    const [real, other] = await Promise.all([startReal(), startReal()])
    listenAndClose(baseUrlOf(real.url))
    listenAndClose(baseUrlOf('https://cluster.test'))
    expect(await remove(`${real.url}/prod${MAP}`)).toBe(BLOCKED)
    expect(await remove(`${real.url}/prod/api/v1/secrets`)).toBe(BLOCKED)
    expect(await remove(`${real.url}/production${MAP}`)).toBe(200)
    expect(await remove(`${other.url}/api/v1/nodes`)).toBe(200)
  })

  it('guards the baseUrl whatever the Host header', async () => {
    const real = await startReal()
    const named = real.url.replace('127.0.0.1', 'localhost')
    listenAndClose(named)
    for (const host of ['kubernetes', 'not a host']) {
      expect(await remove(named + MAP, { headers: { host } })).toBe(BLOCKED)
    }
  })

  it('guards a request to a proxy by its target', async () => {
    const proxy = await startReal()
    listenAndClose('http://cluster.test')
    expect(await remove(proxy.url, { path: `http://cluster.test${MAP}` })).toBe(BLOCKED)
    expect(await remove(proxy.url, { path: `http://other.test${MAP}` })).toBe(200)
  })

  it.each([
    MAP,
    `/prod${MAP}`,
    `/api/v1/clusters/a${MAP}`,
    '/apis/example.com/v1/backups/a',
    '/apis/apps/v1/daemonsets',
  ])('without a baseUrl, blocks %s at every address', async (path) => {
    const real = await startReal()
    listenAndClose()
    expect(await remove(real.url + path)).toBe(BLOCKED)
    expect(real.received).toEqual([])
  })

  it.each(['/apis/registry/v2/a', '/hub/apis/registry/v2', '/api/v1/users', '/api/v1/events', `/go?to=${MAP}`])(
    "without a baseUrl, lets a third party's %s pass",
    async (path) => expect(await remove((await startReal()).url + path)).toBe(200),
  )

  it('lets an upload pass that contains a Kubernetes request, and blocks the next request', async () => {
    const real = await startReal()
    const agent = oneConnection(real.url)
    const body = head('DELETE', MAP)
    for (const headers of [{}, { 'content-length': body.length * 2 }]) {
      expect(await send(`${real.url}/logs`, { method: 'POST', agent, headers }, body, body)).toBe(200)
      expect(await remove(real.url + MAP, { agent })).toBe(BLOCKED)
    }
  })

  it('exempts a server in FRESHREAD_ALLOW_CLUSTERS, whatever the Host header', async () => {
    const named = (await startReal()).url.replace('127.0.0.1', 'localhost')
    vi.stubEnv('FRESHREAD_ALLOW_CLUSTERS', named)
    onTestFinished(() => void vi.unstubAllEnvs())
    expect(await remove(named + MAP, { headers: { host: 'kubernetes' } })).toBe(200)
  })

  it.each(['http', 'https'])('exempts an %s server of this process, whatever the Host header', async (scheme) => {
    const server = scheme === 'http' ? createServer() : createHttpsServer(await makeCertificate(['127.0.0.1']))
    server.on('request', (_, response) => response.write(head('DELETE', MAP), () => response.end()))
    const url = `${scheme}://127.0.0.1:${await listenOnLoopback(server)}`
    onTestFinished(async () => void (await once(server.close(), 'close')))
    expect(await remove(url + MAP, { rejectUnauthorized: false })).toBe(200)
    expect(await remove(url + MAP, { rejectUnauthorized: false, headers: { host: 'kubernetes' } })).toBe(200)
  })

  it('blocks a request if a baseUrl function throws', async () => {
    const real = await startReal()
    listenAndClose(() => JSON.parse(''))
    expect(await remove(`${real.url}/api/v1/secrets`)).toBe(BLOCKED)
  })
}
