// The guard beside setupKubeServer() and blockRealClusters(). test/lasting-guard.ts has its rules for addresses.
import { createServer } from 'node:http'
import { bypass, http, passthrough } from 'msw'
import { setupServer } from 'msw/node'
import { beforeEach, expect, it, onTestFinished } from 'vitest'
import { listenOnLoopback } from '../../../../../../test/support/net/listen.ts'
import { messagesOf } from '../../../../test/every-client.ts'
import { MAP, oneConnection, send } from '../../../../test/fail-closed.ts'
import { startStandIn, type StandIn } from '../../../../test/stand-in.ts'
import { createKubeServer } from '../../../index.ts'
import { blockRealClusters, kubeHandlers, setupKubeServer, type SetupKubeServerOptions } from '../../msw.ts'

let real: StandIn
beforeEach(async () => {
  real = await startStandIn()
  return () => real.close()
})

const outcome = (input: string | Request): Promise<string> =>
  fetch(input).then((response) => response.text(), messagesOf)
const BLOCKED = expect.stringContaining('Blocked GET')

async function startMock(options?: SetupKubeServerOptions) {
  const server = await setupKubeServer({ baseUrl: real.url, ...options })
  onTestFinished(() => server.close())
  return server
}

it('blocks a request that is sent before the set-up has finished, or after close()', async () => {
  const starting = startMock()
  const early = outcome(real.maps)
  await (await starting).close()
  await early
  expect(await outcome(`${real.maps}?token=secret`)).toMatch(
    /Blocked GET \S+configmaps: .*FRESHREAD_ALLOW_CLUSTERS=http/,
  )
  expect(real.received).toEqual([])
})

it('blocks passthrough(), also on a connection that is already open', async () => {
  await startMock({ handlers: [http.all('*', passthrough)] })
  expect(await outcome(real.maps)).toEqual(BLOCKED)
  expect(await outcome(`${real.url}/orders`)).toBe('stand-in')
  await new Promise(setImmediate)
  expect(await outcome(real.maps)).toEqual(BLOCKED)
  expect(real.received).toEqual(['GET /orders'])
})

it('reports Blocked after close() on a connection that has had a mocked and a real response', async () => {
  const server = await startMock({ baseUrl: `${real.url}/api` })
  const agent = oneConnection(real.url)
  for (const path of [MAP, '/orders']) await send(real.url + path, { agent })
  await server.close()
  await expect(send(real.url + MAP, { agent })).rejects.toThrow('Blocked GET')
})

it('lets each request of bypass() pass, and no other', async () => {
  await startMock({ handlers: [http.all('*', passthrough)] })
  const bypassed = await Promise.all([1, 2, 3].map(() => outcome(bypass(real.maps))))
  expect(bypassed).toEqual(['stand-in', 'stand-in', 'stand-in'])
  expect(await outcome(real.maps)).toEqual(BLOCKED)
})

it('blocks undici while kubeHandlers() listen', async () => {
  const server = createKubeServer()
  const network = setupServer(...kubeHandlers(server, { baseUrl: real.url }))
  network.listen()
  onTestFinished(() => server.close())
  onTestFinished(() => network.close())
  const { request } = await import('undici')
  await expect(request(real.maps)).rejects.toThrow('Blocked GET')
})

it('blockRealClusters() guards before it resolves, and its function lifts only its own guard', async () => {
  const starting = blockRealClusters()
  const early = outcome(real.maps)
  const [first, second] = await Promise.all([starting, blockRealClusters()])
  expect(await early).toEqual(BLOCKED)
  first()
  expect(await outcome(real.maps)).toEqual(BLOCKED)
  second()
  expect(await outcome(real.maps)).toBe('stand-in')
})

it('blockRealClusters() exempts a server of this process', async () => {
  const server = createServer((_, response) => response.end('mine'))
  const port = await listenOnLoopback(server)
  onTestFinished(() => server.close().closeAllConnections())
  onTestFinished(await blockRealClusters())
  expect(await outcome(`http://127.0.0.1:${port}${MAP}`)).toBe('mine')
})
